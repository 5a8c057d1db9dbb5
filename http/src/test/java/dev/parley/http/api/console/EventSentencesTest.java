package dev.parley.http.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EventSentencesTest {
    private static final Pattern SENTENCE = Pattern.compile("(?m)^  (\\w+): \\(.*\\) => ");

    /** The calls that emit an event with a literal name. They reveal an event that nobody has added to the list for hooks. */
    private static final Pattern EMITTED =
            Pattern.compile("(?:addEvent\\(|tellLevel\\(|\\bevent\\(run,|\\.add\\(\\s*Event\\.[A-Z]+,)\\s*\"(\\w+)\"");

    @Test
    void theConsoleHasASentenceForEveryEvent() throws IOException {
        Set<String> events = emitted();
        assertTrue(events.containsAll(List.of("node_joined", "queue_raised", "digest_differs")), events::toString);
        events.addAll(Event.NAMES_FOR_HOOKS);

        byte[] script = ConsoleFile.load("pages/overview/sentences.js")
                .orElseThrow()
                .plain()
                .bytes();
        assertEquals(events, matches(SENTENCE, new String(script, UTF_8)));
    }

    private static Set<String> emitted() throws IOException {
        Path root = Path.of(Files.isDirectory(Path.of("store")) ? "." : "..");
        Set<String> names = new TreeSet<>();
        for (String module : List.of("store", "coordination", "http", "http/node")) {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    names.addAll(matches(EMITTED, Files.readString(file)));
                }
            }
        }
        return names;
    }

    private static Set<String> matches(Pattern pattern, String text) {
        return new TreeSet<>(
                pattern.matcher(text).results().map(match -> match.group(1)).toList());
    }
}
