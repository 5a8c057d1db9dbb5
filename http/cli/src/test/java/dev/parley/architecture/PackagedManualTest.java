package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the manual as the archive and the Debian package contain it. The packaging script needs GNU's tools. */
@Tag("extended")
class PackagedManualTest {
    /** A relative path in the text or in a command that begins as a path of the checkout does. */
    private static final Pattern CHECKOUT_PATH =
            Pattern.compile("(?<![\\w/.])(?:\\./mvnw|(?:docs|docker|http|\\.ci)/[\\w./-]*\\w)");

    @TempDir
    static Path archive;

    @BeforeAll
    static void writeTheManual() throws IOException, InterruptedException {
        Process script = new ProcessBuilder("src/package/manual", archive.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, script.waitFor(), output);
    }

    @Test
    void everyLinkResolves() throws IOException {
        MarkdownLinks.assertAllResolve(archive, MarkdownLinks.pagesBelow(archive));
    }

    @Test
    void theReadmeNamesOnlyFilesOfTheArchive() throws IOException {
        String readme = Files.readString(archive.resolve("README.md"));
        List<String> paths =
                CHECKOUT_PATH.matcher(readme).results().map(MatchResult::group).toList();
        assertTrue(paths.contains("docs/examples/tour"), readme);
        assertEquals(
                List.of(),
                paths.stream()
                        .filter(path -> !Files.exists(archive.resolve(path)))
                        .toList());
    }
}
