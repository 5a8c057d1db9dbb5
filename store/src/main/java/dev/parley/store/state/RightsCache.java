package dev.parley.store.state;

import dev.parley.store.access.Rights;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The mode of rights, what users may do, and the guards, so that not every batch reads them from the tables again. It changes no outcome:
 * each change of a user, a role or the mode makes a revision and a new {@link Access.State}, at which the rights are forgotten, and each
 * change of a guard makes a revision too. For the states of one log, on one thread.
 */
public final class RightsCache {
    private final Map<String, Rights> byUser = new HashMap<>();
    private long since;

    private Optional<Access.State> lastState = Optional.empty();
    private Optional<GuardIndex> lastGuards = Optional.empty();
    private long lastRevision;

    /** Empty unless the last batch ended at this revision: a node that copied the tables of another has skipped batches. */
    Optional<Access.State> stateAt(long revision) {
        return revision == lastRevision ? lastState : Optional.empty();
    }

    /** As {@link #stateAt}. */
    Optional<GuardIndex> guardsAt(long revision) {
        return revision == lastRevision ? lastGuards : Optional.empty();
    }

    /** Keeps what holds at the end of a batch. An argument is empty if the batch has not read it since its last change. */
    void keep(long revision, Optional<Access.State> state, Optional<GuardIndex> guards) {
        lastRevision = revision;
        lastState = state;
        lastGuards = guards;
    }

    /** @param state that of the map at this revision */
    Rights of(String user, MapView map, long revision, Access.State state) {
        if (state.since() != since) {
            byUser.clear();
            since = state.since();
        }
        Rights known = byUser.get(user);
        if (known == null) {
            known = Access.rights(map, user, revision);
            byUser.put(user, known);
        }
        return known;
    }
}
