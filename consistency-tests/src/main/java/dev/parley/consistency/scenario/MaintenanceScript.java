package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.maintenance.MaintenanceRun;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import java.util.List;
import java.util.Map;

/**
 * The script of the soak {@code maintenance}. Its bystanders have their own rates, and never pause between rounds.
 *
 * @param actions names of actions or of their groups; none for all
 */
record MaintenanceScript(List<String> actions) implements Soak.Script {
    @Override
    public RunOutcome run(Soak.Order order) throws InterruptedException {
        MaintenanceRun.Result result = new MaintenanceRun(actions, order.progress())
                .run(order.bed(), order.directory(), order.rounds(), order.seed());
        RunOutcome run = result.outcome();
        Verdict verdict = run.verdict()
                .and(Verdict.valid(Map.of(
                        Rounds.SHOWN,
                        Json.of(result.rounds()),
                        Rounds.READY_AFTER_MILLIS,
                        new Json.Array(
                                result.readyAfterMillis().stream().map(Json::of).toList()))));
        var outcome = new RunOutcome(run.plan(), run.cluster(), run.guarantee(), run.history(), verdict, run.took());
        RunFiles.write(
                order.directory(),
                outcome,
                order.command() + RepeatOptions.unlessDefault("--actions", String.join(",", actions), ""));
        return outcome;
    }
}
