package dev.parley.consistency.run;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.history.History;
import dev.parley.consistency.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/**
 * Runs steps on a cluster, judges what clients saw, and writes the report. The commands {@code run}, {@code suite}, {@code soak} and {@code convict} all use it.
 *
 * @param directory gets {@code history.jsonl}, {@code verdict.json}, {@code report.html} and the logs of the nodes
 * @param command the command line that repeats the run
 */
public record Runner(Path directory, String command) {

    /** Starts the cluster of a scenario, runs the scenario there, and removes the cluster. */
    public RunOutcome run(Scenario scenario, TestBed bed, long seed) throws InterruptedException {
        Scenario.Setup setup = scenario.setup().apply(bed);
        try (Cluster cluster = setup.cluster()) {
            Path jar = bed.build().jar();
            return run(
                    cluster,
                    scenario.plan(setup.faults(), seed),
                    prefix -> scenario.workload().make(prefix, jar),
                    setup.steps());
        }
    }

    /** Runs on a cluster that is there already, and writes the report. */
    public RunOutcome run(Cluster cluster, Plan plan, Function<String, Workload> workload, Steps steps)
            throws InterruptedException {
        try {
            RunOutcome outcome = execute(cluster, plan, workload, steps);
            RunFiles.write(directory, outcome, command);
            return outcome;
        } finally {
            RunFiles.logs(directory, cluster);
        }
    }

    /**
     * Runs without a report.
     *
     * @param workload makes the workload, given a prefix for its keys that no other run uses
     */
    public static RunOutcome execute(Cluster cluster, Plan plan, Function<String, Workload> workload, Steps steps)
            throws InterruptedException {
        long begun = System.nanoTime();
        try (TestContext context = new TestContext(cluster, plan, workload)) {
            steps.perform(context);
            History history = context.history();
            Verdict verdict = context.judge(history).and(DigestMismatchCheck.check(cluster.machines(), plan.faults()));
            return new RunOutcome(
                    plan,
                    cluster.describe(),
                    context.guarantee(),
                    history,
                    verdict,
                    Duration.ofNanos(System.nanoTime() - begun));
        }
    }
}
