package dev.parley.store.canary;

import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import java.util.Locale;
import java.util.Optional;

/** Why a roll-out is paused. The ordinals are stored, so new constants go at the end. */
public enum PauseCause {
    OPERATOR,
    FREEZE,
    /** The roll-out does not satisfy a new protection. */
    PROTECTION,
    /** No client runs the value in this stage. */
    NO_READERS,
    VANISHED,
    /** A target would get the value without a canary. */
    UNTRIED,
    HEALTH_QUERY,
    /** The leader could not find out which instances are running. */
    CENSUS,
    /** Canaries keep leaving, or one may have crashed and nobody has taken over. */
    DEPARTURES,
    /** The value needs a restart, and no instance has started with it. Only this pause ends by itself. */
    RESTART;

    /** The name in the API and in events. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Empty unless the roll-out was paused at format level 12 or later. */
    public static Optional<PauseCause> of(MapView view, Rollout rollout) {
        return rollout.state() == Rollout.State.PAUSED
                ? RolloutPart.CAUSE.read(view, rollout.id()).map(in -> values()[in.u8()])
                : Optional.empty();
    }

    public boolean hasPaused(MapView view, Rollout rollout) {
        return of(view, rollout).equals(Optional.of(this));
    }

    public void store(StateMap map, long rollout) {
        RolloutPart.CAUSE.write(map, rollout, out -> out.u8(ordinal()));
    }

    /** Whether the current stage has paused for this cause before, so that a person has accepted it by continuing. */
    boolean isExcused(MapView view, Rollout rollout) {
        return (excuses(view, rollout) >> ordinal() & 1) != 0;
    }

    public void excuse(StateMap map, Rollout rollout) {
        int excuses = excuses(map, rollout) | 1 << ordinal();
        RolloutPart.EXCUSES.write(
                map, rollout.id(), out -> out.i32(rollout.begun().size()).i32(excuses));
    }

    private static int excuses(MapView view, Rollout rollout) {
        return RolloutPart.EXCUSES
                .read(view, rollout.id())
                .map(in -> in.i32() == rollout.begun().size() ? in.i32() : 0)
                .orElse(0);
    }
}
