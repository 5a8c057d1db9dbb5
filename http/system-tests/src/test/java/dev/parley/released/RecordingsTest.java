package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A recording is evidence of what a release did, so it never changes. */
final class RecordingsTest {
    private static final Set<String> NO_RECORDINGS =
            Set.of("README.md", "SHA256SUMS", "make-fixture", "make-cluster-fixture", "requests.sh");

    @Test
    void noRecordingWasEdited() throws IOException, NoSuchAlgorithmException {
        Path folder = Recordings.FOLDER;
        Map<String, Path> files = recordingsIn(folder);
        List<String> problems = new ArrayList<>();
        for (String line : Files.readAllLines(folder.resolve("SHA256SUMS"))) {
            String[] sumAndName = line.split(" {2}", 2);
            Path file = files.remove(sumAndName[1]);
            if (file == null || !sha256(file).equals(sumAndName[0])) {
                problems.add(sumAndName[1] + " was changed or deleted; restore it");
            }
        }
        files.keySet().forEach(name -> problems.add(name + " is new; append its checksum to SHA256SUMS"));
        assertEquals(List.of(), problems);
    }

    private static Map<String, Path> recordingsIn(Path folder) throws IOException {
        Map<String, Path> recordings = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !NO_RECORDINGS.contains(file.getFileName().toString()))
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .forEach(file -> recordings.put(folder.relativize(file).toString(), file));
        }
        return recordings;
    }

    private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }
}
