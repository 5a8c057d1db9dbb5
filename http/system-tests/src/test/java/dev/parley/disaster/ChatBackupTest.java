package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.chat.OwnedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands take the chat from a real node to a restored one. */
@Tag("slow")
final class ChatBackupTest {
    private static final String ROOMS = "/v1/chat/rooms/";

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private TestCluster cluster;

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void encryptedAndContinuousBackupsHaveTheChat() throws IOException {
        cluster = TestCluster.withRoomFor(1, directory);
        start(Map.of());
        post("lobby", "first");
        post("private", "deleted");
        assertEquals(
                204,
                client.send(cluster.port(1), "DELETE", ROOMS + "private", "").status());
        post("lobby", "second");
        JsonNode backedUp = read("lobby", "").path("messages");
        String file = directory.resolve("full") + " --key-file " + Files.write(directory.resolve("key"), new byte[32]);
        assertEquals("complete", json("backup --out " + file).path("chat").asString());
        assertEquals("complete", json("verify " + file).path("chat").asString());
        Path continuous = directory.resolve("continuous");
        post("doomed", "in the full backup");
        try (CommandRun follower = run("backup --follow " + continuous)) {
            ParleyProcess.await("full backup", () -> follower.errors().contains("verified"));
            post("lobby", "followed");
            awaitBackedUp(continuous, follower);
        }
        post("lobby", "while the follower was stopped");
        assertEquals(
                204,
                client.send(cluster.port(1), "DELETE", ROOMS + "doomed", "").status());
        try (CommandRun follower = run("backup --follow " + continuous)) {
            awaitBackedUp(continuous, follower);
            assertFalse(follower.errors().contains("full backup"), follower::errors);
        }
        JsonNode followed = read("lobby", "").path("messages");
        String position = read("lobby", "").path("position").asString();

        CommandRun replay = run("restore " + continuous + " --data " + directory.resolve("replayed"));
        assertEquals(0, replay.exitCode(), replay::errors);
        assertTrue(replay.errors().matches("(?s).*the chat is that of [-0-9T:.]*Z, with 4 messages.*"), replay::errors);

        Path restored = directory.resolve("restored");
        assertEquals(
                2,
                json("restore " + file + " --data " + restored)
                        .path("chat_messages")
                        .asLong());
        start(Map.of("data.directory", restored.toString()));
        assertEquals(backedUp, read("lobby", "").path("messages"));
        assertEquals(List.of(), read("private", "").findValuesAsString("text"));
        post("lobby", "new");
        assertEquals(List.of("new"), read("lobby", "?after=" + position).findValuesAsString("text"));

        start(Map.of("data.directory", directory.resolve("replayed").toString()));
        assertEquals(followed, read("lobby", "").path("messages"));
        assertEquals(List.of(), read("doomed", "").findValuesAsString("text"));
    }

    @Test
    void theChatIsFollowedFromFormatLevel26() throws IOException {
        cluster = TestCluster.withRoomFor(1, directory);
        start(Map.of("cluster.format-level-max", "25"));
        Path continuous = directory.resolve("continuous");
        try (CommandRun follower = run("backup --follow " + continuous)) {
            ParleyProcess.await(
                    "notice", () -> follower.errors().contains("upgrade is not finished"), follower::errors);
            post("lobby", "before the upgrade");
            awaitBackedUp(continuous, follower);
            assertFalse(Files.readString(continuous.resolve("CATALOG")).contains("chat"), "version 1.5 can read it");

            start(Map.of());
            ParleyProcess.await(
                    "second full backup", () -> follower.errors().split("verified", -1).length > 2, follower::errors);
            post("lobby", "after the upgrade");
            awaitBackedUp(continuous, follower);
        }
        assertEquals(
                2,
                json("restore " + continuous + " --data " + directory.resolve("restored"))
                        .path("chat_messages")
                        .asLong());
    }

    /** Waits until the field complete_until has passed the present. */
    private static void awaitBackedUp(Path continuous, CommandRun follower) {
        Instant now = Instant.now();
        ParleyProcess.await(
                "complete_until",
                () -> {
                    String status = assertDoesNotThrow(() -> Files.readString(continuous.resolve("status.json")));
                    String until = Endpoint.JSON
                            .readTree(status)
                            .path("complete_until")
                            .asString(Instant.EPOCH.toString());
                    return Instant.parse(until).isAfter(now);
                },
                follower::errors);
    }

    @Test
    void damagedChatIsLeftOutAndEveryCommandSaysSo() throws IOException {
        cluster = TestCluster.withRoomFor(1, directory);
        try (var chat = new OwnedHistory(cluster.data(1).resolve("gossip/chat"))) {
            chat.post("lobby", "short", "x".repeat(5_000));
            chat.checkpoint(true).close();
        }
        Path values = cluster.data(1).resolve("gossip/chat/tables/1.values");
        byte[] content = Files.readAllBytes(values);
        content[1_000] ^= 1;
        Files.write(values, content);
        start(Map.of());
        ParleyProcess.await(
                "backup without chat",
                () -> client.get(cluster.port(1), "/v1/backup").body().contains("\ndamagedend sha256"));

        String warning = "the backup has no chat messages";
        Path file = directory.resolve("full");
        run("backup --out " + file).assertFails(1, warning);
        run("verify " + file).assertFails(1, warning);
        JsonNode restored = json("restore " + file + " --data " + directory.resolve("restored"));
        assertTrue(restored.path("warnings").toString().contains(warning));
        Path status = directory.resolve("continuous/status.json");
        try (CommandRun follower = run("backup --follow " + status.getParent())) {
            ParleyProcess.await(
                    "warning",
                    () -> Files.exists(status)
                            && assertDoesNotThrow(() -> Files.readString(status))
                                    .contains(warning),
                    follower::errors);
        }
    }

    private void start(Map<String, String> settings) {
        cluster.start(1, settings);
        cluster.awaitReady(1);
    }

    private void post(String room, String text) {
        var answer = client.send(cluster.port(1), "POST", ROOMS + room + "/messages", "{\"text\":\"" + text + "\"}");
        assertEquals(201, answer.status(), answer::body);
    }

    private JsonNode read(String room, String query) throws IOException {
        var answer = client.get(cluster.port(1), ROOMS + room + "/messages" + query);
        assertEquals(200, answer.status(), answer::body);
        return Endpoint.JSON.readTree(answer.body());
    }

    private CommandRun run(String line) {
        return new CommandRun(cluster.port(1), line, new byte[0]);
    }

    private JsonNode json(String line) throws IOException {
        return Endpoint.JSON.readTree(run(line + " --json").output());
    }
}
