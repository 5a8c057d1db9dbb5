package dev.parley.http.etcd;

import dev.parley.store.replica.ChangeWait;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** How long a call waits for other clients: until its deadline, or until its client is gone or the node stops. One thread. */
final class Patience {
    /** That a client of HTTP/1.1 is gone is only seen by looking, which takes a microsecond. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    /** A long wait is woken by whatever ends it. This check is only for a hang-up that the transport has not reported. */
    private static final long CHECK_NANOS = Duration.ofSeconds(5).toNanos();

    private final CallScope scope;
    private final EtcdNode node;
    private final LongSupplier nanos;
    private final long beganNanos;
    private boolean isListening;

    Patience(CallScope scope, EtcdNode node) {
        this.node = node;
        this.scope = scope;
        this.nanos = node.environment().nanos();
        this.beganNanos = nanos.getAsLong();
    }

    CallScope scope() {
        return scope;
    }

    /** @throws EtcdFailure when the call is over */
    void check() {
        Duration passed = Duration.ofNanos(nanos.getAsLong() - beganNanos);
        if (scope.over().getAsBoolean()
                || scope.deadline().filter(most -> passed.compareTo(most) >= 0).isPresent()) {
            throw EtcdFailure.timedOut();
        }
    }

    /** Waits for one step of the call. @throws EtcdFailure when it takes too long, or the call is over first */
    <T> T await(CompletableFuture<T> result) {
        long tries = 1 + scope.timeout().dividedBy(LOOK_EVERY);
        while (!isThere(result)) {
            check();
            if (--tries <= 0) {
                throw EtcdFailure.timedOut();
            }
        }
        return result.join();
    }

    /**
     * Waits for other clients, until there is a change or {@code goesOn} is false.
     *
     * @throws EtcdFailure when the call is over first
     */
    void awaitOthers(ChangeWait change, BooleanSupplier goesOn) {
        Thread waiting = Thread.currentThread();
        Runnable wake = () -> LockSupport.unpark(waiting);
        if (!isListening) {
            isListening = true;
            scope.whenPossiblyGone().accept(wake);
        }
        Runnable forgetStop = node.watches().whenStopping(wake);
        Runnable forgetPermission = node.access().whileAllowed(scope.caller(), wake);
        try {
            do {
                check();
                if (waiting.isInterrupted()) {
                    throw EtcdFailure.stopped();
                }
            } while (!scope.waits().during(() -> change.await(untilNextCheck())) && goesOn.getAsBoolean());
        } finally {
            forgetStop.run();
            forgetPermission.run();
        }
    }

    private Duration untilNextCheck() {
        long now = nanos.getAsLong();
        Duration period = Duration.ofNanos(ChangeWait.untilMultiple(now, CHECK_NANOS));
        return scope.deadline()
                .map(deadline -> deadline.minusNanos(now - beganNanos))
                .filter(left -> left.compareTo(period) < 0)
                .orElse(period);
    }

    /** Lets a moment pass. @throws EtcdFailure when the call is over */
    void pause() {
        isThere(new CompletableFuture<>());
        check();
    }

    private static boolean isThere(CompletableFuture<?> result) {
        try {
            result.get(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw EtcdFailure.stopped();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
