package dev.parley.coordination.gossip.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.chat.ChatFeed;
import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.RoomChange;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Claimant;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class ChatBackupSourceTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final ChatInventory backup = new ChatInventory(Map.of());
    private MeshTrio trio;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open, Duration.ofSeconds(2));
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        chats.put(node, Chat.open(mesh, directory.resolve(node), System::nanoTime, System::currentTimeMillis));
    }

    @AfterEach
    void close() {
        trio.close();
        chats.values().forEach(Chat::close);
    }

    private void post(String node, String room, String text) {
        chats.get(node).post(room, "ann", text, Chat.Acks.LOCAL, TIMEOUT, new Chat.Origin());
    }

    /** One round of a follower. Returns the texts that it got. */
    private List<String> follow(String node) {
        ChatBackupSource source = chats.get(node).backupSource();
        var outline = ChatFeed.Outline.decode(
                source.outline(new UUID(1, 1), false, TIMEOUT).encode());
        Map<String, RoomState.Held> rooms = new TreeMap<>();
        backup.differingFrom(outline.digests()).forEach(room -> rooms.put(room, backup.of(room)));
        var query = new ChatFeed.Query(outline.currency() == ChatFeed.Currency.ALL_MEMBERS, rooms);
        List<RoomChange> changes = ChatFeed.Reply.decode(
                        source.changes(ChatFeed.Query.decode(query.encode())).encode())
                .changes();
        changes.forEach(backup::apply);
        return changes.stream()
                .flatMap(change -> change.messages().stream())
                .map(ChatMessage::text)
                .toList();
    }

    @Test
    void aNodeWaitsForWhatOnlyAnotherNodeHas() {
        post("n1", "r", "first");
        assertEquals(List.of("first"), follow("n2"));
        trio.isolate("n3");
        post("n3", "r", "cut off");
        trio.heal();

        assertEquals(List.of("cut off"), follow("n1"));
        assertEquals(List.of(), follow("n2"));
    }

    @Test
    void aMessageStaysInTheBackupWhenItsOnlyNodeDiesButADeletedOneGoes() {
        post("n3", "private", "deleted");
        follow("n1");
        trio.isolate("n3");
        post("n3", "r", "only here");
        assertEquals(List.of("only here"), follow("n3"));
        assertEquals(
                Deletions.Result.DELETED, chats.get("n1").deletions().delete("private", Claimant.ANONYMOUS, TIMEOUT));

        follow("n1");
        assertEquals(1, backup.of("r").coverage().size());
        assertEquals(0, backup.of("private").coverage().size());
    }

    @Test
    void aFullBackupOfAReplacedNodeWaitsForItsCopyButNotForADeadMember() {
        post("n1", "r", "first");
        trio.kill("n2");
        trio.kill("n3");
        startEmpty("n2");

        try (ChatCheckpoint checkpoint = chats.get("n2").checkpoint(TIMEOUT)) {
            assertEquals(ChatExtent.COMPLETE, checkpoint.extent());
        }
        assertEquals(1, chats.get("n2").rooms().size());
    }

    @Test
    void aFullBackupOfAReplacedNodeThatReachesNobodyIsPartial() {
        List.of("n1", "n2", "n3").forEach(trio::kill);
        startEmpty("n2");

        try (ChatCheckpoint checkpoint = chats.get("n2").checkpoint(Duration.ofMillis(200))) {
            assertEquals(ChatExtent.PARTIAL, checkpoint.extent());
        }
    }

    private void startEmpty(String node) {
        chats.remove(node).close();
        Path empty = directory.resolve("empty");
        // The mesh starts without members, and the node must not conclude that it is alone.
        trio.start(node, mesh -> {
            var cluster = new ClusterKnowledge() {
                @Override
                public boolean knowsMembers() {
                    return mesh.peers().size() == 2;
                }

                @Override
                public boolean hasJoined() {
                    return true;
                }
            };
            chats.put(
                    node,
                    Chat.open(mesh, cluster, empty, ChatConfig.DEFAULT, System::nanoTime, System::currentTimeMillis));
        });
    }
}
