package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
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
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mapdb.SortedTableMap;

/**
 * An immutable table on disk, mapped. Any thread that holds it may read. When the last holder lets go, it is unmapped.
 */
public final class Table implements Layer {
    private final TableInfo info;
    private final MappedFile file;
    private final Optional<MappedFile> values;
    private final SortedTableMap<byte[], Object> entries;
    private final PageSearch search;
    private final BloomFilter filter;

    /** The last key of a version. Who loads keys in their order asks for those behind it, and need not search for them. */
    private final byte[] lastVersion;

    /** Computed on first use. */
    private volatile @Nullable List<DeletionPage> deletionPages;

    private final AtomicInteger holders = new AtomicInteger(1);
    private final AtomicReference<Optional<Consumer<TableInfo>>> whenUnused = new AtomicReference<>(Optional.empty());

    private Table(
            TableInfo info,
            MappedFile file,
            Optional<MappedFile> values,
            SortedTableMap<byte[], Object> entries,
            PageSearch search,
            BloomFilter filter,
            byte[] lastVersion) {
        this.info = info;
        this.file = file;
        this.values = values;
        this.entries = entries;
        this.search = search;
        this.filter = filter;
        this.lastVersion = lastVersion;
    }

    /** Held once, by the caller. @throws StoreFailure when it is not the table that {@code info} describes */
    public static Table open(Disk disk, TableInfo info) {
        MappedFile file = disk.map(info.file());
        try {
            return open(disk, info, file);
        } catch (StoreFailure damaged) {
            file.close();
            throw damaged;
        } catch (RuntimeException | InternalError damaged) {
            file.close();
            throw new StoreFailure(info.file() + " is damaged", damaged);
        }
    }

    private static Table open(Disk disk, TableInfo info, MappedFile file) {
        expect(info.file(), "size", info.sizeBytes(), file.sizeBytes());
        TableFooter footer = TableFooter.of(file);
        expect(info.file(), "the entry count", info.entries(), footer.entries());
        expect(info.file(), "the size of the values", info.valuesBytes(), footer.valuesBytes());
        CheckedVolume volume = new CheckedVolume(file, footer.pageCrcs(file));
        KeySerializer keys = new KeySerializer();
        SortedTableMap<byte[], Object> entries = SortedTableMap.open(volume, keys, new NodeSerializer.Values());
        volume.opened();
        expect(info.file(), "the checksum of the first keys", footer.firstKeysCrc(), keys.crcOfFirstKeys());
        BloomFilter filter = new BloomFilter(file, footer.filterOffset(), footer.filterWords());
        Map.Entry<byte[], Object> last = entries.lowerEntry(new byte[] {EncodedKeys.REVISION});
        byte[] lastVersion = last == null ? new byte[0] : last.getKey();
        // Last, because nobody would close the value file if something failed after it.
        Optional<MappedFile> values = mapValues(disk, info);
        return new Table(info, file, values, entries, new PageSearch(volume, keys), filter, lastVersion);
    }

    static Optional<MappedFile> mapValues(Disk disk, TableInfo info) {
        if (!info.hasValues()) {
            return Optional.empty();
        }
        MappedFile values = disk.map(info.valuesFile());
        if (values.sizeBytes() != info.valuesBytes()) {
            values.close();
            expect(info.valuesFile(), "size", info.valuesBytes(), values.sizeBytes());
        }
        return Optional.of(values);
    }

    private static void expect(String file, String what, long expected, long found) {
        if (expected != found) {
            throw new StoreFailure(file + ": " + what + " is " + found + ", expected " + expected);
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
            values.ifPresent(MappedFile::close);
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
        return read(() -> Optional.ofNullable(entries.get(EncodedKeys.revision(revision)))
                .map(stored -> RevisionRecord.decode(revision, Bytes.wrap(content((StoredValue) stored)))));
    }

    @Override
    public Optional<CellState> cell(Probe probe) {
        return filter.mayHold(probe.hash())
                ? read(() ->
                        Optional.ofNullable(entries.get(probe.key())).map(stored -> decodeCell((StoredValue) stored)))
                : Optional.empty();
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

    /** Everything, in order, for a merge. */
    public Iterator<Map.Entry<byte[], StoredValue>> all() {
        Iterator<PageSearch.Found> all = read(search::all);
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

    /** What was stored, from wherever it lies, verified. @throws DamagedTables when it is not what was written */
    byte[] content(StoredValue stored) {
        return read(() -> content(info, values, stored));
    }

    static byte[] content(TableInfo info, Optional<MappedFile> values, StoredValue stored) {
        if (stored.kind() != StoredValue.SPILLED) {
            return stored.inlineContent();
        }
        byte[] content = valueFile(info, values).copy(stored.spilledOffset(), stored.spilledLength());
        verify(info, stored, content);
        return content;
    }

    private static MappedFile valueFile(TableInfo info, Optional<MappedFile> values) {
        return values.orElseThrow(() -> new StoreFailure(info.file() + " has no value file"));
    }

    private static void verify(TableInfo info, StoredValue spilled, byte[]... parts) {
        CRC32C crc = new CRC32C();
        for (byte[] part : parts) {
            crc.update(part);
        }
        if ((int) crc.getValue() != spilled.spilledCrc()) {
            throw new StoreFailure(
                    info.valuesFile() + ": the value at offset " + spilled.spilledOffset() + " is damaged");
        }
    }

    private Version decodeVersion(byte[] key, StoredValue stored) {
        long revision = EncodedKeys.revisionOf(key);
        if (stored.kind() != StoredValue.SPILLED) {
            return VersionCodec.decode(revision, Bytes.wrap(stored.inlineContent()));
        }
        // Reading the head separately saves a second copy of a large value.
        MappedFile spilled = valueFile(info, values);
        byte[] head = spilled.copy(stored.spilledOffset(), VersionCodec.HEAD_BYTES);
        byte[] rest = spilled.copy(stored.spilledOffset() + head.length, stored.spilledLength() - head.length);
        verify(info, stored, head, rest);
        return VersionCodec.decode(revision, Bytes.wrap(head), Bytes.wrap(rest));
    }

    private CellState decodeCell(StoredValue stored) {
        return stored.kind() == StoredValue.REMOVED
                ? new CellState.Removed()
                : new CellState.Present(Bytes.wrap(content(stored)));
    }

    /** Pages are verified before they are looked at, so what fails here is damage that hit memory, or a bug. */
    private <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (DamagedTables known) {
            throw known;
        } catch (StoreFailure failure) {
            throw new DamagedTables(failure.getMessage(), failure);
        } catch (RuntimeException | InternalError failure) {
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
