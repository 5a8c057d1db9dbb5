package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.time.Duration;
import java.util.OptionalLong;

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

    /** Few outages last this long. Shorter jumps are not kept, because each one lets a slow clock pass for a repaired one. */
    private static final long LONG_JUMP_MILLIS_MIN = Duration.ofDays(7).toMillis();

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
     * agreed time, which would otherwise stand still until the calendar had caught up with it.
     */
    private static void followJump(StateMap map, long tick) {
        long agreed = ClusterState.timeMillis(map);
        if (agreed > 0 && tick - agreed > JUMP_MILLIS_MIN) {
            rememberJump(map, agreed);
        } else if (agreed - tick > JUMP_MILLIS_MIN
                && (reverts(map, SystemKeys.TIME_JUMP, tick) || reverts(map, SystemKeys.TIME_LONG_JUMP, tick))) {
            SystemKeys.putNumber(map, SystemKeys.TIME, tick);
        }
    }

    /** An outage while the clock is still far ahead, as in a first attempt to repair it, must not hide the long jump. */
    private static void rememberJump(StateMap map, long agreed) {
        long withoutLast = timeWithout(map, SystemKeys.TIME_JUMP).orElse(agreed);
        if (prefersNearestTime(map) && agreed - withoutLast > LONG_JUMP_MILLIS_MIN) {
            SystemKeys.putNumber(map, SystemKeys.TIME_LONG_JUMP, withoutLast - ageMillis(map));
        }
        SystemKeys.putNumber(map, SystemKeys.TIME_JUMP, agreed - ageMillis(map));
    }

    /**
     * A repaired clock shows at least the time without the jump, and more if it was repaired during an outage. If the jump itself was an
     * outage, the same tick comes from a clock that is behind. The explanation that needs the smaller error wins.
     */
    private static boolean reverts(MapView view, Bytes jump, long tick) {
        OptionalLong withoutJump = timeWithout(view, jump);
        if (withoutJump.isEmpty()) {
            return false;
        }
        long unexplained = tick - withoutJump.getAsLong();
        return unexplained >= -JUMP_MILLIS_MIN
                && (!prefersNearestTime(view) || unexplained < ClusterState.timeMillis(view) - tick);
    }

    /** The time before the jump plus the age since then. */
    private static OptionalLong timeWithout(MapView view, Bytes jump) {
        return view.cell(jump).isPresent()
                ? OptionalLong.of(SystemKeys.number(view, jump, 0) + ageMillis(view))
                : OptionalLong.empty();
    }

    private static boolean prefersNearestTime(MapView view) {
        return ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_NEAREST_TIME;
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
