package dev.parley.released;

import static dev.parley.released.ReleasedDataCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node of version 1.3 refuses chat messages whose stamps lead its own by 50 days, as those of a restarted node do in an old cluster. Such
 * a cluster is upgraded while clients post through all nodes.
 */
@Tag("extended")
@Tag("exhaustive")
final class ReleasedAgedChatTest {
    private static final String ROOM = "/v1/chat/rooms/aged/messages";
    private static final Duration AGE = Duration.ofDays(60);

    private final ReleasedDataFixture release = ReleasedDataFixture.of("157ce3aa");
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger posts = new AtomicInteger();

    @TempDir
    Path directory;

    @Test
    void everyNodeHasEveryAcknowledgedMessageAfterTheUpgrade() throws IOException {
        String today = ReleasedDataNode.today();
        shiftCalendar(AGE.negated());
        try (var cluster = new ReleasedDataCluster(directory, release, fakeTime())) {
            cluster.startAll(release.classPath());
            cluster.say("first day");
            String position = cluster.client(1).get(ROOM).path("position").asText();
            shiftCalendar(Duration.ZERO);
            cluster.clients().forEach(this::awaitAged);

            try (var posters = Executors.newScheduledThreadPool(NODES)) {
                List<Future<?>> posting = new ArrayList<>();
                cluster.clients()
                        .forEach(node -> posting.add(
                                posters.scheduleWithFixedDelay(() -> post(node), 0, 300, TimeUnit.MILLISECONDS)));
                cluster.restart(3, today);
                cluster.say("mixed");

                cluster.restart(2, release.classPath());
                ReleasedDataNode.await("post through the restarted node", () -> post(cluster.client(2))
                        .isPresent());
                cluster.node(1)
                        .awaitWhileAlive("refusal by the released node", () -> cluster.node(1).completeLines().stream()
                                .anyMatch(line -> line.contains("chat_message_refused")));

                cluster.restart(2, today);
                cluster.restart(1, today);
                cluster.say("upgraded");
                assertTrue(posting.stream().noneMatch(Future::isDone), "a client has stopped posting");
            }

            for (ReleasedDataClient node : cluster.clients()) {
                ReleasedDataNode.await("whole chat on port " + node.port(), () -> texts(node, position)
                        .containsAll(acknowledged));
                ReleasedDataNode.await(
                        "common order", () -> texts(node, position).equals(texts(cluster.client(1), position)));
                List<String> texts = texts(node, position);
                assertEquals(texts.stream().distinct().toList(), texts, "each message once");
            }
            cluster.assertWholeChat();
        }
    }

    /** Returns the message if the node has acknowledged it. */
    private Optional<JsonNode> post(ReleasedDataClient node) {
        String text = "m" + posts.incrementAndGet();
        try {
            var answer = node.sendJson("POST", ROOM + "?timeout=1s", "{\"text\":\"" + text + "\"}");
            if (answer.status() != 201) {
                return Optional.empty();
            }
            acknowledged.add(text);
            return Optional.of(answer.json());
        } catch (UncheckedIOException restarting) {
            return Optional.empty();
        }
    }

    private void awaitAged(ReleasedDataClient node) {
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        ReleasedDataNode.await("today's date on port " + node.port(), () -> post(node)
                .filter(message -> Instant.parse(message.path("at").asText()).isAfter(yesterday))
                .isPresent());
    }

    private static List<String> texts(ReleasedDataClient node, String after) {
        JsonNode page = node.get(ROOM + "?limit=1000&after=" + after);
        List<String> texts = new ArrayList<>(page.findValuesAsText("text"));
        if (page.path("more").asBoolean()) {
            texts.addAll(texts(node, page.path("position").asText()));
        }
        return texts;
    }

    private void shiftCalendar(Duration offset) throws IOException {
        Path next = Files.writeString(directory.resolve("next-offset"), "%+d".formatted(offset.toSeconds()));
        Files.move(next, directory.resolve("offset"), StandardCopyOption.ATOMIC_MOVE);
    }

    private Map<String, String> fakeTime() {
        return Map.of(
                // The dynamic linker replaces $LIB with the directory of this architecture.
                "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME_TIMESTAMP_FILE", directory.resolve("offset").toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
    }
}
