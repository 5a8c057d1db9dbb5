package dev.parley.http.cli.run;

import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.cli.shared.child.PosixSignals;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.GivenOptions;
import dev.parley.http.cli.shared.terminal.HostName;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.node.config.Units;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley run}: reads and validates the options, and hands them to {@link RunLoop}. */
@Command(
        name = "run",
        description = "Runs a program with its configuration, and follows changes. The program gets variables such as"
                + " DB_POOL, or a file. A change with which it fails is rejected, which stops a roll-out, and the program"
                + " gets its former configuration back. Exits as the program does.")
public final class RunProgramCommand extends BaseCommand implements Callable<Integer> {
    @Option(
            names = "--profile",
            split = ",",
            converter = OneLine.class,
            paramLabel = "<profile>",
            description = "Active profiles, of which later ones win. Default: default")
    @Nullable
    List<String> profiles;

    @Option(
            names = "--client",
            converter = OneLine.class,
            paramLabel = "<name,label=value>",
            description = "Who reports, and the labels that stages select. Default: the host's name")
    String client = "";

    @Option(
            names = "--file",
            paramLabel = "<path>",
            description = "Writes this file instead of variables. It ends in " + FileForm.ENDINGS + " (nginx).")
    @Nullable
    Path file;

    @Option(
            names = "--check",
            paramLabel = "<command>",
            description =
                    "Must accept each configuration first. It gets the new variables, or the new file in PARLEY_FILE.")
    @Nullable
    String check;

    @Option(names = "--reload", paramLabel = "<command>", description = "Runs after a change, instead of a restart.")
    @Nullable
    String reload;

    @Option(
            names = "--signal",
            converter = OneLine.class,
            paramLabel = "<name>",
            description = "Sent after a change, instead of a restart, such as HUP. Needs --file.")
    @Nullable
    String signal;

    @Option(
            names = "--restart-on-removal",
            description = "Restarts instead of reloading when a name disappears from the configuration.")
    boolean restartOnRemoval;

    @Option(
            names = "--ready",
            paramLabel = "<command>",
            description = "Tried each second after a start or reload, until it succeeds. Repeated during a roll-out.")
    @Nullable
    String ready;

    @Option(
            names = "--ready-timeout",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The time limit for --ready, and for --check and --reload. Default: 60s")
    String readyTimeout = "60s";

    @Option(
            names = "--settle",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "Without --ready, how long the program must live after a start or reload. Default: 5s")
    String settle = "5s";

    @Option(
            names = "--splay",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The longest random wait before a restart. Default: 5s")
    String splay = "5s";

    @Option(
            names = "--stop-timeout",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The time between SIGTERM and SIGKILL. Default: 30s")
    String stopTimeout = "30s";

    @Option(
            names = "--cache",
            paramLabel = "<directory>",
            description = "Keeps the last stable configuration that worked, to start from when no node answers.")
    @Nullable
    Path cache;

    @Option(names = "--once", description = "Follows no changes.")
    boolean once;

    @Mixin
    final Endpoint endpoint = new Endpoint();

    @Parameters(index = "0", converter = OneLine.class, paramLabel = "<application>")
    String application = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "<program>",
            description = "With its arguments. Put -- before it.")
    List<String> program = List.of();

    @Override
    @SuppressWarnings("try") // The signal handlers only have to be installed while the loop runs.
    public Integer call() {
        GivenOptions.require(spec.commandLine().getParseResult());
        RunOptions options = options();
        var nodes = new ConfigNodes(terminal, endpoint.nodes(terminal));
        Set<String> received = ConcurrentHashMap.newKeySet();
        int exitCode;
        try (var loop = new RunLoop(options, terminal.environment(), nodes, this::log);
                var signals = new PosixSignals(PosixSignals.PASSED_ON, name -> {
                    received.add(name);
                    loop.signalReceived(name);
                })) {
            exitCode = loop.run();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
        for (String signal : received) {
            if (exitCode == PosixSignals.exitCodeOf(signal)) {
                return PosixSignals.dieOf(signal);
            }
        }
        return exitCode;
    }

    private void log(String line) {
        terminal.err().println("parley: " + line);
    }

    RunOptions options() {
        require(
                LayerNames.isApplication(application),
                "the application must be " + LayerNames.RULE + ", was " + application);
        require(reload == null || signal == null, "give either --reload or --signal");
        require(signal == null || file != null, "--signal needs --file, because a signal carries no values");
        require(
                !restartOnRemoval || reload != null || signal != null,
                "--restart-on-removal needs --reload or --signal, because every change restarts the program otherwise");
        require(
                cache == null || reload == null || file != null,
                "--cache with --reload needs --file, because the program otherwise reads its configuration itself");
        return new RunOptions(
                application,
                profiles(),
                client(),
                program,
                Optional.ofNullable(file).map(RunProgramCommand::file),
                Optional.ofNullable(check),
                Optional.ofNullable(reload),
                Optional.ofNullable(signal).map(RunProgramCommand::signal),
                restartOnRemoval,
                Optional.ofNullable(ready),
                timeLimit(),
                duration("--settle", settle),
                duration("--splay", splay),
                duration("--stop-timeout", stopTimeout),
                Optional.ofNullable(cache),
                once);
    }

    private List<String> profiles() {
        List<String> active = profiles == null ? List.of(LayerNames.DEFAULT) : profiles;
        require(
                !active.isEmpty() && active.size() <= LayerNames.PROFILES_MAX,
                "--profile takes 1 to " + LayerNames.PROFILES_MAX + " profiles");
        for (String profile : active) {
            require(LayerNames.isProfile(profile), "--profile must be " + LayerNames.RULE + ", was " + profile);
        }
        return List.copyOf(active);
    }

    /** Labels alone get the host's name before them, so that one command line serves all hosts of a zone. */
    private String client() {
        String first = client.split(",", 2)[0].strip();
        if (!client.isEmpty() && !first.contains("=")) {
            require(
                    ResourceNames.isName(first),
                    "--client must begin with a name of " + LayerNames.RULE + ", was " + client);
            return client;
        }
        String host = HostName.read().orElse("");
        require(ResourceNames.isName(host), "the host's name cannot serve as the client's; give one with --client");
        return client.isEmpty() ? host : host + "," + client;
    }

    private static Path file(Path file) {
        require(FileForm.of(file).isPresent(), "--file must end in " + FileForm.ENDINGS + ", was " + file);
        require(!Files.isDirectory(file), "--file must not be a directory, was " + file);
        FileFailure.requireDirectoryFor(file);
        return file;
    }

    private static String signal(String given) {
        String name = given.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        require(PosixSignals.number(name).isPresent(), "--signal must be a name such as HUP or USR1, was " + given);
        return name;
    }

    private Duration timeLimit() {
        Duration limit = duration("--ready-timeout", readyTimeout);
        require(limit.isPositive(), "--ready-timeout must be more than 0");
        return limit;
    }

    private static Duration duration(String option, String text) {
        Optional<Duration> duration = Units.duration(text);
        require(duration.isPresent(), option + " must be a whole number and a unit, such as 30s, was " + text);
        return duration.orElseThrow();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new CommandFailure(ExitCode.USAGE, message);
        }
    }
}
