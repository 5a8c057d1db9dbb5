package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.Check;
import dev.parley.client.ClusterConfig;
import dev.parley.client.ConditionalWrite;
import dev.parley.client.ConfigBinding;
import dev.parley.client.Entry;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyOperation;
import dev.parley.client.KeyTransaction;
import dev.parley.client.KeyWatch;
import dev.parley.client.Keys;
import dev.parley.client.LiveValue;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.ProcessClient;
import dev.parley.client.Registration;
import dev.parley.client.TransactionResult;
import dev.parley.client.Value;
import dev.parley.client.WatchEvent;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What the client's calls do, both against a real node and against the stand-in for users' unit tests. */
abstract class ClientCallsContract {
    static final Duration YEAR = Duration.ofDays(366);

    record Pool(int maxSize, Duration timeout, Optional<String> schema) {}

    final BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();

    /** The clients are named client-1, client-2 and so on, and are closed after the test. */
    abstract ParleyClient client();

    abstract void expireLeases();

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES), "nothing arrived");
    }

    static <T> void awaitValue(T expected, Callable<T> actual) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(actual, expected::equals);
    }

    static ParleyException assertRefused(String type, Executable call) {
        ParleyException refusal = assertThrows(ParleyException.class, call);
        assertEquals(type, refusal.type(), refusal::getMessage);
        assertEquals(ParleyException.Outcome.NOT_APPLIED, refusal.outcome());
        return refusal;
    }

    void serve(HeldLock term) throws InterruptedException {
        terms.add(term);
        new CountDownLatch(1).await();
    }

    @Test
    void aValueIsReadAsItWasSet() {
        ClusterConfig config = client().config().withComment("ä & b").waitingForAll();
        for (Object value : List.of(
                true,
                "20",
                new BigDecimal("1.10"),
                Long.MAX_VALUE,
                Instant.EPOCH,
                new Pool(3, Duration.ofMillis(1_500), Optional.of("grün")),
                new Pool(3, YEAR, Optional.empty()))) {
            ClusterConfig.Commit commit = config.setClusterWide("a/../b c+?", value);
            assertEquals(List.of(), commit.pending());
            assertEquals(
                    Optional.of(new ClusterConfig.Stored<>(value, commit.revision())),
                    config.get("a/../b c+?", value.getClass()));
            config.setClusterWide(Map.of("released", value));
            assertEquals(
                    value,
                    config.get("released", value.getClass()).orElseThrow().value());
        }
        assertTrue(config.delete("released").revision() > 0);
        config.delete("released");
        assertThrows(IllegalArgumentException.class, () -> config.setClusterWide("released", List.of(Double.NaN)));
        assertEquals(Optional.empty(), config.get("released", String.class));
    }

    @Test
    void aChangeIsAtomicAndConditional() {
        ClusterConfig config = client().config();
        long first = config.ifRevision(0).setClusterWide("db/host", "a").revision();
        ClusterConfig unchanged = config.ifUnchanged(List.of("db/"), first);
        unchanged.setClusterWide(Map.of("db/url", "b"), List.of("db/host"));

        assertRefused("precondition-failed", () -> unchanged.setClusterWide("db/host", "c"));
        assertRefused("precondition-failed", () -> unchanged.delete("db/url"));
        assertRefused("precondition-failed", () -> config.ifRevision(first).setClusterWide("db/url", "c"));
        assertThrows(IllegalArgumentException.class, () -> config.ifRevision(0)
                .setClusterWide(Map.of("db/host", 1, "db/url", 2)));
        assertRefused("path-conflict", () -> config.setClusterWide(Map.of("db/host", 1, "db/url/port", 2)));
        assertEquals(Optional.empty(), config.get("db/host", String.class));
        assertEquals("b", config.get("db/url", String.class).orElseThrow().value());
    }

    @Test
    void bindingsMergeTheLayersAndFollowThem() {
        ParleyClient parley = client();
        parley.config()
                .setClusterWide(Map.of(
                        "application/_base/db/schema",
                        "shared",
                        "orders/_base/db",
                        Map.of("max-size", 1, "timeout", "1s", "schema", "own"),
                        "application/prod/db.timeout",
                        "2s",
                        "orders/prod/db/maxSize",
                        3));
        ConfigBinding<Pool> pool = parley.app("orders", "prod").bind("db/", Pool.class);
        ConfigBinding<Integer> size = parley.bind("orders/prod/db/maxSize", Integer.class);
        assertEquals(new Pool(3, Duration.ofSeconds(2), Optional.of("own")), pool.get());

        parley.config().setClusterWide("orders/prod/db/maxSize", 4);
        awaitValue(List.of(4, 4), () -> List.of(pool.get().maxSize(), size.get()));
    }

    @Test
    void keysHaveRevisionsTransactionsAndWatches() {
        KeyClient keys = client().keys();
        long first = keys.put("k/a", "1");
        assertEquals(new ConditionalWrite.Refused(first), keys.putIf("k/a", 0, Value.of("2")));
        var swap = new KeyTransaction(
                List.of(
                        new Check.Revision("k/a", first),
                        new Check.Present("k/a"),
                        new Check.Content("k/a", Value.of("1"))),
                List.of(KeyOperation.put("k/a", "2"), KeyOperation.put("k/b", "3")),
                List.of(new KeyOperation.List(Keys.withPrefix("k/"), 1)));
        long second = keys.commit(swap).revision();
        var entry = new Entry("k/a", Value.of("2"), second, first, 2);

        assertEquals(Optional.of(entry), keys.get("k/a"));
        assertEquals(
                List.of(new TransactionResult.Result.Listed(List.of(entry), true)),
                keys.commit(swap).results());
        assertEquals(List.of(entry), keys.stream(Keys.between("k/a", "k/b")).toList());
        assertEquals(2, keys.deleteAll(Keys.withPrefix("k/")));
        assertEquals(
                new WatchEvent.Changed(second, List.of(new KeyChange.Stored(entry))),
                keys.watch(Keys.withPrefix("k/a"), second).iterator().next());
    }

    @Test
    void aSuccessorStartsOnlyAfterTheTaskHasStopped() throws Exception {
        ParleyClient first = client();
        ParleyClient second = client();
        LiveValue<Optional<String>> leader = second.observe("indexer", any -> {});
        assertEquals(Optional.empty(), leader.get());
        first.singleton("indexer", term -> {
            try {
                serve(term);
            } finally {
                first.keys().fencedBy(term).put("checkpoint", "saved");
            }
        });
        HeldLock old = next(terms);
        awaitValue(Optional.of("client-1"), leader::get);
        second.singleton("indexer", this::serve);

        first.close();

        assertNotEquals(Optional.of("client-1"), second.leader("indexer"));
        assertTrue(second.keys().get("checkpoint").isPresent());
        assertTrue(next(terms).token() > old.token());
        awaitValue(Optional.of("client-2"), leader::get);
        assertRefused("fenced", () -> second.keys().fencedBy(old).put("checkpoint", "stale"));
        assertRefused("fenced", () -> second.config().fencedBy(old).setClusterWide("flag", true));
    }

    @Test
    void aSingletonCampaignsAgainAfterAFailureAndAfterALoss() throws Exception {
        var hasFailed = new AtomicBoolean();
        client().singleton("indexer", term -> {
            if (!hasFailed.getAndSet(true)) {
                throw new IOException("the index is locked");
            }
            serve(term);
        });
        HeldLock lost = next(terms);
        expireLeases();

        assertTrue(next(terms).token() > lost.token());
        assertFalse(lost.isHeld());
    }

    @Test
    void aCandidateThatIsClosedAtOnceLeavesNoPlaceInTheQueue() {
        ParleyClient parley = client();
        HeldLock leader = parley.lead("indexer", "", Duration.ZERO).orElseThrow();
        for (int i = 0; i < 20; i++) {
            Registration candidate = parley.singleton("indexer", this::serve);
            LockSupport.parkNanos(i * 300_000L);
            candidate.close();
        }
        leader.close();

        assertEquals(Optional.empty(), parley.leader("indexer"));
    }

    @Test
    void noPeriodRunsTwiceAcrossFailuresAndAHandOver() throws Exception {
        BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
        BiConsumer<Instant, HeldLock> job = (start, term) -> {
            runs.add(start);
            throw new IllegalStateException("the report has failed");
        };
        Registration first = client().oncePer("report", Duration.ofSeconds(1), job);
        client().oncePer("report", Duration.ofSeconds(1), job);
        Instant one = next(runs);
        Instant two = next(runs);
        first.close();

        assertTrue(two.isAfter(one));
        assertTrue(next(runs).isAfter(two));
    }

    @Test
    void aScheduledRunHappensOnceWhateverTheCallersClockSays() {
        ParleyClient parley = client();
        Instant due = Instant.now();
        Runnable forbidden = () -> Assertions.fail("the job must not run");

        assertRefused("", () -> parley.runOnce("report", due.plus(YEAR), forbidden));
        assertTrue(parley.runOnce(
                "report", due, () -> assertFalse(parley.runOnce("report", due.plusSeconds(1), forbidden))));
        assertFalse(parley.runOnce("report", due, forbidden));
        assertFalse(parley.runOnce("report", due.minus(YEAR), forbidden));
        assertTrue(parley.runOnce("report", due.plusSeconds(1), () -> {}));

        parley.keys().put("once-per/report", "somebody else's value");
        assertRefused("", () -> parley.oncePer("report", YEAR, forbidden));
    }

    @Test
    void anInstanceIsListedAgainAfterAnExpiryOrADeletion() throws Exception {
        ParleyClient parley = client();
        BlockingQueue<List<String>> lists = new LinkedBlockingQueue<>();
        Registration registration = parley.register("orders", "http://a:1/");
        parley.keys().put("services/orders/by-hand", "b:1");
        parley.register("orders-api", "c:1");
        parley.instances("orders", lists::add);
        assertEquals(List.of("b:1", "http://a:1/"), lists.poll());

        for (Runnable loss :
                List.<Runnable>of(this::expireLeases, () -> parley.keys().delete("services/orders/http://a:1/"))) {
            loss.run();
            assertEquals(List.of("b:1"), next(lists));
            assertEquals(List.of("b:1", "http://a:1/"), next(lists));
        }
        registration.close();
        assertEquals(List.of("b:1"), parley.instances("orders").get());
    }

    @Test
    void anInstanceThatEndsLeavesTheEntryOfItsSuccessorAlone() {
        Registration old = client().register("orders", "a:1");
        client().register("orders", "a:1");
        old.close();

        assertEquals(List.of("a:1"), client().instances("orders").get());
    }

    @Test
    void aSupervisedSingletonIsRegisteredReadAndRemoved() {
        ProcessClient processes = client().processes();
        processes.registerSingleton("beat", "heartbeat", Map.of("key", "beat"));

        assertRefused("name-taken", () -> processes.registerSingleton("beat", "heartbeat", Map.of("key", "other")));
        assertTrue(processes.get("beat").isPresent());
        processes.remove("beat");
        processes.remove("beat");
        assertEquals(Optional.empty(), processes.get("beat"));
    }

    @Test
    void closingAClientEndsAllThatItHolds() {
        ParleyClient other = client();
        ParleyClient parley = client();
        assertTrue(parley.lock("printer", Duration.ZERO).isPresent());
        parley.keys().put("session", Value.of("open"), parley.lease(Duration.ofHours(1)));
        parley.register("orders", "a:1");
        parley.group("workers").join("w1", 4);
        KeyWatch watch = parley.keys().watch("quiet");
        assertEquals(Map.of("w1", 4), other.group("workers").members(Integer.class));
        assertEquals(Optional.empty(), other.lock("printer", Duration.ofMillis(50)));

        parley.close();

        assertTrue(other.lock("printer", Duration.ZERO).isPresent());
        assertEquals(List.of(), other.keys().list(Keys.withPrefix("se")).entries());
        assertEquals(List.of(), other.group("workers").members());
        assertFalse(watch.iterator().hasNext());
        assertRefused("", () -> parley.keys().put("session", "late"));
        assertRefused("", () -> parley.singleton("indexer", this::serve));
    }
}
