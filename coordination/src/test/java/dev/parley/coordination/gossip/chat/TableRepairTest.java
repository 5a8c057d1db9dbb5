package dev.parley.coordination.gossip.chat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.data.Claimant;
import dev.parley.store.storage.DamagedTables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of n1 are damaged, and its chat goes on. */
@Execution(ExecutionMode.CONCURRENT)
final class TableRepairTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** A text of this length is stored in a value file. */
    private static final int LONG = 3_000;

    @TempDir
    Path directory;

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final List<ChatMessage> archive = new ArrayList<>();
    private final AtomicLong skippedNanos = new AtomicLong();
    private ChatConfig config = ChatConfig.DEFAULT;
    private MeshTrio trio;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open);
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        chats.put(
                node,
                Chat.open(
                        mesh,
                        ClusterKnowledge.STATIC,
                        directory.resolve(node),
                        config,
                        () -> System.nanoTime() + skippedNanos.get(),
                        System::currentTimeMillis));
    }

    @AfterEach
    void close() {
        trio.close();
        chats.values().forEach(Chat::close);
    }

    private Chat n1() {
        return chats.get("n1");
    }

    private ChatMessage post(String room, String text) {
        Chat.Result result = n1().post(room, "ann", text, Chat.Acks.LOCAL, TIMEOUT, new Chat.Origin());
        return assertInstanceOf(Chat.Result.Posted.class, result).message();
    }

    private List<ChatMessage> read(String node, String room) {
        return chats.get(node).read(room, new Chat.Reading.Last(), 1_000).messages();
    }

    private void restart(String node) {
        trio.kill(node);
        chats.remove(node).close();
        trio.start(node, this::open);
    }

    private void fillArchive(int count, int length) {
        for (int i = 0; i < count; i++) {
            archive.add(post("archive", "old-" + i + "-" + ".".repeat(length)));
        }
        await().atMost(TIMEOUT).until(() -> Stream.of("n2", "n3")
                .allMatch(node -> read(node, "archive").equals(archive)));
        try (ChatCheckpoint flushed = n1().checkpoint(TIMEOUT)) {
            assertTrue(flushed.extent().hasTables());
        }
    }

    private List<Path> tableFilesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(ChatHistory.tablesIn(directory.resolve("n1")))) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    private void damage(String text) throws IOException {
        Path file = tableFilesWith(text).getFirst();
        try (var content = new RandomAccessFile(file.toFile(), "rw")) {
            content.seek(Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text));
            content.write('X');
        }
    }

    /** The restart empties the cache, so the message is really unreadable. */
    private void cutOffAndDamage(String text) throws IOException {
        trio.isolate("n1");
        restart("n1");
        damage(text);
    }

    private void awaitRepair() {
        await().atMost(TIMEOUT)
                .until(() -> n1().health().own().equals(ChatStatus.CURRENT)
                        && !n1().health().isDamaged());
        assertEquals(Optional.empty(), n1().scrub(bytes -> {}));
        await().atMost(TIMEOUT).until(() -> !Files.exists(directory.resolve("n1/DAMAGED")));
    }

    @ParameterizedTest
    @ValueSource(ints = {LONG, 1_500})
    @Tag("slow")
    void peersSendTheDamagedMessagesAndAFollowerNoticesNothing(int length) throws Exception {
        fillArchive(400, length);
        Chat.Follower follower = n1().follow("archive", Optional.empty(), 1, 1, new Chat.Origin());
        damage("old-200-");
        assertTrue(n1().scrub(bytes -> {}).isPresent());
        awaitRepair();

        archive.add(post("archive", "new"));
        assertEquals(archive, read("n1", "archive"));
        assertEquals(
                List.of(archive.getLast()),
                follower.await(TIMEOUT).orElseThrow().stream()
                        .map(Chat.Followed::message)
                        .toList());
        trio.isolate("n1");
        restart("n1");
        assertEquals(archive, read("n1", "archive"));
        assertEquals(archive.size(), n1().rooms().getFirst().messages());
    }

    @Test
    void aPurgeThatMeetsDamageIsPostponedUntilAPeerHasSentTheMessage() throws IOException {
        post("scratch", "the-secret");
        fillArchive(10, LONG);
        cutOffAndDamage("old-5-");
        await().atMost(TIMEOUT)
                .until(() -> n1().deletions().delete("scratch", Claimant.ANONYMOUS, Duration.ofSeconds(1))
                        == Deletions.Result.DELETED);
        await().atMost(TIMEOUT).until(() -> {
            skippedNanos.addAndGet(Duration.ofMinutes(20).toNanos());
            post("lobby", "the chat goes on");
            return n1().health().isPurgeOverdue() && n1().health().own().state() == ChatStatus.State.FAILED;
        });
        assertFalse(n1().health().isBroken());
        assertEquals(
                archive.subList(8, 10),
                n1().read("archive", new Chat.Reading.Last(), 2).messages());
        assertThrows(DamagedTables.class, () -> read("n1", "archive"), "a read must not skip the message");

        trio.heal();
        awaitRepair();
        assertEquals(archive, read("n1", "archive"));
        assertFalse(n1().health().isPurgeOverdue());
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> tableFilesWith("the-secret")
                .isEmpty());
    }

    @Test
    @Tag("slow")
    void deletingTheDamagedRoomRepairsANodeWithoutPeers() throws IOException {
        ChatMessage kept = post("lobby", "kept");
        fillArchive(10, LONG);
        cutOffAndDamage("old-5-");

        await().atMost(TIMEOUT)
                .until(() -> n1().deletions().delete("archive", Claimant.ANONYMOUS, Duration.ofSeconds(1))
                        == Deletions.Result.DELETED);
        awaitRepair();
        restart("n1");
        assertEquals(
                List.of("lobby"),
                n1().allRooms().stream().map(Chat.RoomInfo::room).toList());
        assertEquals(List.of(kept), read("n1", "lobby"));
    }

    @Test
    @Tag("slow")
    void aMessageThatThePeersHaveDroppedIsNotAwaited() throws IOException {
        fillArchive(10, LONG);
        cutOffAndDamage("old-5-");
        config = new ChatConfig(
                new RoomRetention(
                        1_000, Long.MAX_VALUE / 2, 2L * archive.getLast().bytes()),
                Duration.ZERO,
                ChatConfig.DEFAULT.tables());
        restart("n2");
        await().atMost(TIMEOUT).until(() -> read("n3", "archive").size() == 2);
        assertTrue(n1().scrub(bytes -> {}).isPresent());

        trio.heal();
        awaitRepair();
        await().atMost(TIMEOUT).until(() -> read("n1", "archive").equals(archive.subList(8, 10)));
        assertEquals(2, n1().rooms().getFirst().messages());
    }

    @Test
    @Tag("slow")
    void aRestartDuringTheRepairLosesNothing() throws IOException {
        fillArchive(10, LONG);
        cutOffAndDamage("old-5-");
        assertTrue(n1().scrub(bytes -> {}).isPresent());
        archive.add(post("archive", "during the repair"));
        restart("n1");
        assertEquals(10, read("n1", "archive").size());

        trio.heal();
        await().atMost(TIMEOUT).until(() -> read("n1", "archive").equals(archive));
    }
}
