package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.kind.ProcessFactory.Instance;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each run of one job a platform thread. That thread stops the run's program before another node takes the job over, so it must not
 * depend on a free carrier of virtual threads.
 */
final class PlatformThreadAction implements Action {
    private final Action action;

    // Each side writes its own field before it reads the other, so a run that is just starting cannot miss an
    // interrupt.
    private volatile boolean interrupted;
    private volatile @Nullable Thread current;

    PlatformThreadAction(Action action) {
        this.action = action;
    }

    /** Waits for the end of the run even if the caller is interrupted, because the job must not exit while its program is running. */
    @Override
    public Result run(Tick tick, Instance instance) {
        var outcome = new CompletableFuture<Supplier<Result>>();
        Thread.ofPlatform()
                .daemon()
                .name("process-" + instance.assignment().name() + "-run")
                .start(() -> runHere(tick, instance, outcome));
        return outcome.join().get();
    }

    private void runHere(Tick tick, Instance instance, CompletableFuture<Supplier<Result>> outcome) {
        current = Thread.currentThread();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            Result result = action.run(tick, instance);
            outcome.complete(() -> result);
        } catch (RuntimeException | Error failure) {
            outcome.complete(() -> {
                throw failure;
            });
        }
    }

    @Override
    public void interrupt() {
        interrupted = true;
        Thread thread = current;
        if (thread != null) {
            thread.interrupt();
        }
    }

    @Override
    public boolean forwardsStop() {
        return action.forwardsStop();
    }
}
