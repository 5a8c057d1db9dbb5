package dev.parley.http.cli.training;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.List;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;

/**
 * Runs typical commands against the node that {@link TrainCommand} provides, so that the JVM's cache for commands holds the classes of
 * requests, TLS, JSON and listings. The JVM loads the whole cache at every start, which is why commands do not share the cache of nodes.
 */
@Command(name = "train-client", hidden = true, description = "Runs typical commands against the node of parley train.")
public final class TrainClientCommand extends BaseCommand implements Runnable {
    /** Marks the environment that {@link TrainCommand} has prepared. */
    static final String TRAINING = "PARLEY_TRAINING";

    private static final List<String> COMMANDS = List.of(
            "kv put train/a 1",
            "kv get train/a",
            "kv put train/b 2 --ttl 1h --json",
            "kv ls train/ --output table",
            "kv del train/a",
            "config set train/pool 50",
            "config get train/pool",
            "config list train/",
            "status");

    private final ToIntFunction<List<String>> commandLine;

    /** @param commandLine runs a command and returns its exit code */
    public TrainClientCommand(ToIntFunction<List<String>> commandLine) {
        this.commandLine = commandLine;
    }

    @Override
    public void run() {
        if (!terminal.environment().containsKey(TRAINING)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "train-client writes to its node, so only parley train may run it");
        }
        for (String command : COMMANDS) {
            if (commandLine.applyAsInt(List.of(command.split(" "))) != ExitCode.OK) {
                throw new CommandFailure(ExitCode.FAILED, "the training run failed at the command: parley " + command);
            }
        }
    }
}
