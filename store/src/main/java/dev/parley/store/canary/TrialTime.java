package dev.parley.store.canary;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import java.util.List;

/** Measures for how long the clients of a group have run the value. */
sealed interface TrialTime permits Stays, LegacyTrialTime {
    /** @param sessions those of the reader that belong to the group */
    void add(Reader reader, List<TrialSession> sessions, boolean isPicked, boolean isHealthy);

    long missingMillis(long requiredMillis);

    /** How much longer the group must run the value to count as tried. */
    long missingCanaryMillis();

    /** Whether the time is complete without any tolerance, so that no client needs to be running any more. */
    boolean hasLasted(long requiredMillis);
}
