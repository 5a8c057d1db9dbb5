package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.StreamMemory;
import dev.parley.http.server.MeteredReplica;
import dev.parley.store.command.Command;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drives the watches of one stream from the test's thread, and counts their work. */
@Tag("slow")
class OpenWatchesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PROGRESS_INTERVAL = Duration.ofHours(1);

    private final SingleNode node = SingleNode.start();
    private final MeteredReplica replica = new MeteredReplica(node.replica());
    private final AtomicLong skippedNanos = new AtomicLong();
    private final OpenWatches watches = new OpenWatches(
            Caller.ANYBODY,
            replica,
            new WatchMessages(new Headers(TestEtcdNodes.of(node.replica()))),
            () -> System.nanoTime() + skippedNanos.get(),
            new OutgoingEvents(
                    new SharedEvents(),
                    new StreamMemory(new HeapShare(Long.MAX_VALUE).part(), () -> 0, () -> false),
                    bytes -> 0),
            new HeapShare(Long.MAX_VALUE).part(),
            PROGRESS_INTERVAL,
            ended -> {},
            () -> false);

    @AfterEach
    void stop() {
        node.close();
    }

    private long put(String key, int bytes) {
        var put = new Command.Put(
                Key.of(key),
                Bytes.wrap(new byte[bytes]),
                "",
                new Command.LeaseChoice.None(),
                Command.Precondition.NONE);
        return ((Replica.Result.Decided) replica.submit(Submission.of(put), TIMEOUT)).revision();
    }

    private long watch(String prefix, long from) {
        return watches.open(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix))
                        .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                        .setStartRevision(from)
                        .setProgressNotify(true)
                        .build())
                .getWatchId();
    }

    private List<WatchResponse> next() {
        replica.readStale(0, TIMEOUT).close(); // the replica's thread has now given all answers that are due
        return watches.nextEvents();
    }

    private List<WatchResponse> drain() {
        List<WatchResponse> all = new ArrayList<>();
        for (List<WatchResponse> next = next(); !next.isEmpty(); next = next()) {
            all.addAll(next);
        }
        return all;
    }

    private int workOfAChange(int expectedEvents) {
        drain();
        int before = replica.work();
        put("unrelated", 1);
        put("busy", 1);
        assertEquals(expectedEvents, drain().size());
        return replica.work() - before;
    }

    @Test
    void aChangeIsReadOnceHoweverManyWatchesThereAre() {
        watch("busy", 0);
        int alone = workOfAChange(1);

        for (int i = 0; i < 10_000; i++) {
            watch("quiet/" + i, 0);
        }
        assertEquals(alone, workOfAChange(1));

        for (int i = 1; i < 500; i++) {
            watch("busy", 0);
            watches.nextEvents();
        }
        assertEquals(alone, workOfAChange(500));
    }

    @Test
    void progressAfterManyUnrelatedRevisionsDoesNotReadThem() {
        long changed = watch("a", 0);
        watch("b", 0);
        drain();
        for (int i = 0; i <= OpenWatches.REVISIONS_READ_FOR_PROGRESS_MAX; i++) {
            put("unrelated", 1);
        }
        long newest = put("a", 1);
        int before = replica.work();

        watches.askForProgress();
        List<WatchResponse> responses = new ArrayList<>();
        assertTimeoutPreemptively(TIMEOUT, () -> {
            while (responses.size() < 2) {
                responses.addAll(watches.nextEvents());
                while (responses.size() < 2 && !watches.isAnyWoken()) {
                    Thread.sleep(1);
                }
            }
        });

        assertEquals(
                List.of(changed, -1L),
                responses.stream().map(WatchResponse::getWatchId).toList());
        assertEquals(newest, responses.getLast().getHeader().getRevision());
        assertTrue(replica.work() - before < 100, () -> "work: " + (replica.work() - before));
    }

    @Test
    void aWaitEndsWithItsLastWatch() {
        long first = watch("a", 0);
        long second = watch("a", 0);
        watch("b", 0);
        drain();

        watches.cancel(first);
        assertEquals(2, replica.waiting(Keyspace.KV));
        watches.cancel(second);
        assertEquals(1, replica.waiting(Keyspace.KV));
        watches.clear();
        assertEquals(0, replica.waiting(Keyspace.KV));
    }

    @Test
    void progressNeverLeadsAClientBackBeforeTheStartOfItsWatch() {
        long id = watch("a", put("other", 1) + 2);
        skippedNanos.addAndGet(PROGRESS_INTERVAL.toNanos());
        watches.askForProgress();
        assertEquals(List.of(), drain());

        long beforeStart = put("other", 1);
        watches.askForProgress();
        List<WatchResponse> progress = drain();

        assertEquals(
                List.of(id, -1L),
                progress.stream().map(WatchResponse::getWatchId).toList());
        progress.forEach(
                response -> assertEquals(beforeStart, response.getHeader().getRevision()));
    }

    /** A watch of the model, with the revisions that it has yet to receive. */
    private record Expected(String prefix, long from, Queue<Long> due) {
        void written(long revision, String key) {
            if (revision >= from && key.startsWith(prefix)) {
                due.add(revision);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyWatchGetsItsRevisionsOnceAndInOrder(long seed) {
        Random random = new Random(seed);
        TreeMap<Long, String> history = new TreeMap<>(Map.of(put("first", 1), "first"));
        Map<Long, Expected> open = new HashMap<>();
        long compacted = 1;
        for (int step = 0; step < 600; step++) {
            String key = Integer.toBinaryString(random.nextInt(8));
            switch (random.nextInt(13)) {
                case 0, 1 -> {
                    long from = Math.max(compacted, history.lastKey() + random.nextInt(-3, 4));
                    Expected expected = new Expected(key, from, new ArrayDeque<>());
                    history.forEach(expected::written);
                    open.put(watch(key, from), expected);
                }
                case 2, 3 -> {
                    long id = random.nextInt(1 + step / 6);
                    assertEquals(open.remove(id) != null, watches.cancel(id).isPresent());
                }
                case 4, 5, 6 -> {
                    // A large value makes a read stop among the watches of one revision.
                    long revision = put(key, random.nextBoolean() ? 1 : OpenWatches.BYTES_AT_ONCE / 3);
                    history.put(revision, key);
                    open.values().forEach(expected -> expected.written(revision, key));
                }
                case 7 -> watches.askForProgress();
                case 8 -> {
                    drain().forEach(response -> check(response, open));
                    assertNothingDue(open);
                    compacted = history.lastKey(); // which must not end any of these up-to-date watches
                    replica.submit(Submission.of(new Command.Compact(compacted)), TIMEOUT);
                }
                case 9 -> skippedNanos.addAndGet(PROGRESS_INTERVAL.toNanos());
                default -> next().forEach(response -> check(response, open));
            }
        }
        watches.clear();
        assertEquals(0, replica.waiting(Keyspace.KV));
    }

    private static void check(WatchResponse response, Map<Long, Expected> open) {
        assertFalse(response.getCanceled(), response::toString);
        if (response.getWatchId() < 0) {
            assertNothingDue(open);
        } else if (response.getEventsCount() == 0) {
            assertEquals(List.of(), List.copyOf(open.get(response.getWatchId()).due()));
        } else {
            assertEquals(
                    open.get(response.getWatchId()).due().poll(),
                    response.getEvents(0).getKv().getModRevision());
        }
    }

    private static void assertNothingDue(Map<Long, Expected> open) {
        assertTrue(open.values().stream().allMatch(expected -> expected.due().isEmpty()), open::toString);
    }
}
