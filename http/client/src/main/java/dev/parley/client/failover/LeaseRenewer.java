package dev.parley.client.failover;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Renews one lease, and knows how long the cluster is certain to keep it. That time counts from the moment at which the last successful
 * renewal was sent, so it never ends later than the lease does. Thread-safe.
 */
public final class LeaseRenewer {
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final Failover failover;
    private final String id;
    private final Duration ttl;
    private final ClientRequest renewal;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile long expiresNanos = System.nanoTime();

    /** @param fence the grant that each renewal also verifies, or empty */
    public LeaseRenewer(Failover failover, String id, Duration ttl, String fence) {
        this.failover = failover;
        this.id = id;
        this.ttl = ttl;
        ClientRequest request = ClientRequest.again("POST", path(id) + ":keepalive", new byte[0]);
        this.renewal = fence.isEmpty() ? request : request.with("Parley-Fence", fence);
    }

    private static String path(String id) {
        return "/v1/leases/" + ClientRequest.encode(id);
    }

    /** Whether the failure proves that a lease, or the grant that it was held for, has ended. */
    public static boolean hasEnded(RequestFailure failure) {
        return failure.is("no-such-lease", "lease-not-found", "fenced");
    }

    public String id() {
        return id;
    }

    /** Records that a request sent at this {@link System#nanoTime} granted or renewed the lease. */
    public void renewedAt(long sentNanos) {
        expiresNanos = sentNanos + ttl.toNanos();
    }

    /** The time for which the lease cannot expire. */
    public Duration timeLeft() {
        return Duration.ofNanos(Math.max(expiresNanos - System.nanoTime(), 0));
    }

    /** The time since the earliest moment at which the lease could expire; negative before that moment. */
    public Duration overdue() {
        return Duration.ofNanos(System.nanoTime() - expiresNanos);
    }

    /** Renews the lease once. Each attempt is short enough to leave most of the TTL for other nodes. */
    public void renew(Duration timeout) {
        Duration share = ttl.dividedBy(ttl.toSeconds() < 6 ? 4 : 6);
        var timeouts =
                new RequestTimeouts(Duration.ZERO, RequestTimeouts.min(share, RequestTimeouts.ATTEMPT_MAX), timeout);
        renewedAt(failover.send(renewal, timeouts).sentNanos());
    }

    /**
     * Renews the lease on a thread of its own, until it is stopped or lost.
     *
     * @param margin the lease counts as lost when only this much time is left, in which the holder can stop its work
     */
    public void start(Duration interval, Duration margin) {
        Thread thread = new Thread(() -> keep(interval, margin), "parley-lease-" + id);
        thread.setDaemon(true);
        thread.start();
    }

    private void keep(Duration interval, Duration margin) {
        Duration due = ttl.minus(interval);
        Duration pause = timeLeft().minus(due);
        while (!awaitStop(pause)) {
            if (timeLeft().compareTo(margin) <= 0) {
                lost.complete(null);
                return;
            }
            try {
                renew(timeLeft().minus(margin).plusNanos(1));
                pause = timeLeft().minus(due);
            } catch (RuntimeException failure) {
                // Local failures are retried too: the access file may be in the middle of being replaced.
                if (failure instanceof RequestFailure refusal && hasEnded(refusal)) {
                    expiresNanos = System.nanoTime();
                }
                pause = RequestTimeouts.min(RETRY_DELAY, timeLeft().minus(margin));
            }
        }
    }

    /**
     * Renews the lease on the calling thread, until it is stopped or the thread is interrupted. A lease can survive an outage of the
     * cluster, so only a refusal ends the attempts.
     *
     * @param onOutage called once for each outage
     */
    public void keepThroughOutages(Duration interval, Consumer<RequestFailure> onOutage) {
        boolean failing = false;
        while (!awaitStop(failing ? RETRY_DELAY : interval)) {
            try {
                renew(ttl.dividedBy(2));
                failing = false;
            } catch (RequestFailure failure) {
                if (isStopped() || Thread.currentThread().isInterrupted()) {
                    return;
                }
                if (!failure.isTemporary()) {
                    throw failure;
                }
                if (!failing) {
                    onOutage.accept(failure);
                }
                failing = true;
            }
        }
    }

    private boolean awaitStop(Duration timeout) {
        try {
            return stopped.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Completes on the thread of {@link #start}, before any cleaning up. */
    public CompletableFuture<Void> lost() {
        return lost;
    }

    public boolean isHeld() {
        return !isStopped() && !lost.isDone() && !timeLeft().isZero();
    }

    public boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Stops renewing, and leaves the lease to expire. */
    public void stop() {
        stopped.countDown();
    }

    /** Stops renewing and revokes the lease, even on an interrupted thread. Returns the failure if the lease may still exist. */
    public Optional<RequestFailure> revoke(Duration timeout) {
        stop();
        boolean interrupted = Thread.interrupted();
        try {
            failover.send(ClientRequest.again("DELETE", path(id), new byte[0]), RequestTimeouts.within(timeout));
            return Optional.empty();
        } catch (RequestFailure failure) {
            return hasEnded(failure) ? Optional.empty() : Optional.of(failure);
        } catch (RuntimeException local) {
            return Optional.of(
                    new RequestFailure(RequestFailure.Reason.LOCAL, String.valueOf(local.getMessage()), false, null));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
