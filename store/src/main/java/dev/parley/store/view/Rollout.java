package dev.parley.store.view;

import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import dev.parley.store.rollout.PathTrail.Passage;
import dev.parley.store.rollout.PathTrail.Step;
import dev.parley.store.rollout.RolloutPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A change of the configuration that reaches the clients in stages, as it stands in {@link Keyspace#CONFIG_ROLLOUT}.
 *
 * <pre>
 *   RUNNING --the last stage is over, or somebody finishes it--> FINISHED
 *     |  '----clients reject it, or are silent--> STOPPED
 *     '--pause--> PAUSED, which ends in the same ways, but not by time; a stage that lacks evidence pauses it, too
 * </pre>
 *
 * @param id of the proposal that it began as
 * @param paths that it changes
 * @param node through which it was proposed
 * @param begun the stages that have begun
 * @param due while it runs: the {@linkplain ClusterClock#ageMillis age} at which the stage is over; while it is paused: how many
 *     milliseconds are left then
 * @param reason why it ended, or is paused; may be empty
 * @param changedMillis agreed time at which it came into this state
 * @param revision that changed it last
 */
public record Rollout(
        long id,
        List<Key> paths,
        RolloutPlan plan,
        String node,
        String author,
        String comment,
        List<Begun> begun,
        State state,
        long due,
        String reason,
        long changedMillis,
        long revision,
        Optional<Clearance> clearance) {

    /** @param atMillis agreed time */
    public record Begun(long revision, long atMillis) {}

    public enum State {
        RUNNING(1),
        PAUSED(2),
        FINISHED(3),
        /** Clients rejected the new value, or were silent. */
        STOPPED(4),
        /** Somebody took it back. */
        ABORTED(5);

        private final int code;

        State(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        public boolean isUnderWay() {
            return switch (this) {
                case RUNNING, PAUSED -> true;
                case FINISHED, STOPPED, ABORTED -> false;
            };
        }

        /** Whether the roll-out has ended with all instances back on the former values. */
        public boolean isReverted() {
            return switch (this) {
                case STOPPED, ABORTED -> true;
                case RUNNING, PAUSED, FINISHED -> false;
            };
        }

        public static State ofCode(int code) {
            for (State state : values()) {
                if (state.code == code) {
                    return state;
                }
            }
            throw new Malformed("unknown roll-out state " + code);
        }
    }

    public Rollout {
        paths = RolloutPaths.of(paths);
        begun = List.copyOf(begun);
    }

    /** Who has the new value, as of now. */
    public Passage passage() {
        return new Passage(
                id,
                IntStream.range(0, begun.size())
                        .mapToObj(i -> new Step(
                                begun.get(i).revision(), plan.stages().get(i).audience()))
                        .toList());
    }

    public boolean isUnderWay() {
        return state.isUnderWay();
    }

    /** Whether one of the paths belongs to the scope. */
    public boolean touches(ConfigScope scope) {
        return RolloutPaths.of(paths).touches(scope);
    }

    /** See {@link RolloutPaths#weight}. */
    public int weight() {
        return RolloutPaths.of(paths).weight();
    }

    Rollout withPaths(List<Key> same) {
        return new Rollout(
                id, same, plan, node, author, comment, begun, state, due, reason, changedMillis, revision, clearance);
    }

    /** Whether the time of the current stage is over, so that the stage only waits for evidence. */
    public boolean isDue(long age) {
        return state == State.RUNNING && age >= due;
    }

    public RolloutPlan.Stage currentStage() {
        return plan.stages().get(begun.size() - 1);
    }

    public boolean isLastStage() {
        return begun.size() == plan.stages().size();
    }

    /** @param atAge when it begins */
    public Rollout withStage(Begun next, long atAge) {
        List<Begun> more = new ArrayList<>(begun);
        more.add(next);
        long end = atAge + plan.stages().get(begun.size()).length().toMillis();
        return new Rollout(
                id,
                paths,
                plan,
                node,
                author,
                comment,
                more,
                state,
                end,
                reason,
                changedMillis,
                next.revision(),
                clearance);
    }

    /** @param newDue as {@link #due} says */
    public Rollout in(State next, long newDue, String why, long atMillis, long atRevision) {
        return new Rollout(
                id, paths, plan, node, author, comment, begun, next, newDue, why, atMillis, atRevision, clearance);
    }

    public Rollout with(Clearance.Emergency emergency) {
        return with(clearance.orElseGet(() -> Clearance.of(author)).with(emergency));
    }

    public Rollout withUntriedAcceptedBy(List<String> users) {
        return users.isEmpty()
                ? this
                : with(clearance.orElseGet(() -> Clearance.of(author)).withUntriedAcceptedBy(users));
    }

    private Rollout with(Clearance extended) {
        return new Rollout(
                id,
                paths,
                plan,
                node,
                author,
                comment,
                begun,
                state,
                due,
                reason,
                changedMillis,
                revision,
                Optional.of(extended));
    }

    public Rollout withAuthor(String user) {
        return new Rollout(
                id, paths, plan, node, user, comment, begun, state, due, reason, changedMillis, revision, clearance);
    }

    public Rollout withReason(String why) {
        return in(state, due, why, changedMillis, revision);
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(512).i64(id);
        RolloutPaths.of(paths).writeTo(out);
        plan.writeTo(out);
        out.text(node).text(author).text(comment).i32(begun.size());
        begun.forEach(stage -> out.i64(stage.revision()).i64(stage.atMillis()));
        out.u8(state.code).i64(due).text(reason).i64(changedMillis);
        clearance.ifPresent(present -> present.writeTo(out));
        return out.toBytes();
    }

    /**
     * The result reads its {@linkplain RolloutPaths paths} from the view on first use, so it must not outlive the view.
     *
     * @throws Malformed when the version is none of {@link Keyspace#CONFIG_ROLLOUT}
     */
    public static Rollout of(MapView view, Live version) {
        BinaryReader in = new BinaryReader(version.value());
        long id = in.i64();
        return new Rollout(
                id,
                RolloutPaths.read(
                        in, () -> view.liveAt(Keyspace.CONFIG_ROLLOUT_PATHS, Rollouts.keyOf(id), version.modRevision())
                                .orElseThrow()
                                .value()),
                RolloutPlan.read(in),
                in.text(),
                in.text(),
                in.text(),
                in.list(Limits.STAGES_MAX, () -> new Begun(in.i64(), in.i64())),
                State.ofCode(in.u8()),
                in.i64(),
                in.text(),
                in.i64(),
                version.modRevision(),
                in.isAtEnd() ? Optional.empty() : Optional.of(Clearance.read(in)));
    }
}
