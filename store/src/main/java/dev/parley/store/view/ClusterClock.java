package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;

/**
 * The agreed time, for people. A batch cannot move it further than {@link Limits#CLOCK_LEAD_MAX} beyond the leader's last tick, so a
 * follower's wrong clock moves nothing. It goes back only to {@linkplain #followJump revert a jump} of a leader's clock.
 *
 * <p>It begins with the first tick. What is written before bears the writer's own clock, and none of that is kept as
 * agreed: a wrong clock among the first batches of a cluster would otherwise stay for ever.
 *
 * <p>Beside it runs the age, by which remembered answers are forgotten: what a leader's clock moved from tick to tick,
 * but never more than {@link Limits#AGE_PER_TICK_MAX}. A leader whose clock jumps would otherwise make the cluster
 * forget, and a request that is sent again be done again. While nobody ticks nothing ages.
 */
public final class ClusterClock {
    /** The last millisecond of the year 9999, the last that RFC 3339 can write. */
    private static final long MILLIS_MAX = 253_402_300_799_999L;

    /** A smaller difference between the leader's clock and the agreed time is skew, or an election. */
    private static final long JUMP_MILLIS_MIN = 60_000;

    private ClusterClock() {}

    /** The time of a batch whose writer's clock says {@code atMillis}; the agreed time once there was a tick. */
    public static long advance(StateMap map, long atMillis) {
        long own = Math.clamp(atMillis, 0, MILLIS_MAX);
        long tick = SystemKeys.number(map, SystemKeys.TICK, -1);
        if (tick < 0) {
            return own;
        }
        return raise(map, Math.min(own, tick + Limits.CLOCK_LEAD_MAX.toMillis()));
    }

    public static void tick(StateMap map, long atMillis) {
        long tick = Math.clamp(atMillis, 0, MILLIS_MAX);
        long step = tick - SystemKeys.number(map, SystemKeys.TICK, tick);
        SystemKeys.putNumber(
                map, SystemKeys.AGE, ageMillis(map) + Math.clamp(step, 0, Limits.AGE_PER_TICK_MAX.toMillis()));
        SystemKeys.putNumber(map, SystemKeys.TICK, tick);
        if (ClusterState.formatLevel(map) >= EntryCodec.LEVEL_OF_LASTING_CHAT) {
            followJump(map, tick);
        }
        raise(map, tick);
    }

    /**
     * A tick that is far ahead follows either an outage or a wrong clock, and only later ticks show which. If they come back, so does the
     * agreed time, which would otherwise stand still until the calendar had caught up with it. A tick counts as such a correction only if
     * it reaches the time before the jump plus the age since then. An earlier one comes from a clock that is behind.
     */
    private static void followJump(StateMap map, long tick) {
        long agreed = ClusterState.timeMillis(map);
        if (agreed > 0 && tick - agreed > JUMP_MILLIS_MIN) {
            SystemKeys.putNumber(map, SystemKeys.TIME_JUMP, agreed - ageMillis(map));
        } else if (agreed - tick > JUMP_MILLIS_MIN
                && map.cell(SystemKeys.TIME_JUMP).isPresent()) {
            long withoutJump = SystemKeys.number(map, SystemKeys.TIME_JUMP, 0) + ageMillis(map);
            if (tick >= withoutJump - JUMP_MILLIS_MIN) {
                SystemKeys.putNumber(map, SystemKeys.TIME, tick);
            }
        }
    }

    /** The leader's clock at its last tick, or 0 before the first. Unlike the agreed time, it follows every step back. */
    public static long lastTickMillis(MapView view) {
        return SystemKeys.number(view, SystemKeys.TICK, 0);
    }

    /** In milliseconds. */
    public static long ageMillis(MapView view) {
        return SystemKeys.number(view, SystemKeys.AGE, 0);
    }

    /** The age by which a batch that happens now is measured: what the next tick adds up to now is not in {@link #ageMillis} yet. */
    public static long ageMillis(MapView view, long atMillis) {
        long since = atMillis - SystemKeys.number(view, SystemKeys.TICK, atMillis);
        return ageMillis(view) + Math.clamp(since, 0, Limits.AGE_PER_TICK_MAX.toMillis());
    }

    private static long raise(StateMap map, long candidate) {
        long agreed = Math.max(ClusterState.timeMillis(map), candidate);
        SystemKeys.putNumber(map, SystemKeys.TIME, agreed);
        return agreed;
    }
}
