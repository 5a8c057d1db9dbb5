package dev.parley.store.table.file;

import dev.parley.store.table.file.NodeSerializer.Node;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds a key in the pages of a table. MapDB's own search reads all eight values of a node, and every write begins with a
 * search for what it replaces; this one reads only the value that it returns. Any thread.
 *
 * <pre>
 *   page   [header] | 4 count of nodes | 4 where the keys of each node lie | 4 where its values lie, for each
 *   keys   1 count and the highest bit, then see NodeSerializer
 * </pre>
 */
final class PageSearch {
    private final ByteSource volume;
    private final KeySerializer keys;

    /** @param keys that the table was opened with: it knows the first key of each page */
    PageSearch(ByteSource volume, KeySerializer keys) {
        this.volume = volume;
        this.keys = keys;
    }

    record Found(byte[] key, StoredValue stored) {}

    /** The first entry at or above the key. */
    Optional<Found> ceiling(byte[] key) {
        Page page = page(lastPageUpTo(key));
        int node = page.lastNodeUpTo(key);
        Node nodeKeys = page.keys(node);
        int index = keys.valueArraySearch(nodeKeys, key);
        if (index < 0) {
            index = -index - 1;
        }
        if (index < nodeKeys.count()) {
            return Optional.of(page.entry(node, nodeKeys, index));
        }
        if (node + 1 < page.nodes) {
            return Optional.of(page.firstEntry(node + 1));
        }
        return page.number + 1 < keys.firstKeys().length
                ? Optional.of(page(page.number + 1).firstEntry(0))
                : Optional.empty();
    }

    /** 0 when even its first key is above. */
    private int lastPageUpTo(byte[] key) {
        byte[][] firstKeys = keys.firstKeys();
        int low = 0;
        int high = firstKeys.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (Arrays.compareUnsigned(firstKeys[middle], key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Reads every entry in order, without the cache. A value is valid until the next entry is requested. */
    static Iterator<Found> all(VerifiedFile file) {
        return new Iterator<>() {
            private final ByteBuffer buffer = ByteBuffer.allocate(PageVolume.PAGE_BYTES);
            private Iterator<Found> entries = Collections.emptyIterator();
            private int nextPage;

            @Override
            public boolean hasNext() {
                return entries.hasNext() || nextPage < file.footer().pages();
            }

            @Override
            public Found next() {
                if (!entries.hasNext()) {
                    entries =
                            entriesOf(file.readPage(nextPage, buffer), nextPage).iterator();
                    nextPage++;
                }
                return entries.next();
            }
        };
    }

    /**
     * Finds the pages whose first node holds a deletion marker. This does not verify the pages, which would read the whole table. The first
     * keys have their own checksum, so damage can only make a sweep begin at other keys, and the sweep reads verified blocks.
     */
    List<DeletionPage> deletionPages(ByteSource unverified) {
        byte[][] firstKeys = keys.firstKeys();
        List<DeletionPage> found = new ArrayList<>();
        for (int number = 0; number < firstKeys.length && firstKeys[number][0] == EncodedKeys.VERSION; number++) {
            var page = new Page(unverified, number);
            if (page.hasDeletion(0)) {
                found.add(new DeletionPage(number, firstKeys[number], page.nodes));
            }
        }
        return List.copyOf(found);
    }

    List<byte[]> keysAtDeletions(DeletionPage deletions, int nodeStep) {
        List<byte[]> found = new ArrayList<>(List.of(deletions.firstKey()));
        if (nodeStep < deletions.nodes()) {
            Page page = page(deletions.number());
            for (int node = nodeStep; node < page.nodes; node += nodeStep) {
                if (page.hasDeletion(node)) {
                    found.add(page.keys(node).copy(0));
                }
            }
        }
        return found;
    }

    private static long offsetOf(int page) {
        return (long) page << PageVolume.PAGE_SHIFT;
    }

    private Page page(int number) {
        return new Page(volume, number);
    }

    /** Where a page has its count of nodes, which the places of the nodes follow. */
    private static int directoryOf(int page) {
        return page == 0 ? PageVolume.HEADER_BYTES : 0;
    }

    /** A page of which only the necessary parts are read. */
    private static final class Page {
        private final ByteSource file;
        private final int number;
        private final int nodes;

        Page(ByteSource file, int number) {
            this.file = file;
            this.number = number;
            this.nodes = read(directoryOf(number), Integer.BYTES).getInt(0);
        }

        private ByteBuffer read(int position, int length) {
            Objects.checkFromIndexSize(position, length, PageVolume.PAGE_BYTES);
            return file.buffer(offsetOf(number) + position, length);
        }

        /** The start and the end of a part of the page. The keys of all nodes come first, and then their values. */
        private ByteBuffer boundsOf(int part) {
            return read(directoryOf(number) + (1 + part) * Integer.BYTES, 2 * Integer.BYTES);
        }

        private ByteBuffer readPart(int part) {
            ByteBuffer bounds = boundsOf(part);
            return read(bounds.getInt(0), bounds.getInt(Integer.BYTES) - bounds.getInt(0));
        }

        /** 0 when even its first key is above. */
        int lastNodeUpTo(byte[] key) {
            int low = 0;
            int high = nodes - 1;
            while (low < high) {
                int middle = (low + high + 1) >>> 1;
                if (KeySerializer.compare(keys(middle), 0, key) <= 0) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            return low;
        }

        boolean hasDeletion(int node) {
            Node keys = keys(node);
            var values = new Node(readPart(nodes + node), 0, keys.count());
            for (int index = 0; index < keys.count(); index++) {
                if (keys.copy(index)[0] == EncodedKeys.VERSION
                        && values.value(index).isTombstone()) {
                    return true;
                }
            }
            return false;
        }

        Node keys(int node) {
            return Node.ofKeys(readPart(node), 0);
        }

        Found firstEntry(int node) {
            return entry(node, keys(node), 0);
        }

        Found entry(int node, Node keys, int index) {
            int values = boundsOf(nodes + node).getInt(0);
            var ends = new Node(read(values, keys.count() * Short.BYTES), 0, keys.count());
            int length = ends.length(index);
            return new Found(keys.copy(index), new StoredValue(read(values + ends.start(index), length), 0, length));
        }
    }

    /** The entries of one page, in order. This needs nothing from any other page. */
    static List<Found> entriesOf(ByteBuffer page, int number) {
        int nodes = page.getInt(directoryOf(number));
        int places = directoryOf(number) + Integer.BYTES;
        List<Found> entries = new ArrayList<>(nodes * PageWriter.NODE_ENTRIES);
        for (int node = 0; node < nodes; node++) {
            Node keys = Node.ofKeys(page, page.getInt(places + node * Integer.BYTES));
            var values = new Node(page, page.getInt(places + (nodes + node) * Integer.BYTES), keys.count());
            for (int index = 0; index < keys.count(); index++) {
                entries.add(new Found(keys.copy(index), values.value(index)));
            }
        }
        return entries;
    }
}
