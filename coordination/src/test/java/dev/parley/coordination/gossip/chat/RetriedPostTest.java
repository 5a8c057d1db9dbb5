package dev.parley.coordination.gossip.chat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.data.Claimant;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class RetriedPostTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final AtomicLong now = new AtomicLong(System.currentTimeMillis());
    private MeshTrio trio;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open);
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        chats.put(node, Chat.open(mesh, directory.resolve(node), System::nanoTime, now::get));
    }

    @AfterEach
    void close() {
        trio.close();
        chats.values().forEach(Chat::close);
    }

    private Chat.Result send(String node, String key, String text, Chat.Acks acks, Duration timeout) {
        var draft = new Chat.Draft("r", "ann", text, key.isEmpty() ? PostKeys.NONE : PostKeys.of("", "ann", key));
        return chats.get(node).post(draft, acks, timeout, new Chat.Origin(), () -> Claimant.ANONYMOUS);
    }

    private Chat.Result.Posted post(String node, String key, String text) {
        return assertInstanceOf(Chat.Result.Posted.class, send(node, key, text, Chat.Acks.LOCAL, TIMEOUT));
    }

    private Chat.Page last(String node) {
        return chats.get(node).read("r", new Chat.Reading.Last(), 1_000);
    }

    private Chat.Page after(String node, String position, int limit) {
        return chats.get(node)
                .read("r", new Chat.Reading.After(ChatPosition.parse(position).orElseThrow()), limit);
    }

    private static List<String> texts(List<ChatMessage> messages) {
        return messages.stream().map(ChatMessage::text).toList();
    }

    private void awaitStored(long messages) {
        NODES.forEach(node -> await(node)
                .until(() -> chats.get(node).rooms().stream().anyMatch(room -> room.messages() == messages)));
    }

    @Test
    void aRetryOnAnyNodeGetsTheFirstMessageEvenAfterARestart() {
        ChatMessage first = post("n1", "k", "hello").message();
        awaitStored(1);
        trio.kill("n3");
        chats.get("n3").close();
        trio.start("n3", this::open);
        trio.awaitWhole();

        for (String node : NODES) {
            var again =
                    assertInstanceOf(Chat.Result.Posted.class, send(node, "k", "hello", Chat.Acks.MAJORITY, TIMEOUT));
            assertEquals(first, again.message());
            assertTrue(again.isReplay() && again.durableOn() >= 2);
        }
        assertInstanceOf(Chat.Result.KeyReused.class, send("n2", "k", "other", Chat.Acks.LOCAL, TIMEOUT));
        assertFalse(post("n2", "another key", "hello").isReplay());
        assertEquals(List.of("hello", "hello"), texts(last("n2").messages()));
    }

    @Test
    void aKeyCountsForTenMinutes() {
        post("n1", "k", "hello");
        now.addAndGet(Duration.ofSeconds(590).toMillis());
        assertTrue(post("n1", "k", "hello").isReplay());
        now.addAndGet(Duration.ofSeconds(120).toMillis());
        assertFalse(post("n1", "k", "hello").isReplay());
        assertEquals(2, last("n1").messages().size());
    }

    @Test
    void simultaneousRetriesStoreOneMessage() {
        List<CompletableFuture<ChatMessage>> posts = IntStream.range(0, 200)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> post("n1", "k", "hello").message(), Thread::startVirtualThread))
                .toList();
        assertEquals(1, posts.stream().map(CompletableFuture::join).distinct().count());
    }

    @Test
    void aRetryClaimsNoMajorityThatItDoesNotHave() {
        post("n1", "", "before");
        trio.isolate("n1");
        post("n1", "k", "hello");
        assertInstanceOf(
                Chat.Result.Unknown.class, send("n1", "k", "hello", Chat.Acks.MAJORITY, Duration.ofMillis(50)));
    }

    @Test
    void aRetryAcrossAPartitionIsShownOnceToEveryKindOfReader() throws InterruptedException {
        NODES.forEach(node -> post(node, "", "start"));
        awaitStored(3);
        String start = last("n1").position();
        List<Chat.Follower> followers = NODES.stream()
                .map(node -> chats.get(node).follow("r", Optional.empty(), 0, 0, new Chat.Origin()))
                .toList();
        trio.isolate("n3");
        var random = new Random(7);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            // These shift the clocks, so that either side's twin can be the older one.
            expected.add(post(random.nextBoolean() ? "n1" : "n3", "", "plain " + i)
                    .message()
                    .text());
            assertNotEquals(post("n1", "k" + i, "twin " + i), post("n3", "k" + i, "twin " + i));
            expected.add("twin " + i);
        }
        expected.add(post("n1", "clash", "left").message().text());
        expected.add(post("n3", "clash", "right").message().text());
        expected.sort(null);
        List<Chat.Page> sides = List.of(after("n1", start, 1_000), after("n3", start, 1_000));
        trio.heal();
        awaitStored(65);
        now.addAndGet(Duration.ofHours(1).toMillis());

        for (String node : NODES) {
            assertEquals(last("n1").messages(), last(node).messages());
            assertEquals(
                    expected,
                    sorted(texts(last(node)
                            .messages()
                            .subList(3, last(node).messages().size()))));
            assertEquals(expected, sorted(readOn(node, start, random)));
            for (Chat.Page side : sides) {
                List<String> read = readOn(node, side.position(), random);
                read.addAll(texts(side.messages()));
                assertEquals(expected, sorted(read));
            }
            CatchUp history = chats.get(node)
                    .follow("r", Optional.empty(), 42, 0, new Chat.Origin())
                    .start();
            assertEquals(expected, sorted(texts(history.shown())));
        }
        post("n2", "", "end");
        for (Chat.Follower follower : followers) {
            List<String> heard = new ArrayList<>();
            while (!heard.remove("end")) {
                follower.await(TIMEOUT)
                        .orElseThrow()
                        .forEach(next -> heard.add(next.message().text()));
            }
            assertEquals(expected, sorted(heard));
        }
    }

    private List<String> readOn(String node, String position, Random random) {
        List<String> read = new ArrayList<>();
        Chat.Page page = new Chat.Page(List.of(), true, false, position);
        while (page.more()) {
            page = after(node, page.position(), random.nextInt(1, 6));
            assertFalse(page.gap());
            read.addAll(texts(page.messages()));
        }
        return read;
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }
}
