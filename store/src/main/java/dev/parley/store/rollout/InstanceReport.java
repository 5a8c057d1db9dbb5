package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.util.List;

/**
 * What a node has learned from one poll of an instance.
 *
 * @param target the {@linkplain Target#name name} of the instance's target
 * @param age of the cluster's clock when the poll arrived
 * @param reason matters only for a rejection
 * @param revision of the configuration that the {@code layers} are reported for
 * @param layers the prefixes of the layers that the instance has applied or rejected
 * @param ownLayers see {@link dev.parley.store.view.ConfigAck}
 * @param uses see {@link TrialSession}, also for {@code parent} and {@code isOrderly}
 */
public record InstanceReport(
        String client,
        String session,
        String target,
        long age,
        String reason,
        List<Trial> trials,
        long revision,
        boolean isApplied,
        List<String> layers,
        @Tagged(tag = 1, level = 16) String uses,
        @Tagged(tag = 2, level = 16) String parent,
        @Tagged(tag = 3, level = 16) boolean isOrderly,
        @Tagged(tag = 4, level = 23) List<String> ownLayers) {
    /** @param since the revision that gave the instance the roll-out's value */
    public record Trial(long rollout, long since, TrialStatus status) {
        public Trial {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("since", since);
        }
    }

    public InstanceReport {
        Bounds.name(client);
        Bounds.name(session);
        Bounds.text("target", target);
        Bounds.notNegative("age", age);
        Bounds.text("reason", reason);
        Bounds.text("uses", uses);
        Bounds.text("parent", parent);
        trials = Bounds.list("trials", trials, CountedLimit.ROLLOUTS.ceiling());
        Bounds.notNegative("revision", revision);
        layers = Bounds.list("layers", layers, Limits.LABELS_MAX);
        ownLayers = Bounds.list("own layers", ownLayers, Limits.LABELS_MAX);
    }

    public InstanceReport withOwnLayers(List<String> own) {
        return new InstanceReport(
                client, session, target, age, reason, trials, revision, isApplied, layers, uses, parent, isOrderly,
                own);
    }

    public boolean isEmpty() {
        return trials.isEmpty() && layers.isEmpty();
    }

    public void writeTo(BinaryWriter out) {
        out.text(client).text(session).text(target).i64(age).text(reason).i32(trials.size());
        trials.forEach(trial ->
                out.i64(trial.rollout()).i64(trial.since()).u8(trial.status().ordinal()));
        out.i64(revision).flag(isApplied).texts(layers);
        RecordTail.write(out, this);
    }

    public static InstanceReport read(BinaryReader in) {
        var head = new InstanceReport(
                in.text(),
                in.text(),
                in.text(),
                in.i64(),
                in.text(),
                in.list(CountedLimit.ROLLOUTS.ceiling(), () -> new Trial(in.i64(), in.i64(), TrialStatus.read(in))),
                in.i64(),
                in.flag(),
                in.list(Limits.LABELS_MAX, in::text),
                "",
                "",
                false,
                List.of());
        return RecordTail.read(in, head);
    }
}
