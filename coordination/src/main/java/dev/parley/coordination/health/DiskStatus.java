package dev.parley.coordination.health;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.disk.RecentSyncs;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * What a node reports about its disk.
 *
 * @param stalledFiles the labels of the kinds of files that make no progress, including those that are not essential
 * @param oldestCall the age of the oldest unfinished call to an essential file
 * @param ledEpoch the epoch in which the node's ZooKeeper server leads; empty if it does not lead
 */
public record DiskStatus(
        State state, List<String> stalledFiles, Duration oldestCall, RecentSyncs.Summary syncs, OptionalLong ledEpoch) {
    private static final int KINDS_MAX = 64;

    /** The order is part of the encoding. */
    public enum State {
        WORKING,
        /** The disk has used up half of the time after which it counts as stalled. */
        SLOW,
        /** The node keeps trying, because the other nodes cannot take over. */
        STALLED,
        STEPPED_ASIDE;

        public boolean isStalled() {
            return this == STALLED || this == STEPPED_ASIDE;
        }

        /** The name in the API. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public DiskStatus {
        stalledFiles = List.copyOf(stalledFiles);
    }

    public Bytes encode() {
        var out = new BinaryWriter(64).u8(state.ordinal()).u8(stalledFiles.size());
        stalledFiles.forEach(out::text);
        return out.i64(oldestCall.toNanos())
                .i64(syncs.mean().toNanos())
                .i64(syncs.max().toNanos())
                .i64(ledEpoch.orElse(-1))
                .toBytes();
    }

    /** Ignores further bytes, so that a later version can add fields. */
    static DiskStatus decode(Bytes message) {
        var in = new BinaryReader(message);
        int state = in.u8();
        int kinds = in.u8();
        if (state >= State.values().length || kinds > KINDS_MAX) {
            throw new Malformed("received an invalid disk status");
        }
        List<String> stalledFiles = in.repeat(kinds, in::text);
        Duration oldestCall = Duration.ofNanos(in.i64());
        var syncs = new RecentSyncs.Summary(Duration.ofNanos(in.i64()), Duration.ofNanos(in.i64()));
        long epoch = in.i64();
        return new DiskStatus(
                State.values()[state],
                stalledFiles,
                oldestCall,
                syncs,
                epoch < 0 ? OptionalLong.empty() : OptionalLong.of(epoch));
    }
}
