package dev.parley.http.cli;

import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.OneLine;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.lock.HeldGrant;
import dev.parley.http.cli.lock.LockAcquisition;
import dev.parley.http.cli.run.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley lock}: runs a program while a lock is held, so that it runs once in the cluster. */
@Command(
        name = "lock",
        description =
                "Runs a program while holding a lock, and exits as it does. A program whose lock is lost is ended."
                        + " In its environment, PARLEY_FENCE is what a write sends as Parley-Fence, so that the store refuses it"
                        + " when the lock is lost.")
final class GuardedRunCommand extends AskingCommand implements IExitCodeGenerator {
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(2);

    @Mixin
    LockAcquisition acquisition = new LockAcquisition();

    @Option(
            names = "--limit",
            paramLabel = "<count>",
            description = "Uses a semaphore instead of a lock, so that this many programs can run at once.")
    @Nullable
    Long limit;

    @Parameters(index = "0", converter = OneLine.class, paramLabel = "<lock>")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "<program>",
            description = "With its arguments. Put -- before it when they begin with a dash.")
    List<String> program = List.of();

    private int exitCode = ExitCode.OK;

    GuardedRunCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }

    @Override
    public void run() {
        HeldGrant lease = acquisition.hold(endpoint, terminal, name, limit);
        String fence = lease.fence();
        var released = new CountDownLatch(1);
        String mark = UUID.randomUUID().toString();
        try (Watchdog watchdog = Watchdog.ofLockHolder(mark)) {
            Process running = start(fence, mark);
            watchdog.watch(running);
            exitCode = awaitProgram(running, lease, released);
        } catch (IOException missing) {
            throw new CommandFailure(ExitCode.FAILED, program.getFirst() + " cannot be run: " + missing.getMessage());
        } finally {
            lease.close();
            released.countDown();
        }
    }

    /** @param released counted down when nothing is left to be done after the program */
    private int awaitProgram(Process running, HeldGrant lease, CountDownLatch released) {
        // A signal to this process ends the program first, and the lock after it.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> endBefore(running, released), "stop"));
        try {
            while (!running.waitFor(50, TimeUnit.MILLISECONDS)) {
                if (lease.lost().isDone()) {
                    throw new CommandFailure(
                            ExitCode.FAILED, "the lock " + name + " was lost, and the program was ended");
                }
            }
            return running.exitValue();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } finally {
            end(running);
        }
    }

    /** The program stays in this process group, so that it can use the terminal and receives Ctrl-C. */
    private Process start(String fence, String mark) throws IOException {
        var builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("PARLEY_FENCE", fence);
        builder.environment().put(Watchdog.LOCK_MARK, mark);
        return builder.start();
    }

    private static void endBefore(Process running, CountDownLatch released) {
        end(running);
        try {
            released.await(ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(Process running) {
        running.destroy();
        try {
            if (!running.waitFor(ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                running.destroyForcibly();
            }
        } catch (InterruptedException hurried) {
            running.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
