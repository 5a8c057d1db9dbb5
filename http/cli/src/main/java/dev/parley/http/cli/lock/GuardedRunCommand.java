package dev.parley.http.cli.lock;

import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.store.command.Submission.Fence;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley lock}: runs a program while a lock is held, so that it runs once in the cluster. */
@Command(
        name = "lock",
        description = "Runs a program while holding a lock. Exits with the program's exit code, and stops the"
                + " program if the lock is lost. From then on, the writes of the parley commands that it runs are"
                + " refused. For its own requests, the program can send the variable PARLEY_FENCE in the header"
                + " Parley-Fence.")
public final class GuardedRunCommand extends AskingCommand implements IExitCodeGenerator {
    @Mixin
    LockAcquisition acquisition = new LockAcquisition();

    @Option(
            names = "--limit",
            paramLabel = "<count>",
            description = "Use a semaphore instead of a lock, so that this many programs can run at once.")
    @Nullable
    Long limit;

    @Option(
            names = "--stop-timeout",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "How long the program has to stop after SIGTERM before it is killed. The lock is held"
                    + " during this time. Default: 30s.")
    String stopTimeout = "30s";

    @Parameters(index = "0", converter = OneLine.class, paramLabel = "<lock>", description = "The name of the lock.")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "<program>",
            description = "The program to run, and its arguments. Put -- before the program's name.")
    List<String> program = List.of();

    private int exitCode = ExitCode.OK;

    @Override
    public int getExitCode() {
        return exitCode;
    }

    @Override
    public void run() {
        Duration gracePeriod = LeaseKeeper.duration("--stop-timeout", stopTimeout);
        Function<Fence, Map<String, String>> variables = endpoint.fences().variablesForProgram(terminal);
        HeldGrant grant = acquisition.hold(endpoint, terminal, name, limit);
        try {
            exitCode = new LockedJob(name, grant, gracePeriod, terminal).run(program, variables.apply(grant.fence()));
        } catch (IOException notStarted) {
            throw new CommandFailure(
                    ExitCode.FAILED, program.getFirst() + " cannot be run: " + notStarted.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            exitCode = ExitCode.FAILED;
        }
    }
}
