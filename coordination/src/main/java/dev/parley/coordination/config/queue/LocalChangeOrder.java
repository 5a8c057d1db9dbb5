package dev.parley.coordination.config.queue;

import dev.parley.store.config.ChangeFootprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The changes of one node in the order of their arrival. Each waits for the earlier ones with which it conflicts. Thread-safe. */
final class LocalChangeOrder {
    /** One flooded service must leave room in the node's queue for the others. */
    static final int AHEAD_MAX = ChangeQueue.WAITING_MAX / 2;

    private final ReentrantLock lock = new ReentrantLock();
    private final List<Place> places = new ArrayList<>();
    private final LongSupplier nanos;

    LocalChangeOrder(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns empty if too many conflicting changes are waiting. */
    Optional<Place> enter(ChangeFootprint footprint) {
        lock.lock();
        try {
            int waitingAhead = 0;
            boolean isFirst = true;
            for (Place earlier : places) {
                if (earlier.footprint.conflictsWith(footprint)) {
                    isFirst = false;
                    waitingAhead += earlier.endNanos.isEmpty() ? 1 : 0;
                }
            }
            if (waitingAhead >= AHEAD_MAX) {
                return Optional.empty();
            }
            var place = new Place(footprint, isFirst);
            places.add(place);
            return Optional.of(place);
        } finally {
            lock.unlock();
        }
    }

    final class Place {
        final ChangeFootprint footprint;
        final boolean wasFirst;
        private final Condition changed = lock.newCondition();

        /** When the turn ends; empty while the change is waiting. */
        private OptionalLong endNanos = OptionalLong.empty();

        private Place(ChangeFootprint footprint, boolean wasFirst) {
            this.footprint = footprint;
            this.wasFirst = wasFirst;
        }

        /** Returns false if the deadline comes first. */
        boolean awaitFront(long deadline) throws InterruptedException {
            lock.lock();
            try {
                for (Place ahead = nearestConflict(); ahead != null; ahead = nearestConflict()) {
                    long now = nanos.getAsLong();
                    if (deadline - now <= 0) {
                        return false;
                    }
                    long turnLeft = ahead.endNanos.orElse(deadline) - now;
                    if (turnLeft <= 0) {
                        ahead.leave();
                    } else {
                        ahead.changed.awaitNanos(Math.min(turnLeft, deadline - now));
                    }
                }
                return true;
            } finally {
                lock.unlock();
            }
        }

        /** Each change watches only its nearest conflict, so the end of a turn does not wake the whole queue. */
        private @Nullable Place nearestConflict() {
            for (int index = places.indexOf(this) - 1; index >= 0; index--) {
                if (places.get(index).footprint.conflictsWith(footprint)) {
                    return places.get(index);
                }
            }
            return null;
        }

        /** @param end when later changes stop waiting for this one; empty while this one waits for other nodes */
        void holdUntil(OptionalLong end) {
            update(() -> endNanos = end);
        }

        void leave() {
            update(() -> places.remove(this));
        }

        private void update(Runnable change) {
            lock.lock();
            try {
                change.run();
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
