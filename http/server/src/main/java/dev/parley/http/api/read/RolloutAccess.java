package dev.parley.http.api.read;

import dev.parley.http.api.caller.Caller;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;

/** Who may see what of a roll-out. */
public final class RolloutAccess {
    private RolloutAccess() {}

    public static boolean mayRead(Caller caller, Rollout rollout) {
        return rollout.paths().stream().allMatch(path -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    /** A reason can quote the values of the roll-out, and those of the reporter's own layers. */
    public static String visibleReason(Caller caller, Rollout rollout, Rollouts.Reader reader) {
        return mayRead(caller, rollout) && maySeeText(caller, rollout, reader.ownLayers())
                ? reader.reason()
                : withheldReason(rollout);
    }

    public static String withheldReason(Rollout rollout) {
        return "it rejected roll-out " + rollout.id();
    }

    /** The roll-out's reason for a caller who may read the roll-out. It names the client that stopped it, but may omit the client's text. */
    public static String visibleReason(Caller caller, MapView view, Rollout rollout) {
        return rollout.state() != Rollout.State.STOPPED
                        || maySeeText(caller, rollout, Rollouts.quotedLayers(view, rollout.id()))
                ? rollout.reason()
                : rollout.reason().split(": ", 2)[0];
    }

    /** For a caller who may read the roll-out, see {@link OwnLayers}. */
    public static boolean maySeeText(Caller caller, Rollout rollout, List<String> ownLayers) {
        return OwnLayers.mayRead(caller, ownLayers) || mayWrite(caller, rollout.paths());
    }

    static boolean mayWrite(Caller caller, List<Key> paths) {
        return paths.stream().allMatch(path -> caller.may(Need.of(Verb.WRITE, AccessKind.CONFIG, path)));
    }
}
