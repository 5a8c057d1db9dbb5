package dev.parley.consistency.cli;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.scenario.Variant;
import dev.parley.consistency.scenario.Variants;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "convict",
        description = "Tests the suite itself: deliberately faulty builds of Parley must fail, and the correct build"
                + " must pass.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Exits with 0 if every run of a faulty build was invalid and every run of the correct build"
                    + " was valid,",
            "with 2 if the only exceptions were inconclusive runs, and with 1 otherwise."
        })
final class ConvictCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private BuildOptions builds;

    @Mixin
    private OutputOptions output;

    @Option(names = "--list", description = "List the faulty builds and exit.")
    private boolean list;

    @Option(
            names = "--variant",
            split = ",",
            paramLabel = "NAME",
            description = "Run only these faulty builds. Default: all.")
    private List<String> names = List.of();

    @Option(names = "--quick", description = "Run only a selection of the faulty builds.")
    private boolean quick;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of runs per build. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--runner",
            paramLabel = "RUNNER",
            defaultValue = "process",
            description = "How to run the nodes: process (local processes) or docker (containers, except in runs that"
                    + " need a proxy in front of ZooKeeper). Default: ${DEFAULT-VALUE}.")
    private String runner;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of runs to execute in parallel. Allow one core for every two runs. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int jobs;

    /** One run of the wrong build of a variant, or of the right build in the same scenario. */
    private record Run(Variant variant, boolean wrong, int number) {
        Validity expected() {
            return wrong ? Validity.INVALID : Validity.VALID;
        }
    }

    private record Result(Run run, Validity answer) {
        boolean isExpected() {
            return answer == run.expected();
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        if (list) {
            Variants.all()
                    .forEach(variant -> out.printf(
                            "%-21s %-22s %s%n",
                            variant.name(), variant.scenario().name(), variant.mistake()));
            out.flush();
            return Exit.VALID;
        }
        if (!Set.of("process", "docker").contains(runner) || runs < 1 || jobs < 1) {
            throw Usage.error(spec, "--runner must be process or docker, and --runs and --jobs must be at least 1");
        }
        Usage.known(
                spec,
                "variant",
                names,
                Variants.all().stream().map(Variant::name).toList());
        List<Variant> variants = Variants.all().stream()
                .filter(variant -> names.isEmpty() || names.contains(variant.name()))
                .filter(variant -> !quick || variant.quick())
                .toList();
        List<Result> results = run(variants, output.directory("convict"), out);
        table(variants, results, out);
        if (results.stream().allMatch(Result::isExpected)) {
            return Exit.VALID;
        }
        return results.stream().allMatch(result -> result.isExpected() || result.answer() == Validity.UNKNOWN)
                ? Exit.UNKNOWN
                : Exit.INVALID;
    }

    private List<Result> run(List<Variant> variants, Path directory, PrintWriter out) throws InterruptedException {
        List<Callable<Result>> all = new ArrayList<>();
        for (int number = 1; number <= runs; number++) {
            for (Variant variant : variants) {
                for (boolean wrong : List.of(true, false)) {
                    NodeBuild build = Usage.check(spec, () -> builds.processes(wrong ? variant.name() : ""));
                    Run run = new Run(variant, wrong, number);
                    all.add(() -> run(run, build, directory, out));
                }
            }
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
            List<Result> results = new ArrayList<>();
            for (Future<Result> result : threads.invokeAll(all)) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException ofTheSuite) {
            throw new IllegalStateException(ofTheSuite.getCause());
        }
    }

    private Result run(Run run, NodeBuild build, Path directory, PrintWriter out) throws InterruptedException {
        Variant variant = run.variant();
        Path own = directory
                .resolve(variant.name() + (run.wrong() ? "" : "-right"))
                .resolve("run-" + run.number());
        long begun = System.nanoTime();
        Validity answer = Validity.UNKNOWN;
        String remark;
        try {
            String command = RepeatOptions.launcher() + " consistency convict --variant " + variant.name()
                    + " --runner " + runner + builds.command();
            RunOutcome outcome = new Runner(own, command)
                    .run(
                            variant.scenario(),
                            new TestBed(build, own.resolve("nodes"), runner.equals("docker")),
                            new SeedOption().seed());
            answer = outcome.verdict().answer();
            remark = outcome.remark();
        } catch (ClusterException unusable) {
            remark = String.valueOf(unusable.getMessage());
        }
        long seconds = (System.nanoTime() - begun) / 1_000_000_000;
        out.printf(
                "%-21s %-22s %s build: %-7s %3d s  %s%n",
                variant.name(), variant.scenario().name(), run.wrong() ? "wrong" : "right", answer, seconds, remark);
        out.flush();
        return new Result(run, answer);
    }

    private void table(List<Variant> variants, List<Result> results, PrintWriter out) {
        out.printf("%n%-21s %-22s %-20s %-20s%n", "variant", "run", "wrong build", "right build");
        long told = 0;
        for (Variant variant : variants) {
            long invalid = expected(results, variant, true);
            long valid = expected(results, variant, false);
            boolean all = invalid == runs && valid == runs;
            told += all ? 1 : 0;
            out.printf(
                    "%-21s %-22s %-20s %-20s %s%n",
                    variant.name(),
                    variant.scenario().name(),
                    "invalid " + invalid + " of " + runs,
                    "valid " + valid + " of " + runs,
                    all ? "" : "  <- must be all");
        }
        out.printf("%d of %d variants were distinguished from the correct build in every run%n", told, variants.size());
        out.flush();
    }

    private static long expected(List<Result> results, Variant variant, boolean wrong) {
        return results.stream()
                .filter(result ->
                        result.run().variant() == variant && result.run().wrong() == wrong)
                .filter(Result::isExpected)
                .count();
    }
}
