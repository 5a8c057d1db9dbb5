package dev.parley.coordination.lock;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.replica.ChangeWait;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Waits in the agreed queue of a lock on behalf of a client. The place in the queue is the cluster's. This class watches for the
 * grant, keeps a lease alive that nobody else knows of yet, and gives the place up when the wait is over or the client is gone. If
 * the node dies, the place ends with its lease.
 *
 * @param nanos a monotonic clock
 * @param stopping whether the node stops, so that no request may wait any longer
 */
public record LockWait(Replica replica, LongSupplier nanos, BooleanSupplier stopping) {
    /** How a wait ended. */
    public sealed interface Ended {
        /** The client has the lock. @param revision at which that was seen */
        record Granted(Outcome.LockGranted grant, long revision) implements Ended {}

        /**
         * The client did not want to wait any longer.
         *
         * @param withdrawal with {@link Outcome.LockAbandoned}, or with {@link Outcome.LockGranted} when the grant came first
         */
        record Withdrawn(Replica.Result.Decided withdrawal) implements Ended {}

        /** The lease of the request ended, and its place with it. @param revision at which that was seen */
        record LeaseEnded(long lease, long revision) implements Ended {}

        /** The wait is over but nobody confirmed that the place was given up. It ends with its lease at the latest. */
        record PlaceUnknown(long lease) implements Ended {}

        /** The node stops. The place was given up, and so was a grant that came in the last moment. */
        record Stopping() implements Ended {}

        /** The round is over, or the node stops. The place remains for as long as the client keeps this lease alive. */
        record StillQueued(long lease) implements Ended {}

        /** The client hung up. Its place is being given up. */
        record ClientGone() implements Ended {}

        /** The client may no longer have the lock. Its place is being given up, and so is a grant that came in the last moment. */
        record Revoked() implements Ended {}
    }

    /**
     * A request that was queued.
     *
     * @param patience how long the client wants to wait for the lock
     * @param round how long this request may last, if the client waits in several requests
     * @param timeout for giving the place up afterwards
     * @param clientGone whether the client hung up; asked about twice a second
     * @param revoked whether the client has lost its credential or its permission
     */
    public record Queued(
            LockCommand.Acquire command,
            Outcome.LockQueued place,
            Duration patience,
            Optional<Duration> round,
            Duration timeout,
            BooleanSupplier clientGone,
            BooleanSupplier revoked) {}

    /** Blocks until the lock is granted or the wait ends otherwise. */
    public Ended await(Queued queued) {
        return new WaitingRequest(this, queued).await();
    }

    /** One request in the queue of a lock, from its arrival there to its end. Used by the thread that waits. */
    private static final class WaitingRequest {
        /** How long a client that hung up, a revoked permission or a stop of the node may go unnoticed. */
        private static final Duration CHECK_EVERY = Duration.ofMillis(500);

        /** How long the place of a client that waits in rounds outlasts its connection, which a proxy may have closed. */
        private static final Duration RECONNECT_WITHIN = Duration.ofSeconds(2);

        /** For commands that nobody waits for. */
        private static final Duration UNATTENDED_TIMEOUT = Duration.ofSeconds(30);

        private final LockWait parts;
        private final Replica replica;
        private final Queued queued;
        private final LockCommand.Acquire command;
        private final Claim claim;
        private final long deadlineNanos;
        private final boolean hasLaterRound;
        private long nextKeepaliveNanos;
        private long seenRevision;

        WaitingRequest(LockWait parts, Queued queued) {
            this.parts = parts;
            this.replica = parts.replica();
            this.queued = queued;
            this.command = queued.command();
            this.claim = queued.place().waiter().claim();
            Optional<Duration> round = queued.round().filter(length -> length.compareTo(queued.patience()) < 0);
            this.hasLaterRound = round.isPresent();
            this.deadlineNanos = now() + round.orElse(queued.patience()).toNanos();
            this.nextKeepaliveNanos = now() + keepalivePeriodNanos().orElse(0L);
        }

        private long now() {
            return parts.nanos().getAsLong();
        }

        Ended await() {
            KeyRange grant = KeyRange.single(command.lock().grantKey(claim.lease(), claim.owner()));
            while (true) {
                Optional<Ended> ended = checkState();
                // After reading the state, so that a grant that follows the revocation is never handed out.
                if (queued.revoked().getAsBoolean()) {
                    replica.submit(Submission.of(withdrawal(true)), UNATTENDED_TIMEOUT, result -> {});
                    return new Ended.Revoked();
                }
                if (ended.isPresent()) {
                    return ended.get();
                }
                if (queued.clientGone().getAsBoolean()) {
                    if (queued.round().isPresent()) {
                        // The withdrawal has no effect if another request has taken over the place by then.
                        replica.awaitFirstChange(Keyspace.LOCK, grant, seenRevision, RECONNECT_WITHIN);
                    }
                    replica.submit(Submission.of(withdrawal(true)), UNATTENDED_TIMEOUT, result -> {});
                    return new Ended.ClientGone();
                }
                if (parts.stopping().getAsBoolean()) {
                    return queued.round().isPresent() ? new Ended.StillQueued(claim.lease()) : withdraw(true);
                }
                long leftNanos = deadlineNanos - now();
                if (leftNanos <= 0) {
                    return hasLaterRound ? new Ended.StillQueued(claim.lease()) : withdraw(false);
                }
                awaitEvent();
            }
        }

        /** Waits, without reading the state, until there may be a reason to end the request. */
        private void awaitEvent() {
            try (ChangeWait change = new ChangeWait(replica, seenRevision)) {
                change.watch(Keyspace.LOCK, command.lock().grantKey(claim.lease(), claim.owner()));
                change.watch(Keyspace.LEASE, Leases.keyOf(claim.lease()));
                do {
                    keepLeaseAlive();
                } while (!change.await(Duration.ofNanos(Math.min(
                                deadlineNanos - now(), ChangeWait.untilMultiple(now(), CHECK_EVERY.toNanos()))))
                        && goesOn());
            }
        }

        private boolean goesOn() {
            return deadlineNanos - now() > 0
                    && !queued.revoked().getAsBoolean()
                    && !queued.clientGone().getAsBoolean()
                    && !parts.stopping().getAsBoolean();
        }

        private Optional<Ended> checkState() {
            Optional<StateView> newest = replica.view();
            if (newest.isEmpty()) {
                return Optional.empty();
            }
            try (StateView view = newest.get()) {
                long revision = view.position().revision();
                seenRevision = Math.max(seenRevision, revision);
                Optional<Holder> holder = Locks.grant(view, command.lock(), claim.lease(), claim.owner(), revision);
                if (holder.isPresent()) {
                    boolean fresh =
                            holder.get().ask() == queued.place().waiter().ask();
                    var grant = new Outcome.LockGranted(command.lock(), holder.get(), fresh);
                    return Optional.of(new Ended.Granted(grant, seenRevision));
                }
                return Leases.find(view, claim.lease()).isPresent()
                        ? Optional.empty()
                        : Optional.of(new Ended.LeaseEnded(claim.lease(), seenRevision));
            }
        }

        /** @param release whether a grant that came in the meantime is given back, too */
        private LockCommand.Abandon withdrawal(boolean release) {
            return new LockCommand.Abandon(
                    command.lock(),
                    claim.lease(),
                    claim.owner(),
                    queued.place().waiter().ask(),
                    release);
        }

        private Ended withdraw(boolean stopping) {
            Result result = replica.submit(Submission.of(withdrawal(stopping)), queued.timeout());
            if (result instanceof Result.Decided decided) {
                return stopping ? new Ended.Stopping() : new Ended.Withdrawn(decided);
            }
            return new Ended.PlaceUnknown(claim.lease());
        }

        /** Only a lease that this very request asked for: nobody else knows its id before the answer. */
        private Optional<Long> keepalivePeriodNanos() {
            return command.lease() instanceof LeaseChoice.Own(Duration ttl)
                    ? Optional.of(ttl.toNanos() / 3)
                    : Optional.empty();
        }

        private void keepLeaseAlive() {
            Optional<Long> period = keepalivePeriodNanos();
            if (period.isPresent() && now() - nextKeepaliveNanos >= 0) {
                nextKeepaliveNanos = now() + period.get();
                replica.submit(
                        Submission.of(new LeaseCommand.KeepLeaseAlive(claim.lease())),
                        UNATTENDED_TIMEOUT,
                        result -> {});
            }
        }
    }
}
