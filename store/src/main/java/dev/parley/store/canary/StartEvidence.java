package dev.parley.store.canary;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollouts.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Whether the value needs a restart in a group, and how the sessions that need none have fared with it. */
final class StartEvidence {
    private final Stays.Terms terms;
    private final Stays stays;
    private final List<String> toRestart = new ArrayList<>();
    private boolean isNeeded;
    private boolean isNeededByPick;
    private boolean hasLiveSession;
    private boolean hasHealthySession;

    StartEvidence(Stays.Terms terms) {
        this.terms = terms;
        this.stays = new Stays(terms);
    }

    void add(Reader reader, List<TrialSession> sessions, boolean isPicked, Predicate<TrialSession> isOverdue) {
        List<TrialSession> outdated =
                sessions.stream().filter(TrialSession::needsRestart).toList();
        isNeeded |= !outdated.isEmpty();
        isNeededByPick |= isPicked && !outdated.isEmpty();
        if (outdated.stream().anyMatch(TrialSession::isOpen)) {
            toRestart.add(reader.name());
            return;
        }
        // A session that ran beside an outdated one may be another binding of the same process.
        List<TrialSession> started = sessions.stream()
                .filter(session -> !session.needsRestart())
                .filter(session -> outdated.stream().allMatch(former -> session.begunAge() >= former.heardAge()))
                .toList();
        stays.add(reader, started, isPicked, false);
        hasLiveSession |= started.stream().anyMatch(session -> session.isOpen() && !isOverdue.test(session));
        hasHealthySession |= started.stream().anyMatch(session -> session.confirms(terms.dueAge()));
    }

    /** Whether the value needs a restart, and no instance has started with it and stayed. */
    boolean isLacking() {
        return isNeeded
                && !stays.hasLasted(terms.canaryMillis())
                && !(hasHealthySession && stays.missingCanaryMillis() == 0);
    }

    boolean isNeededByPick() {
        return isNeededByPick;
    }

    boolean hasLiveSession() {
        return hasLiveSession;
    }

    boolean hasHealthySession() {
        return hasHealthySession;
    }

    Stays stays() {
        return stays;
    }

    /** The running clients that need a restart. */
    List<String> toRestart() {
        return toRestart;
    }
}
