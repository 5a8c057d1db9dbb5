package dev.parley.store.rollout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a parent and its workers share one stay. Servers such as gunicorn recycle their workers, so no worker may live as long as a stage.
 * Their parent does, but it survives a value that crashes every worker. All methods take the sessions of one client name.
 */
public final class ForkedWorkers {
    private ForkedWorkers() {}

    /** Gives a worker that has just become healthy the longest stay in its family. */
    public static List<TrialSession> afterStart(List<TrialSession> stored, TrialSession worker) {
        List<TrialSession> sessions = sinceLastCrash(stored);
        Optional<Long> since = family(sessions, worker)
                .filter(member -> !member.vanished())
                .flatMap(member -> member
                        .firstHealthyAge()
                        .map(first -> member.isOpen() ? first : worker.heardAge() - member.stayMillis())
                        .stream())
                .min(Long::compare);
        return sessions.stream()
                .map(session -> session.id().equals(worker.id()) ? worker.healthySince(since) : session)
                .toList();
    }

    /**
     * Restarts the stays in the family of each worker that may have crashed. This is not done when the worker leaves, because it may report
     * a moment later that its end was orderly.
     */
    public static List<TrialSession> sinceLastCrash(List<TrialSession> sessions) {
        List<TrialSession> restarted = sessions;
        for (TrialSession worker : sessions) {
            if (worker.isWorker() && worker.mayHaveCrashed()) {
                restarted = restarted.stream()
                        .map(session -> isRelated(session, worker) ? notBefore(session, worker.heardAge()) : session)
                        .toList();
            }
        }
        return restarted;
    }

    private static TrialSession notBefore(TrialSession session, long age) {
        return session.healthySince(session.firstHealthyAge().map(first -> Math.max(first, age)));
    }

    /** Whether a session has ended in an orderly way, and its family has carried on. */
    public static boolean wasRecycled(List<TrialSession> sessions, TrialSession ended) {
        return ended.isOrderly()
                && family(sessions, ended).anyMatch(member -> member.isOpen() || member.heardAge() > ended.heardAge());
    }

    private static Stream<TrialSession> family(List<TrialSession> sessions, TrialSession member) {
        return sessions.stream().filter(session -> isRelated(session, member));
    }

    private static boolean isRelated(TrialSession one, TrialSession other) {
        return root(one).equals(root(other))
                && one.target().equals(other.target())
                && one.uses().equals(other.uses());
    }

    private static String root(TrialSession session) {
        return session.isWorker() ? session.parent() : session.id();
    }
}
