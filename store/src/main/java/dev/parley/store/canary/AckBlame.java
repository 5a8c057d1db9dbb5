package dev.parley.store.canary;

import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a client's report on a prefix counts against a roll-out with targets. Such a report does not name its roll-outs, and clients
 * of version 1.0 send one for the whole layer when a second roll-out in that layer fails.
 */
public final class AckBlame {
    private AckBlame() {}

    /** Whether the value is hidden from the client, or the client ran it well until another roll-out in the scope arrived. */
    public static boolean spares(
            MapView view, long revision, long rollout, Rollouts.Reader reader, ConfigAck rejection) {
        List<TrialSession> sessions = reader.sessions();
        if (sessions.isEmpty()) {
            return false;
        }
        if (sessions.stream().allMatch(session -> session.status() == TrialStatus.HIDDEN)) {
            return true;
        }
        if (sessions.stream().allMatch(session -> session.firstHealthyAge().isEmpty())) {
            return false;
        }
        Set<Long> others = new TreeSet<>();
        view.scan(Keyspace.CONFIG_TRAIL, rejection.scope().range(), revision, false, (path, stored) -> {
            PathTrail trail = PathTrail.of(stored);
            trail.running().ifPresent(running -> others.add(running.passage().rollout()));
            trail.takenBack().forEach(former -> others.add(former.passage().rollout()));
            return true;
        });
        return others.stream()
                .filter(other -> other != rollout)
                .flatMap(other -> Rollouts.reader(view, other, reader.name()).stream())
                .anyMatch(later -> later.since() > reader.since() && later.since() <= rejection.revision());
    }
}
