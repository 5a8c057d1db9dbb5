package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.workload.Workload;
import dev.parley.consistency.workload.Workloads;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs without faults against stubs. */
final class StubRuns {

    private StubRuns() {}

    /** Runs the workload that the plan is named after. */
    static RunOutcome run(List<URI> urls, Plan plan) throws InterruptedException {
        return run(urls, plan, workloadOf(plan));
    }

    static RunOutcome runSteps(List<URI> urls, Plan plan, Steps steps) throws InterruptedException {
        return Runner.execute(new Endpoints(urls), plan, workloadOf(plan), steps);
    }

    static RunOutcome run(List<URI> urls, Plan plan, Function<String, Workload> workload) throws InterruptedException {
        return Runner.execute(new Endpoints(urls), plan, workload, Steps.underFaults(none -> Optional.empty()));
    }

    /** Without such evidence, {@code consistency check} would say {@code unknown} for the history of a valid run. */
    static void assertHasEvidence(RunOutcome outcome) {
        Verdict verdict = outcome.verdict();
        assertTrue(verdict.hasEvidence(), () -> verdict.facts().toString());
    }

    private static Function<String, Workload> workloadOf(Plan plan) {
        return prefix -> Workloads.named(plan.name()).make(prefix, Path.of("none.jar"));
    }
}
