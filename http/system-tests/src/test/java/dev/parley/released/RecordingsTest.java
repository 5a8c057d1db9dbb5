package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.released.Corrections.Correction;
import dev.parley.released.Corrections.Line;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A recording is evidence of what a release did, so it never changes. Deliberate differences belong in corrections.txt. */
final class RecordingsTest {
    private static final List<Path> FOLDERS =
            List.of(Recordings.FOLDER, Path.of("../../consistency-tests").resolve(Recordings.FOLDER));
    private static final Set<String> NO_RECORDINGS =
            Set.of("README.md", "SHA256SUMS", "corrections.txt", "make-fixture", "make-cluster-fixture", "requests.sh");

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void noRecordingWasEdited(Path folder) throws IOException, NoSuchAlgorithmException {
        Map<String, Path> files = recordingsIn(folder);
        List<String> problems = new ArrayList<>();
        for (String line : Files.readAllLines(folder.resolve("SHA256SUMS"))) {
            String[] sumAndName = line.split(" {2}", 2);
            if (ReleasedJars.RECORDED.contains(sumAndName[1])) {
                continue;
            }
            Path file = files.remove(sumAndName[1]);
            if (file == null || !sha256(file).equals(sumAndName[0])) {
                problems.add(sumAndName[1] + " was changed or deleted; restore it, and add to corrections.txt instead");
            }
        }
        files.keySet().forEach(name -> problems.add(name + " is new; append its checksum to SHA256SUMS"));
        assertEquals(List.of(), problems);
    }

    @ParameterizedTest
    @Tag("extended")
    @FieldSource("dev.parley.released.ReleasedJars#RECORDED")
    void theHistoryHasEachRecordedJar(String name) throws IOException, NoSuchAlgorithmException {
        String line = sha256(ReleasedJars.recorded(name)) + "  " + name;
        assertTrue(Files.readAllLines(Recordings.FOLDER.resolve("SHA256SUMS")).contains(line), line);
    }

    @Test
    void everyCorrectionAppliesToARecording() throws IOException {
        List<String> names = new ArrayList<>(Recordings.CORRECTIONS.all().stream()
                .map(Correction::recording)
                .distinct()
                .toList());
        for (Path folder : FOLDERS) {
            recordingsIn(folder).forEach((name, file) -> {
                if (names.remove(name)) {
                    Recordings.CORRECTIONS.apply(file);
                }
            });
        }
        assertEquals(List.of(), names, "corrected, but not recorded");
    }

    @Test
    void correctionsReferToTheLineNumbersOfTheRecording() {
        var corrections = Corrections.parse("""
                # A reason.
                in a.txt:1
                - one
                + 1
                + added
                in a.txt:2-3
                + replaced

                # Another reason.
                in a.txt:4
                in b.txt:5
                """);
        assertEquals(
                List.of(new Line(1, "is 1"), new Line(1, "added"), new Line(2, "replaced"), new Line(5, "one")),
                corrections.apply("a.txt", "is one\ntwo\nthree\nfour\none\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"in a.txt:1\n- one", "# Why.\n- one", "# Why.\nin a.txt:1\n- two", "# Why.\nin a.txt:3"})
    void aCorrectionWithoutAReasonOrAMatchIsRefused(String text) {
        assertThrows(
                IllegalArgumentException.class, () -> Corrections.parse(text).apply("a.txt", "one\ntwo\n"));
    }

    private static Map<String, Path> recordingsIn(Path folder) throws IOException {
        Map<String, Path> recordings = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !NO_RECORDINGS.contains(file.getFileName().toString()))
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .forEach(file -> recordings.put(Corrections.nameOf(file), file));
        }
        return recordings;
    }

    private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }
}
