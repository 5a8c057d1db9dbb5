package dev.parley.consistency.cli;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.run.Load;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.workload.Workloads;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

@Command(
        name = "run",
        description = "Runs a workload against a cluster while injecting faults, and checks the recorded history.",
        mixinStandardHelpOptions = true,
        footer = {"", "Each run writes history.jsonl, verdict.json and report.html to its own directory."})
final class RunCommand implements Callable<Integer> {
    private static final int FINDINGS_SHOWN = 5;

    @Spec
    private CommandSpec spec;

    @Mixin
    private RunnerOptions runner;

    @Mixin
    private OutputOptions output;

    @Mixin
    private SeedOption seed;

    @Option(
            names = "--workload",
            required = true,
            paramLabel = "NAME",
            description = "The workload that the clients run. See parley consistency list.")
    private String workload;

    @Mixin
    private ApiOption api;

    @Option(
            names = "--nemesis",
            split = ",",
            paramLabel = "FAULT",
            description = "Comma-separated faults to inject in turn; a+b injects both at once. See parley"
                    + " consistency list. Default: none.")
    private List<String> faults = List.of();

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description = "How long to run the workload, such as 30s or 5m. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of concurrent clients. Default: ${DEFAULT-VALUE}, or 120 for some workloads with"
                    + " short-pauses.")
    private int clients;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "150",
            description = "Operations per second, across all clients. Default: ${DEFAULT-VALUE}, or 900 for some"
                    + " workloads with short-pauses.")
    private int rate;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "5s",
            description = "How long a client waits for a response. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--leave-ledgers",
            description = "Allow the workload ledger with --endpoints, although its ledgers can never be deleted.")
    private boolean leavesLedgers;

    @Override
    public Integer call() throws InterruptedException {
        Plan plan = plan();
        PrintWriter err = spec.commandLine().getErr();
        HostCheck host = Usage.check(spec, () -> runner.prepare(faults, err));
        host.obstacle(workload, faults).ifPresent(obstacle -> {
            throw new ClusterException(obstacle);
        });
        runner.warnOfOutdatedImage(err);
        Path directory = output.directory(plan.name());
        try (var guest = new GuestRun(workload, err);
                Cluster cluster =
                        Usage.check(spec, () -> runner.open(directory.resolve("nodes"), faults, runner.isSecure()))) {
            Faults.single(faults).stream()
                    .filter(name -> !cluster.abilities()
                            .contains(Faults.named(name).orElseThrow().needs()))
                    .findFirst()
                    .ifPresent(name -> {
                        throw Usage.error(
                                spec, "a cluster of " + cluster.describe() + " does not support the fault " + name);
                    });
            Steps steps = RunProgress.around(Steps.underFaults(Faults::named), err);
            RunOutcome outcome = new Runner(directory, command(plan))
                    .run(
                            cluster,
                            plan,
                            prefix -> Workloads.named(workload).make(prefix, runner.jar()),
                            cluster.isBorrowed() ? guest.around(steps) : steps);
            print(outcome, directory);
            return Exit.of(outcome.verdict().answer());
        }
    }

    private void print(RunOutcome outcome, Path directory) {
        PrintWriter out = spec.commandLine().getOut();
        Verdict verdict = outcome.verdict();
        out.println(verdict.answer() + "  " + outcome.plan().name() + ", seed "
                + outcome.plan().seed() + ", " + outcome.history().events().size() + " events, "
                + outcome.took().toSeconds() + " s");
        verdict.findings().stream()
                .limit(FINDINGS_SHOWN)
                .forEach(finding -> out.println("  " + finding.kind() + ": " + finding.sentence()));
        out.println("  " + directory.resolve("report.html"));
        out.flush();
    }

    Plan plan() {
        Usage.known(spec, "workload", List.of(workload), Workloads.all().keySet());
        Usage.known(spec, "fault", Faults.single(faults), Faults.all().keySet());
        if (!faults.isEmpty() && !runner.endpoints().isEmpty()) {
            throw Usage.error(
                    spec,
                    "--nemesis cannot be combined with --endpoints, because the suite injects faults"
                            + " only into clusters that it starts");
        }
        if (workload.equals("ledger") && !runner.endpoints().isEmpty() && !leavesLedgers) {
            throw Usage.error(
                    spec,
                    "the workload ledger creates ledgers, which can never be deleted from your cluster; leave out"
                            + " --endpoints to test a temporary cluster, or add --leave-ledgers");
        }
        faults.forEach(this::checkDisaster);
        if (Faults.needWorkers(faults) && !Workloads.WITH_WORKERS.contains(workload)) {
            throw Usage.error(spec, "faults of workers need --workload " + String.join(" or ", Workloads.WITH_WORKERS));
        }
        runner.checkApis(spec, api.chosen());
        api.check(spec, workload);
        Load load = load();
        return Usage.check(
                        spec, () -> new Plan(workload, faults, time, load.clients(), load.rate(), seed.seed(), timeout))
                .by(api.chosen());
    }

    /** Adapts the defaults to the faults, and keeps each value that the user has given. */
    Load load() {
        Load adapted = new Load(clients, rate).adaptedTo(workload, faults);
        ParseResult given = spec.commandLine().getParseResult();
        return new Load(
                given.hasMatchedOption("--clients") ? clients : adapted.clients(),
                given.hasMatchedOption("--rate") ? rate : adapted.rate());
    }

    private void checkDisaster(String fault) {
        if (Faults.isDisaster(fault)) {
            if (!workload.equals(Workloads.DISASTER)) {
                throw Usage.error(
                        spec, fault + " loses acknowledged writes, so it needs --workload " + Workloads.DISASTER);
            }
        } else if (Faults.single(List.of(fault)).stream().anyMatch(Faults::isDisaster)) {
            throw Usage.error(
                    spec, "the faults " + fault + " cannot be injected at the same time; separate them with a comma");
        }
    }

    private String command(Plan plan) {
        return command(runner, plan, runner.isSecure());
    }

    /** Returns the command line that repeats a run. */
    static String command(RunnerOptions runner, Plan plan, boolean secure) {
        return RepeatOptions.launcher() + " consistency run" + runner.command(secure) + " --workload " + plan.name()
                + ApiOption.text(plan.apis())
                + (plan.faults().isEmpty() ? "" : " --nemesis " + String.join(",", plan.faults())) + " --time "
                + plan.time().toMillis() + "ms --clients "
                + plan.clients() + " --rate " + plan.rate() + " --timeout "
                + plan.timeout().toMillis() + "ms --seed " + plan.seed();
    }
}
