package dev.parley.store.canary;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Adds up what the clients of one group, a target or a stage, have reported when the time of a stage is over. */
final class GroupEvidence {
    /** In a large fleet, some machine is always failing for reasons of its own. */
    private static final int VANISHED_PERCENT_TOLERATED = 5;

    private final StageCoverage coverage = new StageCoverage();

    /** The clients that have the value, or had it and did not leave in an orderly way. */
    private final Set<String> holders = new HashSet<>();

    private final long canaryMillis;

    /** Whether the cluster has picked one of the clients. */
    private boolean hasPick;

    /** The longest time for which one client has run the value. */
    private long longestMillis;

    /** The least time that one of the running clients still lacks as a canary. */
    private long leastMissingMillis;

    private int withSessions;
    private int healthy;
    private int silent;
    private int starting;
    private int overdue;
    private int vanished;
    private int rejected;

    /** @param canaryMillis for how long a target must run the value */
    GroupEvidence(long canaryMillis) {
        this.canaryMillis = canaryMillis;
        this.leastMissingMillis = canaryMillis;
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
        coverage.add(reader, sessions);
        hasPick |= isPicked;
        var own = new StageCoverage();
        own.add(reader, sessions);
        longestMillis = Math.max(longestMillis, own.coveredMillis());
        if (isHealthy) {
            leastMissingMillis = Math.min(leastMissingMillis, own.missingMillis(canaryMillis));
        }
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
        return coverage.missingMillis(requiredMillis);
    }

    /**
     * How much longer the group must run the value as a canary. A picked canary starts from the beginning, because a value may fail only after
     * a while. If no canary ever stays that long, they have to run the value for twice the time in sum, so that the roll-out can still end.
     */
    long missingCanaryMillis() {
        if (!hasPick || longestMillis >= canaryMillis) {
            return coverage.missingMillis(canaryMillis);
        }
        return Math.min(leastMissingMillis, coverage.missingMillis(2 * canaryMillis));
    }

    /**
     * Whether the group has run the value for long enough.
     *
     * @param isStaged whether a protection insists on a canary, which one survivor among many vanished instances is not
     */
    boolean hasTried(boolean isStaged) {
        boolean hasRun = (healthy > 0 || coverage.coveredMillis() >= canaryMillis) && missingCanaryMillis() == 0;
        return hasRun && !hasLostTooMany() && (!isStaged || healthy >= vanished);
    }
}
