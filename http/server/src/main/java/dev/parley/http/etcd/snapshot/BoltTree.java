package dev.parley.http.etcd.snapshot;

import dev.parley.http.etcd.snapshot.BoltWriter.Element;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One bucket on its way into the file. Of each level of its tree only the last page is in memory. */
final class BoltTree {
    private final BoltWriter file;
    private final Root root;

    /** Leaves first. */
    private final List<Level> levels = new ArrayList<>(List.of(new Level()));

    private static final class Level {
        private final List<Element> elements = new ArrayList<>();
        private int bytes = BoltFormat.PAGE_HEAD_BYTES;
    }

    /** Told of the page at which the tree begins. */
    @FunctionalInterface
    interface Root {
        void is(long page) throws IOException;
    }

    BoltTree(BoltWriter file, Root root) {
        this.file = file;
        this.root = root;
    }

    /** @param key behind all that were added before, in unsigned order */
    void add(byte[] key, byte[] value) throws IOException {
        add(Element.value(key, value));
    }

    void add(Element element) throws IOException {
        add(0, element);
    }

    private void add(int number, Element element) throws IOException {
        if (number == levels.size()) {
            levels.add(new Level());
        }
        Level level = levels.get(number);
        // A branch with a single page below would be a level for nothing.
        int least = number == 0 ? 1 : 2;
        if (level.elements.size() >= least && level.bytes + element.bytes() > BoltWriter.PAGE_BYTES) {
            writeLast(number);
        }
        level.elements.add(element);
        level.bytes += element.bytes();
    }

    /** Writes the last page of a level, and names it in the level above. */
    private void writeLast(int number) throws IOException {
        Level level = levels.get(number);
        byte[] first = level.elements.getFirst().key();
        long page = file.write(number == 0 ? BoltFormat.LEAF : BoltFormat.BRANCH, level.elements);
        level.elements.clear();
        level.bytes = BoltFormat.PAGE_HEAD_BYTES;
        add(number + 1, new Element(0, first, new byte[0], page));
    }

    void finish() throws IOException {
        for (int number = 0; number < levels.size() - 1; number++) {
            writeLast(number);
        }
        int top = levels.size() - 1;
        root.is(file.write(top == 0 ? BoltFormat.LEAF : BoltFormat.BRANCH, levels.get(top).elements));
    }
}
