package dev.parley.store.backup;

import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import java.time.Instant;
import java.util.Optional;

/**
 * Chooses the revision at which a restored or recovered cluster continues. Fencing tokens and lease ids are revisions, so that revision
 * must exceed every revision of the lost history, which the remaining data knows nothing about.
 *
 * <p>The clock supplies the bound: the cluster continues at the number of microseconds since 1970. No cluster sustains a million revisions
 * a second, so its revision never overtakes the clock, and each later restore begins higher, whichever backup it uses. A fixed minimum jump
 * would break that invariant. It would put a recently restored cluster ahead of the clock, and two restores of that cluster's backup would
 * then begin at the same revision. The fixed jump is therefore only the fallback for a clock that is evidently behind.
 *
 * @param above the highest revision that the operator knows of; 0 if none was given
 * @param nowMillis the Unix time on this machine
 */
public record RevisionFloor(long above, long nowMillis) {

    /** Leaves room for seven trillion revisions below 2^53, beyond which JavaScript cannot count. The clock reaches this in 2255. */
    public static final long MAX = 9_000_000_000_000_000L;

    private static final long REVISIONS_PER_MILLI = 1_000;

    public RevisionFloor {
        if (above < 0 || above > MAX) {
            throw new IllegalArgumentException("--above must be a revision from 0 to " + MAX + ", was " + above);
        }
        if (nowMillis > MAX / REVISIONS_PER_MILLI) {
            throw new IllegalArgumentException(
                    "this machine's clock shows " + Instant.ofEpochMilli(nowMillis) + "; correct the clock first");
        }
    }

    /**
     * @param from the newest revision of the data
     * @param to the first revision of the new history
     * @param mayRepeat whether neither the clock nor the operator has bounded the revisions of the lost history
     */
    public record Jump(long from, long to, boolean mayRepeat) {
        /** Why a cluster that replaces another one must not make this jump; empty if it may. */
        public Optional<String> objection() {
            return mayRepeat
                    ? Optional.of("this machine's clock is behind the data, so revisions and fencing tokens could be"
                            + " used twice. Correct the clock, or pass the highest revision or fencing token that a client"
                            + " may have seen as --above, which must be at least " + Math.max(1, from))
                    : Optional.empty();
        }
    }

    public Jump jumpFrom(MapView state) {
        long newest = ClusterState.revision(state);
        // Unlike the agreed time, the last tick follows a clock that was set back.
        long lastTickMillis = SystemKeys.number(state, SystemKeys.TICK, 0);
        // At least one revision must be skipped, so that a watch that resumes after a lost revision gets an error.
        boolean isClockBehind = nowMillis < lastTickMillis || clockRevision() <= Math.max(newest, above) + 1;
        return new Jump(
                newest, firstRevisionAfter(newest, isClockBehind), isClockBehind && above < Math.max(1, newest));
    }

    private long firstRevisionAfter(long newest, boolean isClockBehind) {
        long first = clockRevision();
        if (isClockBehind) {
            first = Math.max(first, Math.max(newest, above) + RevisionGap.SIZE);
        }
        return first;
    }

    private long clockRevision() {
        return nowMillis * REVISIONS_PER_MILLI;
    }
}
