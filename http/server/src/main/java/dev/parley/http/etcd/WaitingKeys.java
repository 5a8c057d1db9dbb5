package dev.parley.http.etcd;

import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.store.command.Command.Comparison.Relation;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Compare.Number;
import dev.parley.store.command.EtcdTransaction.Compare.OfNumber;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.replica.ChangeWait;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.RangeReader;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * The keys by which clients of etcd wait for one another: each puts one below the name, tied to its lease, and whoever came first has the
 * lock or leads. Go clients do the same by themselves, without asking for this service, so Parley's own locks could not stand in.
 */
final class WaitingKeys {
    /** How long a lease lasts that nobody named, and nobody keeps alive. */
    private static final Duration UNNAMED_LEASE = Duration.ofSeconds(60);

    /** For how long a key is deleted again and again whose call was given up. Its lease ends it otherwise. */
    private static final Duration LEAVING_MAX = Duration.ofMinutes(10);

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration LEAVE_AGAIN_AFTER = Duration.ofSeconds(1);

    private final StateAccess store;

    WaitingKeys(StateAccess store) {
        this.store = store;
    }

    /**
     * A key in the queue of those who want a lock or the leadership.
     *
     * @param queue all keys below the name
     * @param created revision that made the key; the lowest comes first
     * @param taken revision by which this call took it. When an earlier call with the same lease had it, it is higher than {@code created}
     */
    record WaitingKey(KeyRange queue, Key key, long lease, long created, long taken) {}

    static KeyRange below(Bytes name) {
        return KeyRange.prefix(joined(name, "/"));
    }

    private static Bytes joined(Bytes name, String end) {
        ByteArrayOutputStream all = new ByteArrayOutputStream(name.size() + end.length());
        all.writeBytes(name.unsafeArray());
        all.writeBytes(end.getBytes(StandardCharsets.US_ASCII));
        return Bytes.wrap(all.toByteArray());
    }

    /**
     * Joins the queue, or takes over the place that the lease has in it. Taking it over writes the key again: by its new revision an
     * earlier call that is given up, here or on another node, sees that the key is not its own to delete.
     */
    WaitingKey take(Bytes name, long wantedLease, Bytes value, Patience patience) {
        long lease = wantedLease == LeaseId.NONE ? grant(patience.scope()) : wantedLease;
        Key key = KeyRequests.key(joined(name, "/" + Long.toString(lease, 16)));
        var isNew = new OfNumber(KeyRange.single(key), Number.CREATE_REVISION, Relation.EQUAL, 0);
        var put = new Request.Put(key, Optional.of(value), Optional.of(lease), false);
        var read = new Request.Range(RangeRead.of(KeyRange.single(key)));
        var transaction = new EtcdTransaction(List.of(isNew), List.of(put), List.of(read, put));
        // The client may give up first. What became of the key must be known then, too.
        CompletableFuture<Result> result = store.begin(transaction, patience.scope(), LEAVING_MAX);
        try {
            return taken(below(name), key, lease, StateAccess.done(patience.await(result)));
        } catch (EtcdFailure failure) {

            result.thenAccept(late -> {
                if (late instanceof Result.Decided(EtcdTransactionDone done, long revision)) {
                    WaitingKey waiting = taken(below(name), key, lease, new StateAccess.Done(done, revision));
                    inBackground(() -> giveUp(waiting, false, patience.scope()));
                }
            });
            throw failure;
        }
    }

    private static WaitingKey taken(KeyRange queue, Key key, long lease, StateAccess.Done result) {
        EtcdTransactionDone done = (EtcdTransactionDone) result.outcome();
        long created = done.responses().getFirst() instanceof Response.Range(long revision, RangeRead.Found found)
                ? found.items().getFirst().version().createRevision()
                : done.revision();
        return new WaitingKey(queue, key, lease, created, done.revision());
    }

    private long grant(CallScope scope) {
        return switch (store.submit(new EtcdGrantLease(LeaseId.NONE, UNNAMED_LEASE), scope)
                .outcome()) {
            case Outcome.LeaseGranted granted -> granted.lease();
            case Outcome.Done other -> throw StateAccess.unexpected(other);
        };
    }

    /**
     * Waits until nobody is before this one. Gives the place up when the client does.
     *
     * @return the newest revision then
     */
    long await(WaitingKey waiting, Patience patience) {
        boolean wasBehind = false;
        boolean stale = true;
        try {
            while (true) {
                long newest;
                Optional<Item> justBefore;
                try (StateView view = open(stale, patience)) {
                    newest = view.position().revision();
                    if (view.liveAt(Keyspace.KV, waiting.key(), newest)
                            .filter(mine -> mine.createRevision() == waiting.created())
                            .isEmpty()) {
                        throw EtcdFailure.of(Code.UNKNOWN, "mutex: session is expired");
                    }
                    justBefore = justBefore(view, waiting);
                }
                if (justBefore.isPresent()) {
                    wasBehind = true;
                    stale = true;
                    awaitChange(waiting.key(), justBefore.get().key(), newest, patience);
                } else if (stale && wasBehind) {
                    // The lease may have ended during the wait without this node knowing. A free lock needs no
                    // such check, because the write of the key has just shown that this node is current.
                    stale = false;
                } else {
                    patience.check();
                    return newest;
                }
            }
        } catch (RuntimeException failure) {
            giveUp(waiting, wasBehind, patience.scope());
            throw failure;
        }
    }

    /** A node that has no quorum for a while keeps the place, so reading linearizably is tried until the call is over. */
    private StateView open(boolean stale, Patience patience) {
        while (true) {
            try {
                return store.open(stale, patience.scope());
            } catch (EtcdFailure failure) {
                if (stale || failure.code() != Code.UNAVAILABLE) {
                    throw failure;
                }
                patience.pause();
            }
        }
    }

    /** Also returns when the caller can no longer read the state, so that the next read fails with the reason. */
    private void awaitChange(Key own, Key predecessor, long since, Patience patience) {
        Replica replica = store.replica(patience.scope());
        try (ChangeWait change = new ChangeWait(replica, since)) {
            change.watch(Keyspace.KV, own);
            change.watch(Keyspace.KV, predecessor);
            patience.awaitOthers(
                    change,
                    () -> replica.status().staleReady()
                            && patience.scope().caller().isStillAllowed());
        }
    }

    private static Optional<Item> justBefore(StateView view, WaitingKey waiting) {
        return first(view, waiting.queue(), view.position().revision(), true, waiting.created() - 1);
    }

    // -- giving up ------------------------------------------------------------------------------------------------

    /**
     * Deletes the key, because nobody behind it gets the lock before. While that cannot be decided, it is tried again in the background.
     *
     * @param wasBehind whether somebody was before this key, so that no earlier call with the same lease has got the lock by it
     */
    private void giveUp(WaitingKey waiting, boolean wasBehind, CallScope scope) {
        boolean mayBeHeld = !wasBehind && waiting.taken() > waiting.created() && isFirst(waiting, scope);
        if (!mayBeHeld && !isLeft(waiting, scope)) {
            inBackground(() -> leaveLater(waiting, scope));
        }
    }

    private static void inBackground(Runnable leaving) {

        Thread.ofVirtual().name("parley-leave-queue").start(leaving);
    }

    private boolean isFirst(WaitingKey waiting, CallScope scope) {
        Optional<StateView> newest = store.replica(scope).view();
        if (newest.isEmpty()) {
            return true;
        }
        try (StateView view = newest.get()) {
            return justBefore(view, waiting).isEmpty();
        }
    }

    private void leaveLater(WaitingKey waiting, CallScope scope) {
        long tries = LEAVING_MAX.dividedBy(LEAVE_AGAIN_AFTER);
        for (long i = 0; i < tries; i++) {
            LockSupport.parkNanos(LEAVE_AGAIN_AFTER.toNanos());
            if (isLeft(waiting, scope)) {
                return;
            }
        }
    }

    /** Deletes the key if no newer call has taken it over. @return whether there is nothing more to do */
    private boolean isLeft(WaitingKey waiting, CallScope scope) {
        var isMine = new OfNumber(KeyRange.single(waiting.key()), Number.MOD_REVISION, Relation.EQUAL, waiting.taken());
        var leave = new EtcdTransaction(List.of(isMine), List.of(deletion(waiting.key())), List.of());
        return switch (store.cleanUp(leave, scope, LEAVE_TIMEOUT)) {
            case Result.Decided decided -> true;
            case Result.NotApplied(Refusal why) -> why == Refusal.STOPPING || why == Refusal.BROKEN;
            case Result.Unknown unknown -> false;
        };
    }

    static Request deletion(Key key) {
        return new Request.DeleteRange(KeyRange.single(key), false);
    }

    // -- reading and changing the queue ---------------------------------------------------------------------------

    /** Whoever came first, at a revision of the view. */
    static Optional<Item> first(StateView view, KeyRange range, long revision) {
        return first(view, range, revision, false, 0);
    }

    private static Optional<Item> first(
            StateView view, KeyRange range, long revision, boolean descending, long createdMax) {
        var read = new RangeRead(
                range,
                revision,
                1,
                RangeRead.Order.CREATE_REVISION,
                descending,
                new RangeRead.Revisions(0, createdMax),
                RangeRead.Revisions.ANY,
                RangeRead.Content.VALUES);
        return switch (RangeReader.read(view, read, bytes -> {}, OptionalLong.empty())) {
            case RangeReader.Answer.Read(long newest, RangeRead.Found found) ->
                found.items().stream().findFirst();
            case RangeReader.Answer.Refused(Outcome.Refused why) -> throw EtcdFailure.of(why);
        };
    }

    /** Does this if the place is still the one that was taken. @return the revision after it; empty when it is not */
    Optional<Long> whileThere(Key key, long created, Request request, CallScope scope) {
        var isMine = new OfNumber(KeyRange.single(key), Number.CREATE_REVISION, Relation.EQUAL, created);
        StateAccess.Done done = store.submit(new EtcdTransaction(List.of(isMine), List.of(request), List.of()), scope);
        return ((EtcdTransactionDone) done.outcome()).succeeded() ? Optional.of(done.revision()) : Optional.empty();
    }
}
