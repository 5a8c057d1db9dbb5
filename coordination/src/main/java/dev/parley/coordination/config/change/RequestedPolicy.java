package dev.parley.coordination.config.change;

import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.rollout.RolloutPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The protection that a requester asks for.
 *
 * @param staged whether changes must be rolled out in stages
 * @param firstStageMin the minimum duration of the first stage
 * @param stages for a change that names none
 */
public record RequestedPolicy(
        Optional<Integer> approvals,
        List<String> approverRoles,
        List<String> exemptUsers,
        boolean staged,
        Optional<Duration> firstStageMin,
        List<RolloutPlan.Stage> stages) {
    private static final int APPROVALS_DEFAULT = 1;
    private static final Duration FIRST_STAGE_MIN_DEFAULT = Duration.ofMinutes(1);

    /** Adds the defaults, and refuses a policy that would require nothing, ignore one of its parts, or refuse its own stages. */
    public ChangeResult<ProtectionPolicy> complete() {
        return ChangeResult.of(this::policy);
    }

    private ProtectionPolicy policy() {
        int required = approvals.orElse(APPROVALS_DEFAULT);
        if (required == 0 && !(staged && approverRoles.isEmpty() && exemptUsers.isEmpty())) {
            throw RefusedChange.field(
                    "/approvals",
                    "approvals can be 0 only if \"staged\" is true and neither \"approvers\" nor \"except\" is set.");
        }
        if (!staged && firstStageMin.isPresent()) {
            throw RefusedChange.field("/min_duration", "min_duration can be set only if \"staged\" is true.");
        }
        Duration minimum = firstStageMin.orElse(staged ? FIRST_STAGE_MIN_DEFAULT : Duration.ZERO);
        var policy = new ProtectionPolicy(required, approverRoles, exemptUsers, minimum, stages);
        if (!stages.isEmpty() && !(staged && policy.accepts(Staging.planOf(stages)))) {
            throw RefusedChange.field(
                    "/stages",
                    "Default stages need \"staged\", and a first stage that reaches only some clients and lasts at least min_duration.");
        }
        return policy;
    }
}
