package dev.parley.released;

import static dev.parley.released.ReleasedDataChanges.LAYER;
import static dev.parley.released.ReleasedDataChanges.SERVICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.TestProgram;
import dev.parley.released.ReleasedDataWatchProgram.Database;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/** A release's command line and Java client, which watch {@link ReleasedDataChanges} and {@link ReleasedDataLoad} through an upgrade. */
final class ReleasedDataWatchers implements AutoCloseable {
    private static final String HOST = LAYER + "db/host";
    private static final String PORT = LAYER + "db/port";

    private record Change(long revision, String path, JsonNode value) {
        Change(JsonNode item, String revisionField) {
            this(item.path(revisionField).asLong(), item.path("path").asString(), item.path("value"));
        }
    }

    private final ReleasedDataClient node;
    private final ReleasedDataNode command;
    private final ReleasedDataNode program;

    ReleasedDataWatchers(Path directory, ReleasedDataCluster cluster, String released, long from) {
        node = cluster.client(1);
        command = ReleasedDataNode.start(
                released,
                0,
                directory.resolve("watch-command.out"),
                "config",
                "watch",
                SERVICE + "/",
                "--from=" + from,
                "--endpoint=" + cluster.endpoints());
        program = ReleasedDataNode.start(
                released + File.pathSeparator + TestProgram.TEST_CLASSES,
                ReleasedDataWatchProgram.class.getName(),
                0,
                directory.resolve("watch-program.out"),
                cluster.endpoints(),
                Long.toString(from));
    }

    void awaitWatching() {
        command.awaitWhileAlive("first change", () -> !printedChanges().isEmpty());
        program.awaitWhileAlive("first key", () -> !delivered("key").isEmpty());
    }

    /** Call this method after all writers have ended. */
    void assertNothingMissed(Set<Long> acknowledged) {
        // Rollbacks repeat values, so only a new one shows that a binding is current.
        var last = node.sendJson("PUT", "/v1/config/" + HOST + "?timeout=50s", "\"last\"");
        assertEquals(200, last.status(), last::body);
        List<Change> history = history();
        Set<Long> lost = new TreeSet<>(acknowledged);
        history.forEach(change -> lost.remove(change.revision()));
        assertEquals(Set.of(), lost, "acknowledged revisions that the history lacks");

        command.awaitWhileAlive("last change", () -> printedChanges().contains(history.getLast()));
        assertEquals(history, printedChanges().stream().limit(history.size()).toList(), "parley config watch");

        long writes = node.get("/v1/kv/" + ReleasedDataWatchProgram.KEY).asLong();
        program.awaitWhileAlive("last key", () -> delivered("key").contains(Long.toString(writes)));
        assertEquals(LongStream.rangeClosed(1, writes).mapToObj(Long::toString).toList(), delivered("key"));

        assertFollowed("prefix", states(history));
        assertFollowed("layers", states(history));
    }

    /** A binding may skip a state that has been replaced already, but never goes back or shows a part of a release. */
    private void assertFollowed(String binding, List<String> states) {
        program.awaitWhileAlive(
                "last state of the " + binding, () -> delivered(binding).contains(states.getLast()));
        List<String> remaining = states;
        for (String state : delivered(binding)) {
            assertTrue(
                    remaining.contains(state),
                    () -> binding + ": " + delivered(binding) + " does not follow " + states);
            remaining = remaining.subList(remaining.indexOf(state), remaining.size());
        }
    }

    private static List<String> states(List<Change> history) {
        var states = new TreeMap<Long, String>();
        var state = new Database("", 0);
        for (Change change : history) {
            state = new Database(
                    change.path().equals(HOST) ? change.value().asString("") : state.host(),
                    change.path().equals(PORT) ? change.value().asInt() : state.port());
            states.put(change.revision(), state.toString());
        }
        return List.copyOf(states.values());
    }

    /** Oldest first. */
    private List<Change> history() {
        List<Change> history = new ArrayList<>();
        String before = "";
        JsonNode page;
        do {
            page = node.get("/v1/config-history?prefix=" + SERVICE + "/" + before);
            page.path("items").forEach(item -> history.add(new Change(item, "revision")));
            before = "&before=" + page.path("next").asString();
        } while (page.path("more").asBoolean());
        history.sort(Comparator.comparingLong(Change::revision).thenComparing(Change::path));
        return history;
    }

    private List<Change> printedChanges() {
        return command.completeLines().stream()
                .filter(line -> line.startsWith("{"))
                .map(line -> new Change(ReleasedDataClient.parse(line), "mod_revision"))
                .toList();
    }

    private List<String> delivered(String way) {
        return program.completeLines().stream()
                .filter(line -> line.startsWith(way + " "))
                .map(line -> line.substring(way.length() + 1))
                .toList();
    }

    @Override
    public void close() {
        command.close();
        program.close();
    }
}
