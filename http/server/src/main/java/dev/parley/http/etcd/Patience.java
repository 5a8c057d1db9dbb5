package dev.parley.http.etcd;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** How long a call waits for other clients: until its deadline, or until its client is gone or the node stops. One thread. */
final class Patience {
    /** That a client of HTTP/1.1 is gone is only seen by looking, which takes a microsecond. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    private final CallScope scope;
    private final LongSupplier nanos;
    private final long beganNanos;

    /** @param nanos a monotonic clock */
    Patience(CallScope scope, LongSupplier nanos) {
        this.scope = scope;
        this.nanos = nanos;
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

    /** As {@link #await}, for what other clients are to do. */
    <T> T awaitOthers(CompletableFuture<T> result) {
        return scope.waits().during(() -> await(result));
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
