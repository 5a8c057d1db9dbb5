package dev.parley.store.rollout;

import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;

/**
 * Postpones the lottery of a first stage that begins while a node cannot be asked. That node's instances would otherwise draw without the
 * cluster's correction, and could leave a target without an instance that is spared. Until the draw, only picked canaries have the value.
 */
public final class FirstDraw {
    private static final long POSTPONED = Long.MAX_VALUE;

    private FirstDraw() {}

    /** @param begun the revision at which the stage began */
    static long revision(MapView view, long rollout, long begun) {
        return SystemKeys.number(view, SystemKeys.rolloutDraw(rollout), begun);
    }

    public static boolean isPostponed(MapView view, long rollout) {
        return revision(view, rollout, 0) == POSTPONED;
    }

    public static void postpone(StateMap map, long rollout) {
        hold(map, rollout, POSTPONED);
    }

    public static void hold(StateMap map, long rollout, long revision) {
        SystemKeys.putNumber(map, SystemKeys.rolloutDraw(rollout), revision);
    }
}
