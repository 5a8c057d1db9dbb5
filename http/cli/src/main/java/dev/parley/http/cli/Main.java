package dev.parley.http.cli;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.http.cli.kv.PlainKvCommand;
import dev.parley.http.cli.node.DevCommand;
import dev.parley.http.cli.node.NodeCommand;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StartWords;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.NameService;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Where the program begins. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        NameService.keepLastAnswers();
        // System.out keeps to itself that a disk is full.
        var out = new StandardOutput(new FileOutputStream(FileDescriptor.out), StreamKind.of(1));
        var terminal = Terminal.of(
                System.in,
                StreamKind.of(0),
                out,
                System.err,
                StreamKind.of(2),
                StartWords.environment(System.getenv()));
        Optional<List<String>> typed = StartWords.arguments(arguments);
        if (typed.isEmpty()) {
            terminal.err()
                    .println("parley: an argument is not valid UTF-8, so the command was not run; pass"
                            + " binary values on standard input");
            System.exit(ExitCode.USAGE);
        }
        int exitCode = run(typed.orElseThrow(), terminal);
        terminal.err().flush();
        System.exit(exitCode);
    }

    /** Runs one command line and returns its exit code. */
    public static int run(List<String> words, Terminal terminal) {
        Optional<Runnable> plain = plain(words, terminal);
        if (plain.isEmpty()) {
            return CommandTree.of(terminal, words).run(words.toArray(String[]::new));
        }
        try {
            plain.get().run();
            return CommandExit.ended(terminal, ExitCode.OK);
        } catch (RuntimeException failure) {
            return CommandExit.ended(terminal, CommandExit.failed(terminal, failure, false));
        }
    }

    /**
     * Parses the commands whose start time matters most without picocli. The JVM keeps no class of picocli in its cache, because they are
     * compiled for Java 5, so loading them would take a third of the time until a node is ready.
     *
     * @return empty when the words are of another command, or leave a question that {@link CommandTree} has to answer
     */
    private static Optional<Runnable> plain(List<String> words, Terminal terminal) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "dev" -> DevCommand.plain(rest, terminal).map(Main::preloading);
            case "node" -> NodeCommand.plain(rest, terminal).map(Main::preloading);
            case "kv" -> PlainKvCommand.of(rest, terminal);
            default -> Optional.empty();
        };
    }

    private static Runnable preloading(Runnable node) {
        return () -> {
            JvmSettings.preload();
            node.run();
        };
    }

    /** All commands, ready to execute with the streams and the environment of this process; they answer with the exit code. */
    public static CommandLine commandLine() {
        var out = new StandardOutput(System.out, StreamKind.OTHER);
        return new CommandTree(Terminal.of(System.in, StreamKind.OTHER, out, System.err, System.getenv())).line();
    }
}
