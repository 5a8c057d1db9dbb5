package dev.parley.http.cli.training;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            "config set train/prod/pool 50",
            "config get train/prod/pool",
            "config list train/",
            "config history train/",
            "config explain train --env prod",
            "lease grant 1m",
            "locks list",
            "user list",
            "members list",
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
        COMMANDS.forEach(command -> run(List.of(command.split(" "))));
        try {
            Path directory = Files.createTempDirectory("parley-training");
            Path file = Files.writeString(directory.resolve("train-prod.yml"), "pool: 20\ndb: {url: a, tls: true}\n");
            try {
                run(List.of("config", "plan", "--to", "train/prod/", file.toString()));
                run(List.of("config", "plan", "--env", "prod", file.toString()));
                run(List.of("config", "apply", "--env", "prod", "--yes", directory.toString()));
            } finally {
                Files.delete(file);
                Files.delete(directory);
            }
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write a file to plan: " + FileFailure.sentence(failure));
        }
    }

    private void run(List<String> command) {
        if (commandLine.applyAsInt(command) != ExitCode.OK) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the training run failed at the command: parley " + String.join(" ", command));
        }
    }
}
