package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a change reaches the clients, and what stops it.
 *
 * @param stages in their order, at least one; each adds clients to those of the stages before. Behind the last one everybody has the change
 * @param rejected clients that refuse to run the new value
 * @param silent clients that read the new value and said nothing of it by the end of the stage
 * @param healthQuery a Prometheus query whose samples must all be 1 for a stage to end
 */
public record RolloutPlan(List<Stage> stages, Threshold rejected, Threshold silent, Optional<String> healthQuery) {
    /** @param length before the next stage begins: {@link Limits#STAGE_MIN} to {@link Limits#STAGE_MAX} */
    public record Stage(Audience audience, Duration length) {
        public Stage {
            Bounds.within(
                    "length of a stage", length.toMillis(), Limits.STAGE_MIN.toMillis(), Limits.STAGE_MAX.toMillis());
        }
    }

    /**
     * How many clients are too many.
     *
     * @param amount from 1; 0 when any number will do
     * @param ofHundred whether the amount is a percentage of the clients that read the new value
     */
    public record Threshold(int amount, boolean ofHundred) {
        public static final Threshold NONE = new Threshold(0, false);

        public Threshold {
            Bounds.within("threshold", amount, 0, ofHundred ? 100 : Limits.ROLLOUT_CLIENTS_MAX);
        }

        public boolean isReachedBy(long clients, long readers) {
            return amount > 0 && clients > 0 && (ofHundred ? clients * 100 >= amount * readers : clients >= amount);
        }

        void writeTo(BinaryWriter out) {
            out.i32(amount).flag(ofHundred);
        }

        static Threshold read(BinaryReader in) {
            return new Threshold(in.i32(), in.flag());
        }
    }

    public RolloutPlan(List<Stage> stages, Threshold rejected, Threshold silent) {
        this(stages, rejected, silent, Optional.empty());
    }

    public RolloutPlan {
        healthQuery.ifPresent(query -> Bounds.text("health query", query));
        stages = Bounds.list("stages", stages, Limits.STAGES_MAX);
        if (stages.isEmpty()) {
            throw new IllegalArgumentException("a roll-out needs at least one stage");
        }
    }

    public void writeTo(BinaryWriter out) {
        // Every plan has a stage, so a count of 0 can announce the query without changing the bytes of older plans.
        healthQuery.ifPresent(query -> out.i32(0).text(query));
        writeStages(out, stages);
        rejected.writeTo(out);
        silent.writeTo(out);
    }

    public static RolloutPlan read(BinaryReader in) {
        List<Stage> stages = readStages(in);
        Optional<String> healthQuery = Optional.empty();
        if (stages.isEmpty()) {
            healthQuery = Optional.of(in.text());
            stages = readStages(in);
        }
        return new RolloutPlan(stages, Threshold.read(in), Threshold.read(in), healthQuery);
    }

    /** Whether a stage selects a number of instances, which needs a census. */
    public boolean countsInstances() {
        return stages.stream().anyMatch(stage -> stage.audience().instances() > 0);
    }

    public static void writeStages(BinaryWriter out, List<Stage> stages) {
        out.i32(stages.size());
        for (Stage stage : stages) {
            stage.audience().writeTo(out);
            out.i64(stage.length().toMillis());
        }
    }

    public static List<Stage> readStages(BinaryReader in) {
        return in.list(Limits.STAGES_MAX, () -> new Stage(Audience.read(in), Duration.ofMillis(in.i64())));
    }
}
