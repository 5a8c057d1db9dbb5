package dev.parley.coordination.gossip;

import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Applies a limit with a reserve to channels or rooms. A user holds the names that they created through this process. Not thread-safe. */
public final class NameShares {
    private final CountedLimit limit;
    private final Map<String, String> creators = new HashMap<>();

    public NameShares(CountedLimit limit) {
        this.limit = limit;
    }

    /** Counts a new name toward the claimant's share. Returns false if there is no room beside the existing names. */
    public boolean tryAdd(String name, Claimant claimant, int existing) {
        if (existing >= limit.maxFor(claimant, Collections.frequency(creators.values(), claimant.user()))) {
            return false;
        }
        creators.put(name, claimant.user());
        return true;
    }

    public void remove(String name) {
        creators.remove(name);
    }
}
