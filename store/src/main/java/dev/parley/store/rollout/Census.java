package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The targets of a change, and their live instances. Nodes know their instances only in memory, and the state machine cannot merge JSON,
 * so a node takes the census and writes it to the log. The state machine decides from the latest one.
 *
 * @param entries a group for each target, and one for each part of those targets that have parts
 * @param isComplete false if a node's instances, or some targets, are missing
 * @param resealedAt the revision at which the change was found to seal the stored secrets again and to change nothing else; otherwise 0
 * @param initialFleet lets the next census recognise the instances that ran when the roll-out began; opaque to the state machine
 */
public record Census(
        List<Group> entries,
        boolean isComplete,
        long resealedAt,
        @Tagged(tag = 1, level = 16) String initialFleet) {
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
     * One target, or one part of a target.
     *
     * @param changedValues a hash of the changed names and values for each layer through which the change reaches the target
     * @param instances how many live instances can try the value
     * @param hasReaders whether the target has any live instance, even one that cannot try the value
     * @param sample enough of the {@code instances} to choose from for each stage
     * @param part the prefix of the names that the part stands for; empty for a whole target
     * @param newcomers the clients in the sample that lack the value, and were not running when the roll-out began
     */
    public record Group(
            Target target,
            List<Long> changedValues,
            int instances,
            boolean hasReaders,
            List<Candidate> sample,
            @Tagged(tag = 1, level = 16) String part,
            @Tagged(tag = 2, level = 16) List<String> newcomers) {
        public Group {
            changedValues = Bounds.list("layers", changedValues, Limits.LABELS_MAX);
            sample = Bounds.list("candidates", sample, Limits.ROLLOUT_CLIENTS_MAX);
        }

        public boolean isPart() {
            return !part.isEmpty();
        }

        /** Identifies the group within its roll-out. */
        public String name() {
            return isPart() ? target.name() + " " + part : target.name();
        }

        private void writeTo(BinaryWriter out) {
            target.writeTo(out);
            out.i32(changedValues.size());
            changedValues.forEach(out::i64);
            RecordTail.Flags.write(out.i32(instances), hasReaders ? 1 : 0, this);
            out.i32(sample.size());
            sample.forEach(candidate -> out.text(candidate.client()).i32(candidate.stages()));
        }

        private static Group read(BinaryReader in) {
            Target target = Target.read(in);
            List<Long> changedValues = in.list(Limits.LABELS_MAX, in::i64);
            int instances = in.i32();
            var flags = RecordTail.Flags.read(in, 1);
            List<Candidate> sample = in.list(Limits.ROLLOUT_CLIENTS_MAX, () -> new Candidate(in.text(), in.i32()));
            return flags.withTail(new Group(target, changedValues, instances, flags.has(1), sample, "", List.of()));
        }
    }

    public Census {
        entries = Bounds.list("targets", entries, Limits.TARGETS_MAX);
    }

    /** One group for each target. */
    public List<Group> groups() {
        return entries.stream().filter(group -> !group.isPart()).toList();
    }

    /** The groups that each need a canary. A target without parts is its own only part. */
    public List<Group> parts() {
        Set<Target> divided =
                entries.stream().filter(Group::isPart).map(Group::target).collect(Collectors.toSet());
        return entries.stream()
                .filter(group -> group.isPart() || !divided.contains(group.target()))
                .toList();
    }

    /** The lowest format level that can hold the tails of the census and its groups. */
    public int tailLevel() {
        return entries.stream().mapToInt(RecordTail::level).reduce(RecordTail.level(this), Math::max);
    }

    public boolean onlyReseals() {
        return resealedAt > 0;
    }

    public Census withResealedAt(long revision) {
        return new Census(entries, isComplete, revision, initialFleet);
    }

    /** What is worth keeping once no further instance will be picked. */
    public Census withoutSamples() {
        return new Census(
                entries.stream()
                        .map(group -> new Group(
                                group.target(),
                                group.changedValues(),
                                group.instances(),
                                group.hasReaders(),
                                List.of(),
                                group.part(),
                                List.of()))
                        .toList(),
                isComplete,
                resealedAt,
                "");
    }

    public void writeTo(BinaryWriter out) {
        out.i32(entries.size());
        entries.forEach(group -> group.writeTo(out));
        RecordTail.Flags.write(out, isComplete ? 1 : 0, this);
        out.i64(resealedAt);
    }

    public static Census read(BinaryReader in) {
        List<Group> entries = in.list(Limits.TARGETS_MAX, () -> Group.read(in));
        var flags = RecordTail.Flags.read(in, 1);
        return flags.withTail(new Census(entries, flags.has(1), in.i64(), ""));
    }
}
