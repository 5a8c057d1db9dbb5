package dev.parley.http.cli;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.StandardOutput;
import dev.parley.http.cli.console.StartWords;
import dev.parley.http.cli.console.StreamKind;
import dev.parley.http.cli.console.Terminal;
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
                    .println(
                            "parley: an argument is not text in UTF-8, so nothing was done; give a value of other bytes"
                                    + " by standard input");
            System.exit(ExitCode.USAGE);
        }
        List<String> words = typed.orElseThrow();
        int exitCode = plainNode(words, terminal)
                .map(node -> run(node, terminal))
                .orElseGet(() -> CommandTree.of(terminal, words).run(words.toArray(String[]::new)));
        terminal.err().flush();
        System.exit(exitCode);
    }

    /**
     * A command that runs a node, read without picocli. The JVM keeps no class of picocli in its cache, because they are compiled for
     * Java 5, so loading them would take a third of the time until a node is ready.
     *
     * @return empty when the words are of another command, or leave a question that {@link CommandTree} has to answer
     */
    private static Optional<Runnable> plainNode(List<String> words, Terminal terminal) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        List<String> flags = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "dev" -> DevCommand.plain(flags, terminal);
            case "node" -> NodeCommand.plain(flags, terminal);
            default -> Optional.empty();
        };
    }

    private static int run(Runnable node, Terminal terminal) {
        JvmSettings.preload();
        try {
            node.run();
            return CommandTree.ended(terminal, ExitCode.OK);
        } catch (RuntimeException failure) {
            return CommandTree.ended(terminal, new CommandTree(terminal).failed(failure, false));
        }
    }

    /** All commands, ready to execute with the streams and the environment of this process; they answer with the exit code. */
    public static CommandLine commandLine() {
        var out = new StandardOutput(System.out, StreamKind.OTHER);
        return new CommandTree(Terminal.of(System.in, StreamKind.OTHER, out, System.err, System.getenv())).line();
    }
}
