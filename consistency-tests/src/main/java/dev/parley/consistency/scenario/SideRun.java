package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Lets clients with another workload work beside those of a soak, and judges what they saw, too.
 *
 * @param apis by which the clients ask nodes
 * @param directory gets the report of a run that is not valid
 */
record SideRun(TestContext context, List<Api> apis, Path directory) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    SideRun(TestContext context, Path directory) {
        this(context, List.of(Api.PARLEY), directory);
    }

    /** @throws ClusterException when the run shows nothing */
    RunOutcome run(
            String name,
            List<String> faults,
            Duration time,
            int clients,
            int rate,
            Function<String, Workload> workload,
            Steps steps)
            throws InterruptedException {
        Plan plan = new Plan(name, faults, time, clients, rate, context.random().nextLong(1_000_000), TIMEOUT).by(apis);
        RunOutcome outcome = Runner.execute(context.cluster(), plan, workload, steps);
        switch (outcome.verdict().answer()) {
            case VALID -> {}
            case INVALID -> {
                RunFiles.write(directory, outcome, RepeatOptions.launcher() + " soak");
                context.reportViolation(outcome.verdict().findings().getFirst().kind(), outcome.remark());
            }
            case UNKNOWN -> {
                RunFiles.write(directory, outcome, RepeatOptions.launcher() + " soak");
                throw new ClusterException(outcome.remark());
            }
        }
        return outcome;
    }
}
