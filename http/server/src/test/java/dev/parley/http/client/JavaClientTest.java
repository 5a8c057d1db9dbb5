package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.Check;
import dev.parley.client.ClientSettings;
import dev.parley.client.ConditionalWrite;
import dev.parley.client.ConfigBinding;
import dev.parley.client.Entry;
import dev.parley.client.EntryPage;
import dev.parley.client.HeldLease;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyOperation;
import dev.parley.client.KeyTransaction;
import dev.parley.client.KeyWatch;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.TransactionResult;
import dev.parley.client.TransactionResult.Result;
import dev.parley.client.Value;
import dev.parley.client.WatchEvent;
import dev.parley.http.server.TestServer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The Java client against a real node. */
class JavaClientTest {
    private static TestServer server;
    private static ParleyClient parley;
    private static KeyClient keys;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        parley = ParleyClient.of(settings());
        keys = parley.keys();
    }

    @AfterAll
    static void stop() {
        stop(server);
    }

    /** The client keeps connections open, for which the server would wait. */
    static void stop(TestServer server) {
        server.http().close(Duration.ofMillis(1));
        server.close();
    }

    private static ClientSettings settings() {
        return ClientSettings.of("127.0.0.1:" + server.port())
                .withName("web-17")
                .withLabel("zone", "a");
    }

    @Test
    void aKeyIsReadAsItWasWritten() {
        assertEquals(Optional.empty(), keys.get("plain"));
        for (String key : List.of("plain", "with/../dots", "ä b+c%20?#", "a//")) {
            long revision = keys.put(key, "grün");
            assertEquals(Optional.of(new Entry(key, Value.of("grün"), revision, revision, 1)), keys.get(key));
            assertTrue(keys.delete(key));
            assertFalse(keys.delete(key));
        }
        Value picture = Value.of(new byte[] {0, -1, 13, 10}).as("image/png");
        keys.put("picture", picture);
        assertEquals(picture, keys.get("picture").orElseThrow().value());
        assertEquals(
                picture, keys.list(Keys.withPrefix("picture")).entries().get(0).value());
    }

    @Test
    void aConditionTellsWhatIsThere() {
        long first = ((ConditionalWrite.Done) keys.putIf("if", 0, Value.of("1"))).revision();
        assertEquals(new ConditionalWrite.Refused(first), keys.putIf("if", 0, Value.of("2")));
        long second = ((ConditionalWrite.Done) keys.putIf("if", first, Value.of("2"))).revision();
        assertEquals(new ConditionalWrite.Refused(second), keys.deleteIf("if", first));
        assertInstanceOf(ConditionalWrite.Done.class, keys.deleteIf("if", second));
        assertEquals(new ConditionalWrite.Refused(0), keys.putIf("if", second, Value.of("3")));
    }

    @Test
    void aListShowsOneRevisionOnAllPages() {
        for (int part : List.of(0, 1)) {
            keys.commit(KeyTransaction.of(IntStream.range(part * 125, part * 125 + 125)
                    .mapToObj(number -> KeyOperation.put("list/%03d".formatted(number), "v"))
                    .toArray(KeyOperation[]::new)));
        }
        EntryPage first = keys.list(Keys.withPrefix("list/"));
        keys.put("list/999", "too late");
        EntryPage second = keys.next(first).orElseThrow();
        EntryPage third = keys.next(second).orElseThrow();
        assertEquals(List.of(100, 100, 50), List.of(size(first), size(second), size(third)));
        assertEquals(first.revision(), third.revision());
        assertEquals(Optional.empty(), keys.next(third));
        assertEquals(251, keys.stream(Keys.withPrefix("list/")).count());
        assertEquals(
                List.of("list/007", "list/008"),
                keys.stream(Keys.between("list/007", "list/009"))
                        .map(Entry::key)
                        .toList());
        assertEquals(251, keys.deleteAll(Keys.withPrefix("list/")));
    }

    private static int size(EntryPage page) {
        return page.entries().size();
    }

    @Test
    void aTransactionDoesAllOrTheOther() {
        KeyTransaction once = KeyTransaction.when(Check.absent("tx/a"))
                .then(
                        KeyOperation.put("tx/a", "1"),
                        KeyOperation.put("tx/b", "2"),
                        KeyOperation.list(Keys.withPrefix("tx/")))
                .otherwise(KeyOperation.get("tx/a"), KeyOperation.deleteAll(Keys.withPrefix("tx/")));
        TransactionResult first = keys.commit(once);
        assertTrue(first.succeeded());
        assertEquals(
                List.of("1", "2"),
                ((Result.Listed) first.results().get(2))
                        .entries().stream().map(entry -> entry.value().text()).toList());
        TransactionResult second = keys.commit(once);
        assertFalse(second.succeeded());
        assertEquals(
                "1",
                ((Result.Found) second.results().get(0))
                        .entry()
                        .orElseThrow()
                        .value()
                        .text());
        assertEquals(new Result.Deleted(2), second.results().get(1));
        keys.put("tx/c", "3");
        assertTrue(
                keys.commit(KeyTransaction.when(Check.present("tx/c"), Check.value("tx/c", "3"), Check.absent("tx/d"))
                                .then(KeyOperation.delete("tx/c")))
                        .succeeded());
    }

    @Test
    void aWatchTellsEachRevisionOnceFromTheOneAskedFor() {
        EntryPage seen = keys.list(Keys.withPrefix("watch/"));
        try (KeyWatch late = keys.watch(Keys.withPrefix("watch/"))) {
            keys.commit(KeyTransaction.of(KeyOperation.put("watch/a", "1"), KeyOperation.put("watch/b", "2")));
            keys.delete("watch/a");
            try (KeyWatch again = keys.watch(Keys.withPrefix("watch/"), seen.revision() + 1)) {
                for (Iterator<WatchEvent> events : List.of(late.iterator(), again.iterator())) {
                    var both = (WatchEvent.Changed) events.next();
                    assertEquals(
                            List.of("watch/a", "watch/b"),
                            both.changes().stream().map(KeyChange::key).toList());
                    assertEquals(
                            new WatchEvent.Changed(both.revision() + 1, List.of(new KeyChange.Deleted("watch/a"))),
                            events.next());
                }
            }
        }
    }

    @Test
    void aWatchSaysThatItsRevisionsAreGoneAndEnds() {
        TestServer own = TestServer.start();
        KeyClient old = ParleyClient.of("127.0.0.1:" + own.port()).keys();
        old.put("a", "1");
        long second = old.put("a", "2");
        assertEquals(
                200, own.post("/v1/compact", "{\"revision\":" + second + "}").status());
        Iterator<WatchEvent> events = old.watch(Keys.withPrefix("a"), 1).iterator();
        assertEquals(new WatchEvent.Compacted(second), events.next());
        assertFalse(events.hasNext());
        stop(own);
    }

    @Test
    void closingAWatchEndsItsLoop() throws Exception {
        KeyWatch watch = keys.watch("closing");
        CompletableFuture<Integer> events = CompletableFuture.supplyAsync(() -> {
            int count = 0;
            for (WatchEvent event : watch) {
                count++;
            }
            return count;
        });
        assertThrows(TimeoutException.class, () -> events.get(50, TimeUnit.MILLISECONDS));
        watch.close();
        assertEquals(0, events.get(1, TimeUnit.MINUTES));
    }

    @Test
    void aLockExcludesOthersAndItsFenceEndsWithIt() {
        HeldLock lock = parley.lock("printer", Duration.ZERO).orElseThrow();
        assertEquals(Optional.empty(), parley.lock("printer", Duration.ZERO));
        assertTrue(lock.isHeld());
        keys.fencedBy(lock).put("printer/job", "1");
        lock.close();
        assertFalse(lock.isHeld());
        var fenced =
                assertThrows(ParleyException.class, () -> keys.fencedBy(lock).put("printer/job", "2"));
        assertEquals("fenced", fenced.type());
        assertEquals(ParleyException.Outcome.NOT_APPLIED, fenced.outcome());
        try (HeldLock next = parley.lock("printer", Duration.ZERO).orElseThrow()) {
            assertTrue(next.token() > lock.token());
        }
    }

    @Test
    void whoQueuesForALockGetsItWhenItIsFree() throws Exception {
        HeldLock first = parley.lock("queue", Duration.ZERO).orElseThrow();
        CompletableFuture<HeldLock> second = CompletableFuture.supplyAsync(
                () -> parley.lock("queue", Duration.ofSeconds(30)).orElseThrow());
        Awaitility.await()
                .until(() -> server.get("/v1/locks/queue").json().get("waiting").size() == 1);
        first.close();
        try (HeldLock held = second.get(1, TimeUnit.MINUTES)) {
            assertTrue(held.token() > first.token());
        }
    }

    @Test
    void whoLosesALeaseIsTold() throws InterruptedException, ExecutionException, TimeoutException {
        try (HeldLease lease = parley.lease(Duration.ofSeconds(1))) {
            keys.put("here", Value.of("yes"), lease);
            CompletableFuture<Void> lost = lease.lost().toCompletableFuture();
            server.delete("/v1/leases/" + lease.id());
            lost.get(1, TimeUnit.MINUTES);
            assertFalse(lease.isHeld());
            assertEquals(Optional.empty(), keys.get("here"));
        }
    }

    @Test
    void aLeaderIsKnownByItsValue() {
        assertEquals(Optional.empty(), parley.leader("scheduler"));
        try (HeldLock leadership =
                parley.lead("scheduler", "http://a:8080", Duration.ZERO).orElseThrow()) {
            assertEquals(Optional.of("http://a:8080"), parley.leader("scheduler"));
            keys.fencedBy(leadership).put("schedule", "1");
        }
        assertEquals(Optional.empty(), parley.leader("scheduler"));
    }

    record Pool(int size, Duration patience) {
        Pool {
            if (size < 1) {
                throw new IllegalArgumentException("a pool needs a connection");
            }
        }
    }

    @Test
    void aBoundRecordFollowsTheConfigurationAndTheClusterKnowsWhetherItWasTaken() throws InterruptedException {
        server.put("/v1/config/db/size", "5");
        server.put("/v1/config/db/patience", "\"30s\"");
        BlockingQueue<Pool> applied = new LinkedBlockingQueue<>();
        try (ConfigBinding<Pool> pool = parley.bind("db/", Pool.class, applied::add)) {
            assertEquals(new Pool(5, Duration.ofSeconds(30)), pool.get());
            assertEquals(pool.get(), applied.poll());
            long sixth = server.put("/v1/config/db/size", "6").revision();
            assertEquals(6, applied.poll(1, TimeUnit.MINUTES).size());
            awaitReport("applied", sixth);
            long bad = server.put("/v1/config/db/size", "0").revision();
            JsonNode report = awaitReport("rejected", bad);
            assertEquals("a pool needs a connection", report.get("reason").asString());
            assertEquals(6, pool.get().size());
            assertEquals(sixth, pool.revision());
            server.put("/v1/config/db/size", "7");
            assertEquals(7, applied.poll(1, TimeUnit.MINUTES).size());
        }
    }

    private static JsonNode awaitReport(String status, long revision) {
        JsonNode[] found = new JsonNode[1];
        Awaitility.await().until(() -> {
            found[0] = server.get("/v1/config-acks?client=web-17&prefix=db/")
                    .json()
                    .at("/items/0");
            return found[0].path("status").asString().equals(status)
                    && found[0].path("revision").asLong() == revision;
        });
        return found[0];
    }

    @Test
    void aFirstValueThatDoesNotFitIsRefusedWithItsReason() {
        server.put("/v1/config/bad/pool", "{\"patience\":\"1s\"}");
        var missing = assertThrows(IllegalArgumentException.class, () -> parley.bind("bad/pool", Pool.class));
        assertTrue(missing.getMessage().startsWith("size: "), missing::getMessage);
        JsonNode report = server.get("/v1/config-acks?path=bad/pool").json().at("/items/0");
        assertEquals("rejected", report.path("status").asString());
    }
}
