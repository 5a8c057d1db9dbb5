package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.turns.Turns;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was written during one stretch of the log: a memtable or a table. Newer layers hold newer revisions
 * only, so the first layer that knows a key, from the newest on, knows its newest version.
 */
public interface Layer {
    /** The newest version at or below the probe's revision that this layer holds of the probe's key. */
    Optional<Version> version(Probe probe);

    Optional<RevisionRecord> record(long revision);

    /** Waits for any turn before a record is decoded, because thousands of watchers may ask for the same large record at once. */
    static void beforeDecodingRecord(int encodedBytes) {
        if (encodedBytes > 16 << 10) {
            Turns.take();
        }
        Turns.step(encodedBytes);
    }

    /** What this layer says of a cell; empty when it says nothing. */
    Optional<CellState> cell(Probe probe);

    /**
     * Versions from {@code from} (inclusive) to {@code to} (exclusive), or the other way round. Both are encoded and lie
     * between keys, not between the versions of one.
     */
    Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse);

    /** Cells from {@code from} (inclusive) to {@code to} (exclusive), both encoded. */
    Iterator<CellEntry> cells(byte[] from, byte[] to);

    /** An encoded key to look for, and the hash of its subject. Equal when they are of the same subject. */
    record Probe(byte[] key, long hash) {
        public static Probe of(byte[] key) {
            return new Probe(key, BloomFilter.hash(key, EncodedKeys.subjectLength(key)));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Probe probe && hash == probe.hash && EncodedKeys.sameSubject(key, probe.key);
        }

        @Override
        public int hashCode() {
            return (int) hash;
        }
    }

    interface VersionEntry {
        byte[] key();

        /** Whether it is no tombstone. Takes less time than {@link #version}. */
        boolean isLive();

        /** Read and decoded when asked for. */
        Version version();
    }

    interface CellEntry {
        byte[] key();

        CellState state();
    }

    sealed interface CellState {
        record Present(Bytes content) implements CellState {}

        /** Hides what older layers say, until a merge after which none may hold the cell. */
        record Removed() implements CellState {}
    }
}
