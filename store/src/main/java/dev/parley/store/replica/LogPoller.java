package dev.parley.store.replica;

import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.storage.StateStore.Position;

/**
 * Asks the log for the next entries, one question at a time. A hint from the log only permits a question and may be lost,
 * because the owner also permits one after each connection, after each append of its own and periodically.
 */
final class LogPoller {
    private enum Asked {
        NOTHING,
        ENTRIES,
        /** The session ended, or the state was replaced, since the question, so its answer is out of date. */
        OUTDATED,
        VERIFICATION
    }

    private final ReplicatedLog log;
    private Asked asked = Asked.NOTHING;
    private boolean permitted;
    /** Index of an entry known to be stored; until it is applied, no permit is needed. */
    private long known;

    LogPoller(ReplicatedLog log) {
        this.log = log;
    }

    private boolean isIdle() {
        return asked == Asked.NOTHING;
    }

    boolean isVerifying() {
        return asked == Asked.VERIFICATION;
    }

    void permit() {
        permitted = true;
    }

    /** The log said that this entry is stored. */
    void stored(long index) {
        known = Math.max(known, index);
    }

    /** Asks for the next entries if some are known to be there, or a question was permitted since the last one. */
    void poll(Position position) {
        if ((permitted || position.applied().value() < known) && isIdle()) {
            permitted = false;
            asked = Asked.ENTRIES;
            log.read(position.applied().next());
        }
    }

    /** Asks whether the entry applied last is still the one in the log, if a question was permitted. */
    void verify(Position position) {
        if (permitted && isIdle()) {
            permitted = false;
            asked = Asked.VERIFICATION;
            log.verify(position.applied(), position.stamp());
        }
    }

    /** The server does not have the entry that is known to be stored yet, so the next question waits for a permit. */
    void waitForPermit() {
        known = 0;
    }

    /** The session, or the state here, changed since the question. */
    void disregardAnswer() {
        if (!isIdle()) {
            asked = Asked.OUTDATED;
        }
    }

    /**
     * An answer arrived.
     *
     * @return false when it is out of date and must be ignored
     */
    boolean answered() {
        boolean valid = asked != Asked.OUTDATED;
        asked = Asked.NOTHING;
        return valid;
    }
}
