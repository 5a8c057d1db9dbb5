package dev.parley.store.data;

import java.util.Comparator;

/** How much of a {@link CountedLimit} one user holds, in the unit of that limit. */
public record Holding(String user, long amount) {
    /** The name breaks ties, so that all nodes choose the same holder for an eviction. */
    public static final Comparator<Holding> LARGEST_FIRST =
            Comparator.comparingLong(Holding::amount).reversed().thenComparing(Holding::user);
}
