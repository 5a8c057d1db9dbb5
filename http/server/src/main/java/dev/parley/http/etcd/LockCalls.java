package dev.parley.http.etcd;

import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.WaitingKeys.WaitingKey;
import dev.parley.http.etcd.message.CampaignRequest;
import dev.parley.http.etcd.message.CampaignResponse;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.LeaderKey;
import dev.parley.http.etcd.message.LeaderRequest;
import dev.parley.http.etcd.message.LeaderResponse;
import dev.parley.http.etcd.message.LockRequest;
import dev.parley.http.etcd.message.LockResponse;
import dev.parley.http.etcd.message.ProclaimRequest;
import dev.parley.http.etcd.message.ResignRequest;
import dev.parley.http.etcd.message.UnlockRequest;
import dev.parley.store.command.Command;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.storage.StateView;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import dev.parley.store.watch.WatchCursor.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The services {@code Lock} and {@code Election}. Their failures have no code of their own, unless a right is missing. */
final class LockCalls {
    /** Well within the second in which a stream ends that its user may no longer have. */
    private static final Duration CHECK_CLIENT_EVERY = Duration.ofMillis(500);

    private final StateAccess store;
    private final Headers headers;
    private final EtcdNode node;
    private final WaitingKeys queue;

    LockCalls(StateAccess store, Headers headers, EtcdNode node) {
        this.store = store;
        this.headers = headers;
        this.node = node;
        this.queue = new WaitingKeys(store);
    }

    private static <T> T withoutCode(Supplier<T> call) {
        try {
            return call.get();
        } catch (EtcdFailure failure) {
            boolean client = failure.code().status() < 500 && failure.code() != Code.PERMISSION_DENIED;
            throw client ? EtcdFailure.of(Code.UNKNOWN, failure.text()) : failure;
        }
    }

    // -- locks ----------------------------------------------------------------------------------------------------

    LockResponse lock(LockRequest request, CallScope scope) {
        return withoutCode(() -> {
            Bytes name = KeyRequests.bytes(request.getName());
            Patience patience = new Patience(scope, node);
            WaitingKey waiting = queue.take(name, request.getLease(), Bytes.EMPTY, patience);
            long revision = queue.await(waiting, patience);
            return LockResponse.newBuilder()
                    .setHeader(headers.at(revision))
                    .setKey(KeyAnswers.bytes(waiting.key().bytes()))
                    .build();
        });
    }

    /** Succeeds, too, when there is nothing to unlock. */
    HeaderResponse unlock(UnlockRequest request, CallScope scope) {
        KeyRange key = KeyRange.single(KeyRequests.key(request.getKey()));
        return headers.only(
                store.submit(new Command.DeleteRange(key, true), scope).revision());
    }

    // -- elections ------------------------------------------------------------------------------------------------

    CampaignResponse campaign(CampaignRequest request, CallScope scope) {
        return withoutCode(() -> {
            Bytes name = KeyRequests.bytes(request.getName());
            Bytes value = KeyRequests.bytes(request.getValue());
            Patience patience = new Patience(scope, node);
            WaitingKey waiting = queue.take(name, request.getLease(), value, patience);
            queue.await(waiting, patience);
            return CampaignResponse.newBuilder()
                    .setHeader(headers.at(waiting.taken()))
                    .setLeader(LeaderKey.newBuilder()
                            .setName(request.getName())
                            .setKey(KeyAnswers.bytes(waiting.key().bytes()))
                            .setRev(waiting.created())
                            .setLease(waiting.lease()))
                    .build();
        });
    }

    HeaderResponse proclaim(ProclaimRequest request, CallScope scope) {
        LeaderKey leader = named(request.hasLeader(), request.getLeader());
        return withoutCode(() -> {
            var put = new Request.Put(
                    KeyRequests.key(leader.getKey()),
                    Optional.of(KeyRequests.bytes(request.getValue())),
                    Optional.of(leader.getLease()),
                    false);
            return queue.whileThere(put.key(), leader.getRev(), put, scope)
                    .map(headers::only)
                    .orElseThrow(() -> EtcdFailure.of(Code.UNKNOWN, "election: not leader"));
        });
    }

    /** Succeeds, too, when it leads no more. */
    HeaderResponse resign(ResignRequest request, CallScope scope) {
        LeaderKey leader = named(request.hasLeader(), request.getLeader());
        return withoutCode(() -> {
            Key key = KeyRequests.key(leader.getKey());
            return headers.only(queue.whileThere(key, leader.getRev(), WaitingKeys.deletion(key), scope)
                    .orElseGet(() -> newestRevision(scope)));
        });
    }

    private static LeaderKey named(boolean given, LeaderKey leader) {
        if (!given) {
            throw EtcdFailure.of(Code.UNKNOWN, "\"leader\" field must be provided");
        }
        return leader;
    }

    private long newestRevision(CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            return view.position().revision();
        }
    }

    LeaderResponse leader(LeaderRequest request, CallScope scope) {
        KeyRange range = WaitingKeys.below(KeyRequests.bytes(request.getName()));
        try (StateView view = store.open(false, scope)) {
            long newest = view.position().revision();
            return WaitingKeys.first(view, range, newest)
                    .map(leader -> leads(newest, leader))
                    .orElseThrow(() -> EtcdFailure.of(Code.UNKNOWN, "election: no leader"));
        }
    }

    private LeaderResponse leads(long revision, Item leader) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(revision))
                .setKv(KeyAnswers.keyValue(leader.key(), leader.version()))
                .build();
    }

    // -- observing ------------------------------------------------------------------------------------------------

    /** Sends who leads, then each change of its value and each new leader. */
    void observe(LeaderRequest request, EtcdExchange exchange) {
        KeyRange range = WaitingKeys.below(KeyRequests.bytes(request.getName()));
        long sent = 0;
        WatchCursor cursor;
        Optional<LeaderResponse> next;
        try (StateView view = store.open(false, exchange.scope())) {
            long newest = view.position().revision();
            next = WaitingKeys.first(view, range, newest).map(leader -> leads(newest, leader));
            cursor = new WatchCursor(new Watch(range, Watch.Filter.ALL), newest + 1);
        }
        while (!exchange.scope().over().getAsBoolean()) {
            if (next.isPresent() && next.get().getKv().getModRevision() != sent) {
                sent = next.get().getKv().getModRevision();
                exchange.send(next.get());
            }
            // The client has said all it wants to. Asking for more fails when it wants a leader of the cluster and
            // there is none.
            exchange.next(LeaderRequest.getDefaultInstance());
            next = nextChange(cursor, range, exchange.scope());
            if (next.isEmpty()) {
                long seen = cursor.next() - 1;
                exchange.scope().waits().during(() -> store.replica(exchange.scope())
                        .awaitChange(Keyspace.KV, range, seen, CHECK_CLIENT_EVERY));
            }
        }
        throw EtcdFailure.stopped();
    }

    /** Who leads after the next change below the name; empty when nobody does, or nothing has changed so far. */
    private Optional<LeaderResponse> nextChange(WatchCursor cursor, KeyRange range, CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            return switch (cursor.step(view, view.position().revision())) {
                case Step.Changed changed ->
                    WaitingKeys.first(view, range, changed.revision()).map(leader -> leads(changed.revision(), leader));
                case Step.Passed passed -> Optional.empty();
                case Step.AtEnd end -> Optional.empty();
                case Step.Gone gone -> {
                    long newest = view.position().revision();
                    cursor.skip(newest);
                    yield WaitingKeys.first(view, range, newest).map(leader -> leads(newest, leader));
                }
            };
        }
    }
}
