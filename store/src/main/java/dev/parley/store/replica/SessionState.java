package dev.parley.store.replica;

import dev.parley.store.replica.Replica.Refusal;
import java.util.Optional;

/** The session of this node with the log: whether it is connected, its phase, and since when it is out of reach. */
final class SessionState {
    private final long graceNanos;
    private SessionPhase phase = new SessionPhase.Away();
    private boolean connected;
    private boolean servedOnce;
    private boolean overQuota;
    private long lastServedNanos;
    private long lastConnectedNanos;

    /** After a quick election, the node gets a second grace period in which to apply what the others have written meanwhile. */
    private boolean reconnectedInTime;

    /** @param graceNanos how long an absence may be before requests are refused */
    SessionState(long graceNanos, long startNanos) {
        this.graceNanos = graceNanos;
        this.lastConnectedNanos = startNanos;
    }

    SessionPhase phase() {
        return phase;
    }

    boolean isConnected() {
        return connected;
    }

    boolean isPresent() {
        return connected && phase instanceof SessionPhase.Present;
    }

    /** Whether this node has caught up with the log since it started. */
    boolean servedOnce() {
        return servedOnce;
    }

    /** @return whether the session is another than before */
    boolean onConnected(long session, long nowNanos) {
        noteAbsence(nowNanos);
        reconnectedInTime = nowNanos - lastServedNanos <= graceNanos;
        connected = true;
        overQuota = false;
        if (session == phase.session()) {
            if (phase instanceof SessionPhase.CatchingUp catchingUp) {
                phase = new SessionPhase.Rechecking(session, catchingUp.until());
            } else if (phase instanceof SessionPhase.Present) {
                phase = new SessionPhase.Rechecking(session, 0);
            }
            return false;
        }
        phase = phase instanceof SessionPhase.Behind
                ? new SessionPhase.Behind(session)
                : new SessionPhase.Entering(session, SessionPhase.Entering.UNSENT);
        return true;
    }

    void onSuspended(long nowNanos) {
        noteAbsence(nowNanos);
        if (connected) {
            lastConnectedNanos = nowNanos;
        }
        connected = false;
        reconnectedInTime = false;
    }

    /** Holds until the log is connected again. */
    void onQuotaExceeded() {
        overQuota = true;
    }

    /** How long the log is out of reach; 0 when it is not. */
    long outOfReachNanos(long nowNanos) {
        return connected ? 0 : nowNanos - lastConnectedNanos;
    }

    private void noteAbsence(long nowNanos) {
        if (isPresent()) {
            lastServedNanos = nowNanos;
        }
    }

    /** The append that opens the session is on its way. */
    void onEntrySent(long ticket) {
        phase = new SessionPhase.Entering(phase.session(), ticket);
    }

    /** @return whether it was the append that opens the session */
    boolean onStored(long ticket, long index) {
        if (phase instanceof SessionPhase.Entering entering && entering.ticket() == ticket) {
            phase = entering.answeredAt(index);
            return true;
        }
        return false;
    }

    void onFailed(long ticket) {
        if (phase instanceof SessionPhase.Entering entering && entering.ticket() == ticket) {
            phase = new SessionPhase.Entering(entering.session(), SessionPhase.Entering.UNSENT);
        }
    }

    void onVerified() {
        if (phase instanceof SessionPhase.Verifying verifying) {
            phase = verifying.verified();
        } else if (phase instanceof SessionPhase.Rechecking(long session, long until)) {
            phase = new SessionPhase.CatchingUp(session, until);
        }
    }

    void onRecheckFailed() {
        phase = new SessionPhase.Entering(phase.session(), SessionPhase.Entering.UNSENT);
    }

    /** @return false when that was known */
    boolean onBehind(long nowNanos) {
        noteAbsence(nowNanos);
        reconnectedInTime = false;
        boolean first = !(phase instanceof SessionPhase.Behind);
        phase = new SessionPhase.Behind(phase.session());
        return first;
    }

    /**
     * The state is another one, of the same log: everything about its place there is to be found out again.
     *
     * @param olderPerhaps it may lack what was shown before
     */
    void onInstalled(boolean olderPerhaps) {
        servedOnce &= !olderPerhaps;
        if (phase instanceof SessionPhase.Behind behind) {
            phase = behind.installed();
        }
    }

    void onApplied(long index) {
        if (phase instanceof SessionPhase.CatchingUp catchingUp && index >= catchingUp.until()) {
            phase = catchingUp.reached();
            servedOnce = true;
        }
    }

    /** Why what needs the log is refused; empty while it is served, and in an absence that may soon be over. */
    Optional<Refusal> unavailability(long nowNanos) {
        if (overQuota) {
            return Optional.of(Refusal.ENSEMBLE_QUOTA);
        }
        long absenceNanosMax = reconnectedInTime ? 2 * graceNanos : graceNanos;
        if (isPresent() || servedOnce && nowNanos - lastServedNanos <= absenceNanosMax) {
            return Optional.empty();
        }
        return Optional.of(connected ? Refusal.NOT_READY : Refusal.NO_QUORUM);
    }
}
