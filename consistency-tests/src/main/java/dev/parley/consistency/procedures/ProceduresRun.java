package dev.parley.consistency.procedures;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.ReservedPorts;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.procedures.PlannedStep.Outage;
import dev.parley.consistency.procedures.Procedure.OnAllNodes;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Recorder;
import dev.parley.consistency.run.RoundsOutcome;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.TestBed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Performs the planned procedures on one cluster, and checks the cluster after each. The first failure ends the run.
 */
public final class ProceduresRun {
    public static final String NAME = "procedures";

    private static final String SCRIPT = "steps.sh";
    private static final String GUARANTEE = "After each procedure of the manual, any majority of the voters serves,"
            + " and has every write that the procedure promises to keep.";

    private final Operator operator;
    private final Runbook runbook;
    private final PromisedWrites writes;
    private final Recorder recorder;
    private final Consumer<String> progress;
    private String activity = "the set-up";
    private int completed;

    private ProceduresRun(
            Operator operator, Runbook runbook, PromisedWrites writes, Recorder recorder, Consumer<String> progress) {
        this.operator = operator;
        this.runbook = runbook;
        this.writes = writes;
        this.recorder = recorder;
        this.progress = progress;
    }

    /**
     * @param formerJar the release from which the cluster may be upgraded
     * @param directory gets the nodes' logs, and the script of the run
     */
    public static RoundsOutcome run(
            TestBed bed, Optional<Path> formerJar, Path directory, int steps, long seed, Consumer<String> progress) {
        long begun = System.nanoTime();
        List<PlannedStep> plan = ProcedurePlanner.plan(seed, steps, formerJar.isPresent());
        NodeBuild first = formerJar
                .filter(jar -> plan.stream().anyMatch(step -> step.procedure() == OnAllNodes.UPGRADE))
                .map(jar -> NodeBuild.right(bed.build().java(), jar.toAbsolutePath()))
                .orElse(bed.build());
        var recorder = new Recorder();
        try (var ports = new ReservedPorts();
                var operator = new Operator(first, bed.directory(), directory);
                var writes = new PromisedWrites(operator::clients, operator::await, recorder)) {
            var runbook = new Runbook(operator, ports, writes, bed.build());
            var run = new ProceduresRun(operator, runbook, writes, recorder, progress);
            Verdict verdict = run.perform(plan);
            String script = "# The steps of the seed " + seed + ". Run them with bash in an empty directory.\n"
                    + operator.script();
            Files.writeString(directory.resolve(SCRIPT), script);
            if (verdict.answer() != Validity.VALID) {
                progress.accept("failed with the seed " + seed + ", after the steps in " + directory.resolve(SCRIPT)
                        + ":\n" + script);
            }
            var outcome = new RunOutcome(
                    new Plan(
                            NAME,
                            List.of("stop", "kill"),
                            Duration.ZERO,
                            1,
                            PromisedWrites.RATE,
                            seed,
                            Operator.TIMEOUT),
                    "local processes with TLS and access control",
                    GUARANTEE,
                    recorder.history(),
                    verdict,
                    Duration.ofNanos(System.nanoTime() - begun));
            return new RoundsOutcome(outcome, run.completed, operator.readyAfterMillis());
        } catch (IOException notWritten) {
            throw new UncheckedIOException(notWritten);
        }
    }

    private Verdict perform(List<PlannedStep> plan) {
        try {
            operator.note("\n# Set up three machines.");
            runbook.setUp();
            writes.resume();
            settle(ClusterModel.founded());
            plan.forEach(this::perform);
            activity = "the final check";
            // The command exits with 1 if it finds an error.
            operator.retry(runbook.at(plan.getLast().contact(), "doctor"));
            requireNoAlarm();
            return Verdict.valid();
        } catch (ProcedureFailure failure) {
            return Verdict.invalid(List.of(finding(failure.kind(), failure)));
        } catch (ClusterException stuck) {
            return Verdict.unknown(finding("not-recovered", stuck));
        }
    }

    private Finding finding(String kind, RuntimeException failure) {
        String sentence = "In " + activity + ": " + failure.getMessage();
        operator.note("# " + sentence);
        return new Finding(kind, "", sentence);
    }

    private void perform(PlannedStep step) {
        long begun = System.nanoTime();
        String title = "step " + (completed + 1) + " (" + step.procedure().describe() + ")";
        ClusterModel cluster = step.after();
        activity = title;
        operator.note("\n# Step " + (completed + 1) + ": " + step.procedure().describe() + ".");
        during("procedure", step.procedure().describe(), () -> runbook.perform(step));
        settle(cluster);
        for (Outage outage : step.outages()) {
            String stopped = String.join(" and ", outage.voters());
            activity = "the outage of " + stopped + " after " + title;
            operator.note("# Check the cluster with an outage of " + stopped + ".");
            during(outage.isCrash() ? "kill" : "stop", stopped, () -> survive(outage, cluster));
            settle(cluster);
        }
        completed++;
        progress.accept(
                title + " took " + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s; the voters are "
                        + String.join(", ", cluster.voters()));
    }

    /**
     * An alarm can end before a check sees it, but an operator has been paged by then. This check comes last, so that
     * a false alarm hides no worse fault of a later step.
     */
    private void requireNoAlarm() {
        operator.searchLogs("level=ERROR").stream()
                .filter(line -> line.contains("parley doctor"))
                .findFirst()
                .ifPresent(line -> {
                    throw new ProcedureFailure("false-alarm", "a node logged " + line);
                });
    }

    private void survive(Outage outage, ClusterModel cluster) {
        outage.voters().forEach(outage.isCrash() ? operator::kill : operator::stop);
        if (outage.voters().size() <= cluster.failuresTolerated()) {
            verify();
        }
        runbook.start(outage.voters());
    }

    /** Waits as the manual tells an operator to wait before the next change, and checks the whole cluster. */
    private void settle(ClusterModel cluster) {
        List<NodeClient> nodes = operator.clients();
        operator.note("retry healthy " + nodes.getFirst().base());
        for (NodeClient node : nodes) {
            operator.await("not-healthy", () -> unhealthy(node).or(() -> otherMembers(node, cluster)));
        }
        // The check comes first, because the new value would hide the loss of the former one.
        verify();
        writes.writeConfigAndChat(nodes.get(completed % nodes.size()));
        writes.verify();
    }

    private void verify() {
        operator.note(operator.clients().stream()
                .map(node -> node.base().toString())
                .collect(Collectors.joining(" ", "serves ", "")));
        writes.verify();
    }

    private static Optional<String> unhealthy(NodeClient node) {
        Reply health = node.send("GET", "/v1/health");
        return health.member("status").asText().equals("healthy")
                ? Optional.empty()
                : Optional.of("the health of " + node.name() + " was " + health.describe() + " " + health.text());
    }

    private static Optional<String> otherMembers(NodeClient node, ClusterModel cluster) {
        Map<String, Boolean> expected = new TreeMap<>();
        cluster.nodes().forEach(member -> expected.put(member.name(), member.votes()));
        Map<String, Boolean> listed = new TreeMap<>();
        node.send("GET", "/v1/members?all=true")
                .member("members")
                .items()
                .forEach(member -> listed.put(
                        member.get("id").asText(), member.get("voter").isTrue()));
        return listed.equals(expected)
                ? Optional.empty()
                : Optional.of(
                        node.name() + " listed the members and their votes as " + listed + ", not as " + expected);
    }

    /** Records an action as a band in the report's plots. */
    private void during(String name, String target, Runnable action) {
        recorder.note(name, Json.of(target), Map.of("phase", Json.of("begin")));
        action.run();
        recorder.note(name, Json.of("completed"), Map.of("phase", Json.of("evidence")));
        recorder.note(name, Json.NULL, Map.of("phase", Json.of("end")));
    }
}
