package dev.parley.http.cli.lock;

import dev.parley.http.cli.run.ProgramEnvironment;
import dev.parley.http.cli.run.Wakeups;
import dev.parley.http.cli.shared.child.ChildProcess;
import dev.parley.http.cli.shared.child.PosixSignals;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the program of {@code parley lock}, and ends all of its processes before another client can get the lock.
 *
 * <p>The job is stopped when its first process exits, when this JVM gets a signal, or when the lock is about to be lost. Its processes then
 * get SIGTERM and a grace period, during which the lease is still renewed. No wait lasts beyond the lease, and every wait tells the
 * watchdog how much time is left, so that the job also ends in time if this JVM is paused. Ctrl-C is left to the program.
 */
public final class LockedJob {
    private static final List<String> STOP_SIGNALS = List.of("TERM", "INT", "HUP");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The last part of the lease, which is reserved for finding and killing the processes. */
    private static final Duration KILL_TIME = Duration.ofSeconds(1);

    /** The time in which a process such as the {@code tee} of a script's log can finish by itself after the script. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

    private final String lock;
    private final HeldGrant grant;
    private final Duration stopTimeout;
    private final Terminal terminal;
    private final Wakeups wakeups = new Wakeups();
    private final Object starting = new Object();
    private volatile @Nullable ChildProcess started;
    private volatile @Nullable String stopSignal;

    public LockedJob(String lock, HeldGrant grant, Duration stopTimeout, Terminal terminal) {
        this.lock = lock;
        this.grant = grant;
        this.stopTimeout = stopTimeout;
        this.terminal = terminal;
    }

    /**
     * Runs the program and releases the lock. If a signal has stopped the job, this JVM then dies of that signal.
     *
     * @param fences the variables that tell the program what it runs under
     * @return the program's exit code
     * @throws CommandFailure if the lock was lost
     */
    @SuppressWarnings("try") // The signal handlers only have to be installed until the lock is released.
    public int run(List<String> program, Map<String, String> fences) throws IOException, InterruptedException {
        Map<String, String> environment = ProgramEnvironment.ofCaller(System.getenv());
        environment.putAll(fences);
        try (var signals = new PosixSignals(STOP_SIGNALS, this::signalReceived)) {
            int exitCode;
            try (grant;
                    ChildProcess job = start(program, environment)) {
                exitCode = supervise(job);
            }
            String signal = stopSignal;
            return signal == null ? exitCode : PosixSignals.dieOf(signal);
        }
    }

    /** The job runs before its start returns, and a Ctrl-C in between must wait to learn that there is a job. */
    private ChildProcess start(List<String> program, Map<String, String> environment) throws IOException {
        synchronized (starting) {
            ChildProcess job = ChildProcess.job(program, environment, this::timeUntilKill);
            started = job;
            return job;
        }
    }

    private void signalReceived(String name) {
        ChildProcess job;
        synchronized (starting) {
            job = started;
        }
        if (!name.equals("INT") || job == null || !job.isCtrlC()) {
            stopSignal = name;
            wakeups.wake();
        }
    }

    private int supervise(ChildProcess job) throws InterruptedException {
        job.whenExited(wakeups::wake);
        await(job, () -> job.hasExited() || stopSignal != null || isLost(), Wakeups.FOREVER);
        boolean wasLost = isLost();
        if (!wasLost && stopSignal == null) {
            boolean hasEnded = awaitEnd(job, DRAIN_TIME);
            if (job.hadCtrlCWithin(stopTimeout.plus(DRAIN_TIME))) {
                stopSignal = "INT";
            }
            if (hasEnded) {
                return job.exitCode();
            }
            // A signal to the whole process group can end the program before this JVM notices it.
            if (stopSignal == null) {
                warn("the program has left processes running; stopping them before the lock is released");
            }
        }
        stop(job);
        if (wasLost) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the lock " + lock + " was lost, and the program "
                            + (job.tree().isRunning() ? "could not be stopped" : "was stopped"));
        }
        return job.tree().isRunning() ? ExitCode.FAILED : job.exitCode();
    }

    private void stop(ChildProcess job) throws InterruptedException {
        job.tree().signal("TERM");
        if (awaitEnd(job, stopTimeout)) {
            return;
        }
        job.tree().kill();
        warn(
                timeUntilKill().isPositive()
                        ? "the program did not stop within --stop-timeout, and was sent SIGKILL"
                        : "the program was still running when the lock was about to expire, and was sent" + " SIGKILL");
        if (!awaitEnd(job, KILL_TIME) && !isLost()) {
            warn("some of the program's processes cannot be killed; the lock is held until they exit");
            awaitEnd(job, Wakeups.FOREVER);
        }
    }

    private boolean awaitEnd(ChildProcess job, Duration timeout) throws InterruptedException {
        return await(job, () -> !job.tree().isRunning(), timeout);
    }

    /** Returns false if the timeout passed, or the time came to kill the job, before the condition held. */
    private boolean await(ChildProcess job, BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < timeout.toNanos() && timeUntilKill().isPositive()) {
            job.tree().killAfter(timeUntilKill());
            if (wakeups.await(condition, POLL_INTERVAL)) {
                return true;
            }
        }
        return condition.getAsBoolean();
    }

    private boolean isLost() {
        return grant.lost().isDone() || !timeUntilKill().isPositive();
    }

    private Duration timeUntilKill() {
        return grant.timeLeft().minus(KILL_TIME);
    }

    private void warn(String message) {
        terminal.err().println("parley: " + message);
    }
}
