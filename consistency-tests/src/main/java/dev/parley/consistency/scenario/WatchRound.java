package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Watchers change from node to node, while nodes are killed and lose their tables, so that watchers continue from revisions that a node knows from a snapshot
 * of another one only. Each round is a run of the workload {@code watch}.
 *
 * @param apis by which clients write and watch
 * @param directory for reports of rounds that are not valid
 */
record WatchRound(List<Api> apis, Path directory) implements Round {
    private static final Duration TIME = Duration.ofSeconds(12);
    private static final int CLIENTS = 9;
    private static final int RATE = 60;

    @Override
    public String perform(TestContext context, int number) throws InterruptedException {
        RunOutcome outcome = new SideRun(context, apis, directory.resolve("round-" + number))
                .run(
                        "watch",
                        List.of("wipe-tables", "kill"),
                        TIME,
                        CLIENTS,
                        RATE,
                        prefix -> Workloads.named("watch").make(prefix, directory),
                        Steps.underFaults(Faults::named));
        context.healed();
        Json facts = new Json.Obj(outcome.verdict().facts());
        return facts.get("sessions").text() + " watch sessions received "
                + facts.get("revisions").text() + " revisions; faults: "
                + facts.get("faults_seen").text();
    }
}
