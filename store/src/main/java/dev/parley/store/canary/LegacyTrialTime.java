package dev.parley.store.canary;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import java.util.List;

/** The rule of format levels 12 to 15, by which consecutive sessions add up. Older log entries must still be applied by it. */
final class LegacyTrialTime implements TrialTime {
    private final StageCoverage coverage = new StageCoverage();
    private final long canaryMillis;
    private boolean hasPick;
    /** The longest time for which one client has run the value. */
    private long longestMillis;
    /** The least time that one of the running clients still lacks as a canary. */
    private long leastMissingMillis;

    LegacyTrialTime(long canaryMillis) {
        this.canaryMillis = canaryMillis;
        this.leastMissingMillis = canaryMillis;
    }

    @Override
    public void add(Reader reader, List<TrialSession> sessions, boolean isPicked, boolean isHealthy) {
        coverage.add(reader, sessions);
        hasPick |= isPicked;
        var own = new StageCoverage();
        own.add(reader, sessions);
        longestMillis = Math.max(longestMillis, own.coveredMillis());
        if (isHealthy) {
            leastMissingMillis = Math.min(leastMissingMillis, own.missingMillis(canaryMillis));
        }
    }

    @Override
    public long missingMillis(long requiredMillis) {
        return coverage.missingMillis(requiredMillis);
    }

    /** Picked canaries of which none stays long enough have to run the value for twice the time in sum. */
    @Override
    public long missingCanaryMillis() {
        if (!hasPick || longestMillis >= canaryMillis) {
            return coverage.missingMillis(canaryMillis);
        }
        return Math.min(leastMissingMillis, coverage.missingMillis(2 * canaryMillis));
    }

    @Override
    public boolean hasLasted(long requiredMillis) {
        return coverage.coveredMillis() >= requiredMillis;
    }
}
