package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --secure} prints works as printed, also where the nodes require certificates of clients. */
@Tag("extended")
final class SecureFlagProcessTest {
    private static final Map<String, String> REQUIRED =
            Map.of("PARLEY_TLS_MODE", "require", "PARLEY_TLS_CLIENT_CERTIFICATES", "required");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"dev --secure", "cluster --secure --nodes 1"})
    void theHintsShowTheCertificateThatIsRequired(String command) throws Exception {
        String[] arguments = (command + " --port " + TestPorts.free(2)).split(" ");
        try (var nodes = ParleyProcess.start(directory, REQUIRED, arguments)) {
            List<String> curl = hint(nodes, "try ");
            String written = run(curl);
            assertTrue(written.contains("\"key\":\"greeting\""), written);

            List<String> uncertified = new ArrayList<>(curl);
            uncertified
                    .subList(curl.indexOf("--cert"), curl.indexOf("--cert") + 2)
                    .clear();
            String refused = run(uncertified);
            assertTrue(refused.contains("certificate-required"), refused);

            Map<String, String> exported = hint(nodes, "or ").stream()
                    .skip(1)
                    .map(variable -> variable.split("=", 2))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
            try (var get = ParleyProcess.start(directory, exported, "kv", "get", "greeting")) {
                assertEquals(0, get.awaitExit(Duration.ofMinutes(1)), get.err()::toString);
                assertEquals(List.of("hello"), get.out());
            }
        }
    }

    /** The words of the line that begins so. */
    private static List<String> hint(ParleyProcess nodes, String beginning) {
        String line = nodes.awaitLine(printed -> printed.startsWith(beginning));
        return List.of(line.substring(beginning.length()).strip().split(" "));
    }

    private String run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
