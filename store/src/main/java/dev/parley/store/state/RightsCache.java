package dev.parley.store.state;

import dev.parley.store.access.Rights;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.HashMap;
import java.util.Map;

/**
 * What users may do, so that not every batch reads it from the tables again. It changes no outcome: each change of a user or a role is a
 * new {@link Access.State}, at which all is forgotten. For the states of one log, on one thread.
 */
public final class RightsCache {
    private final Map<String, Rights> byUser = new HashMap<>();
    private long since;

    /** @param state that of the map at this revision */
    Rights of(String user, MapView map, long revision, Access.State state) {
        if (state.since() != since) {
            byUser.clear();
            since = state.since();
        }
        return byUser.computeIfAbsent(user, asked -> Access.rights(map, asked, revision));
    }
}
