package dev.parley.http.api.read;

import dev.parley.http.api.caller.Caller;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.view.Rollout;

/** Who may see what of a roll-out. */
public final class RolloutAccess {
    private RolloutAccess() {}

    public static boolean mayRead(Caller caller, Rollout rollout) {
        return rollout.paths().stream().allMatch(path -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    /** A reason can quote values, so it is shown only to a caller who may read every path of the roll-out. */
    public static String visibleReason(Caller caller, Rollout rollout, String reason) {
        return mayRead(caller, rollout) ? reason : "it rejected roll-out " + rollout.id();
    }
}
