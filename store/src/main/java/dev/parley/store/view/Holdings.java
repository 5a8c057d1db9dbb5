package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts each user's items of the kinds that are too numerous to be counted on demand, so that a user who holds many can be stopped before
 * the others are.
 */
public enum Holdings {
    /** Counted from level 14. */
    TOKENS("token"),
    /**
     * Counted from level 14. Until the first tick at level 23, the counts leave out older leases and those of deleted users. From then
     * on, a deleted user's leases count under the {@linkplain Ownership#retired retired name}.
     */
    LEASES("lease"),
    /** Counted from level 23, while access control is enforced. A count is too low until all earlier proposals are decided. */
    PENDING_PROPOSALS("proposal");

    private final String kind;

    Holdings(String kind) {
        this.kind = kind;
    }

    public long of(MapView view, String user) {
        return SystemKeys.number(view, SystemKeys.held(kind, user), 0);
    }

    /** Includes what deleted users of this name have left, so that creating a user anew gives it no new share. */
    public long ofName(MapView view, String user) {
        return of(view, user) + of(view, Ownership.retired(user));
    }

    public void add(StateMap map, String user, long difference) {
        long before = of(map, user);
        if (before + difference > 0) {
            SystemKeys.putNumber(map, SystemKeys.held(kind, user), before + difference);
        } else if (before > 0) {
            map.removeCell(SystemKeys.held(kind, user));
        }
    }

    /** What each user holds, in the order of their names. */
    public List<Holding> all(MapView view) {
        Bytes prefix = SystemKeys.held(kind, "");
        List<Holding> holdings = new ArrayList<>();
        view.cells(
                prefix,
                (name, count) ->
                        holdings.add(new Holding(name.utf8().substring(prefix.size()), new BinaryReader(count).i64())));
        return holdings;
    }

    public void clear(StateMap map) {
        all(map).forEach(holding -> map.removeCell(SystemKeys.held(kind, holding.user())));
    }
}
