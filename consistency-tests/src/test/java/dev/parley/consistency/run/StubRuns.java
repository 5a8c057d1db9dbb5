package dev.parley.consistency.run;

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

    /** Goes on after the time of the plan until so many operations have succeeded, for a minute at most. */
    static RunOutcome run(List<URI> urls, Plan plan, int acknowledgedMin) throws InterruptedException {
        return Runner.execute(new Endpoints(urls), plan, workloadOf(plan), context -> {
            context.prepare();
            context.clients().work(() -> context.clients().acknowledged() < acknowledgedMin);
            context.readEveryNode(Verdict.valid());
        });
    }

    static RunOutcome run(List<URI> urls, Plan plan, Function<String, Workload> workload) throws InterruptedException {
        return Runner.execute(new Endpoints(urls), plan, workload, Steps.underFaults(none -> Optional.empty()));
    }

    private static Function<String, Workload> workloadOf(Plan plan) {
        return prefix -> Workloads.named(plan.name()).make(prefix, Path.of("none.jar"));
    }
}
