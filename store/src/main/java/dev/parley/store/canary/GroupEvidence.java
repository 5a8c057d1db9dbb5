package dev.parley.store.canary;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Adds up what the clients of one group, a target, a part or a stage, have reported when the time of a stage is over. */
final class GroupEvidence {
    /** In a large fleet, some machine is always failing for reasons of its own. */
    private static final int VANISHED_PERCENT_TOLERATED = 5;

    private final Stays stays;
    private final TrialTime time;
    private final StartEvidence starts;

    /** The clients that have the value, or had it and did not announce their end. */
    private final Set<String> holders = new HashSet<>();

    private final long canaryMillis;

    private int withSessions;
    private int healthy;
    private int silent;
    private int starting;
    private int overdue;
    private int vanished;
    private int rejected;

    /** @param isLegacy whether the format level is below 16, where {@link #stays} remains empty */
    GroupEvidence(Stays.Terms terms, boolean isLegacy) {
        this.canaryMillis = terms.canaryMillis();
        this.stays = new Stays(terms);
        this.starts = new StartEvidence(terms);
        this.time = isLegacy ? new LegacyTrialTime(canaryMillis) : stays;
    }

    /**
     * @param sessions those of the reader that belong to the group
     * @param isOverdue tests whether the cluster gives up on a session now
     */
    void add(
            Reader reader, boolean isPicked, List<TrialSession> sessions, long due, Predicate<TrialSession> isOverdue) {
        withSessions += sessions.isEmpty() ? 0 : 1;
        if (sessions.isEmpty() || sessions.stream().anyMatch(session -> session.isOpen() || session.vanished())) {
            holders.add(reader.name());
        }
        if (reader.said() == Said.REJECTED) {
            holders.add(reader.name());
            rejected++;
            return;
        }
        boolean isLate = sessions.stream().anyMatch(isOverdue);
        boolean isHealthy = sessions.isEmpty()
                ? reader.said() == Said.APPLIED
                : sessions.stream().anyMatch(session -> session.confirms(due));
        healthy += isHealthy ? 1 : 0;
        silent += sessions.isEmpty() && !isHealthy ? 1 : 0;
        starting += !isHealthy && !isLate && sessions.stream().anyMatch(TrialSession::isOpen) ? 1 : 0;
        overdue += isLate ? 1 : 0;
        vanished += isLate || sessions.stream().anyMatch(TrialSession::vanished) ? 1 : 0;
        time.add(reader, sessions, isPicked, isHealthy);
        starts.add(reader, sessions, isPicked, isOverdue);
    }

    StartEvidence starts() {
        return starts;
    }

    Stays stays() {
        return stays;
    }

    /** One instance that stays, perhaps because it is idle, does not clear a value with which the others keep restarting. */
    boolean hasTooManyCrashLoops() {
        return stays.crashLoops() * 100 > VANISHED_PERCENT_TOLERATED * (healthy + stays.crashLoops());
    }

    boolean hasLiveClient() {
        return healthy + starting > 0;
    }

    boolean hasLostTooMany() {
        return overdue * 100 > VANISHED_PERCENT_TOLERATED * (healthy + overdue);
    }

    boolean hasFailures() {
        return vanished + rejected > 0;
    }

    boolean hasHealthyClient() {
        return healthy > 0;
    }

    /** Whether a client that reports only once has the value and has not reported. */
    boolean hasSilentClient() {
        return silent > 0;
    }

    boolean hasStartingClient() {
        return starting > 0;
    }

    /** Whether nobody runs the value. A client that need not report counts, unless the group has had instances that do. */
    boolean isEmpty() {
        return healthy == 0 && (withSessions > 0 || silent == 0);
    }

    boolean wasRead() {
        return withSessions + healthy + silent + rejected > 0;
    }

    Set<String> holders() {
        return holders;
    }

    long missingMillis(long requiredMillis) {
        return time.missingMillis(requiredMillis);
    }

    long missingSuccessorMillis() {
        return hasLiveClient() ? stays.missingSuccessorMillis() : 0;
    }

    long missingCanaryMillis() {
        return time.missingCanaryMillis();
    }

    /**
     * Whether the group has run the value for long enough.
     *
     * @param isStaged whether a protection insists on a canary, which one survivor among many vanished instances is not
     */
    boolean hasTried(boolean isStaged) {
        boolean hasRun = (healthy > 0 || time.hasLasted(canaryMillis)) && missingCanaryMillis() == 0;
        return hasRun && !starts.isLacking() && !hasLostTooMany() && (!isStaged || healthy >= vanished);
    }
}
