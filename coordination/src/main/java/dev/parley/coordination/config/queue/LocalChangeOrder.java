package dev.parley.coordination.config.queue;

import dev.parley.store.config.ChangeFootprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The order of one node's conflicting changes, in which the services take turns. Thread-safe.
 *
 * <p>A change waits twice. First it waits for its <em>predecessors</em>, the earlier conflicting changes with which it
 * {@linkplain ChangedPaths#keepsOrderWith keeps its order}. Then it joins the end of the <em>line</em>, and waits for the conflicting changes
 * ahead of it there. The line thus holds only the first change of each backlog, and nothing overtakes a change in the line.
 */
final class LocalChangeOrder {
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Place> arrivals = new ArrayList<>();
    private final List<Place> line = new ArrayList<>();
    private final LongSupplier nanos;

    LocalChangeOrder(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns empty if too many predecessors are waiting. */
    Optional<Place> enter(ChangeFootprint footprint, ChangedPaths paths, long aheadMax) {
        lock.lock();
        try {
            var place = new Place(footprint, paths);
            List<Place> predecessors = arrivals.stream().filter(place::follows).toList();
            if (predecessors.stream().filter(Place::isWaiting).count() >= aheadMax) {
                return Optional.empty();
            }
            arrivals.add(place);
            if (predecessors.isEmpty()) {
                place.wasFirst = line.stream().noneMatch(place::conflictsWith);
                place.joinLine();
            }
            return Optional.of(place);
        } finally {
            lock.unlock();
        }
    }

    final class Place {
        final ChangeFootprint footprint;
        private final ChangedPaths paths;
        private final Condition changed = lock.newCondition();
        private boolean wasFirst;
        private boolean hasJoinedLine;

        /** When the turn ends; empty while the change is waiting. */
        private OptionalLong endNanos = OptionalLong.empty();

        private Place(ChangeFootprint footprint, ChangedPaths paths) {
            this.footprint = footprint;
            this.paths = paths;
        }

        /** Whether the change had nothing to wait for on this node when it arrived. */
        boolean wasFirst() {
            return wasFirst;
        }

        /** Returns false if the deadline comes first. */
        boolean awaitFront(long deadline) throws InterruptedException {
            lock.lock();
            try {
                if (!hasJoinedLine) {
                    if (!awaitEarlier(arrivals, this::follows, deadline)) {
                        return false;
                    }
                    joinLine();
                }
                return awaitEarlier(line, this::conflictsWith, deadline);
            } finally {
                lock.unlock();
            }
        }

        private boolean awaitEarlier(List<Place> order, Predicate<Place> blocks, long deadline)
                throws InterruptedException {
            for (Place ahead = nearest(order, blocks); ahead != null; ahead = nearest(order, blocks)) {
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
        }

        /** Each change watches only the nearest one that blocks it, so the end of a turn does not wake the whole queue. */
        private @Nullable Place nearest(List<Place> order, Predicate<Place> blocks) {
            for (int index = order.indexOf(this) - 1; index >= 0; index--) {
                if (blocks.test(order.get(index))) {
                    return order.get(index);
                }
            }
            return null;
        }

        private boolean follows(Place earlier) {
            return conflictsWith(earlier) && paths.keepsOrderWith(earlier.paths);
        }

        private boolean conflictsWith(Place other) {
            return footprint.conflictsWith(other.footprint);
        }

        private boolean isWaiting() {
            return endNanos.isEmpty();
        }

        private void joinLine() {
            line.add(this);
            hasJoinedLine = true;
        }

        /** @param end when later changes stop waiting for this one; empty while this one waits for other nodes */
        void holdUntil(OptionalLong end) {
            update(() -> endNanos = end);
        }

        void leave() {
            update(() -> {
                arrivals.remove(this);
                line.remove(this);
            });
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
