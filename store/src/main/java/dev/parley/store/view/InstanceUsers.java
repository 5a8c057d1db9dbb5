package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Processes.Placement;
import java.util.Optional;

/**
 * Decides as which user an instance of a process acts. An instance never has the permissions of a user who did not choose its arguments.
 *
 * <p>An instance of the current specification acts as the process's owner, so a takeover applies at once. An update replaces the
 * specification and the owner while the old instances may still run, so it first <em>pins</em> their user. A pin is an owner's cell, which
 * {@link Ownership} retires when the user is deleted. The pin of an instance without a user is empty.
 */
public final class InstanceUsers {
    private InstanceUsers() {}

    /** Empty if the instance has no user, or if its process was removed, even if a new process has taken the name. */
    public static Optional<String> of(MapView view, Placement placement) {
        if (Processes.find(view, placement.name()).filter(placement::isOf).isEmpty()) {
            return Optional.empty();
        }
        return view.cell(SystemKeys.placementOwner(placement.token()))
                .map(Bytes::utf8)
                .or(() -> Access.ownerOf(view, AccessKind.PROCESS, placement.name()))
                .filter(user -> !user.isEmpty());
    }

    /** Also empty if the process has no placement with this {@linkplain Placement#token token}. */
    public static Optional<String> of(MapView view, String process, long token) {
        return Processes.placements(view, process).stream()
                .filter(placement -> placement.token() == token)
                .findFirst()
                .flatMap(placement -> of(view, placement));
    }

    /** Makes the instance keep its current user, whoever owns the process later. */
    public static void pin(StateMap map, Placement placement) {
        String user = of(map, placement).orElse("");
        map.putCell(SystemKeys.placementOwner(placement.token()), Bytes.utf8(user));
    }

    public static void unpin(StateMap map, Placement placement) {
        Bytes cell = SystemKeys.placementOwner(placement.token());
        // Most placements have no pin, and a removal would write a tombstone for each of them.
        if (map.cell(cell).isPresent()) {
            map.removeCell(cell);
        }
    }
}
