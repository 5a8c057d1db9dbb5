package dev.parley.store.canary;

import dev.parley.store.rollout.ForkedWorkers;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Rollouts.Reader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** How long the sessions of a group have stayed with the value, and which of them have left. Only the longest stay counts. */
final class Stays implements TrialTime {
    /** A deployment costs one canary, or two if the first successor is itself replaced. */
    private static final int DEPARTURES_IN_A_ROW_MAX = 3;

    /**
     * What the current stage asks of every group.
     *
     * @param canaryMillis the duration of the first stage
     * @param stayMillis the stay that dispels the doubt about a departure
     * @param departuresSince the age before which departures are forgotten
     */
    record Terms(long canaryMillis, long stayMillis, long dueAge, long departuresSince, long outageAge) {}

    record Departure(String client, TrialSession session) {
        long lifeMillis() {
            return Math.max(session.stayMillis(), session.heardAge() - session.begunAge());
        }

        /** A crashed worker may have been young, so its life does not show how long the value takes to fail. */
        boolean isOutlivedBy(long stayMillis) {
            return stayMillis > lifeMillis() && !(session.isWorker() && session.mayHaveCrashed());
        }
    }

    private final Terms terms;
    private final List<Departure> departures = new ArrayList<>();
    private long longestMillis;
    private long longestRunningMillis;
    /** A client that reports only once has no measurable stay, and its report stands. */
    private boolean hasSingleReport;
    /** The clients that keep restarting after what may be crashes. */
    private int crashLoops;

    Stays(Terms terms) {
        this.terms = terms;
    }

    @Override
    public void add(Reader reader, List<TrialSession> sessions, boolean isPicked, boolean isHealthy) {
        hasSingleReport |= sessions.isEmpty() && isHealthy;
        addSessions(reader.name(), sessions);
        if (sessions.stream().filter(TrialSession::mayHaveCrashed).count() >= DEPARTURES_IN_A_ROW_MAX) {
            var own = new Stays(terms);
            own.addSessions(reader.name(), sessions);
            crashLoops += own.keepLeaving(true) ? 1 : 0;
        }
    }

    private void addSessions(String client, List<TrialSession> sessions) {
        for (TrialSession session : ForkedWorkers.sinceLastCrash(sessions)) {
            if (hasReliableStay(session)) {
                longestMillis = Math.max(longestMillis, session.stayMillis());
            }
            if (session.confirms(terms.dueAge())) {
                longestRunningMillis = Math.max(longestRunningMillis, session.stayMillis());
            } else if (session.status() == TrialStatus.LEFT
                    && session.heardAge() >= terms.departuresSince()
                    && !ForkedWorkers.wasRecycled(sessions, session)) {
                departures.add(new Departure(client, session));
            }
        }
    }

    /** A slow exit or an outage can delay a goodbye until long after the crash. */
    private boolean hasReliableStay(TrialSession session) {
        return session.status() != TrialStatus.LEFT || (session.isOrderly() && session.begunAge() >= terms.outageAge());
    }

    /** After a departure nothing is tolerated, because the value may fail in just those last seconds. */
    @Override
    public long missingMillis(long requiredMillis) {
        long missing = requiredMillis - longestRunningMillis;
        long tolerated = departures.isEmpty() ? StageCoverage.toleratedMillis(requiredMillis) : 0;
        return hasSingleReport || hasLasted(requiredMillis) || missing <= tolerated ? 0 : missing;
    }

    @Override
    public long missingCanaryMillis() {
        return missingMillis(terms.canaryMillis());
    }

    /** How much longer a successor must stay after a departure, even in a target that was tried before. */
    long missingSuccessorMillis() {
        return hasDepartures() ? missingMillis(mayHaveCrashed() ? terms.stayMillis() : terms.canaryMillis()) : 0;
    }

    boolean hasDepartures() {
        return !departures.isEmpty();
    }

    @Override
    public boolean hasLasted(long requiredMillis) {
        return longestMillis >= requiredMillis;
    }

    /** Oldest first. */
    List<Departure> departures() {
        return departures.stream()
                .sorted(Comparator.comparingLong(
                        departure -> departure.session().heardAge()))
                .toList();
    }

    boolean mayHaveCrashed() {
        return departures.stream().anyMatch(departure -> departure.session().mayHaveCrashed());
    }

    int crashLoops() {
        return crashLoops;
    }

    /** The longest series of departed sessions in which each began after the previous one had left. */
    int departuresInARow() {
        int count = 0;
        long leftAge = 0;
        for (Departure departure : departures()) {
            if (departure.session().begunAge() >= leftAge) {
                count++;
                leftAge = Math.max(
                        departure.session().heardAge(), departure.session().begunAge() + 1);
            }
        }
        return count;
    }

    /**
     * Whether one canary after the other has left, and none has stayed or is about to.
     *
     * @param othersStay whether comparable instances stay. If they do not, the cause is less likely to be the value
     */
    boolean keepLeaving(boolean othersStay) {
        return departuresInARow() >= (othersStay ? 1 : 2) * DEPARTURES_IN_A_ROW_MAX
                && !hasLasted(terms.stayMillis())
                && !departures.stream().allMatch(departure -> departure.isOutlivedBy(longestRunningMillis));
    }
}
