package dev.parley.store.command;

import dev.parley.store.access.UserName;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.RolloutPlan;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * What a protection requires of a change.
 *
 * @param approverRoles an approver needs one of these roles; if the list is empty, every user who may write the paths can approve
 * @param exemptUsers users whose changes need no approvals
 * @param firstStageMin the minimum duration of a roll-out's first stage; zero if no roll-out is required
 * @param defaultStages for a review or a roll-out that names none; may be empty
 */
public record ProtectionPolicy(
        int approvals,
        List<String> approverRoles,
        List<String> exemptUsers,
        Duration firstStageMin,
        List<RolloutPlan.Stage> defaultStages) {
    public static final int THRESHOLD_PERCENT_MAX = 50;

    /** Shares a byte with the number of approvals, so that a policy without default stages has the bytes of format level 11. */
    private static final int HAS_STAGES = 0x80;

    public ProtectionPolicy(
            int approvals, List<String> approverRoles, List<String> exemptUsers, Duration firstStageMin) {
        this(approvals, approverRoles, exemptUsers, firstStageMin, List.of());
    }

    public ProtectionPolicy {
        defaultStages = Bounds.list("stages", defaultStages, Limits.STAGES_MAX);
        Bounds.within("approvals", approvals, 0, Limits.APPROVALS_REQUIRED_MAX);
        approverRoles = Bounds.list("roles", approverRoles, Limits.LABELS_MAX);
        approverRoles.forEach(Bounds::name);
        exemptUsers = Bounds.list("users", exemptUsers, Limits.LABELS_MAX);
        exemptUsers.forEach(UserName::check);
        Bounds.within("minimum duration", firstStageMin.toMillis(), 0, Limits.STAGE_MAX.toMillis());
    }

    public boolean requiresRollout() {
        return !firstStageMin.isZero();
    }

    /** Whether the plan tries the change on some of the clients for long enough, and stops if those clients fail. */
    public boolean accepts(RolloutPlan plan) {
        RolloutPlan.Stage first = plan.stages().getFirst();
        return !first.audience().isEverybody()
                && first.length().compareTo(firstStageMin) >= 0
                && isActive(plan.rejected())
                && isActive(plan.silent());
    }

    /** A stage may have a single client, and would then never reach a count above 1. */
    private static boolean isActive(RolloutPlan.Threshold threshold) {
        return threshold.amount() > 0 && threshold.amount() <= (threshold.ofHundred() ? THRESHOLD_PERCENT_MAX : 1);
    }

    public boolean acceptsApprover(List<String> roles) {
        return approverRoles.isEmpty() || !Collections.disjoint(approverRoles, roles);
    }

    public ProtectionPolicy withoutExemptionOf(Set<String> users) {
        List<String> remaining =
                exemptUsers.stream().filter(user -> !users.contains(user)).toList();
        return new ProtectionPolicy(approvals, approverRoles, remaining, firstStageMin, defaultStages);
    }

    public void writeTo(BinaryWriter out) {
        out.u8(approvals | (defaultStages.isEmpty() ? 0 : HAS_STAGES));
        out.texts(approverRoles).texts(exemptUsers).i64(firstStageMin.toMillis());
        if (!defaultStages.isEmpty()) {
            RolloutPlan.writeStages(out, defaultStages);
        }
    }

    public static ProtectionPolicy read(BinaryReader in) {
        int first = in.u8();
        return new ProtectionPolicy(
                first & ~HAS_STAGES,
                in.list(Limits.LABELS_MAX, in::text),
                in.list(Limits.LABELS_MAX, in::text),
                Duration.ofMillis(in.i64()),
                (first & HAS_STAGES) != 0 ? RolloutPlan.readStages(in) : List.of());
    }
}
