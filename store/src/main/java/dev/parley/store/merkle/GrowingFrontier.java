package dev.parley.store.merkle;

import java.util.ArrayList;
import java.util.List;

/** A {@link Frontier} that changes in place, for many appends in a row. Confined to one thread at a time. */
public final class GrowingFrontier {
    private final List<Hash> peaks;
    private long count;

    public GrowingFrontier(Frontier start) {
        peaks = new ArrayList<>(start.peaks());
        count = start.count();
    }

    /** Leaves so far. */
    public long count() {
        return count;
    }

    /**
     * Appends a leaf's hash.
     *
     * @return the leaf, and the tops of the subtrees that it completes, each one level above the one before
     */
    public List<Hash> append(Hasher hasher, Hash leaf) {
        return append(hasher, 0, leaf);
    }

    /** Appends a whole subtree of {@code 2^level} leaves, see {@link Frontier#append}. */
    List<Hash> append(Hasher hasher, int level, Hash top) {
        if ((count & ((1L << level) - 1)) != 0) {
            throw new IllegalArgumentException("the hash tree of the history is inconsistent: a subtree of level "
                    + level + " cannot follow " + count + " leaves");
        }
        long nodes = count >>> level;
        count += 1L << level;
        if ((nodes & 1) == 0) {
            peaks.add(top);
            return List.of(top);
        }
        List<Hash> completed = new ArrayList<>(4);
        Hash node = top;
        completed.add(node);
        for (; (nodes & 1) == 1; nodes >>>= 1) {
            node = hasher.inner(peaks.removeLast(), node);
            completed.add(node);
        }
        peaks.add(node);
        return completed;
    }

    /** As it is now. */
    public Frontier frontier() {
        return new Frontier(count, peaks);
    }
}
