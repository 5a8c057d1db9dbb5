package dev.parley.store.turns;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The queue for one kind of work: round robin between callers, and in order of arrival within a caller. Guarded by the scheduler's lock.
 *
 * <p>Work that has had a turn and waits for another is <em>half done</em>, and may hold much more memory than its steps reveal. Such work
 * occupies one of a few places. A user or an address may begin further work only while it occupies fewer places than are still free, which
 * is how switches share a buffer between ports. One caller thus gets at most half of the places, and cannot shut out the others.
 */
final class TurnLane {
    static final int PLACES = 32;

    /** Work that is known to hold more than this occupies several places. */
    private static final long BYTES_PER_PLACE = 512 << 10;

    enum Kind {
        /** Requests that asked for a turn before they had read much, for example to check a password or a value. */
        COMPUTATIONS(10),

        /** Requests that have read much. */
        READS(10),

        /** Responses that are made while they are sent, such as exports. */
        DOWNLOADS(5),

        /** Watches and bulk loads, which {@linkplain Turns#pause pause} between their messages. */
        STREAMS(5),

        /** Streams that found their lane crowded. They wait only until it is not, because most of them will need no turn at all. */
        HELD_BACK(0);

        private final int doublingsMax;

        Kind(int doublingsMax) {
            this.doublingsMax = doublingsMax;
        }
    }

    record Waiter(PacedWork work, Party party, long sinceNanos, long bytes, boolean isHalfDone) {
        private long places() {
            return 1 + bytes / BYTES_PER_PLACE;
        }
    }

    /** The lane's virtual time: it advances while the lane has a turn, and keeps up with the other lanes while nothing waits here. */
    long usedNanos;

    private final Kind kind;

    /** The callers that have waiters, beginning with the one that is served next. */
    private final SequencedMap<Party, Deque<Waiter>> queues = new LinkedHashMap<>();

    private final Map<Party, Long> placesByOrigin = new HashMap<>();
    private long places;

    /** Also read without the lock. */
    private volatile long bytes;

    TurnLane(Kind kind) {
        this.kind = kind;
    }

    boolean isEmpty() {
        return queues.isEmpty();
    }

    /** The memory that the waiters hold. */
    long bytes() {
        return bytes;
    }

    /** How often the time slice is doubled, so that work finishes instead of joining the work that is half done. */
    int doublings() {
        return (int) Math.min(places, kind.doublingsMax);
    }

    int waitersOf(Party party) {
        Deque<Waiter> queue = queues.get(party);
        return queue == null ? 0 : queue.size();
    }

    boolean hasOtherThan(Party party) {
        return queues.size() > (queues.containsKey(party) ? 1 : 0);
    }

    /** @param isFirst whether the waiter goes before its caller's other waiters */
    void add(Waiter waiter, boolean isFirst) {
        Deque<Waiter> queue = queues.computeIfAbsent(waiter.party(), party -> new ArrayDeque<>(2));
        if (isFirst) {
            queue.addFirst(waiter);
        } else {
            queue.addLast(waiter);
        }
        count(waiter, 1);
    }

    void remove(Waiter waiter) {
        Deque<Waiter> queue = Objects.requireNonNull(queues.get(waiter.party()));
        queue.remove(waiter);
        if (queue.isEmpty()) {
            queues.remove(waiter.party());
        }
        count(waiter, -1);
    }

    private void count(Waiter waiter, int sign) {
        bytes += sign * waiter.bytes();
        if (waiter.isHalfDone()) {
            Party origin = waiter.party().origin();
            places += sign * waiter.places();
            placesByOrigin.merge(origin, sign * waiter.places(), Long::sum);
            placesByOrigin.remove(origin, 0L);
        }
    }

    void moveToFront(Party party) {
        queues.putFirst(party, Objects.requireNonNull(queues.get(party)));
    }

    void moveToBack(Party party) {
        Deque<Waiter> queue = queues.get(party);
        if (queue != null) {
            queues.putLast(party, queue);
        }
    }

    /**
     * The waiter that is served next. A lane with waiters always has one, because only half-done waiters hold others back.
     *
     * @param mustFreeMemory whether waiters that hold what they have read go first; they free it at their next pause
     */
    Waiter next(boolean mustFreeMemory) {
        return first(mustFreeMemory ? PacedWork.BASE_BYTES + 1 : 0)
                .or(() -> first(0))
                .orElseThrow();
    }

    private Optional<Waiter> first(long bytesMin) {
        for (Deque<Waiter> queue : queues.values()) {
            boolean mayBegin =
                    placesByOrigin.getOrDefault(queue.getFirst().party().origin(), 0L) < PLACES - places;
            for (Waiter waiter : queue) {
                if (waiter.bytes() >= bytesMin && (mayBegin || waiter.isHalfDone())) {
                    return Optional.of(waiter);
                }
            }
        }
        return Optional.empty();
    }
}
