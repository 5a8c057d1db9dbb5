package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StoreFailure;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mapdb.SortedTableMap;

/**
 * An immutable table on disk. Any thread that holds it may read. When the last holder lets go, its files are closed.
 */
public final class Table implements Layer {
    private final TableInfo info;
    private final Disk.Input file;
    private final VerifiedFile verified;
    private final BlockCache.CachedFile blocks;
    private final ValueReader values;
    private final SortedTableMap<byte[], Object> entries;
    private final PageSearch search;
    private final BloomFilter filter;
    private final RecentCells recentCells = new RecentCells();

    /** The last key of a version. Who loads keys in their order asks for those behind it, and need not search for them. */
    private final byte[] lastVersion;

    /** Computed on first use. */
    private volatile @Nullable List<DeletionPage> deletionPages;

    private final AtomicInteger holders = new AtomicInteger(1);
    private final AtomicReference<Optional<Consumer<TableInfo>>> whenUnused = new AtomicReference<>(Optional.empty());

    private Table(Disk disk, TableInfo info, Disk.Input file) {
        this.info = info;
        this.file = file;
        this.verified = new VerifiedFile(file);
        TableFooter footer = verified.footer();
        expect(info.file(), "the entry count", info.entries(), footer.entries());
        expect(info.file(), "the size of the values", info.valuesBytes(), footer.valuesBytes());
        this.blocks = disk.cache().open(footer.offset(), verified::readBlock);
        var volume = new CheckedVolume(blocks, file, footer.filterOffset());
        var keys = new KeySerializer();
        this.entries = SortedTableMap.open(volume, keys, new NodeSerializer.Values());
        volume.opened();
        expect(info.file(), "the checksum of the first keys", footer.firstKeysCrc(), keys.crcOfFirstKeys());
        this.search = new PageSearch(blocks, keys);
        this.filter = new BloomFilter(blocks, footer.filterOffset(), footer.filterWords());
        Map.Entry<byte[], Object> last = entries.lowerEntry(new byte[] {EncodedKeys.REVISION});
        this.lastVersion = last == null ? new byte[0] : last.getKey();
        // Last, because nobody would close the value file if something failed after it.
        this.values = new ValueReader(disk, info);
    }

    /** Held once, by the caller. @throws StoreFailure when it is not the table that {@code info} describes */
    public static Table open(Disk disk, TableInfo info) {
        Disk.Input file = disk.open(info.file(), info.sizeBytes());
        try {
            return new Table(disk, info, file);
        } catch (RuntimeException failure) {
            file.close();
            throw failure instanceof StoreFailure ? failure : new DamagedTables(info.file() + " is damaged", failure);
        }
    }

    private static void expect(String file, String what, long expected, long found) {
        if (expected != found) {
            throw new DamagedTables(file + ": " + what + " is " + found + ", expected " + expected);
        }
    }

    public TableInfo info() {
        return info;
    }

    public void retain() {
        if (holders.getAndIncrement() <= 0) {
            throw new IllegalStateException(info.file() + " is closed");
        }
    }

    public void release() {
        if (holders.decrementAndGet() == 0) {
            file.close();
            blocks.close();
            values.close();
            whenUnused.get().ifPresent(then -> then.accept(info));
        }
    }

    /** No manifest names it any more: when the last holder lets go, {@code then} is told. The caller holds it. */
    public void replaced(Consumer<TableInfo> then) {
        whenUnused.set(Optional.of(then));
    }

    @Override
    public Optional<Version> version(Probe probe) {
        if (info.revisionMin() > EncodedKeys.revisionOf(probe.key())
                || Arrays.compareUnsigned(probe.key(), lastVersion) > 0
                || !filter.mayHold(probe.hash())) {
            return Optional.empty();
        }
        return read(() -> {
            PageSearch.Found found = ceiling(probe.key()).orElse(null);
            return found != null && EncodedKeys.sameSubject(found.key(), probe.key())
                    ? Optional.of(decodeVersion(found.key(), found.stored()))
                    : Optional.empty();
        });
    }

    /** The first entry at or above an encoded key. */
    Optional<PageSearch.Found> ceiling(byte[] key) {
        return read(() -> search.ceiling(key));
    }

    /** The first encoded key at or above this one. */
    public Optional<byte[]> firstKeyFrom(byte[] key) {
        return ceiling(key).map(PageSearch.Found::key);
    }

    public List<DeletionPage> deletionPages() {
        List<DeletionPage> pages = deletionPages;
        if (pages == null) {
            pages = read(() -> search.deletionPages(file));
            deletionPages = pages;
        }
        return pages;
    }

    /** Returns the first key of a page, and that of every {@code nodeStep}-th further node if the node holds a deletion marker. */
    public List<byte[]> keysAtDeletions(DeletionPage page, int nodeStep) {
        return read(() -> search.keysAtDeletions(page, nodeStep));
    }

    @Override
    public Optional<RevisionRecord> record(long revision) {
        if (revision < info.revisionMin() || revision > info.revisionMax()) {
            return Optional.empty();
        }
        Optional<StoredValue> found =
                read(() -> Optional.ofNullable((StoredValue) entries.get(EncodedKeys.revision(revision))));
        return found.map(stored -> {
            Layer.beforeDecodingRecord(stored.kind() == StoredValue.SPILLED ? stored.spilledLength() : stored.length());
            return read(() -> RevisionRecord.decode(revision, Bytes.wrap(values.content(stored))));
        });
    }

    @Override
    public Optional<CellState> cell(Probe probe) {
        Optional<CellState> state = recentCells.find(probe);
        if (state.isEmpty() && filter.mayHold(probe.hash())) {
            state = read(() ->
                    Optional.ofNullable(entries.get(probe.key())).map(stored -> decodeCell((StoredValue) stored)));
            state.ifPresent(found -> recentCells.remember(probe, found));
        }
        return state;
    }

    @Override
    public Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
        Iterator<Map.Entry<byte[], Object>> iterator =
                read(() -> reverse ? new Descending(from, to) : entries.entryIterator(from, true, to, false));
        return new Stored<>(iterator) {
            @Override
            VersionEntry entry(byte[] key, StoredValue stored) {
                return new StoredVersion(key, stored);
            }
        };
    }

    @Override
    public Iterator<CellEntry> cells(byte[] from, byte[] to) {
        return new Stored<>(read(() -> entries.entryIterator(from, true, to, false))) {
            @Override
            CellEntry entry(byte[] key, StoredValue stored) {
                return new StoredCell(key, stored);
            }
        };
    }

    /** Everything, in order, for a merge. It bypasses the cache, and a value is valid until the next entry is requested. */
    public Iterator<Map.Entry<byte[], StoredValue>> all() {
        Iterator<PageSearch.Found> all = PageSearch.all(verified);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return all.hasNext();
            }

            @Override
            public Map.Entry<byte[], StoredValue> next() {
                PageSearch.Found next = read(all::next);
                return Map.entry(next.key(), next.stored());
            }
        };
    }

    /** Whether this table may hold a subject. */
    public boolean mayHold(long hash) {
        return filter.mayHold(hash);
    }

    /** What was stored, verified and without the cache. @throws DamagedTables when it is not what was written */
    byte[] content(StoredValue stored) {
        return read(() -> values.uncachedContent(stored));
    }

    private Version decodeVersion(byte[] key, StoredValue stored) {
        return values.version(EncodedKeys.revisionOf(key), stored);
    }

    private CellState decodeCell(StoredValue stored) {
        return stored.kind() == StoredValue.REMOVED
                ? new CellState.Removed()
                : new CellState.Present(Bytes.wrap(values.content(stored)));
    }

    /** Pages are verified before they are looked at, so any other failure is damage that hit memory, or a bug. */
    private <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (DamagedTables known) {
            throw known;
        } catch (RuntimeException failure) {
            throw new DamagedTables(info.file() + " cannot be read", failure);
        }
    }

    private abstract class Stored<T> implements Iterator<T> {
        private final Iterator<Map.Entry<byte[], Object>> iterator;

        Stored(Iterator<Map.Entry<byte[], Object>> iterator) {
            this.iterator = iterator;
        }

        abstract T entry(byte[] key, StoredValue stored);

        @Override
        public boolean hasNext() {
            return iterator.hasNext();
        }

        @Override
        public T next() {
            return read(() -> {
                Map.Entry<byte[], Object> next = iterator.next();
                return entry(next.getKey(), (StoredValue) next.getValue());
            });
        }
    }

    /** Backwards, by one search for each entry: MapDB's own descending iterator visits a bounded range's end twice. */
    private final class Descending implements Iterator<Map.Entry<byte[], Object>> {
        private final byte[] from;
        private Map.@Nullable Entry<byte[], Object> next;

        Descending(byte[] from, byte[] to) {
            this.from = from;
            this.next = below(to);
        }

        private Map.@Nullable Entry<byte[], Object> below(byte[] bound) {
            Map.Entry<byte[], Object> lower = entries.lowerEntry(bound);
            return lower != null && Arrays.compareUnsigned(lower.getKey(), from) >= 0 ? lower : null;
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public Map.Entry<byte[], Object> next() {
            Map.Entry<byte[], Object> current = next;
            if (current == null) {
                throw new NoSuchElementException();
            }
            next = below(current.getKey());
            return current;
        }
    }

    private final class StoredVersion implements VersionEntry {
        private final byte[] key;
        private final StoredValue stored;

        StoredVersion(byte[] key, StoredValue stored) {
            this.key = key;
            this.stored = stored;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public boolean isLive() {
            return read(() -> !stored.isTombstone());
        }

        @Override
        public Version version() {
            return read(() -> decodeVersion(key, stored));
        }
    }

    private final class StoredCell implements CellEntry {
        private final byte[] key;
        private final StoredValue stored;

        StoredCell(byte[] key, StoredValue stored) {
            this.key = key;
            this.stored = stored;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public CellState state() {
            return read(() -> decodeCell(stored));
        }
    }
}
