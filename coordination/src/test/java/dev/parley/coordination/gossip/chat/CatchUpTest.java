package dev.parley.coordination.gossip.chat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatEntry;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.RoomState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it costs a node that missed a little of a long history to get it. */
class CatchUpTest {
    private static final long MESSAGES = 100_000;
    private static final long MISSED_EVERY = 10_000;
    private static final int GROUP = 1_000;
    private static final long BYTES_MAX = 100_000;
    private static final int ROOMS = 200;
    private static final int LIVES = 400;

    @TempDir
    Path directory;

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();

    private static ChatMessage message(String room, long life, long sequence) {
        return new ChatMessage(
                room, new ChatId(sequence, new Author("n1", life)), sequence, "ann", "message " + sequence, 1_000);
    }

    /** As the node itself would have written it. */
    private void write(String node, Stream<ChatMessage> messages) {
        try (ChatHistory history =
                ChatHistory.open(directory.resolve(node), ChatConfig.DEFAULT.tables(), UUID::randomUUID)) {
            Map<String, RoomState> rooms = new TreeMap<>();
            List<ChatMessage> all = messages.toList();
            for (int at = 0; at < all.size(); at += GROUP) {
                List<ChatMessage> group = all.subList(at, Math.min(all.size(), at + GROUP));
                history.write(
                        group.stream().<ChatEntry>map(ChatEntry.Posted::new).toList());
                Map<String, RoomState> changed = new TreeMap<>();
                for (ChatMessage message : group) {
                    RoomState room =
                            rooms.computeIfAbsent(message.room(), name -> new RoomState(history.messages(name)));
                    room.add(message);
                    changed.put(message.room(), room);
                }
                history.maintain(changed, System.nanoTime());
            }
        }
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        chats.put(node, Chat.open(mesh, directory.resolve(node), System::nanoTime, System::currentTimeMillis));
    }

    private long count(String node) {
        return chats.get(node).rooms().getFirst().messages();
    }

    @Test
    @DisplayName("10 missing messages of 100,000 cost fewer than 100 kB, wherever they are missing")
    @Tag("slow")
    void onlyWhatIsMissingIsSent() {
        for (String node : List.of("n1", "n2", "n3")) {
            write(
                    node,
                    LongStream.rangeClosed(1, MESSAGES)
                            .filter(number -> !node.equals("n3") || number % MISSED_EVERY != MISSED_EVERY / 2)
                            .mapToObj(number -> message("r", 1, number)));
        }
        try (MeshTrio trio = new MeshTrio(this::open)) {
            await().atMost(Duration.ofSeconds(30)).until(() -> count("n3") == MESSAGES);
            long sent = trio.sentBytes();
            assertTrue(sent < BYTES_MAX, () -> sent + " bytes were sent");
        } finally {
            chats.values().forEach(Chat::close);
        }
    }

    /** What a node has of each room is told by author, and each life of a node is another author. */
    @Test
    @Tag("extended")
    void manyRoomsAfterManyRestartsAreComparedInParts() {
        for (String node : List.of("n1", "n2", "n3")) {
            write(node, IntStream.range(0, ROOMS).boxed().flatMap(room -> LongStream.rangeClosed(1, LIVES)
                    .filter(life -> !node.equals("n3") || life % 50 != room % 50)
                    .mapToObj(life -> message("room-" + room, life, 1))));
        }
        try (MeshTrio trio = new MeshTrio(this::open)) {
            trio.awaitWhole();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> chats.get("n3").rooms().stream().allMatch(room -> room.messages() == LIVES));
        } finally {
            chats.values().forEach(Chat::close);
        }
    }
}
