package dev.parley.coordination.gossip;

import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.Shortage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies a limit with a reserve to channels or rooms. A user holds the names that they created through this process. Not thread-safe. */
public final class NameShares {
    private final Reserve reserve;
    private final HolderAccount account = new HolderAccount();
    private final Map<String, String> creators = new HashMap<>();

    public NameShares(CountedLimit limit) {
        this.reserve = Reserve.above(limit);
    }

    /** Counts a new name toward the claimant's share. Returns false if there is no room beside the existing names. */
    public boolean tryAdd(String name, Claimant claimant, int existing) {
        if (reserve.check(claimant, account.of(claimant.user()), existing, 1).isPresent()) {
            return false;
        }
        remove(name);
        creators.put(name, claimant.user());
        account.add(claimant.user(), 1);
        return true;
    }

    public void remove(String name) {
        String creator = creators.remove(name);
        if (creator != null) {
            account.add(creator, -1);
        }
    }

    /** Explains a refusal that the claimant has just met. Any thread may call this method. */
    public Shortage shortage(Claimant claimant, int existing) {
        return reserve.explain(claimant, account.of(claimant.user()), existing);
    }

    /** Any thread may call this method. */
    public List<Holding> largestHolders() {
        return account.largestUsers();
    }
}
