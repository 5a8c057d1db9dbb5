package dev.parley.coordination.process.host;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.ProcessHost.Change;
import dev.parley.coordination.process.ProcessHost.Stop;
import dev.parley.coordination.process.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * One assignment from its first start to its end. A thread of its own does everything that concerns it; what may take its
 * time (the kind's start, the process's stop) is done on others and waited for.
 *
 * <pre>
 *   STARTING --> RUNNING --> ended --pause--> STARTING …      until finished, failed
 *       |           |          |
 *       +-----------+----------+--> stopping --> stopped | killed | hanging
 * </pre>
 */
final class Instance {
    private final Assignment assignment;
    private final Effects effects;
    private final HostEnvironment around;
    private final Kind.LogSink output;
    private final Thread thread;
    private final CompletableFuture<Stop> stopped = new CompletableFuture<>();
    private final AtomicReference<Optional<Long>> stopAtNanos = new AtomicReference<>(Optional.empty());

    private volatile Optional<RunningProcess> current = Optional.empty();
    private volatile boolean killed;

    /** Whether it replaces a failed instance and has not had a stable run yet. Only the instance's thread uses this. */
    private boolean onProbation;

    Instance(
            Assignment assignment,
            Effects effects,
            Kind.LogSink output,
            HostEnvironment around,
            List<Duration> earlierRestarts,
            boolean onProbation) {
        this.onProbation = onProbation;
        this.assignment = assignment;
        this.effects = effects;
        this.output = output;
        this.around = around;
        this.thread = Thread.ofVirtual().name("process-" + assignment.name()).unstarted(() -> run(earlierRestarts));
    }

    void begin() {
        thread.start();
    }

    ProcessHost.Held held() {
        return new ProcessHost.Held(assignment.name(), assignment.token());
    }

    boolean quiesce() {
        return current.map(RunningProcess::quiesce).orElse(true);
    }

    boolean runsInNode() {
        return around.kinds().named(assignment.kind()).filter(Kind::runsInNode).isPresent();
    }

    /** Any thread. */
    CompletionStage<Stop> stopWithinTimeout(Duration atMost) {
        return stop(atMost.compareTo(assignment.stopTimeout()) < 0 ? atMost : assignment.stopTimeout());
    }

    /** Any thread. The shortest time that was ever given counts. */
    CompletionStage<Stop> stop(Duration within) {
        long at = around.nanos().getAsLong() + within.toNanos();
        stopAtNanos.updateAndGet(
                before -> before.filter(earlier -> earlier - at <= 0).or(() -> Optional.of(at)));
        LockSupport.unpark(thread);
        return stopped.minimalCompletionStage();
    }

    /** Kills the process from the calling thread, after a {@link #stop}. On a busy node, the instance's own thread may be late. */
    void killNow() {
        current.filter(running -> !running.exit().toCompletableFuture().isDone())
                .ifPresent(running -> {
                    killed = true;
                    sendKill(running);
                });
    }

    /** How one life of it ended. */
    private sealed interface End {
        record ByItself(InstanceExit exit) implements End {}

        record ByRequest(Stop how) implements End {}
    }

    private void run(List<Duration> earlierRestarts) {
        Stop how = ProcessHost.Stopped.nothing();
        Optional<Change> last = Optional.empty();
        try {
            output.line("parley", "assigned to this node with token " + assignment.token());
            Restarts restarts = Restarts.none(assignment.restart(), assignment.intensity())
                    .inheriting(earlierRestarts, around.nanos().getAsLong());
            while (last.isEmpty() && !isStopping()) {
                switch (live(restarts.total())) {
                    case End.ByRequest(Stop stop) -> how = stop;
                    case End.ByItself(InstanceExit exit) -> {
                        switch (restarts.ended(exit, around.nanos().getAsLong())) {
                            case Restarts.Next.Again again
                            when onProbation -> last = Optional.of(new ProcessHost.Failed(0, reason(exit)));
                            case Restarts.Next.Again(Duration pause, Restarts then) -> {
                                restarts = then;
                                tell(new ProcessHost.Ended(then.total(), reason(exit)));
                                await(() -> false, pause);
                            }
                            case Restarts.Next.Finished finished ->
                                last = Optional.of(new ProcessHost.Finished(restarts.total()));
                            case Restarts.Next.Failed(String reason) ->
                                last = Optional.of(new ProcessHost.Failed(restarts.total(), reason));
                        }
                    }
                }
            }
        } catch (RuntimeException bug) {
            last = Optional.of(new ProcessHost.Failed(0, "the supervisor failed: " + bug));
        } finally {
            // In this order: an instance that is not held, and not known to have ended, is started again.
            last.ifPresent(this::tell);
            around.forget().accept(this);
            stopped.complete(how);
        }
    }

    private static String reason(InstanceExit exit) {
        return switch (exit) {
            case InstanceExit.Finished finished -> "exited on its own";
            case InstanceExit.Failed(String reason) -> reason;
        };
    }

    private End live(int restarts) {
        tell(new ProcessHost.Starting(restarts));
        Optional<Kind> kind = around.kinds().named(assignment.kind());
        if (kind.isEmpty()) {
            return failed("the process kind " + assignment.kind() + " is not installed on this node");
        }
        CompletableFuture<RunningProcess> starting = new CompletableFuture<>();
        Thread starter = around.aside(
                assignment.name() + "-start", starting, () -> kind.get().start(assignment, effects, output));
        starting.whenComplete((running, failure) -> LockSupport.unpark(thread));
        await(starting::isDone, assignment.startTimeout());
        boolean inTime = starting.isDone();
        if (!inTime) {
            starter.interrupt();
            awaitStartAfterAll(starting);
        }
        if (!starting.isDone()) {
            hang("the process hangs during start-up", starting);
        }
        if (starting.isCompletedExceptionally()) {
            return isStopping()
                    ? new End.ByRequest(ProcessHost.Stopped.nothing())
                    : failed("did not start: " + Failures.message(starting.exceptionNow()));
        }
        return inTime ? accompany(starting.join(), restarts) : endLateStart(starting.join());
    }

    /** Without knowing whether something of it runs, it can neither be started again nor given up: only a stop ends this. */
    private void awaitStartAfterAll(CompletableFuture<RunningProcess> starting) {
        while (!starting.isDone() && !(isStopping() && leftNanos() <= 0)) {
            parkAtMost(isStopping() ? leftNanos() : Long.MAX_VALUE);
        }
        RunningTime.await(starting::isDone, around.killPatience(), around.nanos());
    }

    private End endLateStart(RunningProcess running) {
        Stop how = kill(running);
        return isStopping()
                ? new End.ByRequest(how)
                : failed("did not start within " + assignment.startTimeout().toMillis() + " ms");
    }

    private End accompany(RunningProcess running, int restarts) {
        CompletableFuture<InstanceExit> exit = running.exit().toCompletableFuture();
        exit.whenComplete((how, failure) -> LockSupport.unpark(thread));
        current = Optional.of(running);
        tell(new ProcessHost.Running(restarts));
        long began = around.nanos().getAsLong();
        while (!exit.isDone() && !isStopping()) {
            parkAtMost(Long.MAX_VALUE);
        }
        onProbation &= around.nanos().getAsLong() - began < ProcessHost.STABLE_AFTER.toNanos();
        return exit.isDone() && !killed ? new End.ByItself(exitOf(exit)) : new End.ByRequest(stop(running, exit));
    }

    private static InstanceExit exitOf(CompletableFuture<InstanceExit> exit) {
        return exit.isCompletedExceptionally()
                ? new InstanceExit.Failed(Failures.message(exit.exceptionNow()))
                : exit.join();
    }

    private Stop stop(RunningProcess running, CompletableFuture<InstanceExit> exit) {
        CompletableFuture<Optional<byte[]>> asked = new CompletableFuture<>();
        Duration within = Duration.ofNanos(Math.max(0, leftNanos()));
        Thread asking = around.aside(assignment.name() + "-stop", asked, () -> running.stop(within));
        asked.whenComplete((state, failure) -> LockSupport.unpark(thread));
        while (!asked.isDone() && leftNanos() > 0) {
            parkAtMost(leftNanos()); // read anew each time: another stop may have shortened it
        }
        if (!exit.isDone() || killed) {
            asking.interrupt();
            return kill(running);
        }
        if (!asked.isDone() || asked.isCompletedExceptionally()) {
            return ProcessHost.Stopped.nothing();
        }
        return new ProcessHost.Stopped(asked.join().filter(this::fits));
    }

    private boolean fits(byte[] state) {
        if (state.length <= ProcessHost.HANDOVER_BYTES_MAX) {
            return true;
        }
        output.line(
                "parley",
                "dropped the handover state: its " + state.length + " bytes exceed the limit of "
                        + ProcessHost.HANDOVER_BYTES_MAX);
        return false;
    }

    private Stop kill(RunningProcess running) {
        CompletableFuture<InstanceExit> exit = running.exit().toCompletableFuture();
        exit.whenComplete((how, failure) -> LockSupport.unpark(thread));
        sendKill(running);
        if (!RunningTime.await(exit::isDone, around.killPatience(), around.nanos())) {
            hang("the process is still running after being killed", exit);
        }
        return new ProcessHost.Killed();
    }

    private void sendKill(RunningProcess running) {
        try {
            running.kill();
        } catch (RuntimeException failure) {
            output.line("parley", "could not kill the process: " + Failures.message(failure));
        }
    }

    /** The last resort is the shell's. Whatever it does, this instance is here as long as something of it runs. */
    private void hang(String why, CompletableFuture<?> gone) {
        if (runsInNode()) {
            stopped.complete(new ProcessHost.Hanging());
            around.hangs().accept("process " + assignment.name() + " cannot be stopped: " + why);
        } else {
            output.line("parley", why + "; waiting for it to end");
        }
        while (!gone.isDone()) {
            parkAtMost(Long.MAX_VALUE);
        }
    }

    private End failed(String reason) {
        return new End.ByItself(new InstanceExit.Failed(reason));
    }

    private void tell(Change change) {
        said(change).ifPresent(line -> output.line("parley", line));
        try {
            around.listener().changed(assignment.name(), assignment.token(), change);
        } catch (RuntimeException bug) {
            output.line("parley", "a listener failed: " + Failures.message(bug));
        }
    }

    private static Optional<String> said(Change change) {
        return switch (change) {
            case ProcessHost.Starting starting -> Optional.empty();
            case ProcessHost.Running running -> Optional.of("running");
            case ProcessHost.Ended(int restarts, String reason) ->
                Optional.of("exited, scheduling restart " + restarts + ": " + reason);
            case ProcessHost.Finished finished -> Optional.of("finished");
            case ProcessHost.Failed(int restarts, String reason) -> Optional.of("failed: " + reason);
        };
    }

    private boolean isStopping() {
        return stopAtNanos.get().isPresent();
    }

    /** Until the stop that was asked for must have happened. */
    private long leftNanos() {
        return stopAtNanos.get().orElseThrow() - around.nanos().getAsLong();
    }

    /** Ends early for a stop. */
    private void await(BooleanSupplier done, Duration atMost) {
        long until = around.nanos().getAsLong() + atMost.toNanos();
        for (long left = atMost.toNanos(); !done.getAsBoolean() && !isStopping() && left > 0; ) {
            parkAtMost(left);
            left = until - around.nanos().getAsLong();
        }
    }

    private void parkAtMost(long nanos) {
        LockSupport.parkNanos(this, nanos);
    }
}
