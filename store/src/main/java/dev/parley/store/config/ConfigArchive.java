package dev.parley.store.config;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the history of the configuration beyond the compaction of keys. This class writes the archive; {@link ArchivedConfig} and {@link
 * ArchivedHistory} read it.
 *
 * <p>The state machine copies every change of a path into system cells, which no compaction touches. Cells are part of the tables, so
 * snapshots and backups carry the archive, and they are outside the tree of revisions and the state digest, so proofs are not affected.
 * What the archive holds depends only on the log, never on what a node's merges have dropped, so commands may be decided by it.
 *
 * <p>The newest {@link Retention#items} of each {@link ArchiveSeries} are always kept, including those of a deleted path. An item that drops
 * out of them joins the <em>surplus</em>, one queue for all paths. It leaves that queue after {@link Retention#age}, or earlier if the queue
 * outgrows {@link Retention#surplusBytes}: compaction frees nothing here, so a program that rewrites a value in a loop must not be able to
 * fill the disk.
 *
 * <p>The archive begins with the first tick or proposal at format level 7, and not with the command that raises the level, because a node of
 * the former version may still apply that command.
 */
public final class ConfigArchive {
    /** Bounds the time that one tick spends on expired items. */
    private static final int EXPIRED_PER_TICK_MAX = 1_000;

    /** Roughly what the cells of a surplus item take in addition to its path and content. */
    private static final int ITEM_OVERHEAD_BYTES = 128;

    /** @param age by {@link ClusterClock#ageMillis}, so that a wrong wall clock expires nothing */
    public record Retention(int items, Duration age, long surplusBytes) {
        /** Part of the format: all nodes must keep the same items. */
        public static final Retention AGREED = new Retention(100, Duration.ofDays(366), 256L << 20);
    }

    private final StateMap map;
    private final Retention retention;
    private final long since;
    private long surplusFirst;
    private long surplusNext;
    private long surplusBytes;

    private ConfigArchive(StateMap map, Retention retention, long since) {
        this.map = map;
        this.retention = retention;
        this.since = since;
    }

    /** The revision after which every change is archived; empty if the archive has not begun. */
    public static Optional<Long> since(MapView view) {
        return view.cell(SystemKeys.CONFIG_ARCHIVE).map(content -> new BinaryReader(content).i64());
    }

    /** Opens the archive for one command, and begins it at {@code revision} if there is none yet. */
    public static ConfigArchive open(StateMap map, Retention retention, long revision) {
        Optional<Bytes> stored = map.cell(SystemKeys.CONFIG_ARCHIVE);
        if (stored.isEmpty()) {
            ConfigArchive begun = new ConfigArchive(map, retention, revision);
            begun.store();
            return begun;
        }
        BinaryReader in = new BinaryReader(stored.get());
        ConfigArchive archive = new ConfigArchive(map, retention, in.i64());
        archive.surplusFirst = in.i64();
        archive.surplusNext = in.i64();
        archive.surplusBytes = in.i64();
        return archive;
    }

    private void store() {
        BinaryWriter out = new BinaryWriter(32)
                .i64(since)
                .i64(surplusFirst)
                .i64(surplusNext)
                .i64(surplusBytes);
        map.putCell(SystemKeys.CONFIG_ARCHIVE, out.toBytes());
    }

    /** Adds the items of the newest revision. */
    public void add(List<ConfigHistoryItem> items) {
        for (ConfigHistoryItem item : items) {
            switch (item) {
                case ConfigHistoryItem.Write write -> append(writesBefore(write), write.revision(), write.encode());
                case ConfigHistoryItem.RolloutStep step -> append(stepsOf(step.path()), step.revision(), step.encode());
            }
        }
        while (surplusBytes > retention.surplusBytes()) {
            remove(oldestSurplus());
        }
        store();
    }

    private ArchiveSeries stepsOf(Key path) {
        return ArchiveSeries.find(map, ArchiveSeries.Kind.ROLLOUT_STEPS, path)
                .orElseGet(() -> ArchiveSeries.empty(ArchiveSeries.Kind.ROLLOUT_STEPS, path));
    }

    /** The series of a path that is older than the archive starts with the version that is being replaced, for reads at earlier revisions. */
    private ArchiveSeries writesBefore(ConfigHistoryItem.Write write) {
        return ArchiveSeries.find(map, ArchiveSeries.Kind.WRITES, write.path()).orElseGet(() -> {
            ArchiveSeries empty = ArchiveSeries.empty(ArchiveSeries.Kind.WRITES, write.path());
            return map.liveAt(Keyspace.CONFIG, write.path(), write.revision() - 1)
                    .map(replaced -> new ConfigHistoryItem.Write(
                            write.path(), replaced, 0, "", Optional.empty(), Optional.empty()))
                    .map(baseline -> empty.append(map, baseline.revision(), baseline.encode()))
                    .orElse(empty);
        });
    }

    private void append(ArchiveSeries series, long revision, Bytes content) {
        ArchiveSeries grown = series.append(map, revision, content);
        long displaced = grown.next() - 1 - retention.items();
        if (displaced >= 0) {
            Bytes name = grown.name();
            int bytes = grown.content(map, displaced).orElseThrow().size() + 2 * name.size() + ITEM_OVERHEAD_BYTES;
            map.putCell(
                    SystemKeys.configSurplus(surplusNext++),
                    new Surplus(ClusterClock.ageMillis(map), bytes, name).encode());
            surplusBytes += bytes;
        }
    }

    /** Removes surplus items that are old enough. */
    public void expire() {
        long expiredAt = ClusterClock.ageMillis(map) - retention.age().toMillis();
        long end = Math.min(surplusNext, surplusFirst + EXPIRED_PER_TICK_MAX);
        long formerFirst = surplusFirst;
        while (surplusFirst < end) {
            Surplus oldest = oldestSurplus();
            if (oldest.ageMillis() > expiredAt) {
                break;
            }
            remove(oldest);
        }
        if (surplusFirst != formerFirst) {
            store();
        }
    }

    /** An entry of the queue. It always stands for the oldest item of its series by the time it is first. */
    private record Surplus(long ageMillis, int bytes, Bytes series) {
        Bytes encode() {
            return new BinaryWriter(12 + series.size())
                    .i64(ageMillis)
                    .i32(bytes)
                    .raw(series.unsafeArray())
                    .toBytes();
        }
    }

    private Surplus oldestSurplus() {
        BinaryReader in = new BinaryReader(
                map.cell(SystemKeys.configSurplus(surplusFirst)).orElseThrow());
        return new Surplus(in.i64(), in.i32(), in.rest());
    }

    private void remove(Surplus oldest) {
        ArchiveSeries.find(map, oldest.series()).orElseThrow().removeOldest(map);
        map.removeCell(SystemKeys.configSurplus(surplusFirst++));
        surplusBytes -= oldest.bytes();
    }
}
