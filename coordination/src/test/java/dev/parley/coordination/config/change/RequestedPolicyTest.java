package dev.parley.coordination.config.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestedPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # approvals | staged | minimum | first stage | outcome
                        | false  |         |             | 1 PT0S
            0           | true   |         |             | 0 PT1M
            0           | false  |         |             | /approvals
            2           | false  | PT5M    |             | /min_duration
            2           | true   | PT5M    | PT5M        | 2 PT5M
            2           | true   | PT5M    | PT4M        | /stages
            2           | false  |         | PT5M        | /stages
            """)
    void aPolicyGetsItsDefaultsOrNamesThePartThatWouldHaveNoEffect(
            @Nullable Integer approvals,
            boolean staged,
            @Nullable Duration minimum,
            @Nullable Duration firstStage,
            String outcome) {
        List<Stage> stages =
                firstStage == null ? List.of() : List.of(new Stage(new Audience(5, List.of()), firstStage));
        var requested = new RequestedPolicy(
                Optional.ofNullable(approvals), List.of(), List.of(), staged, Optional.ofNullable(minimum), stages);
        assertEquals(
                outcome,
                switch (requested.complete()) {
                    case ChangeResult.Done<ProtectionPolicy>(ProtectionPolicy policy) ->
                        policy.approvals() + " " + policy.firstStageMin();
                    case ChangeResult.Refused<ProtectionPolicy>(ChangeRefusal refusal) ->
                        ((ChangeRefusal.Invalid) refusal).field().orElseThrow();
                });
    }
}
