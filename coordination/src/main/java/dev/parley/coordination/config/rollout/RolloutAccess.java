package dev.parley.coordination.config.rollout;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.function.Predicate;

/** Who may see what of a roll-out. */
public final class RolloutAccess {
    private RolloutAccess() {}

    public static boolean mayRead(Predicate<Need> may, Rollout rollout) {
        return rollout.paths().stream().allMatch(path -> may.test(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    /** A roll-out can span services, so an instance may report on it with the permission for one of its paths. */
    public static boolean mayReport(Predicate<Need> may, Rollout rollout) {
        return rollout.paths().stream().anyMatch(path -> may.test(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    /** A roll-out for a user who has begun or steered it, but may not read it. The reason of a stopped one can quote values. */
    public static Rollout withoutValues(Rollout rollout) {
        return rollout.state() == Rollout.State.STOPPED ? rollout.withReason("") : rollout;
    }

    /** The reason of a step in the history, which can quote any value. The paths of a roll-out that is no longer kept are unknown. */
    public static String visibleReason(Predicate<Need> may, MapView view, long id, String reason) {
        if (may.test(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.ALL))) {
            return reason;
        }
        return Rollouts.find(view, id)
                .filter(rollout -> mayRead(may, rollout))
                .map(rollout -> visibleReason(may, view, rollout.withReason(reason)))
                .orElse("");
    }

    /** A reason can quote the values of the roll-out, and those of the reporter's own layers. */
    public static String visibleReason(Predicate<Need> may, Rollout rollout, Rollouts.Reader reader) {
        return mayRead(may, rollout) && maySeeText(may, rollout, reader.ownLayers())
                ? reader.reason()
                : withheldReason(rollout);
    }

    public static String withheldReason(Rollout rollout) {
        return "it rejected roll-out " + rollout.id();
    }

    /** The roll-out's reason for a caller who may read the roll-out. It names the client that stopped it, but may omit the client's text. */
    public static String visibleReason(Predicate<Need> may, MapView view, Rollout rollout) {
        return rollout.state() != Rollout.State.STOPPED
                        || maySeeText(may, rollout, Rollouts.quotedLayers(view, rollout.id()))
                ? rollout.reason()
                : rollout.reason().split(": ", 2)[0];
    }

    /** For a caller who may read the roll-out, see {@link OwnLayers}. */
    public static boolean maySeeText(Predicate<Need> may, Rollout rollout, List<String> ownLayers) {
        return OwnLayers.mayRead(may, ownLayers) || mayWrite(may, rollout.paths());
    }

    static boolean mayWrite(Predicate<Need> may, List<Key> paths) {
        return paths.stream().allMatch(path -> may.test(Need.of(Verb.WRITE, AccessKind.CONFIG, path)));
    }
}
