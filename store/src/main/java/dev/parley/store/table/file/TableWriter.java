package dev.parley.store.table.file;

import dev.parley.store.merkle.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Writes one table, entry by entry in the order of encoded keys. One thread. */
public final class TableWriter implements AutoCloseable {

    private final Disk disk;
    private final TableInfo named;
    private final int spillBytes;
    private final Disk.Output out;
    private final Runnable afterPage;
    private final PageWriter pages;
    private final ValueWriter values;
    private final BloomFilter.Builder filter;
    private byte[] lastKey = {};
    private long subjects;
    private long revisionMin = Long.MAX_VALUE;
    private long revisionMax;

    /**
     * @param spillBytes contents above it go into the value file
     * @param subjectsMax at least as many as different keys and cells will come; more make the filter less useful
     */
    public TableWriter(Disk disk, long number, int spillBytes, long subjectsMax) {
        this(disk, number, spillBytes, subjectsMax, () -> {});
    }

    /** @param afterPage runs when a page was written, and when one was read back; may pause the thread */
    public TableWriter(Disk disk, long number, int spillBytes, long subjectsMax, Runnable afterPage) {
        this.afterPage = afterPage;
        this.disk = disk;
        this.named = new TableInfo(number, 0, "", 0, "", 0, 0, 0, 0);
        this.spillBytes = spillBytes;
        out = disk.create(named.file());
        pages = new PageWriter(out, afterPage);
        values = new ValueWriter(disk, named.valuesFile());
        filter = new BloomFilter.Builder(subjectsMax);
    }

    public void put(byte[] key, byte[] content) {
        put(key, content, 0, content.length);
    }

    /** The content is a part of {@code source}. */
    public void put(byte[] key, byte[] source, int from, int length) {
        if (length > spillBytes) {
            spill(key, source, from, length);
        } else {
            store(key, StoredValue.INLINE, ByteBuffer.wrap(source), from, length);
        }
    }

    public void putRemovedCell(byte[] key) {
        store(key, StoredValue.REMOVED, ByteBuffer.allocate(0), 0, 0);
    }

    /** An entry of another table, which is held. */
    public void copy(byte[] key, StoredValue stored, Table from) {
        if (stored.kind() == StoredValue.SPILLED) {
            spill(key, from.content(stored), 0, stored.spilledLength());
        } else {
            store(key, stored.kind(), stored.page(), stored.position() + 1, stored.length() - 1);
        }
    }

    private void spill(byte[] key, byte[] source, int from, int length) {
        store(key, StoredValue.SPILLED, values.append(source, from, length), 0, StoredValue.POINTER_BYTES);
    }

    private void store(byte[] key, byte kind, ByteBuffer source, int from, int length) {
        if (Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new IllegalArgumentException("the keys of a table must be in ascending order");
        }
        pages.add(key, kind, source, from, length);
        switch (key[0]) {
            case EncodedKeys.VERSION -> {
                countRevision(EncodedKeys.revisionOf(key));
                if (lastKey.length == 0 || !EncodedKeys.sameKey(key, lastKey)) {
                    countSubject(key);
                }
            }
            case EncodedKeys.REVISION -> countRevision(EncodedKeys.recordedRevision(key));
            default -> countSubject(key);
        }
        lastKey = key;
    }

    private void countSubject(byte[] key) {
        subjects++;
        filter.add(BloomFilter.hash(key, EncodedKeys.subjectLength(key)));
    }

    private void countRevision(long revision) {
        revisionMin = Math.min(revisionMin, revision);
        revisionMax = Math.max(revisionMax, revision);
    }

    /** The size of the files so far, without the page that is being filled. */
    public long writtenBytes() {
        return pages.length() + values.sizeBytes();
    }

    /** Makes the files durable, but not their names, and reads them back. There must be an entry. */
    public TableInfo finish() {
        int[] crcs = pages.finish();
        writeIndex(crcs);
        out.sync();
        String valuesSha256 = values.finish();
        close();
        return readBack(valuesSha256);
    }

    private void writeIndex(int[] crcs) {
        CRC32C crc = new CRC32C();
        long[] end = {(long) crcs.length << PageVolume.PAGE_SHIFT};
        Consumer<ByteBuffer> index = part -> {
            crc.update(part.duplicate());
            long offset = end[0];
            end[0] += part.remaining();
            out.write(offset, part);
        };
        filter.writeTo(index);
        ByteBuffer checksums = ByteBuffer.allocate(crcs.length * Integer.BYTES);
        checksums.asIntBuffer().put(crcs);
        index.accept(checksums);
        TableFooter footer = new TableFooter(
                crcs.length,
                filter.words(),
                (int) crc.getValue(),
                pages.crcOfFirstKeys(),
                values.sizeBytes(),
                pages.entries(),
                subjects,
                revisionMax == 0 ? 0 : revisionMin,
                revisionMax);
        out.write(end[0], footer.encode());
    }

    /** The hash is of what the file really holds, and that is compared with what was meant once. */
    private TableInfo readBack(String valuesSha256) {
        try (Disk.Input file = disk.open(named.file())) {
            var written = new VerifiedFile(file);
            TableFooter footer = written.footer();
            MessageDigest digest = Sha256.begin();
            ByteBuffer page = ByteBuffer.allocate(PageVolume.PAGE_BYTES);
            for (long at = 0; at < file.sizeBytes(); at += PageVolume.PAGE_BYTES) {
                digest.update(
                        at < footer.filterOffset()
                                ? written.readPage((int) (at / PageVolume.PAGE_BYTES), page)
                                : file.buffer(at, (int) Math.min(PageVolume.PAGE_BYTES, file.sizeBytes() - at)));
                afterPage.run();
            }
            return new TableInfo(
                    named.number(),
                    file.sizeBytes(),
                    Sha256.hex(digest),
                    footer.valuesBytes(),
                    valuesSha256,
                    footer.entries(),
                    footer.subjects(),
                    footer.revisionMin(),
                    footer.revisionMax());
        }
    }

    /** Deletes the files of a table that could not be finished. */
    public void discard() {
        close();
        disk.delete(named.file());
        if (values.hasFile()) {
            disk.delete(named.valuesFile());
        }
    }

    /** Ends it, finished or not; the files stay. */
    @Override
    public void close() {
        out.close();
        values.close();
    }
}
