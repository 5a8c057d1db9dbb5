package dev.parley.consistency.scenario;

import dev.parley.consistency.maintenance.MaintenanceRun;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RoundsOutcome;
import dev.parley.consistency.run.RunOutcome;
import java.util.List;

/**
 * The script of the soak {@code maintenance}. Its bystanders have their own rates, and never pause between rounds.
 *
 * @param actions names of actions or of their groups; none for all
 */
record MaintenanceScript(List<String> actions) implements Soak.Script {
    @Override
    public RunOutcome run(Soak.Order order) throws InterruptedException {
        RoundsOutcome result = new MaintenanceRun(actions, order.progress())
                .run(order.bed(), order.directory(), order.rounds(), order.seed());
        return order.report(result, RepeatOptions.unlessDefault("--actions", String.join(",", actions), ""));
    }
}
