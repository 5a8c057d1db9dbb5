package dev.parley.store.state;

import dev.parley.store.access.Rights;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The mode of rights and what users may do, so that not every batch reads them from the tables again. It changes no outcome: each change
 * of a user, a role or the mode makes a revision and a new {@link Access.State}, at which all is forgotten. For the states of one log, on
 * one thread.
 */
public final class RightsCache {
    private final Map<String, Rights> byUser = new HashMap<>();
    private long since;

    private Optional<Access.State> lastState = Optional.empty();
    private long lastRevision;

    /** Empty unless the last batch ended at this revision: a node that copied the tables of another has skipped batches. */
    Optional<Access.State> stateAt(long revision) {
        return revision == lastRevision ? lastState : Optional.empty();
    }

    /** @param state that at the end of a batch; empty when the batch has not read it */
    void keep(long revision, Optional<Access.State> state) {
        lastRevision = revision;
        lastState = state;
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
