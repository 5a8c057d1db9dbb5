package dev.parley.consistency.cli;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.history.MalformedHistoryException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of the suite. */
@Command(
        name = "parley consistency",
        description = "Tests a Parley cluster's consistency guarantees under injected faults, and checks"
                + " recorded histories.",
        mixinStandardHelpOptions = true,
        versionProvider = Main.ManifestVersion.class,
        subcommands = {
            ListCommand.class,
            RunCommand.class,
            CheckCommand.class,
            SuiteCommand.class,
            ConvictCommand.class,
            SoakCommand.class
        },
        footer = {
            "",
            "The exit code is 0 for valid, 1 for invalid, 2 for unknown, 64 for a usage error or"
                    + " unreadable input, and 70 for an error in the suite itself."
        })
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    private Main() {}

    /** Reads the version that the build wrote into the manifest of the jar. */
    static final class ManifestVersion implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"parley consistency " + (version == null ? "development" : version)};
        }
    }

    public static void main(String[] arguments) {
        CommandLine line = commandLine();
        int exitCode = execute(line, arguments);
        line.getOut().flush();
        // Only this tells that the disk behind standard output is full.
        if (System.out.checkError()) {
            System.err.println("The output could not be written.");
            exitCode = exitCode == 0 ? Exit.FAULT : exitCode;
        }
        System.exit(exitCode);
    }

    /** Executes a command. An error of the JVM gets an exit code of its own, because Java itself would end with 1, which means an invalid history. */
    static int execute(CommandLine line, String... arguments) {
        try {
            return line.execute(arguments);
        } catch (OutOfMemoryError tooLarge) {
            line.getErr().println("unknown: the heap is too small; increase it with PARLEY_JAVA_OPTIONS=-Xmx…");
            return Exit.UNKNOWN;
        } catch (Error broken) {
            line.getErr().println("The suite failed: " + broken);
            broken.printStackTrace(line.getErr());
            return Exit.FAULT;
        }
    }

    /** Returns the commands, ready to execute. Executing one returns its exit code. */
    public static CommandLine commandLine() {
        CommandLine line = new CommandLine(new Main());
        line.setExpandAtFiles(false);
        line.registerConverter(Duration.class, new DurationText());
        line.registerConverter(Api.class, ApiOption::named);
        line.setExecutionStrategy(Main::refuseFalseHelp);
        line.setExitCodeExceptionMapper(Main::exitCode);
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (failure instanceof MalformedHistoryException) {
                command.getErr().println(failure.getMessage());
            } else if (failure instanceof ClusterException) {
                command.getErr().println("unknown: " + failure.getMessage());
            } else {
                command.getErr().println("The suite failed: " + failure);
                failure.printStackTrace(command.getErr());
            }
            return exitCode(failure);
        });
        line.setParameterExceptionHandler((wrong, arguments) -> {
            CommandLine command = wrong.getCommandLine();
            command.getErr().println(wrong.getMessage());
            command.getErr().println("Try: " + command.getCommandSpec().qualifiedName() + " --help");
            return Exit.USAGE;
        });
        return line;
    }

    /** picocli reads {@code -h} out of a word such as {@code -history}, and would report success without having run the command. */
    private static int refuseFalseHelp(ParseResult parsed) {
        List<String> unknown = parsed.originalArgs().stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.matches("-[hV]+[^hV=].*") && !word.equals("-help"))
                .toList();
        if (!unknown.isEmpty()) {
            throw new UnmatchedArgumentException(parsed.asCommandLineList().getLast(), unknown);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int exitCode(Throwable failure) {
        if (failure instanceof ClusterException) {
            return Exit.UNKNOWN;
        }
        return failure instanceof MalformedHistoryException || failure instanceof ParameterException
                ? Exit.USAGE
                : Exit.FAULT;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing; known: "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
