package dev.parley.store.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which tables to merge next, by their sizes. Only neighbours are merged: a table must stay newer than all behind it.
 * Sizes fall into tiers, each four times the one below; when enough tables of one tier stand together, with at most
 * smaller ones between them, they become one table of the next. Each entry is so rewritten about once a tier.
 *
 * <p>No merge writes more than the {@link DiskBudget} allows. Tables above half of that limit are <i>full</i>: they cannot be merged with
 * each other, so they do not count towards the number of tables that calls for a merge.
 *
 * @param from index of the first table, counted from the newest
 * @param to index behind the last one
 */
record MergePlan(int from, int to) {
    private static final long TIER_ZERO_BYTES = 64 << 10;

    /** A flush that writes this many bytes of large values shows that a heavy load of such values is running. */
    private static final long HEAVY_VALUES_BYTES = 4 << 20;

    /**
     * A merge copies and hashes every large value, but only saves searches for their few keys. While large values pour in, tables may
     * therefore pile up, and one wide merge then does the work of two tiers.
     *
     * @param newestValuesBytes the size of the newest table's value file
     */
    static boolean canWait(long newestValuesBytes, int count, int countMax) {
        return newestValuesBytes >= HEAVY_VALUES_BYTES && count < countMax;
    }

    /** @param sizesBytes newest first */
    static Optional<MergePlan> choose(List<Long> sizesBytes, int width, int countMax, long bytesMax) {
        int[] tiers = sizesBytes.stream().mapToInt(MergePlan::tier).toArray();
        for (int tier = 0; tier <= highest(tiers); tier++) {
            for (MergePlan run : ofTier(tiers, tier, width)) {
                Optional<MergePlan> plan = run.within(bytesMax, sizesBytes, tier);
                if (plan.isPresent()) {
                    return plan;
                }
            }
        }
        return sizesBytes.stream().filter(size -> !isFull(size, bytesMax)).count() > countMax
                ? Optional.of(cheapest(sizesBytes, width)).filter(plan -> plan.bytes(sizesBytes) <= bytesMax)
                : Optional.empty();
    }

    static boolean isFull(long sizeBytes, long bytesMax) {
        return sizeBytes > bytesMax / 2;
    }

    private long bytes(List<Long> sizesBytes) {
        return sizesBytes.subList(from, to).stream().mapToLong(Long::longValue).sum();
    }

    /** The oldest part of this run that is not too large, and still joins two tables of the tier. */
    private Optional<MergePlan> within(long bytesMax, List<Long> sizesBytes, int tier) {
        for (int end = to; end > from; end--) {
            int start = end;
            int ofTier = 0;
            for (long left = bytesMax; start > from && sizesBytes.get(start - 1) <= left; start--) {
                long size = sizesBytes.get(start - 1);
                left -= size;
                ofTier += tier(size) == tier ? 1 : 0;
            }
            if (ofTier >= 2) {
                return Optional.of(new MergePlan(start, end));
            }
        }
        return Optional.empty();
    }

    private static int tier(long sizeBytes) {
        int tier = 0;
        for (long rest = sizeBytes / TIER_ZERO_BYTES; rest > 0; rest /= 4) {
            tier++;
        }
        return tier;
    }

    private static int highest(int[] tiers) {
        int highest = -1;
        for (int tier : tiers) {
            highest = Math.max(highest, tier);
        }
        return highest;
    }

    /** The runs of neighbours of no higher tier, enough of them of this one. */
    private static List<MergePlan> ofTier(int[] tiers, int tier, int width) {
        List<MergePlan> runs = new ArrayList<>();
        int from = 0;
        int ofTier = 0;
        for (int at = 0; at <= tiers.length; at++) {
            if (at == tiers.length || tiers[at] > tier) {
                if (ofTier >= width) {
                    runs.add(new MergePlan(from, at));
                }
                from = at + 1;
                ofTier = 0;
            } else if (tiers[at] == tier) {
                ofTier++;
            }
        }
        return runs;
    }

    private static MergePlan cheapest(List<Long> sizesBytes, int width) {
        int best = 0;
        long bestBytes = Long.MAX_VALUE;
        for (int from = 0; from + width <= sizesBytes.size(); from++) {
            long bytes = new MergePlan(from, from + width).bytes(sizesBytes);
            if (bytes < bestBytes) {
                best = from;
                bestBytes = bytes;
            }
        }
        return new MergePlan(best, best + width);
    }
}
