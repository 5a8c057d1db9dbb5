package dev.parley.store.canary;

import dev.parley.store.data.Limits;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures for how long at least one instance of a stage has run the new value. A session covers the time from its first healthy report to
 * its last report. Consecutive sessions add up, so a deployment does not restart a stage. Simultaneous sessions count once, because many
 * instances that have just started say nothing about a value that fails later.
 *
 * <p>From format level 16 on, a roll-out with targets goes by {@link Stays} instead.
 */
public final class StageCoverage {
    // Every instance needs some time to start with the new value, which should not extend every stage.
    private static final int GAP_PERCENT_TOLERATED = 10;
    private static final long GAP_MILLIS_TOLERATED = 3_000;

    private final SortedMap<Long, Long> endsByStart = new TreeMap<>();
    private boolean isMeasurable = true;

    public void add(Reader reader) {
        add(reader, reader.sessions());
    }

    /** @param sessions those of the reader that count */
    void add(Reader reader, List<TrialSession> sessions) {
        if (reader.said() == Said.REJECTED) {
            return;
        }
        boolean hasReportedOnce = reader.sessions().isEmpty() && reader.said() == Said.APPLIED;
        boolean mayHaveEvictedSessions = reader.sessions().size() == Limits.TRIAL_SESSIONS_MAX;
        if (hasReportedOnce || mayHaveEvictedSessions) {
            isMeasurable = false;
        }
        for (TrialSession session : sessions) {
            session.firstHealthyAge().ifPresent(start -> endsByStart.merge(start, session.heardAge(), Math::max));
        }
    }

    /** Returns 0 if the gap is small, or if it cannot be measured, because such a stage might be extended forever. */
    public long missingMillis(long stageMillis) {
        long missing = stageMillis - coveredMillis();
        return isMeasurable && missing > toleratedMillis(stageMillis) ? missing : 0;
    }

    static long toleratedMillis(long stageMillis) {
        return Math.max(GAP_MILLIS_TOLERATED, stageMillis * GAP_PERCENT_TOLERATED / 100);
    }

    long coveredMillis() {
        long covered = 0;
        long countedUntil = 0;
        for (Map.Entry<Long, Long> period : endsByStart.entrySet()) {
            covered += Math.max(0, period.getValue() - Math.max(period.getKey(), countedUntil));
            countedUntil = Math.max(countedUntil, period.getValue());
        }
        return covered;
    }
}
