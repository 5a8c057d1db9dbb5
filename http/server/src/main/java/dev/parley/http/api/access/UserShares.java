package dev.parley.http.api.access;

import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** What each user has of this node. Holds no more than the connections and watches that there are. Any thread. */
final class UserShares {
    private record Share(String user, UserLimit limit) {}

    private final Map<Share, Integer> taken = new ConcurrentHashMap<>();
    private final BooleanSupplier enforced;

    /** @param enforced whether the limits hold now; what is taken counts in any case */
    UserShares(BooleanSupplier enforced) {
        this.enforced = enforced;
    }

    /**
     * Takes one more.
     *
     * @return gives it back
     * @throws Problem when the user has as many as there may be
     */
    Runnable take(String user, UserLimit limit) {
        Share share = new Share(user, limit);
        boolean isEnforced = enforced.getAsBoolean();
        taken.compute(share, (same, count) -> {
            int before = count == null ? 0 : count;
            if (before >= limit.max() && isEnforced) {
                throw Problem.of(
                                ProblemType.TOO_MANY_OPEN,
                                "The user " + user + " already has " + before + " open " + limit.text()
                                        + " on this node, which is the limit. Close some, or use another node.")
                        .with(json -> json.name("limit").text(limit.text()))
                        .with("max", limit.max())
                        .withHeader("Retry-After", "1");
            }
            return before + 1;
        });
        AtomicBoolean isBack = new AtomicBoolean();
        return () -> {
            if (isBack.compareAndSet(false, true)) {
                taken.computeIfPresent(share, (same, count) -> count == 1 ? null : count - 1);
            }
        };
    }

    int count() {
        return taken.size();
    }
}
