package dev.parley.store.table;

import dev.parley.store.table.file.BloomFilter;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Table;
import java.util.List;
import java.util.Optional;

/** Answers what tables know about an entry of another table, without reading a value. The caller holds the tables, newest first. */
final class TableSearch {
    private TableSearch() {}

    /** Whether the tables hold the cell of an encoded key, or any version of its key. */
    static boolean holdSubject(List<Table> tables, byte[] key) {
        return !tables.isEmpty()
                && newest(tables, key[0] == EncodedKeys.VERSION ? EncodedKeys.atRevision(key, Long.MAX_VALUE) : key)
                        .isPresent();
    }

    /** Whether the tables hide a cell or a version from every read at or above the compaction revision. */
    static boolean supersede(List<Table> tables, byte[] key, long compactionRevision) {
        if (tables.isEmpty() || key[0] != EncodedKeys.VERSION) {
            return holdSubject(tables, key);
        }
        long revision = EncodedKeys.revisionOf(key);
        return revision < compactionRevision
                && newest(tables, EncodedKeys.atRevision(key, compactionRevision))
                        .filter(found -> EncodedKeys.revisionOf(found) > revision)
                        .isPresent();
    }

    /** Finds the first entry at or after an encoded key that belongs to the same key or cell. */
    private static Optional<byte[]> newest(List<Table> tables, byte[] from) {
        long hash = BloomFilter.hash(from, EncodedKeys.subjectLength(from));
        for (Table table : tables) {
            Optional<byte[]> found = table.mayHold(hash) ? table.firstKeyFrom(from) : Optional.empty();
            if (found.isPresent() && EncodedKeys.sameSubject(found.get(), from)) {
                return found;
            }
        }
        return Optional.empty();
    }
}
