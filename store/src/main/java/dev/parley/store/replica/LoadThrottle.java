package dev.parley.store.replica;

import dev.parley.store.view.Members.Member;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Slows heavy writers while they keep a member from rejoining. If half of the log fills faster than a snapshot is copied, every snapshot is
 * out of date when it arrives, and the member stays away for as long as the load lasts.
 *
 * <p>Most snapshots arrive in time, so the throttle begins only when the log was trimmed past a member's new tables. Confined to the owner
 * thread.
 */
final class LoadThrottle {
    /** The throttle ends this long after a snapshot, because the member may have stopped. */
    static final Duration DURATION_MAX = Duration.ofMinutes(5);

    private static final int SECONDS_TO_FILL_LOG = 32;

    private record Tables(UUID id, long newUntilNanos) {}

    private final long bytesPerSecond;
    private Map<String, Tables> tablesByNode = Map.of();
    private boolean isActive;
    private long excessBytes;
    private long updatedNanos;

    LoadThrottle(long logBytesMax) {
        bytesPerSecond = logBytesMax / SECONDS_TO_FILL_LOG;
    }

    void update(List<Member> members, long trimPoint, long nowNanos) {
        Map<String, Tables> current = new HashMap<>();
        isActive = false;
        for (Member member : members) {
            Tables tables = tablesOf(member, nowNanos);
            current.put(member.node(), tables);
            // A member that has lost its disk also has a new id, but reports index 0 until its first snapshot.
            isActive |= tables.newUntilNanos() - nowNanos > 0 && member.durable() > 0 && member.durable() < trimPoint;
        }
        tablesByNode = current;
        long allowed = (long) ((nowNanos - updatedNanos) / 1e9 * bytesPerSecond);
        // A second of unused allowance carries over, so that a load below the rate never waits.
        excessBytes = isActive ? Math.max(-bytesPerSecond, excessBytes - allowed) : 0;
        updatedNanos = nowNanos;
    }

    /** Each snapshot gives a member's tables a new id. */
    private Tables tablesOf(Member member, long nowNanos) {
        Tables known = tablesByNode.getOrDefault(member.node(), new Tables(member.store(), nowNanos));
        return known.id().equals(member.store())
                ? known
                : new Tables(member.store(), nowNanos + DURATION_MAX.toNanos());
    }

    /** Counts a batch that was open to heavy writers. Counting the other batches could hold those writers back for good. */
    void sent(long bytes) {
        if (isActive) {
            excessBytes += bytes;
        }
    }

    boolean holdsBack() {
        return excessBytes > 0;
    }
}
