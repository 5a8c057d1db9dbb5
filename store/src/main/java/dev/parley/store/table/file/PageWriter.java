package dev.parley.store.table.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.mapdb.CC;

/**
 * Lays out entries in the pages of MapDB's {@link org.mapdb.SortedTableMap}, see {@link PageSearch}. MapDB's own writer makes the same
 * bytes, but copies each entry into four new arrays on the way, which would be a third of all that a busy node allocates. One thread.
 */
final class PageWriter {
    static final int NODE_ENTRIES = 8;

    private static final long MAGIC = CC.FILE_HEADER << 56 | CC.FILE_TYPE_SORTED_SINGLE << 48;
    private static final int ENTRIES_OFFSET = 16;
    private static final int FOLLOWING_PAGES_OFFSET = 24;
    private static final int PAGE_BYTES_OFFSET = 32;

    private final Disk.Output out;
    private final Runnable afterPage;
    private final Nodes keys = new Nodes(1);
    private final Nodes values = new Nodes(0);

    /** It waits in memory, because its header is filled in last. */
    private final ByteBuffer firstPage = ByteBuffer.allocate(PageVolume.PAGE_BYTES);

    private final ByteBuffer laterPage = ByteBuffer.allocate(PageVolume.PAGE_BYTES);
    private final CRC32C firstKeys = new CRC32C();
    private int[] crcs = new int[64];
    private int pages;
    private long entries;

    /** @param afterPage may pause the thread */
    PageWriter(Disk.Output out, Runnable afterPage) {
        this.out = out;
        this.afterPage = afterPage;
    }

    /** Adds the next entry, whose {@link StoredValue} is {@code kind} and then {@code length} bytes of {@code source}. */
    void add(byte[] key, byte kind, ByteBuffer source, int from, int length) {
        System.arraycopy(key, 0, keys.bytes, keys.reserve(key.length), key.length);
        int at = values.reserve(1 + length);
        values.bytes[at] = kind;
        source.get(from, values.bytes, at + 1, length);
        if (++entries % NODE_ENTRIES == 0) {
            endNode();
        }
    }

    long entries() {
        return entries;
    }

    private void endNode() {
        keys.endNode();
        values.endNode();
        if (headerBytes() + directoryBytes(keys.count) + keys.size + values.size >= PageVolume.PAGE_BYTES) {
            writePage(keys.count - 1);
        }
    }

    private int headerBytes() {
        return pages == 0 ? PageVolume.HEADER_BYTES : 0;
    }

    /** The count of nodes, where the keys and the values of each begin, and where the last ones end. */
    private static int directoryBytes(int nodes) {
        return (2 * nodes + 2) * Integer.BYTES;
    }

    private void writePage(int nodes) {
        KeySerializer.addTo(
                firstKeys,
                NodeSerializer.Node.ofKeys(ByteBuffer.wrap(keys.bytes), 0).copy(0));
        ByteBuffer page = pages == 0 ? firstPage : laterPage;
        page.clear().position(headerBytes()).putInt(nodes);
        int endOfKeys = keys.moveTo(page, headerBytes() + directoryBytes(nodes), nodes);
        int end = values.moveTo(page, endOfKeys, nodes);
        page.putInt(end);
        Arrays.fill(page.array(), end, PageVolume.PAGE_BYTES, (byte) 0);
        if (pages > 0) {
            write(pages, page);
        }
        pages++;
        afterPage.run();
    }

    private void write(int number, ByteBuffer page) {
        if (number == crcs.length) {
            crcs = Arrays.copyOf(crcs, 2 * number);
        }
        CRC32C crc = new CRC32C();
        crc.update(page.array());
        crcs[number] = (int) crc.getValue();
        out.write((long) number << PageVolume.PAGE_SHIFT, page.clear());
    }

    /** Writes what is left. There must be an entry. @return the CRC32C of each page */
    int[] finish() {
        if (entries % NODE_ENTRIES != 0) {
            endNode();
        }
        writePage(keys.count);
        firstPage
                .putLong(0, MAGIC)
                .putLong(ENTRIES_OFFSET, entries)
                .putLong(FOLLOWING_PAGES_OFFSET, pages - 1L)
                .putLong(PAGE_BYTES_OFFSET, PageVolume.PAGE_BYTES);
        write(0, firstPage);
        return Arrays.copyOf(crcs, pages);
    }

    /** Checksum of the first key of each page, see {@link KeySerializer#crcOfFirstKeys}. */
    int crcOfFirstKeys() {
        return (int) firstKeys.getValue();
    }

    /** The keys, or the values, that are in no page yet, as {@link NodeSerializer} reads them. */
    private static final class Nodes {
        private static final int ENDS_BYTES = NODE_ENTRIES * Short.BYTES;

        /** Holds the nodes of one page, and the one that no longer fits it. */
        private final byte[] bytes = new byte[2 * PageVolume.PAGE_BYTES];

        /** Where each complete node begins, and then the next one. */
        private final int[] starts = new int[PageVolume.PAGE_BYTES / ENDS_BYTES];

        private final int countBytes;
        private int count;
        private int size;
        private int entriesOfNode;

        /** @param countBytes 1 when a node begins with the count of its entries, else 0 */
        Nodes(int countBytes) {
            this.countBytes = countBytes;
        }

        /** Makes room for the next entry. @return where it belongs */
        int reserve(int length) {
            int ends = starts[count] + countBytes;
            int at = entriesOfNode == 0 ? ends + ENDS_BYTES : size;
            size = at + length;
            int end = size - ends - ENDS_BYTES;
            bytes[ends + entriesOfNode * Short.BYTES] = (byte) (end >>> 8);
            bytes[ends + entriesOfNode * Short.BYTES + 1] = (byte) end;
            entriesOfNode++;
            return at;
        }

        void endNode() {
            if (countBytes > 0) {
                bytes[starts[count]] = (byte) (entriesOfNode | 0x80);
            }
            int unused = (NODE_ENTRIES - entriesOfNode) * Short.BYTES;
            if (unused > 0) { // the last node of a table
                int content = starts[count] + countBytes + ENDS_BYTES;
                System.arraycopy(bytes, content, bytes, content - unused, size - content);
                size -= unused;
            }
            entriesOfNode = 0;
            starts[++count] = size;
        }

        /**
         * Moves all nodes, or all but the last, to an offset in a page, and adds their places to its directory.
         *
         * @return where they end
         */
        int moveTo(ByteBuffer page, int offset, int nodes) {
            for (int node = 0; node < nodes; node++) {
                page.putInt(offset + starts[node]);
            }
            int moved = starts[nodes];
            page.put(offset, bytes, 0, moved);
            size -= moved;
            count -= nodes;
            System.arraycopy(bytes, moved, bytes, 0, size);
            starts[count] = size;
            return offset + moved;
        }
    }
}
