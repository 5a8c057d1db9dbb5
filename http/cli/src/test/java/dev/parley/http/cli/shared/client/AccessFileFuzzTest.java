package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever an access file holds, the result is a header that can be sent, or a refusal that names the file and not the token. */
class AccessFileFuzzTest {
    private static final String SECRET = "c2VjcmV0c2VjcmV0";
    private static final List<String> FRAGMENTS =
            List.of("\r", "\n", "\r\n", "\0", "\uFEFF", " ", "\t", "_", ":", "é", "😀", "\u007F");
    private static final List<Charset> CHARSETS = List.of(
            StandardCharsets.UTF_8,
            StandardCharsets.UTF_8,
            StandardCharsets.UTF_16,
            StandardCharsets.UTF_16LE,
            StandardCharsets.ISO_8859_1);

    @TempDir
    Path directory;

    @Test
    void aDamagedFileGivesAValidHeaderOrARefusal() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        Path file = directory.resolve("fuzzed.access");
        int accepted = 0;
        for (int i = 0; i < 2_000; i++) {
            Files.write(file, damaged(random));
            try {
                String header = AccessFile.headers(file).get("Authorization");
                assertTrue(header.matches("Bearer [ -~]+"), "case " + i + ": " + header);
                accepted++;
            } catch (CommandFailure refusal) {
                String message = String.valueOf(refusal.getMessage());
                assertTrue(
                        message.contains("fuzzed.access") && !message.contains(SECRET), "case " + i + ": " + message);
            }
        }
        assertTrue(accepted > 100 && accepted < 1_900, accepted + " were accepted");
    }

    @Test
    void aHugeFileIsRefusedWithoutBeingRead() throws IOException {
        Path file = directory.resolve("huge.access");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }

        assertThrows(CommandFailure.class, () -> AccessFile.headers(file));
    }

    private static byte[] damaged(SplittableRandom random) {
        StringBuilder text = new StringBuilder("Authorization: Bearer parley_0a1b2c_" + SECRET + "\n");
        for (int edits = random.nextInt(3); edits > 0; edits--) {
            text.insert(random.nextInt(text.length() + 1), FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
        }
        byte[] bytes = text.toString().getBytes(CHARSETS.get(random.nextInt(CHARSETS.size())));
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
    }
}
