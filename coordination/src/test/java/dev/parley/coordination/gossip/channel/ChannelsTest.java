package dev.parley.coordination.gossip.channel;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class ChannelsTest {
    private final Map<String, Channels> channels = new ConcurrentHashMap<>();
    private final LoopSupervisor parts = new LoopSupervisor(System::nanoTime);
    private final AtomicLong skippedNanos = new AtomicLong();
    private MeshTrio trio;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open);
    }

    private void open(Mesh mesh) {
        channels.put(
                mesh.self().node(),
                Channels.open(
                        mesh,
                        () -> true,
                        () -> System.nanoTime() + skippedNanos.get(),
                        System::currentTimeMillis,
                        parts.part("channels")));
    }

    @AfterEach
    void close() {
        channels.values().forEach(Channels::close);
        trio.close();
    }

    private List<String> read(String node, String publisher) {
        return channels.get(node).read("t", Position.START, 1_000).messages().stream()
                .filter(message -> message.publisher().node().equals(publisher))
                .map(message -> message.data().utf8())
                .toList();
    }

    private void publish(String node, int from, int to) {
        for (int i = from; i < to; i++) {
            channels.get(node).publish("t", Bytes.utf8("" + i));
        }
    }

    private static List<String> numbers(int to) {
        List<String> numbers = new ArrayList<>();
        for (int i = 0; i < to; i++) {
            numbers.add("" + i);
        }
        return numbers;
    }

    @Test
    @DisplayName("what one node publishes all get, in its order, also what they missed while they were cut off")
    void allGetEverythingInOrder() {
        publish("n1", 0, 100);
        await().until(() -> read("n3", "n1").size() == 100);
        trio.isolate("n3");
        publish("n1", 100, 200);
        publish("n3", 0, 50);
        assertEquals(100, read("n3", "n1").size());
        trio.heal();
        for (String node : List.of("n1", "n2", "n3")) {
            await(node)
                    .until(() -> read(node, "n1").equals(numbers(200))
                            && read(node, "n3").equals(numbers(50)));
        }
    }

    @Test
    @DisplayName("who publishes waits for no reader, and need not be there when one comes")
    void whatADeadNodePublishedReachesOthersThroughThoseWhoHaveIt() {
        trio.isolate("n3");
        publish("n1", 0, 20);
        await().until(() -> read("n2", "n1").size() == 20);
        trio.kill("n1");
        channels.remove("n1").close();
        trio.remove("n1");
        // n3 was cut off from both; only n2 can tell it now.
        trio.restoreNetwork();
        await().until(() -> read("n3", "n1").equals(numbers(20)));
    }

    @Test
    void aReaderThatWaitsIsWokenByTheNextMessage() throws InterruptedException {
        Thread late = Thread.ofVirtual().start(() -> publish("n2", 0, 1));
        Channels.Page page = channels.get("n1").await("t", Position.START, 10, Duration.ofSeconds(20));
        late.join();
        assertEquals(1, page.messages().size());
        assertEquals(
                List.of(),
                channels.get("n1")
                        .await("t", page.next(), 10, Duration.ofMillis(1))
                        .messages());
    }

    /** What tells of many long paths is larger than what clients may publish. */
    @Test
    void aMessageThatIsLargerThanAClientsPassesAndHoldsUpNothing() {
        channels.get("n1").publish("t", Bytes.utf8("x".repeat(2 * Channels.DATA_BYTES_MAX)));
        publish("n1", 0, 1);
        await().until(() -> read("n2", "n1").size() == 2);
    }

    @Test
    void thereAreOnlySoManyTopics() {
        for (int i = 0; i < CountedLimit.CHANNELS.max(); i++) {
            assertEquals(
                    true, channels.get("n1").publish("t" + i, Bytes.utf8("1")).isPresent());
        }
        assertEquals(
                false,
                channels.get("n1")
                        .publish("one-more", Bytes.utf8("1"), Claimant.ANONYMOUS)
                        .isPresent());
        assertEquals(true, channels.get("n1").publish("t5", Bytes.utf8("2")).isPresent());
        // The node's own notices draw on the reserve, and the other nodes accept them.
        await().until(() ->
                channels.get("n1").publish("config", Bytes.utf8("1")).isPresent());
        await().until(() -> channels.get("n2").sizes().size() == CountedLimit.CHANNELS.max() + 1);
    }

    @Test
    void allChannelsTogetherStayWithinOneLimit() {
        Channels node = channels.get("n1");
        Bytes large = Bytes.wrap(new byte[Channels.DATA_BYTES_MAX]);
        node.publish("quiet", Bytes.utf8("1"));
        List<String> busy = List.of("a", "b", "c", "d");
        for (int i = 0; i < 100; i++) {
            busy.forEach(name -> node.publish(name, large));
        }

        long kept = busy.stream()
                .mapToLong(name ->
                        node.read(name, Position.START, 1_000).messages().size())
                .sum();

        assertTrue(kept * large.size() <= MemoryBudget.CHANNELS.bytes(), kept + " messages are kept");
        assertEquals(1, node.read("quiet", Position.START, 10).messages().size());
    }

    @Test
    void messagesOfOtherChannelsDoNotWakeAReader() throws Exception {
        Channels node = channels.get("n1");
        var page = new FutureTask<>(() -> node.await("quiet", Position.START, 10, Duration.ofMinutes(1)));
        Thread reader = Thread.ofPlatform().start(page);
        await().until(() -> reader.getState() == Thread.State.TIMED_WAITING);
        publish("n1", 0, 1);
        await().until(() -> read("n2", "n1").size() == 1);

        node.publish("quiet", Bytes.utf8("1"));

        assertEquals(1, page.get().messages().size());
    }

    /** Reads at a node that has been up for long enough to count as caught up. */
    private Channels.Page readLater(String node, Position position) {
        skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
        return channels.get(node).read("t", position, 1_000);
    }

    @Test
    void aReaderGetsNothingTwiceAtARestartedNodeThatItsPeersCannotReachYet() {
        publish("n3", 0, 5);
        await().until(() -> read("n1", "n3").size() == 5);
        Position position = channels.get("n1").read("t", Position.START, 1_000).next();
        trio.kill("n3");
        channels.remove("n3").close();

        trio.startWithClosedPort("n3", this::open);
        await().during(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertEquals(position, readLater("n3", position).next()));

        trio.acceptConnections("n3");
        await().until(() -> {
            Channels.Page page = readLater("n3", position);
            assertFalse(page.hasGap());
            assertEquals(List.of(), page.messages());
            return read("n3", "n3").size() == 5;
        });
    }

    @Test
    void aReaderLearnsOfAGapWhenNoMemberKnowsItsPublisher() {
        Position position = Position.of(new Publisher("n9", 1), 5);

        await().until(() -> readLater("n1", position).hasGap());

        long later = Publisher.firstAt(System.currentTimeMillis()).incarnation();
        Position atRestartedPeer = Position.of(new Publisher("n2", later), 5);
        assertEquals(atRestartedPeer, readLater("n1", atRestartedPeer).next());
    }

    @Test
    void aRestartedNodeLearnsWhichMessagesWereDropped() {
        trio.kill("n3");
        channels.remove("n3").close();
        publish("n2", 0, 1);
        await().until(() -> read("n1", "n2").size() == 1);
        trio.kill("n2");
        channels.remove("n2").close();
        publish("n1", 0, Channels.KEPT_MAX);

        trio.start("n3", this::open);

        await().until(() -> channels.get("n3").exists("t"));
        assertTrue(channels.get("n3").read("t", Position.START, 1).hasGap());
    }

    @Test
    void aRetryOnAnotherNodeGetsTheIdOfTheFirstMessage() {
        var first = (Channels.Result.Published) channels.get("n1").publish("t", Bytes.utf8("1"), 7, Claimant.ANONYMOUS);
        await().until(() -> read("n2", "n1").size() == 1);
        assertEquals(
                new Channels.Result.Published(first.id(), true),
                channels.get("n2").publish("t", Bytes.utf8("1"), 7, Claimant.ANONYMOUS));
    }
}
