package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import dev.parley.store.table.file.Table;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Room that a compaction frees comes back without waiting for tables to be merged for their size. */
final class ReclaimTest {
    private static final int KEYS = 100;
    private static final int VALUE_BYTES = 1_000;
    private static final long LIVE_BYTES = KEYS * VALUE_BYTES;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Queue<CompletableFuture<Optional<Permit>>> asked = new ArrayDeque<>();
    private MaintenanceLock maintenanceLock = MaintenanceLock.FREE;
    private TableStore store = open();
    private long revision;
    private long nowNanos;

    private TableStore open() {
        background.clear();
        // Never merges for size.
        return TableStore.open(
                disk,
                TableConfig.DEFAULT.withFlushLogEntries(KEYS).withMerging(1_000, 1_000),
                background::add,
                () -> new UUID(1, 1),
                (task, timeout) -> maintenanceLock.acquire(task, timeout));
    }

    private void write(int key, boolean live) {
        write(key, live, VALUE_BYTES);
    }

    private void write(int key, boolean live, int valueBytes) {
        revision++;
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        Key named = Key.of("k" + key);
        Version version = live
                ? new Version.Live(revision, revision, 1, 0, "", Bytes.wrap(value))
                : new Version.Tombstone(revision);
        store.map().put(Keyspace.KV, named, version);
        store.map().record(new RevisionRecord(revision, 0, "n1", "", List.of(new Change(Keyspace.KV, named))));
        publish();
    }

    private void publish() {
        store.publish(new Position(new LogIndex(store.position().applied().value() + 1), 0, revision));
        store.maintain(nowNanos);
    }

    /** Rewrites all keys so many times. */
    private void rewrite(int rounds) {
        for (int round = 0; round < rounds; round++) {
            for (int key = 0; key < KEYS; key++) {
                write(key, true);
            }
            settle();
        }
    }

    private void compact(long upTo) {
        TableScript.putCompaction(store.map(), upTo);
        publish();
    }

    private void settle() {
        for (int i = 0; i < 10; i++) {
            nowNanos += 1_000_000_000L;
            store.maintain(nowNanos);
            while (!background.isEmpty()) {
                background.remove().run();
            }
        }
    }

    private long diskBytes() {
        return disk.list().stream().mapToLong(file -> disk.content(file).length).sum();
    }

    @Test
    void afterACompactionTheDiskHoldsLessThanThreeTimesTheLiveData() {
        rewrite(20);
        assertTrue(diskBytes() > 15 * LIVE_BYTES, diskBytes() + " bytes");
        compact(revision);
        settle();
        assertTrue(diskBytes() < 3 * LIVE_BYTES, diskBytes() + " bytes");
        assertLive(KEYS, revision);
        store.close();
    }

    @Test
    void whatWasDeletedLeavesNothingBehind() {
        rewrite(3);
        for (int key = 0; key < KEYS; key++) {
            write(key, false);
        }
        write(KEYS, true);
        compact(revision);
        settle();
        assertTrue(diskBytes() < LIVE_BYTES, diskBytes() + " bytes");
        assertLive(1, revision);
        store.close();
    }

    @Test
    void historyFromTheCompactionRevisionOnStays() {
        rewrite(10);
        long kept = revision - 2 * KEYS;
        compact(kept);
        settle();
        assertLive(KEYS, kept);
        try (StateView view = store.view()) {
            for (long each = kept; each <= revision; each++) {
                assertTrue(view.revision(each).isPresent(), "record " + each);
            }
            assertFalse(view.revision(kept - 1).isPresent());
        }
        store.close();
    }

    @Test
    void aFewDroppableEntriesAreNotWorthRewritingTheRest() {
        rewrite(1);
        write(0, true);
        long before = diskBytes();
        compact(1);
        settle();
        assertTrue(diskBytes() >= before, before + " to " + diskBytes());
        store.close();
    }

    /** The tables are only scanned with a permit, so the permits count the scans. */
    private AtomicInteger countScans() {
        var scans = new AtomicInteger();
        maintenanceLock = (task, timeout) -> {
            scans.incrementAndGet();
            return MaintenanceLock.FREE.acquire(task, timeout);
        };
        return scans;
    }

    private void overwriteAndCompact(int times) {
        for (int i = 0; i < times; i++) {
            write(i % KEYS, true);
            compact(revision);
            settle();
        }
    }

    @Test
    void frequentCompactionsCauseAScanOnlyOnceEnoughCanGo() {
        AtomicInteger scans = countScans();
        rewrite(1);
        overwriteAndCompact(KEYS / 5);
        assertEquals(0, scans.get());
        overwriteAndCompact(KEYS / 2);
        assertEquals(1, scans.get());
        store.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, Tier.seeds(8));
    }

    /** A few large values hold most of the bytes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void samplesAgreeWithAScanAndReadEachTableOnce(long seed) {
        var script = new SplittableRandom(seed);
        for (int i = 0; i < 1_000; i++) {
            write(script.nextInt(3 * KEYS), script.nextInt(4) > 0, script.nextInt(50) == 0 ? 100_000 : 500);
            if (i % 250 == 249) {
                settle();
            }
        }
        List<Table> tables = ((LayeredState) store.map()).layers().tables();
        var sampler = new GarbageSampler();
        sampler.estimate(tables, 1, () -> false);
        for (long upTo = 100; upTo <= revision; upTo += 100) {
            MergeEstimate exact =
                    MergeEstimate.of(tables, MergeRetention.between(List.of(), List.of(), upTo), () -> false);
            // Drawing a sample again would notice the request to stop.
            MergeEstimate sampled = sampler.estimate(tables, upTo, () -> true).stream()
                    .map(GarbageSampler.TableGarbage::withOlder)
                    .reduce(MergeEstimate.NOTHING, MergeEstimate::plus);
            double tolerance = 0.05 * (exact.keptBytes() + exact.droppedBytes());
            assertEquals((double) exact.droppedBytes(), (double) sampled.droppedBytes(), tolerance);
            assertEquals((double) exact.keptBytes(), (double) sampled.keptBytes(), tolerance);
        }
        store.close();
    }

    /** Otherwise a crash would forget the compaction, and reads below it would find half of their history. */
    @Test
    void aCompactionThatACrashWouldForgetFreesNothing() {
        rewrite(5);
        compact(revision);
        nowNanos += 60_000_000_000L;
        store.maintain(nowNanos);
        assertEquals(1, background.size(), "more than the flush has begun");
        store.close();
        store = open();
        assertLive(KEYS, KEYS);
        store.close();
    }

    @Test
    void flushesAndMergesGoOnWhileRoomIsReclaimed() {
        rewrite(8);
        compact(revision);
        nowNanos += 60_000_000_000L;
        store.maintain(nowNanos); // flushes the compaction
        background.remove().run();
        store.maintain(nowNanos);
        background.remove().run(); // samples the tables
        store.maintain(nowNanos);
        Runnable reclaiming = background.remove();
        long frozenAt = revision;
        for (int key = 0; key < KEYS; key++) {
            write(key, true);
        }
        settle();
        assertTrue(store.durable().revision() > frozenAt, "a flush waited");
        reclaiming.run();
        settle();
        assertTrue(diskBytes() < 4 * LIVE_BYTES, diskBytes() + " bytes");
        assertLive(KEYS, revision);
        assertLive(KEYS, frozenAt);
        store.close();
    }

    @Test
    void whatAStopInterruptedIsReclaimedAfterTheNextStart() {
        rewrite(8);
        compact(revision);
        nowNanos += 60_000_000_000L;
        store.maintain(nowNanos);
        background.remove().run();
        store.maintain(nowNanos);
        store.close();
        assertTrue(diskBytes() > 6 * LIVE_BYTES, diskBytes() + " bytes");
        store = open();
        settle();
        assertTrue(diskBytes() < 3 * LIVE_BYTES, diskBytes() + " bytes");
        assertLive(KEYS, revision);
        store.close();
    }

    private MaintenanceLock queue() {
        return (task, timeout) -> {
            var answer = new CompletableFuture<Optional<Permit>>();
            asked.add(answer);
            return answer;
        };
    }

    /** All nodes compact at the same entry, and rewriting their tables all at once would make all of them slow. */
    @Test
    void spaceIsReclaimedOnceThisNodeHasThePermit() {
        maintenanceLock = queue();
        rewrite(20);
        compact(revision);
        settle();
        assertEquals(1, asked.size());
        assertTrue(diskBytes() > 15 * LIVE_BYTES, diskBytes() + " bytes");
        asked.remove().complete(Optional.empty()); // not within the time
        settle();
        AtomicBoolean ended = new AtomicBoolean();
        asked.remove().complete(Optional.of(permit(() -> State.HELD, ended)));
        settle();
        assertTrue(diskBytes() < 3 * LIVE_BYTES, diskBytes() + " bytes");
        assertTrue(ended.get(), "the next one waits");
        store.close();
    }

    @Test
    void aScanThatLostItsPermitIsRepeatedWithTheNext() {
        maintenanceLock = queue();
        rewrite(20);
        compact(revision);
        settle();
        asked.remove().complete(Optional.of(permit(() -> State.LOST, new AtomicBoolean())));
        settle();
        assertTrue(diskBytes() > 15 * LIVE_BYTES, diskBytes() + " bytes");
        asked.remove().complete(Optional.of(Permit.FREE));
        settle();
        assertTrue(diskBytes() < 3 * LIVE_BYTES, diskBytes() + " bytes");
        store.close();
    }

    @Test
    void aPermitThatComesAfterTheEndIsClosed() {
        maintenanceLock = queue();
        rewrite(20);
        compact(revision);
        settle();
        store.close();
        AtomicBoolean ended = new AtomicBoolean();
        asked.remove().complete(Optional.of(permit(() -> State.HELD, ended)));
        assertTrue(ended.get());
    }

    private static Permit permit(Supplier<State> state, AtomicBoolean ended) {
        return new Permit() {
            @Override
            public State state() {
                return state.get();
            }

            @Override
            public void close() {
                ended.set(true);
            }
        };
    }

    private void assertLive(int expected, long at) {
        int[] found = {0};
        try (StateView view = store.view()) {
            view.scan(Keyspace.KV, dev.parley.store.data.KeyRange.ALL, at, false, (key, version) -> ++found[0] > 0);
        }
        assertEquals(expected, found[0]);
    }
}
