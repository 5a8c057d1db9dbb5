package dev.parley.coordination.gossip;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.channel.Position;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.chat.ChatPosition;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Shortage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletes a channel and a chat room that have the same messages, in a cluster of three. */
@Tag("slow")
final class DeletionsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String NAME = "job";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final Map<String, Channels> channels = new ConcurrentHashMap<>();
    private final AtomicLong skippedNanos = new AtomicLong();
    private MeshTrio trio;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open, Duration.ofSeconds(2));
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        LongSupplier nanos = () -> System.nanoTime() + skippedNanos.get();
        chats.put(node, Chat.open(mesh, directory.resolve(node), nanos, System::currentTimeMillis));
        channels.put(
                node, Channels.open(mesh, () -> true, nanos, System::currentTimeMillis, Thread::startVirtualThread));
    }

    private void kill(String node) {
        trio.kill(node);
        chats.remove(node).close();
        channels.remove(node).close();
    }

    @AfterEach
    void stop() {
        List.copyOf(chats.keySet()).forEach(this::kill);
    }

    private void send(String node, String text) {
        assertInstanceOf(
                Chat.Result.Posted.class,
                chats.get(node).post(NAME, "ann", text, Chat.Acks.LOCAL, TIMEOUT, new Chat.Origin()));
        assertTrue(channels.get(node).publish(NAME, Bytes.utf8(text)).isPresent());
    }

    private Stream<Deletions> deletions(String node) {
        return Stream.of(channels.get(node).deletions(), chats.get(node).deletions());
    }

    private void delete(String node) {
        deletions(node)
                .forEach(
                        each -> assertEquals(Deletions.Result.DELETED, each.delete(NAME, Claimant.ANONYMOUS, TIMEOUT)));
    }

    private List<String> room(String node, Chat.Reading reading) {
        return chats.get(node).read(NAME, reading, 100).messages().stream()
                .map(ChatMessage::text)
                .sorted()
                .toList();
    }

    private List<String> channel(String node, Position after) {
        return channels.get(node).read(NAME, after, 100).messages().stream()
                .map(message -> message.data().utf8())
                .sorted()
                .toList();
    }

    private void awaitEverywhere(List<String> texts) {
        await().untilAsserted(() -> NODES.forEach(node -> {
            assertEquals(texts, room(node, new Chat.Reading.Last()), node);
            assertEquals(texts, channel(node, Position.START), node);
        }));
    }

    private void awaitForgotten() {
        await().until(() -> {
            skippedNanos.addAndGet(TimeUnit.SECONDS.toNanos(4));
            return NODES.stream().flatMap(this::deletions).allMatch(each -> each.count() == 0);
        });
    }

    @Test
    void aUserWhoFillsTheDeletionsWhileAMemberIsDownLeavesTheReserveToOthers() {
        kill("n3");
        CountedLimit limit = CountedLimit.CHANNEL_DELETIONS;
        Deletions deletions = channels.get("n1").deletions();
        var greedy = new Claimant("greedy", false);
        while (deletions.count() < limit.max()) {
            assertEquals(Deletions.Result.DELETED, publishAndDelete("g" + deletions.count(), greedy));
        }

        assertEquals(Deletions.Result.TOO_MANY, publishAndDelete(NAME, greedy));
        assertEquals(new Shortage(limit, limit.max(), true), deletions.shortage(greedy));
        assertEquals(Deletions.Result.TOO_MANY, publishAndDelete(NAME, Claimant.ANONYMOUS));
        assertEquals(Deletions.Result.DELETED, publishAndDelete(NAME, new Claimant("ann", false)));
        assertEquals(List.of(new Holding("greedy", limit.max()), new Holding("ann", 1)), deletions.largestHolders());
    }

    private Deletions.Result publishAndDelete(String name, Claimant claimant) {
        assertTrue(channels.get("n1").publish(name, Bytes.utf8("x")).isPresent());
        return channels.get("n1").deletions().delete(name, claimant, TIMEOUT);
    }

    @Test
    void aDeletionCoversExactlyWhatWasSentBeforeItThroughAnyNode() {
        var random = new Random(77);
        List<String> expected = new ArrayList<>();
        for (int step = 100; step < 250; step++) {
            String node = NODES.get(random.nextInt(NODES.size()));
            if (random.nextInt(4) == 0) {
                delete(node);
                expected.clear();
            } else {
                send(node, "m" + step);
                expected.add("m" + step);
            }
            if (step % 30 == 0) {
                awaitEverywhere(expected);
            }
        }
        delete("n1");
        awaitForgotten();
        await().until(() -> NODES.stream()
                .allMatch(node ->
                        chats.get(node).roomCount() == 0 && !channels.get(node).exists(NAME)));
    }

    @Test
    void aNodeThatWasCutOffKeepsOnlyWhatTheDeletionCouldNotSee() {
        send("n3", "old");
        awaitEverywhere(List.of("old"));
        trio.isolate("n3");
        delete("n1");
        skippedNanos.addAndGet(TimeUnit.DAYS.toNanos(1));
        Stream.of("n1", "n2").flatMap(this::deletions).forEach(Deletions::maintain);
        send("n3", "unseen");
        trio.heal();
        awaitForgotten();
        awaitEverywhere(List.of("unseen"));
    }

    @Test
    void aRoomStaysDeletedIfAllNodesRestartBeforeTheLastOneKnows() {
        send("n1", "old");
        awaitEverywhere(List.of("old"));
        kill("n3");
        delete("n1");
        kill("n1");
        kill("n2");
        NODES.forEach(node -> trio.start(node, this::open));
        assertEquals(0, chats.get("n1").roomCount());
        awaitEverywhere(List.of());
    }

    @Test
    void aNodeThatHasJustStartedDeletesWhatOnlyTheOthersHave() {
        kill("n3");
        send("n1", "old");
        trio.start("n3", this::open);
        delete("n3");
        awaitEverywhere(List.of());
    }

    @Test
    void readersOfADeletedNameGetItsNextMessages() throws InterruptedException {
        send("n1", "old");
        awaitEverywhere(List.of("old"));
        Position inChannel = channels.get("n2").newest(NAME);
        Chat.Follower follower = chats.get("n2").follow(NAME, Optional.empty(), 50, 50, new Chat.Origin());
        delete("n3");
        awaitForgotten();
        send("n1", "new");
        awaitEverywhere(List.of("new"));

        assertEquals(List.of("new"), channel("n2", inChannel));
        assertEquals(
                List.of("new"),
                room(
                        "n2",
                        new Chat.Reading.After(
                                ChatPosition.parse(follower.start().position()).orElseThrow())));
        assertEquals(
                "new",
                follower.await(TIMEOUT).orElseThrow().getFirst().message().text());
    }
}
