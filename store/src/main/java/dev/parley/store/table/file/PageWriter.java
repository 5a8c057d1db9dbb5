package dev.parley.store.table.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.mapdb.SortedTableMap;

/**
 * Passes a table's entries to MapDB's writer, and is the volume to which MapDB writes the pages. Each page goes to the file with a
 * checksum. Only one thread may use an instance.
 */
final class PageWriter extends PageVolume {
    static final int NODE_ENTRIES = 8;

    /** The header's field that counts the pages after the first. */
    private static final int FOLLOWING_PAGES_OFFSET = 24;

    private final Disk.Output out;
    private final Runnable afterPage;
    private final SortedTableMap.Sink<byte[], Object> sink;

    /** The first page waits in memory, because MapDB fills in the header last. */
    private final byte[] firstPage = new byte[PAGE_BYTES];

    private final CRC32C firstKeys = new CRC32C();
    private int[] crcs = new int[64];
    private int pages;
    private long entries;

    /** @param afterPage may pause the thread */
    PageWriter(Disk.Output out, Runnable afterPage) {
        this.out = out;
        this.afterPage = afterPage;
        sink = SortedTableMap.create(this, new KeySerializer(), new NodeSerializer.Values())
                .pageSize(PAGE_BYTES)
                .nodeSize(NODE_ENTRIES)
                .createFromSink();
    }

    /**
     * Adds the next entry, whose {@link StoredValue} is {@code kind} and then {@code length} bytes of {@code source}. MapDB keeps the key's
     * array, so the caller must not change that array.
     */
    void add(byte[] key, byte kind, ByteBuffer source, int from, int length) {
        byte[] stored = new byte[1 + length];
        stored[0] = kind;
        source.get(from, stored, 1, length);
        sink.put(key, stored);
        entries++;
    }

    long entries() {
        return entries;
    }

    /** Writes what is left. There must be an entry. @return the CRC32C of each page */
    int[] finish() {
        sink.create();
        write(0, firstPage);
        return Arrays.copyOf(crcs, pages);
    }

    /** Checksum of the first key of each page, see {@link KeySerializer#crcOfFirstKeys}. */
    int crcOfFirstKeys() {
        return (int) firstKeys.getValue();
    }

    @Override
    public void putData(long offset, byte[] page, int from, int length) {
        if (offset != length() || length != PAGE_BYTES || page.length != PAGE_BYTES) {
            throw new IllegalStateException("MapDB wrote " + length + " bytes at " + offset + ", not the next page");
        }
        if (pages == 0) {
            System.arraycopy(page, 0, firstPage, 0, PAGE_BYTES);
        } else {
            write(pages, page);
        }
        KeySerializer.addTo(firstKeys, firstKey(ByteBuffer.wrap(page)));
        pages++;
        afterPage.run();
    }

    /** A page begins with the number of its nodes and their positions, see {@link PageSearch}. */
    private byte[] firstKey(ByteBuffer page) {
        int firstNode = page.getInt((pages == 0 ? HEADER_BYTES : 0) + Integer.BYTES);
        return NodeSerializer.Node.ofKeys(page, firstNode).copy(0);
    }

    private void write(int number, byte[] page) {
        if (number == crcs.length) {
            crcs = Arrays.copyOf(crcs, 2 * number);
        }
        CRC32C crc = new CRC32C();
        crc.update(page);
        crcs[number] = (int) crc.getValue();
        out.write((long) number << PAGE_SHIFT, ByteBuffer.wrap(page));
    }

    @Override
    public void putLong(long offset, long value) {
        ByteBuffer.wrap(firstPage).putLong((int) offset, value);
    }

    /**
     * MapDB's writer ends by opening the table, which reads every page. Nobody uses that map, so this volume shows MapDB only the first
     * page. The header in the file has the true count.
     */
    @Override
    public long getLong(long offset) {
        return offset == FOLLOWING_PAGES_OFFSET ? 0 : super.getLong(offset);
    }

    @Override
    public byte[] copy(long offset, int length) {
        return Arrays.copyOfRange(firstPage, (int) offset, (int) offset + length);
    }

    @Override
    public long length() {
        return (long) pages << PAGE_SHIFT;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }
}
