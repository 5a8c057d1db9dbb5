package dev.parley.http.api.access;

import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.HolderAccount;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** What each user has of this node. Holds no more than the connections and watches that there are. Any thread. */
final class UserShares {
    private final Map<UserLimit, HolderAccount> accounts = new EnumMap<>(UserLimit.class);
    private final BooleanSupplier enforced;

    /** @param enforced whether the limits hold now; what is taken counts in any case */
    UserShares(BooleanSupplier enforced) {
        this.enforced = enforced;
        for (UserLimit limit : UserLimit.values()) {
            accounts.put(limit, new HolderAccount());
        }
    }

    /**
     * Takes one more.
     *
     * @return gives it back
     * @throws Problem when the user has as many as there may be
     */
    Runnable take(String user, UserLimit limit) {
        HolderAccount account = Objects.requireNonNull(accounts.get(limit));
        boolean isEnforced = enforced.getAsBoolean();
        synchronized (account) {
            long before = account.of(user);
            if (before >= limit.max() && isEnforced) {
                throw Problem.of(
                                ProblemType.TOO_MANY_OPEN,
                                "The user " + user + " already has " + before + " open " + limit.text()
                                        + " on this node, which is the limit. Close some, or use another node.")
                        .with(json -> json.name("limit").text(limit.text()))
                        .with(json -> json.name("exhausted").text("share"))
                        .with("max", limit.max())
                        .withHeader("Retry-After", "1");
            }
            account.add(user, 1);
        }
        return account.release(user, 1);
    }

    /** The number of connections and watches of all users. */
    long count() {
        return accounts.values().stream().mapToLong(HolderAccount::total).sum();
    }
}
