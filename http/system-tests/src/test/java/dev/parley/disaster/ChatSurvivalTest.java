package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.chat.OwnedHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A large chat outlives every disk that it was written to, and then the whole cluster. */
@Tag("extended")
@Tag("exhaustive")
final class ChatSurvivalTest {
    private static final int NODES = 3;
    private static final int ROOMS = 200;
    private static final int MESSAGES_PER_ROOM = 1_000;
    private static final String ID = "survivor";

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile boolean isPosting = true;
    private TestCluster cluster;

    @AfterEach
    void close() {
        isPosting = false;
        client.close();
        cluster.close();
    }

    @Test
    void theChatSurvivesTheReplacementOfAllDisksAndARestore() throws IOException {
        cluster = TestCluster.withRoomFor(NODES, directory).set("cluster.id", ID);
        fill(cluster.data(1).resolve("gossip/chat"));
        cluster.startFounders(NODES);
        cluster.running().forEach(this::awaitHealthy);
        cluster.running().forEach(node -> assertEquals(acknowledged.size(), countAt(node), "at the founder n" + node));

        var poster = CompletableFuture.runAsync(this::post, Thread.ofPlatform()::start);

        for (int node = 1; node <= NODES; node++) {
            int before = acknowledged.size();
            wipe(node);
            start(node);
            awaitHealthy(node);
            assertTrue(countAt(node) >= before, "n" + node + " is healthy with " + countAt(node) + " messages");
            assertTrue(acknowledged.size() > before, "posting went on");
        }
        Set<String> beforeBackup = Set.copyOf(acknowledged);
        awaitAll(1, beforeBackup);
        Path backup = directory.resolve("backup");
        assertEquals("complete", run("backup --out " + backup).path("chat").asString());
        isPosting = false;
        poster.join();
        cluster.running().forEach(node -> awaitAll(node, acknowledged));

        for (int node = 1; node <= NODES; node++) {
            wipe(node);
        }
        run("restore " + backup + " --cluster.id " + ID + " --data " + cluster.data(1));
        IntStream.rangeClosed(1, NODES).forEach(this::start);
        for (int node = 1; node <= NODES; node++) {
            awaitHealthy(node);
            assertEquals(0, countMissing(node, beforeBackup), "missing at n" + node);
        }
    }

    /** Writing the files directly takes seconds instead of minutes. */
    private void fill(Path chatDirectory) {
        try (var chat = new OwnedHistory(chatDirectory)) {
            for (int number = 0; number < ROOMS; number++) {
                String room = room(number);
                String[] texts = IntStream.range(0, MESSAGES_PER_ROOM)
                        .mapToObj(i -> room + " old " + i)
                        .toArray(String[]::new);
                chat.post(room, texts);
                acknowledged.addAll(List.of(texts));
            }
            chat.checkpoint(true).close();
        }
    }

    private static String room(int number) {
        return "room-" + number % ROOMS;
    }

    private static String messagesOf(int room) {
        return "/v1/chat/rooms/" + room(room) + "/messages";
    }

    private void post() {
        for (int i = 0; isPosting; i++) {
            int port = cluster.port(1 + i % NODES);
            String path = messagesOf(i) + "?acks=majority";
            String text = room(i) + " new " + i;
            BusyMachine.paced(() -> {
                if (client.send(port, "POST", path, "{\"text\":\"" + text + "\"}")
                                .status()
                        == 201) {
                    acknowledged.add(text);
                }
            });
        }
    }

    private void wipe(int node) throws IOException {
        cluster.stop(node);
        OfflineTables.delete(cluster.data(node));
    }

    private void start(int node) {
        cluster.start(node, cluster.founding(node, NODES));
        ParleyProcess.await(
                "readiness of n" + node,
                () -> client.get(cluster.port(node), "/readyz").status() == 200);
    }

    private void awaitHealthy(int node) {
        ParleyProcess.await(
                "health of n" + node,
                () -> {
                    var health = client.get(cluster.port(node), "/v1/health");
                    return health.status() == 200 && health.field("status").equals("healthy");
                },
                () -> client.get(cluster.port(node), "/v1/health").body());
    }

    private long countAt(int node) {
        String rooms = client.get(cluster.port(node), "/v1/chat/rooms").body();
        return SharedJson.read(rooms.getBytes(StandardCharsets.UTF_8)).findValues("messages").stream()
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    private void awaitAll(int node, Set<String> expected) {
        ParleyProcess.await(
                "whole chat at n" + node,
                () -> countMissing(node, expected) == 0,
                () -> countMissing(node, expected) + " messages are missing");
    }

    private long countMissing(int node, Set<String> expected) {
        Set<String> found = new HashSet<>();
        for (int room = 0; room < ROOMS; room++) {
            for (String text : texts(node, room)) {
                assertTrue(
                        text.startsWith(room(room) + " ") && found.add(text), () -> "misplaced or repeated: " + text);
            }
        }
        return expected.stream().filter(text -> !found.contains(text)).count();
    }

    private List<String> texts(int node, int room) {
        List<String> texts = new ArrayList<>();
        String before = "";
        JsonNode page;
        do {
            var answer = client.get(cluster.port(node), messagesOf(room) + "?limit=1000" + before);
            assertEquals(200, answer.status(), answer::body);
            page = SharedJson.read(answer.body().getBytes(StandardCharsets.UTF_8));
            texts.addAll(page.findValuesAsString("text"));
            before = "&before=" + page.at("/messages/0/id").asString();
        } while (page.path("more").asBoolean());
        return texts;
    }

    private JsonNode run(String line) throws IOException {
        return Endpoint.JSON.readTree(new CommandRun(cluster.port(1), line + " --json", new byte[0]).output());
    }
}
