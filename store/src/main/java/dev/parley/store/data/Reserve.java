package dev.parley.store.data;

import java.util.Optional;

/**
 * Decides how full a limit may become for each claimant. The last part of the limit is for users who
 * hold little, and the very last for administrators. {@link Claimant#ANONYMOUS} meets the plain limit.
 */
public sealed interface Reserve {
    CountedLimit limit();

    /** The total that every claimant may reach. */
    long max();

    /** The total that the claimant may reach, if the claimant then holds the given amount. */
    long maxFor(Claimant claimant, long held);

    /** For a limit whose whole {@linkplain CountedLimit#ceiling ceiling} fits into every node. */
    static Reserve above(CountedLimit limit) {
        return new Above(limit);
    }

    /** For a limit of which this node's heap or open files allow only {@code capacity}. */
    static Within within(CountedLimit limit, long capacity) {
        return new Within(limit, capacity);
    }

    /**
     * Returns why the claimant cannot have a further amount, or empty if there is room.
     *
     * @param held what the claimant holds without that amount
     * @param total what exists without that amount
     */
    default Optional<Shortage> check(Claimant claimant, long held, long total, long added) {
        long max = maxFor(claimant, held + added);
        return added <= 0 || total + added <= max
                ? Optional.empty()
                : Optional.of(new Shortage(limit(), max, total + added <= maxFor(claimant, added)));
    }

    /** Why the claimant was just refused one more item. If room has been made since, the reason is the plain limit. */
    default Shortage explain(Claimant claimant, long held, long total) {
        return check(claimant, held, total, 1).orElse(new Shortage(limit(), max(), false));
    }

    /** The shares of {@link CountedLimit#maxFor}. */
    record Above(CountedLimit limit) implements Reserve {
        @Override
        public long max() {
            return limit.max();
        }

        @Override
        public long maxFor(Claimant claimant, long held) {
            return limit.maxFor(claimant, held - 1);
        }
    }

    /**
     * The reserve is the last tenth of the capacity, or lies above the limit's maximum as far as the capacity allows. Users get two
     * thirds of the reserve. Such a reserve can be small, so a share is not a fixed amount: a user must leave as much free as that user
     * holds. A second leak therefore takes half of the users' part at most, and a third leak half of the rest.
     */
    record Within(CountedLimit limit, long capacity) implements Reserve {
        @Override
        public long max() {
            return Math.min(fixedMax(), capacity - capacity / 10);
        }

        /** The most that can exist. */
        public long ceiling() {
            return Math.min(capacity, fixedMax() * 13 / 10);
        }

        /** The table of limits has the largest integer where only the node's resources set a maximum. */
        private long fixedMax() {
            return limit.max() == Integer.MAX_VALUE ? Long.MAX_VALUE / 13 : limit.max();
        }

        @Override
        public long maxFor(Claimant claimant, long held) {
            if (claimant.isAdministrator()) {
                return ceiling();
            }
            if (claimant.user().isEmpty()) {
                return Math.min(fixedMax(), capacity);
            }
            return Math.max(max(), max() + (ceiling() - max()) * 2 / 3 - held);
        }
    }
}
