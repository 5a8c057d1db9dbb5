package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import java.util.List;

/**
 * The targets of a change, and their live instances. Nodes know their instances only in memory, and the state machine cannot merge JSON,
 * so a node takes the census and writes it to the log. The state machine decides from the latest one.
 *
 * @param isComplete false if a node's instances, or some targets, are missing
 * @param resealedAt the revision at which the change was found to seal the stored secrets again and to change nothing else; otherwise 0
 */
public record Census(List<Group> groups, boolean isComplete, long resealedAt) {
    /**
     * A live instance that can try the value.
     *
     * @param stages bit n is set if the instance has all labels of stage n, counted from 0
     */
    public record Candidate(String client, int stages) {
        public Candidate {
            Bounds.name(client);
        }

        public boolean matches(int stage) {
            return (stages >> stage & 1) != 0;
        }
    }

    /**
     * One target.
     *
     * @param changedValues a hash of the changed names and values for each layer through which the change reaches the target
     * @param instances how many live instances can try the value
     * @param hasReaders whether the target has any live instance, even one that cannot try the value
     * @param sample enough of the {@code instances} to choose from for each stage
     */
    public record Group(
            Target target, List<Long> changedValues, int instances, boolean hasReaders, List<Candidate> sample) {
        public Group {
            changedValues = Bounds.list("layers", changedValues, Limits.LABELS_MAX);
            sample = Bounds.list("candidates", sample, Limits.ROLLOUT_CLIENTS_MAX);
        }

        private void writeTo(BinaryWriter out) {
            target.writeTo(out);
            out.i32(changedValues.size());
            changedValues.forEach(out::i64);
            out.i32(instances).flag(hasReaders).i32(sample.size());
            sample.forEach(candidate -> out.text(candidate.client()).i32(candidate.stages()));
        }

        private static Group read(BinaryReader in) {
            return new Group(
                    Target.read(in),
                    in.list(Limits.LABELS_MAX, in::i64),
                    in.i32(),
                    in.flag(),
                    in.list(Limits.ROLLOUT_CLIENTS_MAX, () -> new Candidate(in.text(), in.i32())));
        }
    }

    public Census {
        groups = Bounds.list("targets", groups, Limits.TARGETS_MAX);
    }

    public boolean onlyReseals() {
        return resealedAt > 0;
    }

    public Census withResealedAt(long revision) {
        return new Census(groups, isComplete, revision);
    }

    /** What is worth keeping once no further instance will be picked. */
    public Census withoutSamples() {
        return new Census(
                groups.stream()
                        .map(group -> new Group(
                                group.target(),
                                group.changedValues(),
                                group.instances(),
                                group.hasReaders(),
                                List.of()))
                        .toList(),
                isComplete,
                resealedAt);
    }

    public void writeTo(BinaryWriter out) {
        out.i32(groups.size());
        groups.forEach(group -> group.writeTo(out));
        out.flag(isComplete).i64(resealedAt);
    }

    public static Census read(BinaryReader in) {
        return new Census(in.list(Limits.TARGETS_MAX, () -> Group.read(in)), in.flag(), in.i64());
    }
}
