package dev.parley.http.api.cluster.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.Event;
import dev.parley.store.view.ClusterEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class EventSentencesTest {

    /** The calls that emit an event with a literal name. They reveal an event that nobody has added to the list for hooks. */
    private static final Pattern EMITTED = Pattern.compile(
            "(?:addEvent\\(|ConfigEvents\\.add\\(\\s*run,|tellLevel\\(|\\bevent\\(run,|\\.add\\(\\s*Event\\.[A-Z]+,)\\s*\"(\\w+)\"");

    @Test
    @Tag("slow")
    void everyEventHasASentence() throws IOException {
        Set<String> events = emitted();
        assertTrue(events.containsAll(List.of("node_joined", "queue_raised", "digest_differs")), events::toString);
        events.addAll(Event.NAMES_FOR_HOOKS);

        assertEquals(events, EventSentences.TEMPLATES.keySet());
    }

    private static String change(String count, String paths, String author, String comment) {
        return change(Map.of("revision", "7", "count", count, "paths", paths, "author", author, "comment", comment));
    }

    private static String change(Map<String, String> fields) {
        List<ClusterEvents.Field> data = fields.entrySet().stream()
                .map(field -> new ClusterEvents.Field(field.getKey(), field.getValue()))
                .toList();
        return EventSentences.of(
                Event.of(new ClusterEvents.ClusterEvent(1, 1, "config_changed", "", 0, 1, 7, "", data)));
    }

    @Test
    void aSentenceHasOnlyThePartsThatAreKnown() {
        assertEquals("Revision 7 changed a b.", change("1", "a b", "", ""));
        assertEquals(
                "Revision 7 by ci changed a, b, c, d, e and 25 other paths (“$1.50 at 10:30, {author}”).",
                change("30", "a b c d e f", "ci", "$1.50 at 10:30, {author}"));
    }

    @Test
    void theOrderOfKeysIsNamedApartFromTheValues() {
        assertEquals(
                "Revision 7 changed a/b/c and the order of keys.",
                change(Map.of("revision", "7", "count", "1", "paths", "a/b/c", "key_order", "a/b/")));
        assertEquals(
                "Revision 7 changed the order of keys under a/b/.",
                change(Map.of("revision", "7", "count", "0", "paths", "", "key_order", "a/b/")));
    }

    @Test
    void aStoppedRolloutNamesTheRejectingClientButNotItsReason() {
        List<ClusterEvents.Field> data = List.of(
                new ClusterEvents.Field("rollout", "6"),
                new ClusterEvents.Field("paths", "db/password"),
                new ClusterEvents.Field("stage", "1/2"),
                new ClusterEvents.Field(
                        "reason", "web-1 rejected it: sent hunter2, the database rejected it: \nhunter2"));
        assertEquals(
                "Roll-out 6 of db/password was stopped at stage 1 of 2: web-1 rejected it.",
                EventSentences.of(
                        Event.of(new ClusterEvents.ClusterEvent(1, 1, "rollout_stopped", "", 0, 1, 7, "", data))));
    }

    @Test
    void usersTextBecomesNeitherAMentionNorALink() {
        List<String> active =
                List.of("<", ">", "@", "](", "://", "mailto:", "example.org", "www.", "#ops", "~ops", "&lt;", "\n");
        Random random = new Random(48);
        for (int round = 0; round < 500; round++) {
            String text = random.ints(5, 0, active.size()).mapToObj(active::get).collect(Collectors.joining());
            String sentence = change("1", text, text, text);
            assertTrue(active.stream().noneMatch(sentence::contains), sentence);
            assertTrue(
                    Normalizer.normalize(sentence, Normalizer.Form.NFKC).contains(text.replaceAll("\n+", " ")),
                    sentence);
        }
    }

    private static Set<String> emitted() throws IOException {
        Path root = Path.of(Files.isDirectory(Path.of("store")) ? "." : "../..");
        Set<String> names = new TreeSet<>();
        for (String module : List.of("store", "coordination", "http/server", "http/node")) {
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
