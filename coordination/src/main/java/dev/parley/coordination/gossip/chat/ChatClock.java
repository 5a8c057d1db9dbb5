package dev.parley.coordination.gossip.chat;

import dev.parley.store.data.LamportTime;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * This node's Lamport clock: greater than every stamp it has seen. Its promises hold after a restart, because stamps are reserved on the
 * disk first.
 *
 * <p>The clock counts messages, so it falls ever further behind the calendar, and nodes of earlier releases refuse a stamp that leads
 * theirs by 2^32, or 50 days in milliseconds. A node therefore resumes near the stamp on its disk or, if the disk is empty, near the first
 * stamp that it hears. It starts at the wall clock only if it must stamp a message before it knows either.
 *
 * <p>Thread-safe.
 */
final class ChatClock {
    /** About 9,000 years in milliseconds: no age or wrong date explains such a lead, and a corrupt stamp must not use up the numbers. */
    static final long LEAD_MAX = 1L << 48;

    /** A start skips up to this many stamps, which may have been used while the node was down, or lost with a part of its disk. */
    private static final long SKIP_MAX = 1L << 24;

    /** Reserved at once. */
    private static final long BLOCK = 10_000;

    private final SortedSet<Long> inFlight = new TreeSet<>();
    private final long startMillis;
    private LamportTime time = LamportTime.ZERO;
    private long reserved;

    /** @param durable it was not above this before; 0 for an empty disk */
    ChatClock(long startMillis, long durable) {
        this.startMillis = Math.max(0, startMillis);
        this.reserved = durable;
        advanceTo(durable);
    }

    /** Whether the clock has a value from the disk, from a peer, or from a message of this node. */
    synchronized boolean isSet() {
        return time.value() > 0;
    }

    private void advanceTo(long stamp) {
        // The skip stops at the wall clock, so that a node that knows only the wall clock still starts above the rest.
        long target = isSet() || stamp == 0 ? stamp : Math.clamp(startMillis, stamp, stamp + SKIP_MAX);
        time = time.merge(new LamportTime(target));
    }

    /** For a message that is written now; in flight until it {@link #arrived}. */
    synchronized long tick() {
        if (!isSet()) {
            advanceTo(startMillis);
        }
        time = time.tick();
        inFlight.add(time.value());
        return time.value();
    }

    /** The message with this stamp is among those of its room, or never will be. */
    synchronized void arrived(long stamp) {
        inFlight.remove(stamp);
    }

    /** @return false when the stamp is none, or too far ahead, and nothing was done */
    synchronized boolean witness(long stamp) {
        if (stamp < 0 || stamp - time.value() > LEAD_MAX) {
            return false;
        }
        advanceTo(stamp);
        return true;
    }

    /** Up to where it should be reserved; empty when enough is. */
    synchronized OptionalLong reservation() {
        return isSet() && time.value() > reserved - BLOCK / 2
                ? OptionalLong.of(time.value() + BLOCK)
                : OptionalLong.empty();
    }

    /** It is on the disk that the clock may be as high as this. */
    synchronized void reserved(long stamp) {
        reserved = Math.max(reserved, stamp);
    }

    /** No message of this node will have this stamp or a lower one, but for those that arrived already. */
    synchronized long promised() {
        long settled = inFlight.isEmpty() ? time.value() : inFlight.first() - 1;
        return Math.min(settled, reserved);
    }
}
