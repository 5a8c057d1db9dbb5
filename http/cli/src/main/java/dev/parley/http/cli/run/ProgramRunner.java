package dev.parley.http.cli.run;

import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepBlocked;
import dev.parley.http.cli.run.StepResult.StepFailed;
import dev.parley.http.cli.run.StepResult.StillWaiting;
import dev.parley.http.cli.shared.child.ChildProcess;
import dev.parley.http.cli.shared.child.PosixSignals;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.node.config.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs each {@link RunStep} on the real program. A step returns early once the program has ended or {@code run} was asked to stop. One
 * thread calls all methods except {@link #signalReceived}.
 */
final class ProgramRunner implements AutoCloseable {
    private static final Duration READY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PROBE_TIMEOUT_MIN = Duration.ofSeconds(10);
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

    private final RunOptions options;
    private final Map<String, String> environment;
    private final Wakeups wakeups;
    private final SecretFileCleanup cleanup;
    private final Consumer<String> log;

    /** The exit codes of a program that a signal ended which was passed on during this step. */
    private final Set<Integer> signalExitCodes = ConcurrentHashMap.newKeySet();

    /** A program runs before its start returns, and a signal in between must wait to learn that there is a program. */
    private final Object starting = new Object();

    private volatile @Nullable ChildProcess program;
    private volatile @Nullable String stopSignal;

    /** When the program was last started or reloaded, by {@link System#nanoTime}. */
    private long configuredAt;

    private Duration startup = Duration.ZERO;

    /** How long {@code --ready} took when it last succeeded. */
    private Duration readyDuration = Duration.ZERO;

    /** @param environment see {@link ProgramEnvironment} */
    ProgramRunner(
            RunOptions options,
            Map<String, String> environment,
            Wakeups wakeups,
            SecretFileCleanup cleanup,
            Consumer<String> log) {
        this.options = options;
        this.environment = environment;
        this.wakeups = wakeups;
        this.cleanup = cleanup;
        this.log = log;
    }

    /** A signal to {@code run}. TERM and INT stop the program for good, unless it has got Ctrl-C itself. The others are only passed on. */
    void signalReceived(String name) {
        ChildProcess running;
        synchronized (starting) {
            running = program;
        }
        if (name.equals("INT") && running != null && running.isCtrlC()) {
            wakeups.wake();
        } else if (name.equals("TERM") || name.equals("INT")) {
            stopSignal = name;
            wakeups.wake();
        } else if (running != null) {
            signalExitCodes.add(PosixSignals.exitCodeOf(name));
            running.signal(name);
        }
    }

    boolean isStopRequested() {
        return stopSignal != null;
    }

    /** Whether the program has ended, or {@code run} was asked to stop. */
    boolean isOver() {
        ChildProcess running = program;
        return stopSignal != null || (running != null && running.hasExited());
    }

    /** How long the program took to become ready after its last start or reload. */
    Duration startup() {
        return startup;
    }

    /** Performs {@link RunStep#TURN}, which concerns the cluster and not the program. */
    interface TurnWait {
        StepResult await() throws InterruptedException;
    }

    /** @return empty if a signal from outside ends the run, for which no configuration is to blame */
    Optional<StepResult> perform(RunStep step, ProgramConfig config, TurnWait turn) throws InterruptedException {
        if (stopSignal != null) {
            return Optional.empty();
        }
        if (step != RunStep.PROBE) { // A probe also accounts for the time since the previous step.
            signalExitCodes.clear();
        }
        StepResult result =
                switch (step) {
                    case CHECK -> check(config);
                    case SPLAY -> pause(randomUpTo(options.splay()));
                    case TURN -> turn.await();
                    case INSTALL -> install(config);
                    case STOP -> stop();
                    case START -> start(config);
                    case RELOAD -> reload(config);
                    case VERIFY -> options.ready().isPresent() ? awaitReady(config) : pause(options.settle());
                    case PROBE -> probe(config);
                };
        if (step == RunStep.VERIFY) {
            startup = Duration.ofNanos(System.nanoTime() - configuredAt);
        }
        if (result instanceof StepFailed && hadCtrlC()) {
            // A program that is shutting down fails its checks, which says nothing about its configuration.
            pause(options.stopTimeout());
        }
        ChildProcess running = program;
        // An exit just after INSTALL or START is noticed by the step that follows.
        if (running == null || !running.hasExited() || step == RunStep.INSTALL || step == RunStep.START) {
            return isStopping(result) ? Optional.empty() : Optional.of(result);
        }
        var ended = new ProgramEnded(running.exitCode(), exitReason(running.exitCode(), configuredAt));
        if (signalExitCodes.contains(running.exitCode()) || isStopping(ended)) {
            return Optional.empty();
        }
        stop();
        return Optional.of(ended);
    }

    /** systemd signals all processes of a service at once, so a child may die of that just before this JVM notices its own signal. */
    private boolean isStopping(StepResult result) throws InterruptedException {
        return wakeups.await(
                () -> stopSignal != null || (result instanceof ProgramEnded && hadCtrlC()),
                result.equals(StepResult.SUCCEEDED) || result instanceof StillWaiting ? Duration.ZERO : SIGNAL_DELAY);
    }

    private boolean hadCtrlC() {
        ChildProcess running = program;
        return running != null && running.hadCtrlCWithin(options.stopTimeout().plus(SIGNAL_DELAY));
    }

    private StepResult check(ProgramConfig config) throws InterruptedException {
        if (options.check().isEmpty()) {
            return StepResult.SUCCEEDED;
        }
        Map<String, String> variables = withVariables(config);
        if (options.file().isEmpty()) {
            return runCommand("--check", options.check().get(), variables, options.readyTimeout());
        }
        try {
            Path file = options.file().get();
            Path candidate = AtomicFiles.writeBeside(
                    AtomicFiles.followLinks(file).resolveSibling(file.getFileName()),
                    config.input().file());
            try {
                variables.put(ProgramEnvironment.FILE, candidate.toString());
                return runCommand("--check", options.check().get(), variables, options.readyTimeout());
            } finally {
                Files.deleteIfExists(candidate);
            }
        } catch (IOException failure) {
            return new StepBlocked("--file: " + FileFailure.sentence(failure));
        }
    }

    private StepResult install(ProgramConfig config) {
        try {
            if (options.file().isPresent()) {
                Path file = AtomicFiles.followLinks(options.file().get());
                AtomicFiles.replace(file, config.input().file());
                cleanup.fileWritten(file, config);
            }
            return StepResult.SUCCEEDED;
        } catch (IOException failure) {
            return new StepBlocked("--file: " + FileFailure.sentence(failure));
        }
    }

    private StepResult start(ProgramConfig config) {
        // Variables cannot be changed later, and would hide the newer values of a program that reloads.
        Map<String, String> variables = options.mode() == UpdateMode.RESTART ? withVariables(config) : environment;
        try {
            if (options.signal().isPresent()) {
                PosixSignals.makeDeliverable(options.signal().get());
            }
            synchronized (starting) {
                ChildProcess started = ChildProcess.program(options.program(), variables);
                configuredAt = System.nanoTime();
                program = watched(started);
            }
            return StepResult.SUCCEEDED;
        } catch (IOException failure) {
            return new StepFailed("the program cannot be started: " + failure.getMessage());
        }
    }

    private StepResult reload(ProgramConfig config) throws InterruptedException {
        configuredAt = System.nanoTime();
        if (options.reload().isPresent()) {
            return requestOrRun("--reload", options.reload().get(), "POST", config, options.readyTimeout());
        }
        ChildProcess running = program;
        if (running != null) {
            running.signal(options.signal().orElseThrow());
        }
        return StepResult.SUCCEEDED;
    }

    private StepResult awaitReady(ProgramConfig config) throws InterruptedException {
        long deadline = System.nanoTime() + options.readyTimeout().toNanos();
        // The first try waits too: at once it would only find the program as it was before a signal.
        for (pause(READY_INTERVAL); !isOver(); pause(READY_INTERVAL)) {
            Duration left = Duration.ofNanos(Math.max(deadline - System.nanoTime(), READY_INTERVAL.toNanos()));
            StepResult result = runReady(config, left);
            if (!(result instanceof StepFailed failed)) {
                return result;
            }
            if (System.nanoTime() - deadline >= 0) {
                return new StepFailed(
                        "not ready within " + Units.format(options.readyTimeout()) + "; " + failed.reason());
            }
        }
        return new StepFailed("not ready");
    }

    /** The timeout is short enough to notice a hung program soon, and grows for a command that is always slow. */
    private StepResult probe(ProgramConfig config) throws InterruptedException {
        if (options.ready().isEmpty() || isOver()) {
            return StepResult.SUCCEEDED;
        }
        long timeout = Math.max(PROBE_TIMEOUT_MIN.toNanos(), 3 * readyDuration.toNanos());
        return runReady(
                config,
                Duration.ofNanos(Math.min(timeout, options.readyTimeout().toNanos())));
    }

    private StepResult runReady(ProgramConfig config, Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        StepResult result = requestOrRun("--ready", options.ready().orElseThrow(), "GET", config, timeout);
        if (result.equals(StepResult.SUCCEEDED)) {
            readyDuration = Duration.ofNanos(System.nanoTime() - began);
        }
        return result;
    }

    /** @param method of the request, if the option's value is a URL and not a command */
    private StepResult requestOrRun(String option, String value, String method, ProgramConfig config, Duration timeout)
            throws InterruptedException {
        Optional<ProgramUrl> url = ProgramUrl.parse(value);
        if (url.isEmpty()) {
            return runCommand(option, value, withVariables(config), timeout);
        }
        long began = System.nanoTime();
        Optional<Path> authorities = Optional.ofNullable(environment.get("PARLEY_CA_FILE"))
                .filter(file -> !file.isEmpty())
                .map(Path::of);
        CompletableFuture<StepResult> response = url.get().send(method, authorities, timeout);
        CompletableFuture<Void> unused = response.thenRun(wakeups::wake);
        await(response::isDone, timeout);
        StepResult result = response.cancel(false) ? new StepFailed("no response") : response.join();
        return result instanceof StepFailed failed
                ? new StepFailed(option + ": " + failed.reason() + " after " + secondsSince(began))
                : result;
    }

    private StepResult runCommand(String option, String command, Map<String, String> variables, Duration timeout)
            throws InterruptedException {
        long began = System.nanoTime();
        try (ChildProcess child = watched(ChildProcess.shellCommand(command, variables))) {
            await(child::hasExited, timeout);
            if (!child.hasExited()) {
                return new StepFailed(option + ": killed after " + secondsSince(began));
            }
            return child.exitCode() == 0
                    ? StepResult.SUCCEEDED
                    : new StepFailed(option + ": " + exitReason(child.exitCode(), began));
        } catch (IOException failure) {
            return new StepFailed(option + " cannot be started: " + failure.getMessage());
        }
    }

    private StepResult pause(Duration duration) throws InterruptedException {
        await(() -> false, duration);
        return StepResult.SUCCEEDED;
    }

    private void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        wakeups.await(() -> isOver() || condition.getAsBoolean(), timeout);
    }

    private ChildProcess watched(ChildProcess child) {
        child.whenExited(wakeups::wake);
        return child;
    }

    private Map<String, String> withVariables(ProgramConfig config) {
        Map<String, String> all = new HashMap<>(config.input().variables());
        all.putAll(environment);
        return all;
    }

    private StepResult stop() {
        finish();
        return StepResult.SUCCEEDED;
    }

    /** Stops what is left of the program, and returns its exit code, or that of the stop signal if there is no program. */
    int finish() {
        String signal = Optional.ofNullable(stopSignal).orElse("TERM");
        ChildProcess running = program;
        if (running == null) {
            return PosixSignals.exitCodeOf(signal);
        }
        try (running) {
            if (!running.stop(signal, options.stopTimeout())) {
                log.accept(
                        "the program did not stop within --stop-timeout after SIG" + signal + ", and is sent SIGKILL");
            }
        }
        program = null;
        return running.exitCode();
    }

    @Override
    public void close() {
        finish();
        if (options.deletesSecretFile()) {
            cleanup.run(log);
        }
    }

    private static Duration randomUpTo(Duration limit) {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(limit.toMillis() + 1));
    }

    private static String exitReason(int exitCode, long began) {
        return "exit code " + exitCode + " after " + secondsSince(began);
    }

    private static String secondsSince(long began) {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - began) / 1e9);
    }
}
