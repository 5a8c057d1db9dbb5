package dev.parley.http.cli.run;

import dev.parley.coordination.config.layer.LayerNames;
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
        description = "Runs a program with its configuration, and restarts or reloads it after changes. The program"
                + " receives the configuration as environment variables, such as DB_POOL, or as a file. If the"
                + " program fails after a change, the command reverts to the previous configuration and rejects"
                + " the change, which stops a roll-out. Exits with the program's exit code.")
public final class RunProgramCommand extends BaseCommand implements Callable<Integer> {
    @Option(
            names = "--env",
            split = ",",
            converter = OneLine.class,
            paramLabel = "<environment>",
            description =
                    "The active environments, separated by commas. Later environments override earlier ones. Default: default")
    @Nullable
    List<String> profiles;

    @Option(
            names = "--instance",
            converter = OneLine.class,
            paramLabel = "<name,label=value>",
            description = "The unique name of this instance, and the labels by which roll-out stages select it."
                    + " Default: the host name.")
    String client = "";

    @Option(
            names = "--file",
            paramLabel = "<path>",
            description = "Write the configuration to this file instead of environment variables. The extension"
                    + " selects the format: " + FileForm.ENDINGS + " (nginx).")
    @Nullable
    Path file;

    @Option(
            names = "--check",
            paramLabel = "<command>",
            description = "Validate each configuration with this shell command before using it. The command"
                    + " receives the new variables, or the path of the new file in PARLEY_FILE.")
    @Nullable
    String check;

    @Option(
            names = "--reload",
            paramLabel = "<command|url>",
            description = "After a change, run this shell command or send a POST request to this URL, instead of"
                    + " restarting the program.")
    @Nullable
    String reload;

    @Option(
            names = "--signal",
            converter = OneLine.class,
            paramLabel = "<name>",
            description = "After a change, send this signal, such as HUP, instead of restarting the program. Requires"
                    + " --file.")
    @Nullable
    String signal;

    @Option(
            names = "--restart-on-removal",
            description =
                    "Restart the program instead of reloading it when an entry is deleted from its configuration.")
    boolean restartOnRemoval;

    @Option(
            names = "--ready",
            paramLabel = "<command|url>",
            description = "Check whether the program is ready with this shell command, or with a GET request to this"
                    + " URL. The check runs every second after a start or reload until it succeeds, and is repeated"
                    + " during a roll-out.")
    @Nullable
    String ready;

    @Option(
            names = "--ready-timeout",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The timeout for --ready, --check and --reload. Default: 60s.")
    String readyTimeout = "60s";

    @Option(
            names = "--settle",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "Without --ready, consider the program ready once it has kept running this long after a"
                    + " start or reload. Also see --max-restarting. Default: 5s.")
    String settle = "5s";

    @Option(
            names = "--splay",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The maximum random delay before a restart, so that instances do not all restart at once."
                    + " Default: 5s.")
    String splay = "5s";

    @Option(
            names = "--max-restarting",
            paramLabel = "<count>",
            description = "Let at most this many instances with the same service and environments restart at once"
                    + " after a change. An instance counts until its program has been ready for --settle."
                    + " Default: no limit.")
    @Nullable
    Integer maxRestarting;

    @Option(
            names = "--stop-timeout",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "How long the program has to stop after SIGTERM before it is killed. Default: 30s.")
    String stopTimeout = "30s";

    @Option(
            names = "--cache",
            paramLabel = "<directory>",
            description = "Cache the last stable configuration in this directory, so that the program can start while"
                    + " the cluster is unreachable.")
    @Nullable
    Path cache;

    @Option(
            names = "--wait",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "If nothing is cached, keep trying to reach the cluster for this long at the start, before"
                    + " exiting with 69. Default: 5s.")
    String wait = "5s";

    @Option(
            names = "--once",
            description = "Read the configuration once, and ignore later changes. Without --instance and --ready, the"
                    + " program gets the stable values and takes no part in roll-outs.")
    boolean once;

    @Mixin
    final Endpoint endpoint = new Endpoint();

    @Parameters(
            index = "0",
            converter = OneLine.class,
            paramLabel = "<service>",
            description = "The service whose configuration the program receives.")
    String application = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "<program>",
            description = "The program to run, and its arguments. Put -- before the program's name.")
    List<String> program = List.of();

    @Override
    @SuppressWarnings("try") // The signal handlers only have to be installed while the loop runs.
    public Integer call() {
        GivenOptions.require(spec.commandLine().getParseResult());
        RunOptions options = options();
        endpoint.installTls(terminal);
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
                "the service name must be " + LayerNames.RULE + ", but was " + application);
        require(reload == null || signal == null, "--reload and --signal cannot be combined");
        require(
                signal == null || file != null,
                "--signal requires --file, because a running program cannot receive new environment variables");
        require(
                !restartOnRemoval || reload != null || signal != null,
                "--restart-on-removal requires --reload or --signal; without them, every change already"
                        + " restarts the program");
        require(
                cache == null || reload == null || file != null,
                "--cache with --reload requires --file, because the program otherwise reads its"
                        + " configuration directly from Parley");
        require(
                maxRestarting == null || (maxRestarting >= 1 && maxRestarting <= TurnPolicy.PERMITS),
                "--max-restarting must be from 1 to " + TurnPolicy.PERMITS + ", but was " + maxRestarting);
        require(
                maxRestarting == null || (!once && (restartOnRemoval || (reload == null && signal == null))),
                "--max-restarting has no effect, because no change restarts the program with "
                        + (once ? "--once" : "--reload or --signal, unless you add --restart-on-removal"));
        return new RunOptions(
                application,
                profiles(),
                client(),
                program,
                Optional.ofNullable(file).map(RunProgramCommand::file),
                Optional.ofNullable(check),
                Optional.ofNullable(reload).map(value -> commandOrUrl("--reload", value)),
                Optional.ofNullable(signal).map(RunProgramCommand::signal),
                restartOnRemoval,
                Optional.ofNullable(ready).map(value -> commandOrUrl("--ready", value)),
                timeLimit(),
                duration("--settle", settle),
                duration("--splay", splay),
                Optional.ofNullable(maxRestarting),
                duration("--stop-timeout", stopTimeout),
                Optional.ofNullable(cache),
                duration("--wait", wait),
                once,
                once && client.isEmpty() && ready == null);
    }

    private List<String> profiles() {
        List<String> active = profiles == null ? List.of(LayerNames.DEFAULT) : profiles;
        require(
                !active.isEmpty() && active.size() <= LayerNames.PROFILES_MAX,
                "--env takes 1 to " + LayerNames.PROFILES_MAX + " environments");
        for (String profile : active) {
            require(LayerNames.isProfile(profile), "--env must be " + LayerNames.RULE + ", but was " + profile);
        }
        return List.copyOf(active);
    }

    /** Labels alone get the host's name before them, so that one command line serves all hosts of a zone. */
    private String client() {
        String first = client.split(",", 2)[0].strip();
        if (!client.isEmpty() && !first.contains("=")) {
            require(
                    ResourceNames.isName(first),
                    "--instance must begin with a name of " + LayerNames.RULE + ", but was " + client);
            return client;
        }
        String host = HostName.read().orElse("");
        require(
                ResourceNames.isName(host),
                "the host name is not a valid instance name; specify a name with --instance");
        return client.isEmpty() ? host : host + "," + client;
    }

    private static Path file(Path file) {
        require(FileForm.of(file).isPresent(), "--file must end in " + FileForm.ENDINGS + ", but was " + file);
        require(!Files.isDirectory(file), "--file must not be a directory, but was " + file);
        FileFailure.requireDirectoryFor(file);
        return file;
    }

    /** The message does not quote the URL, which may contain a password. */
    private static String commandOrUrl(String option, String value) {
        require(
                !ProgramUrl.isUrl(value) || ProgramUrl.parse(value).isPresent(),
                option
                        + " must be a command, or a URL such as http://127.0.0.1:8080/health without a user name, spaces or variables");
        return value;
    }

    private static String signal(String given) {
        String name = given.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        require(PosixSignals.number(name).isPresent(), "--signal must be a name such as HUP or USR1, but was " + given);
        return name;
    }

    private Duration timeLimit() {
        Duration limit = duration("--ready-timeout", readyTimeout);
        require(limit.isPositive(), "--ready-timeout must be greater than 0");
        return limit;
    }

    private static Duration duration(String option, String text) {
        Optional<Duration> duration = Units.duration(text);
        require(duration.isPresent(), option + " must be a whole number with a unit, such as 30s, but was " + text);
        return duration.orElseThrow();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new CommandFailure(ExitCode.USAGE, message);
        }
    }
}
