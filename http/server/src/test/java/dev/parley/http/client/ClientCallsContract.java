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
import dev.parley.client.HeldLease;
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
import dev.parley.client.RunSchedule;
import dev.parley.client.TransactionResult;
import dev.parley.client.Value;
import dev.parley.client.WatchEvent;
import dev.parley.client.bind.VerbatimJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/** What the client's calls do, both against a real node and against the stand-in for users' unit tests. */
abstract class ClientCallsContract
        implements KeyCallsContract, LockCallsContract, PathBindingContract, TermCallsContract {
    static final Duration YEAR = Duration.ofDays(366);

    record Pool(int maxSize, Duration timeout, Optional<String> schema) {}

    final BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();

    /** The clients are named client-1, client-2 and so on, and are closed after the test. */
    @Override
    public abstract ParleyClient client();

    @Override
    public abstract void expireLeases();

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
    void fencesAccumulateUnlessTheyNameTheSameLock() {
        ParleyClient parley = client();
        HeldLock ended = parley.lead("index", "web-1", Duration.ZERO).orElseThrow();
        ended.close();
        try (HeldLock lock = parley.lock("spool", Duration.ZERO).orElseThrow();
                HeldLock term = parley.lead("index", "web-1", Duration.ZERO).orElseThrow()) {
            for (List<HeldLock> order : List.of(List.of(ended, lock), List.of(lock, ended))) {
                KeyClient keys = parley.keys().fencedBy(order.get(0)).fencedBy(order.get(1));
                ClusterConfig config = parley.config().fencedBy(order.get(0)).fencedBy(order.get(1));
                keys.fencedBy(term).put("k", "current");
                config.fencedBy(term).setClusterWide("k", "current");

                assertRefused("fenced", () -> keys.put("k", "stale"));
                assertRefused("fenced", () -> keys.commit(KeyTransaction.of(KeyOperation.put("k", "stale"))));
                assertRefused("fenced", () -> config.setClusterWide("k", "stale"));
            }
            HeldLock released = parley.lock("printer", Duration.ZERO).orElseThrow();
            released.close();
            KeyClient keys = parley.keys().fencedBy(released).fencedBy(term);
            assertRefused("fenced", () -> keys.delete("k"));
        }
    }

    @Test
    void unchangedPrefixesAccumulateWithTheOldestRevision() {
        ClusterConfig config = client().config();
        long before = config.setClusterWide("cache/size", 1).revision();
        long after = config.setClusterWide("db/host", "a").revision();
        List<String> db = List.of("db/");
        List<String> cache = List.of("cache/");
        for (ClusterConfig stale : List.of(
                config.ifUnchanged(db, before).ifUnchanged(cache, after),
                config.ifUnchanged(cache, after).ifUnchanged(db, before))) {
            stale.ifUnchanged(db, after).setClusterWide("k", "current");
            assertRefused("precondition-failed", () -> stale.setClusterWide("k", "stale"));
        }
    }

    @Test
    void noOptionOfAChangeDropsAnEarlierCondition() {
        ParleyClient parley = client();
        ClusterConfig config = parley.config();
        long before = config.setClusterWide("db/host", "a").revision();
        long after = config.setClusterWide("db/host", "b").revision();
        HeldLock ended = parley.lock("ended", Duration.ZERO).orElseThrow();
        ended.close();
        try (HeldLock lock = parley.lock("held", Duration.ZERO).orElseThrow()) {
            Consumer<ClusterConfig> change = view -> view.fencedBy(lock)
                    .withComment("why")
                    .waitingForAll()
                    .ifUnchanged(List.of("cache/"), after)
                    .setClusterWide("db/host", "c");
            ClusterConfig changed = config.ifUnchanged(List.of("db/"), before);
            assertRefused("precondition-failed", () -> change.accept(config.ifRevision(before)));
            assertRefused("precondition-failed", () -> change.accept(changed.ifRevision(after)));
            assertRefused("fenced", () -> change.accept(config.fencedBy(ended).ifRevision(after)));
            change.accept(config.ifRevision(after));
        }
    }

    @Test
    void aViewCanFollowTheRevisionOfItsEntry() {
        ClusterConfig config = client().config().ifRevision(0);
        for (int value = 0; value < 3; value++) {
            config = config.ifRevision(config.setClusterWide("k", value).revision());
        }
        ClusterConfig outdated = config.ifRevision(0);
        assertThrows(ParleyException.class, () -> outdated.setClusterWide("k", 3));
    }

    @Test
    void aTransactionKeepsTheChecksAndOperationsOfAllCalls() {
        KeyClient keys = client().keys();
        KeyTransaction transfer = KeyTransaction.when(Check.absent("t/debit"))
                .then(KeyOperation.put("t/debit", "5"))
                .otherwise(KeyOperation.delete("t/debit"))
                .and(Check.absent("closed"))
                .then(KeyOperation.put("t/credit", "5"))
                .otherwise(KeyOperation.delete("t/credit"));
        keys.commit(transfer);
        assertEquals(2, keys.stream(Keys.withPrefix("t/")).count());
        keys.commit(transfer);
        assertEquals(0, keys.stream(Keys.withPrefix("t/")).count(), "the first check fails");
        keys.put("closed", "yes");
        keys.commit(transfer);
        assertEquals(0, keys.stream(Keys.withPrefix("t/")).count(), "the second check fails");
    }

    @Test
    void ofTwoEntriesWithOneNameTheNewerIsBound() {
        ParleyClient parley = client();
        parley.config().setClusterWide("orders/prod/db/size", 1);
        parley.config().setClusterWide("orders/prod/db.size", 2);
        assertEquals(
                2, parley.app("orders", "prod").bind("db/size", Integer.class).get());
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
    void aBindingOfAPathInsideAnObjectIsRefused() {
        ParleyClient parley = client();
        parley.config().setClusterWide("enclosing", Map.of("pool", 1));
        var refusal = assertThrows(ParleyException.class, () -> parley.bind("enclosing/pool", Integer.class));
        assertEquals("path-conflict", refusal.type());
    }

    @Test
    void keysHaveRevisionsTransactionsAndWatches() {
        KeyClient keys = client().keys();
        long first = keys.put("k/a", "1");
        assertEquals(new ConditionalWrite.Refused(first), keys.putIf("k/a", 0, Value.of("2")));
        var swap = KeyTransaction.when(Check.revision("k/a", first), Check.present("k/a"), Check.value("k/a", "1"))
                .then(KeyOperation.put("k/a", "2"), KeyOperation.put("k/b", "3"))
                .otherwise(new KeyOperation.List(Keys.withPrefix("k/"), 1));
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

    static JsonNode lastRun(ParleyClient parley) {
        String text = parley.keys()
                .get("once-per/report")
                .map(entry -> entry.value().text())
                .orElse("{}");
        return VerbatimJson.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void awaitInterrupt() {
        assertThrows(InterruptedException.class, () -> Thread.sleep(Duration.ofMinutes(1)));
    }

    @Test
    void closingALeaseDeletesItsKeysAtOnce() {
        ParleyClient parley = client();
        try (HeldLease lease = parley.lease(Duration.ofHours(1))) {
            parley.keys().put("present", Value.of("yes"), lease);
            assertTrue(parley.keys().get("present").isPresent());
        }
        assertEquals(Optional.empty(), parley.keys().get("present"));
    }

    @Test
    void aRunAfterAGoodOneReportsNoFailure() {
        ParleyClient parley = client();
        Instant due = Instant.now();
        assertTrue(parley.runOnce("report", due, () -> {}));
        assertTrue(parley.runOnce("report", due.plusSeconds(1), () -> {}));
        assertFalse(lastRun(parley).has("previous"));
    }

    @Test
    void aRunRecordsItsResultAndTheNextDueTime() {
        ParleyClient parley = client();
        Instant due = Instant.now();
        Instant next = due.plus(YEAR);
        assertThrows(
                IllegalStateException.class,
                () -> parley.runOnce("report", due, () -> {
                    throw new IllegalStateException("the disk is full");
                }));
        assertEquals("failed", lastRun(parley).path("state").asString());
        assertFalse(lastRun(parley).has("next"));

        parley.runOnce("report", RunSchedule.at(due.plusSeconds(1), after -> next), term -> {
            JsonNode run = lastRun(parley);
            assertEquals("running", run.path("state").asString());
            assertEquals("failed", run.path("previous").asString());
            assertEquals(next.getEpochSecond(), run.path("next").asLong(), "a run that never ends must become overdue");
            assertEquals(term.token(), run.path("term").asLong());
            Thread.currentThread().interrupt();
        });
        assertTrue(Thread.interrupted(), "the program's own interrupt stays");
        assertEquals("done", lastRun(parley).path("state").asString());
        assertEquals(next.getEpochSecond(), lastRun(parley).path("next").asLong());

        parley.runOnce("report", due.plusSeconds(2), () -> parley.keys().delete("once-per/report"));
        assertEquals(Optional.empty(), parley.keys().get("once-per/report"));
    }

    @Test
    void aRunThatLosesItsTermIsInterruptedAndLeavesItsSuccessorsRecordAlone() {
        ParleyClient other = client();
        Instant due = Instant.now();

        assertTrue(client().runOnce("report", due, () -> {
            Thread.startVirtualThread(this::expireLeases);
            awaitInterrupt();
            assertTrue(other.runOnce("report", due.plusSeconds(1), () -> {}));
            Thread.currentThread().interrupt();
        }));

        assertFalse(Thread.interrupted());
        assertEquals(due.getEpochSecond() + 1, lastRun(other).path("start").asLong());
    }

    @Test
    void closingAClientInterruptsARunAndWaitsForIt() {
        ParleyClient parley = client();

        parley.runOnce("report", RunSchedule.every(YEAR), term -> {
            Thread.startVirtualThread(parley::close);
            awaitInterrupt();
            parley.keys().fencedBy(term).put("checkpoint", "saved");
        });

        assertEquals("done", lastRun(client()).path("state").asString());
    }

    private static Executable refusal(String type, Executable call) {
        return () -> assertRefused(type, call);
    }

    @Test
    void malformedNamesKindsAndSizesAreRefused() {
        ParleyClient parley = client();
        for (String name : List.of("a b", "orders/7", "-a", "a:1", "grün", "a".repeat(129))) {
            assertRefused("specification-faulty", () -> parley.processes()
                    .registerSingleton(name, "heartbeat", Map.of("key", "k")));
        }
        Assertions.assertAll(
                refusal("specification-faulty", () -> parley.processes()
                        .registerSingleton("beat", "hartbeat", Map.of())),
                refusal("malformed-key", () -> parley.keys().put("ü".repeat(513), "")),
                refusal("malformed-key", () -> parley.keys().commit(KeyTransaction.of(KeyOperation.get("")))),
                refusal("malformed-key", () -> parley.keys().commit(KeyTransaction.of(KeyOperation.get("a\0")))),
                refusal("body-too-large", () -> parley.keys()
                        .commit(KeyTransaction.of(KeyOperation.put("k", "v".repeat(1_000_001))))),
                refusal("body-too-large", () -> parley.lead("indexer", "v".repeat(4_097), Duration.ZERO)),
                refusal("malformed-field", () -> parley.lease(Duration.ofMillis(999))),
                refusal("malformed-field", () -> parley.lease(Duration.ofHours(25))));
        assertTrue(
                parley.lead("a._-".repeat(32), "v".repeat(4_096), Duration.ZERO).isPresent());
        parley.keys().put("ü".repeat(512), "v".repeat(1_000_000));
    }

    @Test
    void aMalformedTransactionIsRefusedEvenInTheBranchThatIsNotTaken() {
        KeyClient keys = client().keys();
        KeyOperation put = KeyOperation.put("k/b", "1");
        KeyOperation deleteAll = KeyOperation.deleteAll(Keys.withPrefix("k/"));
        KeyOperation deleteBefore = KeyOperation.deleteAll(Keys.between("a", "k/b"));
        Assertions.assertAll(Stream.<List<KeyOperation>>of(
                        List.of(put, put),
                        List.of(put, KeyOperation.delete("k/b")),
                        List.of(deleteAll, put),
                        List.of(deleteAll, deleteBefore),
                        List.of(new KeyOperation.List(Keys.withPrefix("k/"), 0)),
                        List.of(new KeyOperation.List(Keys.withPrefix("k/"), 1_001)),
                        Collections.nCopies(129, KeyOperation.get("k")))
                .map(branch -> refusal(
                        "malformed-field",
                        () -> keys.commit(KeyTransaction.of(put).otherwise(branch.toArray(KeyOperation[]::new))))));
        assertEquals(Optional.empty(), keys.get("k/b"));
        keys.commit(KeyTransaction.of(deleteBefore, put, KeyOperation.put("k/bb", "2"))
                .otherwise(Collections.nCopies(128, KeyOperation.get("k")).toArray(KeyOperation[]::new)));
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

        ParleyException taken = assertRefused(
                "name-taken", () -> processes.registerSingleton("beat", "heartbeat", Map.of("key", "other")));
        assertTrue(taken.toString().contains("parley process update beat"), taken::toString);
        assertTrue(processes.get("beat").isPresent());
        processes.remove("beat");
        processes.remove("beat");
        assertEquals(Optional.empty(), processes.get("beat"));
    }

    @Test
    void stoppingTheTasksLeavesTheClientUsable() throws Exception {
        ParleyClient parley = client();
        HeldLock lock = parley.lock("printer", Duration.ZERO).orElseThrow();
        parley.register("orders", "a:1");
        parley.group("workers").join("w1", 4);
        parley.singleton("indexer", this::serve);
        next(terms);
        LiveValue<List<String>> orders = parley.instances("orders");

        parley.stopTasks();

        assertEquals(Optional.empty(), parley.leader("indexer"));
        assertEquals(List.of(), parley.group("workers").members());
        parley.keys().fencedBy(lock).put("services/orders/other", "b:1");
        awaitValue(List.of("b:1"), orders::get);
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
