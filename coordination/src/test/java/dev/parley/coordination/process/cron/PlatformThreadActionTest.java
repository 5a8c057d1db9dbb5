package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.store.command.RestartPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class PlatformThreadActionTest {
    private static final Tick TICK = Tick.claimed(Instant.EPOCH, "id", 1, 7, "n1");

    @Test
    void anInterruptReachesTheRunWithoutTheCallersThread() throws Exception {
        var running = new CompletableFuture<Thread>();
        var action = new PlatformThreadAction((tick, instance) -> {
            running.complete(Thread.currentThread());
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return new Action.Result.CutShort();
        });
        var result = new CompletableFuture<Action.Result>();
        Thread.ofVirtual().start(() -> result.complete(action.run(TICK, new IdleInstance())));
        assertFalse(running.get(1, TimeUnit.MINUTES).isVirtual());

        action.interrupt();

        assertEquals(new Action.Result.CutShort(), result.get(1, TimeUnit.MINUTES));
    }

    @Test
    void aRunThatStartsAfterAnInterruptIsInterrupted() {
        var action = new PlatformThreadAction((tick, instance) ->
                Thread.currentThread().isInterrupted() ? new Action.Result.CutShort() : new Action.Result.Done(""));

        action.interrupt();

        assertEquals(new Action.Result.CutShort(), action.run(TICK, new IdleInstance()));
    }

    @Test
    void theCallerGetsTheExceptionOfTheRun() {
        var failure = new IllegalStateException("could not start the program");
        var action = new PlatformThreadAction((tick, instance) -> {
            throw failure;
        });

        assertSame(failure, assertThrows(IllegalStateException.class, () -> action.run(TICK, new IdleInstance())));
    }

    private static final class IdleInstance implements ProcessFactory.Instance {
        @Override
        public Assignment assignment() {
            return TestProcesses.assignment("job", Cron.KIND, "{}", 7, RestartPolicy.PERMANENT);
        }

        @Override
        public Effects effects() {
            return TestProcesses.NO_EFFECTS;
        }

        @Override
        public void say(String line) {}

        @Override
        public boolean isStopping() {
            return false;
        }

        @Override
        public boolean pause(Duration time) {
            return false;
        }
    }
}
