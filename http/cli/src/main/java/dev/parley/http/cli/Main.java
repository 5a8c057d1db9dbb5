package dev.parley.http.cli;

import dev.parley.http.cli.kv.PlainKvCommand;
import dev.parley.http.cli.shared.client.WarmUp;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StartWords;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.network.NameService;
import dev.parley.store.turns.Turns;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Where the program begins. */
public final class Main {
    /** A node must configure Java's networking and logging before their first use. */
    private static final List<String> STARTS_NODES = List.of("dev", "node", "cluster", "train");

    private Main() {}

    public static void main(String[] arguments) {
        NameService.configure();
        if (arguments.length > 0 && STARTS_NODES.contains(arguments[0])) {
            NameService.retryUnknownNamesSoon();
            Turns.reserveCarrier();
        }
        // Otherwise picocli searches the jar for Groovy.
        System.setProperty("picocli.disable.closures", "true");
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
        String command = words.isEmpty() ? "" : words.getFirst();
        Optional<Runnable> plain =
                command.equals("kv") ? PlainKvCommand.of(words.subList(1, words.size()), terminal) : Optional.empty();
        if (plain.isEmpty()) {
            if (!STARTS_NODES.contains(command)) {
                WarmUp.start();
            }
            return CommandTree.of(terminal, words).run(words.toArray(String[]::new));
        }
        try {
            plain.get().run();
            return CommandExit.ended(terminal, ExitCode.OK);
        } catch (RuntimeException failure) {
            return CommandExit.ended(terminal, CommandExit.failed(terminal, failure, false));
        }
    }

    /** All commands, ready to execute with the streams and the environment of this process; they answer with the exit code. */
    public static CommandLine commandLine() {
        var out = new StandardOutput(System.out, StreamKind.OTHER);
        return new CommandTree(Terminal.of(System.in, StreamKind.OTHER, out, System.err, System.getenv())).line();
    }
}
