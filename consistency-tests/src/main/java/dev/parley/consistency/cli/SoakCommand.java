package dev.parley.consistency.cli;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.maintenance.MaintenanceRun;
import dev.parley.consistency.scenario.Soak;
import dev.parley.consistency.scenario.Soaks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "soak",
        description = "Runs soak tests, which repeat severe failures while clients write. Those that require Docker"
                + " say so in --list; all others use local processes.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "After each round, every node must have every acknowledged write exactly once. Running all"
                    + " soak tests takes more than an hour.",
            "Exits with 0 if every round passed, with 1 if a guarantee was violated, and with 2"
                    + " if a soak test was inconclusive."
        })
final class SoakCommand implements Callable<Integer> {
    private static final String HEAD =
            "| soak | verdict | rounds | acknowledged | refused | in doubt | ready again, median (longest) | seconds |"
                    + " remark |\n"
                    + "| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | --- |\n";

    @Spec
    private CommandSpec spec;

    @Mixin
    private BuildOptions builds;

    @Mixin
    private OutputOptions output;

    @Mixin
    private SeedOption seed;

    @Option(names = "--list", description = "List the soak tests and exit.")
    private boolean list;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description = "Run only these soak tests. Default: all.")
    private List<String> names = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of rounds per soak test. Default: 5 to 50, as shown by --list.")
    private Integer rounds;

    @Option(
            names = "--actions",
            split = ",",
            paramLabel = "NAME",
            description = "What the soak test maintenance performs: restarts, neighbours, pairs, or actions by name."
                    + " Default: restarts and neighbours.")
    private List<String> actions = List.of();

    @Option(
            names = "--upgrade-from",
            paramLabel = "FILE",
            description = "The jar of a former release. The soak test large-effects, and a third of the seeds of"
                    + " procedures, then begin with that release and upgrade the cluster. Default: no upgrade.")
    private Optional<Path> formerJar = Optional.empty();

    @Option(names = "--out", paramLabel = "FILE.md", description = "Write the table of results to this file as well.")
    private Path out;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter screen = spec.commandLine().getOut();
        if (list) {
            Soaks.all()
                    .forEach(soak ->
                            screen.printf("%-24s %3d rounds  %s%n", soak.name(), soak.rounds(), soak.summary()));
            screen.flush();
            return Exit.VALID;
        }
        Usage.known(spec, "soak", names, Soaks.all().stream().map(Soak::name).toList());
        Usage.known(spec, "action", actions, MaintenanceRun.choices());
        if (!actions.isEmpty() && !names.contains(MaintenanceRun.NAME)) {
            throw Usage.error(spec, "--actions requires --only " + MaintenanceRun.NAME);
        }
        Usage.check(spec, () -> new MaintenanceRun(actions, line -> {}));
        if (formerJar.isPresent() && !names.isEmpty() && names.stream().noneMatch(Soaks.UPGRADING::contains)) {
            throw Usage.error(
                    spec, "--upgrade-from applies only to the soak tests " + String.join(" and ", Soaks.UPGRADING));
        }
        if (formerJar.isPresent() && !Files.isRegularFile(formerJar.get())) {
            throw Usage.error(spec, "the jar " + formerJar.get() + " of --upgrade-from does not exist");
        }
        if (rounds != null && rounds < 1) {
            throw Usage.error(spec, "--rounds must be at least 1");
        }
        NodeBuild build = Usage.check(spec, () -> builds.processes(""));
        long chosen = seed.seed();
        Path directory = output.directory("soak");
        List<Soak.Result> results = new ArrayList<>();
        for (Soak soak : Soaks.all(actions, formerJar)) {
            if (names.isEmpty() || names.contains(soak.name())) {
                int times = rounds == null ? soak.rounds() : rounds;
                results.add(soak.run(build, directory.resolve(soak.name()), times, Soak.RATE, chosen, line -> {
                    screen.println(line);
                    screen.flush();
                }));
                screen.print(row(results.getLast()));
                screen.flush();
                write(table(results, chosen));
            }
        }
        screen.println();
        screen.print(table(results, chosen));
        screen.flush();
        return Exit.of(results.stream().map(Soak.Result::answer).reduce(Validity.VALID, Validity::and));
    }

    private void write(String table) {
        if (out == null) {
            return;
        }
        try {
            Files.writeString(out, table);
        } catch (IOException notWritten) {
            throw new UncheckedIOException(notWritten);
        }
    }

    private static String table(List<Soak.Result> results, long seed) {
        return results.stream().map(SoakCommand::row).collect(Collectors.joining("", HEAD, "\nSeed " + seed + ".\n"));
    }

    private static String row(Soak.Result result) {
        List<Long> ready = result.readyAfterMillis().stream().sorted().toList();
        String again = ready.isEmpty()
                ? "-"
                : String.format("%.1f s (%.1f s)", ready.get(ready.size() / 2) / 1000.0, ready.getLast() / 1000.0);
        return "| `" + result.name() + "` | " + result.answer() + " | " + result.shown() + " of " + result.rounds()
                + " | " + result.acknowledged() + " (" + result.replayed() + " by replay) | " + result.refused() + " | "
                + result.inDoubt() + " | " + again + " | " + result.seconds() + " | "
                + result.remark().replace('|', '/') + " |\n";
    }
}
