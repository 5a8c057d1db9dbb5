package dev.parley.consistency.cli;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.run.Load;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Suite;
import dev.parley.consistency.run.SuiteFiles;
import dev.parley.consistency.run.SuiteFiles.Terms;
import dev.parley.consistency.run.SuiteRow;
import dev.parley.consistency.run.SuiteRun;
import dev.parley.consistency.workload.Workloads;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "suite", description = "Runs every workload with injected faults.", mixinStandardHelpOptions = true)
final class SuiteCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Load LOAD = new Load(9, 120);
    private static final Duration QUICK = Duration.ofSeconds(15);
    private static final Duration FULL = Duration.ofSeconds(60);

    @Spec
    private CommandSpec spec;

    @Mixin
    private RunnerOptions runner;

    @Mixin
    private OutputOptions output;

    @Mixin
    private SeedOption seed;

    @ArgGroup(multiplicity = "1")
    private Extent extent;

    private static final class Extent {
        @Option(names = "--quick", description = "Run each workload once, with one fault. This takes a few minutes.")
        private boolean quick;

        @Option(
                names = "--full",
                description = "Run each workload with each of seven groups of faults. This takes more than an hour.")
        private boolean full;
    }

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description = "How long to run the workload in each run. Default: 15s with --quick, 60s with --full.")
    private Duration time;

    @Mixin
    private ApiOption api;

    @Option(names = "--workload", split = ",", paramLabel = "NAME", description = "Run only these workloads.")
    private List<String> workloads = List.of();

    @Option(
            names = "--group",
            split = ",",
            paramLabel = "GROUP",
            description =
                    "With --full, run only these groups: process, network, clock, disk, stall, membership, voters,"
                            + " secure, short-pauses, slow-zookeeper, workers, old-copy, lost-majority.")
    private List<String> groups = List.of();

    @Option(
            names = "--resume",
            paramLabel = "DIRECTORY",
            description = "Resume the suite in this directory with its original seed and time, skipping the"
                    + " runs that already have a result.")
    private Path resume;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of runs to execute in parallel, each on its own cluster. Default: ${DEFAULT-VALUE}.")
    private int jobs;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        if (!runner.endpoints().isEmpty()) {
            throw Usage.error(
                    spec,
                    "the suite starts its own clusters; to test a running cluster, use parley consistency run"
                            + " --endpoints");
        }
        if (jobs < 1) {
            throw Usage.error(spec, "--jobs must be at least 1");
        }
        // Beside a correct name, a mistyped one would leave runs out of a suite that then counts as valid.
        Usage.known(spec, "workload", workloads, Workloads.all().keySet());
        Usage.known(spec, "group", groups, SuiteRun.groups(Workloads.all().keySet()));
        runner.checkApis(spec, api.chosen());
        HostCheck host = Usage.check(spec, () -> runner.prepare(List.of(), out));
        List<SuiteRun> all = all();
        List<SuiteRun> chosen = chosen(all);
        List<SuiteRun> possible = possible(chosen, host);
        if (possible.isEmpty()) {
            return Exit.UNKNOWN;
        }
        runner.warnOfOutdatedImage(spec.commandLine().getErr());
        SuiteFiles files = new SuiteFiles(resume == null ? output.directory("suite") : resume);
        Terms terms = terms(files);
        Suite suite = new Suite(
                (directory, faults, secure) -> runner.open(directory, faults, secure || runner.isSecure()),
                run -> plan(run, terms),
                (run, plan) -> RunCommand.command(runner, plan, run.isSecure() || runner.isSecure()),
                runner.jar(),
                files);
        List<SuiteRow> rows = run(suite, all, possible);
        long valid = rows.stream().filter(row -> row.answer() == Validity.VALID).count();
        out.println(valid + " of " + rows.size() + " runs valid, seed " + terms.seed() + ", "
                + files.directory().resolve("summary.md"));
        out.flush();
        // A release relies on the full suite, which therefore must not pass with runs missing.
        Validity atBest = extent.full && possible.size() < chosen.size() ? Validity.UNKNOWN : Validity.VALID;
        return Exit.of(rows.stream().map(SuiteRow::answer).reduce(atBest, Validity::and));
    }

    /** Returns the runs that this machine supports, and tells the user why the others are skipped. */
    private List<SuiteRun> possible(List<SuiteRun> runs, HostCheck host) {
        List<SuiteRun> possible = new ArrayList<>();
        Map<String, Integer> skipped = new LinkedHashMap<>();
        for (SuiteRun run : runs) {
            host.obstacle(run.workload(), run.faults())
                    .ifPresentOrElse(obstacle -> skipped.merge(obstacle, 1, Integer::sum), () -> possible.add(run));
        }
        PrintWriter err = spec.commandLine().getErr();
        skipped.forEach((obstacle, count) ->
                err.println("Skipping " + count + (count == 1 ? " run" : " runs") + ", because " + obstacle + "."));
        err.flush();
        return possible;
    }

    private List<SuiteRow> run(Suite suite, List<SuiteRun> all, List<SuiteRun> chosen) throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (var progress = new SuiteProgress(out, err, chosen, jobs, SuiteProgress.isTerminal(System.getenv()))) {
            return suite.run(all, chosen, jobs, progress::ended);
        }
    }

    /** Returns the terms of the command line, or those of the suite that is resumed. */
    private static Plan plan(SuiteRun run, Terms terms) {
        Load load = LOAD.adaptedTo(run.workload(), run.faults());
        return new Plan(run.workload(), run.faults(), terms.each(), load.clients(), load.rate(), terms.seed(), TIMEOUT)
                .by(run.apis());
    }

    private Terms terms(SuiteFiles files) {
        Duration each = time != null ? time : extent.quick ? QUICK : FULL;
        Terms kept = files.terms(new Terms(extent.full, each, seed.seed()));
        if (kept.full() != extent.full || time != null && !kept.each().equals(time) || !seed.allows(kept.seed())) {
            throw Usage.error(spec, files.directory() + " was started with different options: " + kept.text());
        }
        return kept;
    }

    private List<SuiteRun> all() {
        Set<String> known = Workloads.all().keySet();
        List<SuiteRun> all = extent.full
                ? SuiteRun.full(known)
                : runner.usesProcesses() ? SuiteRun.quickWithoutNetwork(known) : SuiteRun.quick(known);
        return api.isGiven() ? SuiteRun.by(api.chosen(), all) : all;
    }

    private List<SuiteRun> chosen(List<SuiteRun> all) {
        List<SuiteRun> chosen = all.stream()
                .filter(run -> workloads.isEmpty() || workloads.contains(run.workload()))
                .filter(run -> runner.hasEmbeddedEnsembleInContainers()
                        || !(run.changesVoters() || run.isDisaster() || run.isSecure()))
                .filter(run -> !runner.hasNonVoters() || !(run.changesVoters() || run.isDisaster()))
                .filter(run -> groups.isEmpty() || groups.contains(run.group()))
                .filter(run ->
                        !runner.usesProcesses() || extent.quick || run.group().equals("process"))
                .toList();
        if (chosen.isEmpty()) {
            throw Usage.error(spec, "no run matches the selected workloads and groups");
        }
        return chosen;
    }
}
