package dev.parley.store.merkle;

import java.util.List;

/**
 * All that is needed to go on growing a tree and to know its root: the tops of the largest complete subtrees that its
 * leaves fall into, from left to right, one for each bit that is set in their count. Immutable.
 *
 * @param count leaves, from 0
 */
public record Frontier(long count, List<Hash> peaks) {
    public static final Frontier EMPTY = new Frontier(0, List.of());

    public Frontier {
        peaks = List.copyOf(peaks);
        if (count < 0 || peaks.size() != Long.bitCount(count)) {
            throw new IllegalArgumentException(peaks.size() + " peaks do not match a tree of " + count + " leaves");
        }
    }

    /**
     * A frontier with one leaf more.
     *
     * @param completed the leaf, and the tops of the subtrees that it completes, each one level above the one before
     */
    public record Grown(Frontier frontier, List<Hash> completed) {}

    /** Appends a leaf's hash. */
    public Grown append(Hasher hasher, Hash leaf) {
        GrowingFrontier grown = new GrowingFrontier(this);
        List<Hash> completed = grown.append(hasher, leaf);
        return new Grown(grown.frontier(), completed);
    }

    /**
     * Appends a whole subtree of {@code 2^level} leaves.
     *
     * @throws IllegalArgumentException when the count is no multiple of those: the subtree would not be one
     */
    Frontier append(Hasher hasher, int level, Hash top) {
        GrowingFrontier grown = new GrowingFrontier(this);
        grown.append(hasher, level, top);
        return grown.frontier();
    }

    /** What stands for the whole tree: its top and the count of its leaves. */
    public Hash root(Hasher hasher) {
        return hasher.root(count, new Edge(hasher, this).top());
    }
}
