package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterCredentialsTest {
    @TempDir
    private Path directory;

    private ClusterCredentials from(String variable, byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("file"), content);
        return ClusterCredentials.fromEnvironment(Map.of(variable, file.toString()));
    }

    private static Optional<String> header(ClusterCredentials credentials) {
        return credentials
                .authorize(HttpRequest.newBuilder(URI.create("http://unused.invalid")))
                .build()
                .headers()
                .firstValue("Authorization");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void anAccessFileMayComeFromWindows(String encoding) throws IOException {
        byte[] content = "\uFEFF\r\nAuthorization: Bearer parley_1_a \r\n".getBytes(encoding);

        assertEquals(Optional.of("Bearer parley_1_a"), header(from("PARLEY_ACCESS_FILE", content)));
    }

    @Test
    void anAccessFileMayHoldABareJwt() throws IOException {
        byte[] content = "eyJa.b.c".getBytes(StandardCharsets.UTF_8);

        assertEquals(Optional.of("Bearer eyJa.b.c"), header(from("PARLEY_ACCESS_FILE", content)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PARLEY_ACCESS_FILE", "PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE"})
    void randomContentIsRefusedByTheNameOfTheFile(String variable) {
        var random = new Random(variable.hashCode());
        for (int length = 0; length < 200; length++) {
            byte[] content = new byte[length];
            random.nextBytes(content);

            var refusal = assertThrows(ClusterException.class, () -> from(variable, content));

            assertTrue(refusal.getMessage().contains(directory.toString()), refusal.getMessage());
        }
    }
}
