package dev.parley.store.table.file;

import dev.parley.store.table.file.NodeSerializer.Node;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Finds a key in the pages of a table. MapDB's own search copies a key out of the page for each one that it compares, and
 * every write begins with a search for what it replaces; this one compares them where they lie. Any thread.
 *
 * <pre>
 *   page   [header] | 4 count of nodes | 4 where the keys of each node lie | 4 where its values lie, for each
 *   keys   1 count and the highest bit, then see NodeSerializer
 * </pre>
 */
final class PageSearch {
    private final CheckedVolume volume;
    private final KeySerializer keys;

    /** @param keys that the table was opened with: it knows the first key of each page */
    PageSearch(CheckedVolume volume, KeySerializer keys) {
        this.volume = volume;
        this.keys = keys;
    }

    record Found(byte[] key, StoredValue stored) {}

    /** The first entry at or above the key. */
    Optional<Found> ceiling(byte[] key) {
        Page page = page(lastPageUpTo(key));
        int node = page.lastNodeUpTo(key);
        int index = keys.valueArraySearch(page.keys(node), key);
        if (index < 0) {
            index = -index - 1;
        }
        if (index < page.keys(node).count()) {
            return Optional.of(page.entry(node, index));
        }
        if (node + 1 < page.nodes) {
            return Optional.of(page.entry(node + 1, 0));
        }
        return page.number + 1 < keys.firstKeys().length
                ? Optional.of(page(page.number + 1).entry(0, 0))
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

    /** Every entry, in order. */
    Iterator<Found> all() {
        return new Iterator<>() {
            private Page page = page(0);
            private int node;
            private int index;

            @Override
            public boolean hasNext() {
                return node < page.nodes || page.number + 1 < keys.firstKeys().length;
            }

            @Override
            public Found next() {
                if (node == page.nodes) {
                    page = page(page.number + 1);
                    node = 0;
                }
                Found found = page.entry(node, index);
                if (++index == page.keys(node).count()) {
                    node++;
                    index = 0;
                }
                return found;
            }
        };
    }

    /**
     * Finds the pages whose first node holds a deletion marker. This does not verify the pages, which would read the whole table. The first
     * keys have their own checksum, so damage cannot produce a wrong key.
     */
    List<DeletionPage> deletionPages(MappedFile file) {
        byte[][] firstKeys = keys.firstKeys();
        List<DeletionPage> found = new ArrayList<>();
        for (int number = 0; number < firstKeys.length && firstKeys[number][0] == EncodedKeys.VERSION; number++) {
            var page = new Page(file.sliceAt(offsetOf(number)), number);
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

    private static final class Page {
        private final int number;
        private final ByteBuffer bytes;

        /** Of the page, in the buffer. */
        private final int begin;

        /** Of the places of the nodes' keys. */
        private final int places;

        private final int nodes;

        Page(CheckedVolume volume, int number) {
            this(volume.sliceAt(offsetOf(number)), number);
        }

        Page(ByteBuffer slice, int number) {
            this.number = number;
            bytes = slice;
            begin = MappedFile.positionIn(offsetOf(number));
            int start = begin + (number == 0 ? PageVolume.HEADER_BYTES : 0);
            places = start + Integer.BYTES;
            nodes = bytes.getInt(start);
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
            for (int index = 0; index < keys(node).count(); index++) {
                Found entry = entry(node, index);
                if (entry.key()[0] == EncodedKeys.VERSION && entry.stored().isTombstone()) {
                    return true;
                }
            }
            return false;
        }

        Node keys(int node) {
            return Node.ofKeys(bytes, begin + bytes.getInt(places + node * Integer.BYTES));
        }

        Found entry(int node, int index) {
            Node keys = keys(node);
            Node values = new Node(bytes, begin + bytes.getInt(places + (nodes + node) * Integer.BYTES), keys.count());
            return new Found(keys.copy(index), new StoredValue(bytes, values.start(index), values.length(index)));
        }
    }

    /** The entries of one page, in order. This needs nothing from any other page. */
    static List<Found> entriesOf(CheckedVolume volume, int number) {
        var page = new Page(volume, number);
        List<Found> entries = new ArrayList<>();
        for (int node = 0; node < page.nodes; node++) {
            for (int index = 0; index < page.keys(node).count(); index++) {
                entries.add(page.entry(node, index));
            }
        }
        return entries;
    }
}
