package dev.parley.store.view;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;

/**
 * The items without a holder that were stored below format level 24, outside of their {@link ShareQueue}. Moving them into the queue would
 * take one command up to 100,000 steps, so they stay in their former order, and count as nobody's oldest items until they are gone.
 */
public interface FormerItems {
    FormerItems NONE = new FormerItems() {
        @Override
        public long amount(Unit unit) {
            return 0;
        }

        @Override
        public Bytes removeOldest() {
            throw new IllegalStateException("there are no former items");
        }
    };

    long amount(Unit unit);

    /** Takes the oldest item out of the order, and returns what the caller must delete, as {@link ShareQueue.Item#reference} does. */
    Bytes removeOldest();
}
