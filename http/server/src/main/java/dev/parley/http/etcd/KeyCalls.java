package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.etcd.message.CompactionRequest;
import dev.parley.http.etcd.message.DeleteRangeRequest;
import dev.parley.http.etcd.message.DeleteRangeResponse;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service {@code KV}. */
final class KeyCalls {
    private static final Logger LOG = LoggerFactory.getLogger(KeyCalls.class);

    /** What a request may measure, as a message of protobuf. */
    static final int REQUEST_BYTES_MAX = 3 << 19;

    /** Has room for the largest put and a comparison of its key, which is how an import writes. */
    private static final int TRANSACTION_BYTES_MAX = REQUEST_BYTES_MAX + (2 << 10);

    private final StateAccess store;
    private final Headers headers;
    private final RangeReplies ranges;

    KeyCalls(StateAccess store, Headers headers, RangeReplies ranges) {
        this.ranges = ranges;
        this.store = store;
        this.headers = headers;
    }

    CompletableFuture<PendingReply> range(RangeRequest request, CallScope scope) {
        RangeRead read = KeyRequests.read(request);
        boolean isOneKey = request.getRangeEnd().isEmpty();
        return store.beginRead(request.getSerializable(), scope)
                .thenApply(reading ->
                        new PendingReply(() -> ranges.range(StateAccess.viewOf(reading), read, scope), isOneKey));
    }

    void rangeStream(RangeRequest request, EtcdExchange exchange) {
        RangeRead read = KeyRequests.read(request);
        ranges.rangeStream(store.open(request.getSerializable(), exchange.scope()), read, exchange);
    }

    /** One without options is an ordinary put, which takes less of the log, unless its value is larger than those may be. */
    CompletableFuture<PendingReply> put(PutRequest request, CallScope scope) {
        requireSmall(request);
        Request.Put put = KeyRequests.put(request);
        boolean ordinary = !put.previous()
                && put.value()
                        .filter(value -> value.size() <= Limits.VALUE_BYTES_MAX)
                        .isPresent()
                && put.lease().isPresent();
        if (!ordinary) {
            return store.write(EtcdTransaction.of(put), scope, done -> {
                Response.Put response = (Response.Put) only(done);
                return KeyAnswers.put(headers.at(response.revision()), response);
            });
        }
        long lease = put.lease().orElseThrow();
        var command = new Command.Put(
                put.key(),
                put.value().orElseThrow(),
                EtcdTransaction.CONTENT_TYPE,
                lease == 0 ? new LeaseChoice.None() : new LeaseChoice.Existing(lease),
                Precondition.NONE);
        return store.write(command, scope, done -> switch (done.outcome()) {
            case Outcome.Stored stored ->
                PutResponse.newBuilder()
                        .setHeader(headers.at(stored.revision()))
                        .build();
            case Outcome.Done other -> throw StateAccess.unexpected(other);
        });
    }

    private static Response only(StateAccess.Done done) {
        return ((EtcdTransactionDone) done.outcome()).responses().getFirst();
    }

    /** Without previous values, a range of more keys than a command deletes takes several, each with its revision. */
    CompletableFuture<PendingReply> deleteRange(DeleteRangeRequest request, CallScope scope) {
        Request.DeleteRange delete = KeyRequests.delete(request);
        if (delete.previous()) {
            return store.write(EtcdTransaction.of(delete), scope, done -> {
                Response.Deleted deleted = (Response.Deleted) only(done);
                return KeyAnswers.deleted(headers.at(deleted.revision()), deleted);
            });
        }
        Command command = new Command.DeleteRange(delete.range(), true);
        return store.begin(command, scope, scope.timeout()).thenApply(first -> {
            boolean continues =
                    first instanceof Result.Decided decided && decided.outcome() instanceof Outcome.DeletedSome;
            return new PendingReply(() -> new UnaryReply.Whole(deleteRest(command, first, scope)), !continues);
        });
    }

    private DeleteRangeResponse deleteRest(Command command, Result first, CallScope scope) {
        Outcome.Done outcome = StateAccess.done(first).outcome();
        long before = 0;
        while (outcome instanceof Outcome.DeletedSome(long revision, long deleted)) {
            before += deleted;
            try {
                outcome = store.submit(command, scope).outcome();
            } catch (EtcdFailure failure) {
                // A timeout is etcd's only way to say that a request may have had an effect.
                throw EtcdFailure.timedOut();
            }
        }
        if (!(outcome instanceof Outcome.Deleted(long revision, long deleted))) {
            throw StateAccess.unexpected(outcome);
        }
        if (before > 0) {
            LOG.atInfo().addKeyValue("keys", before + deleted).log("A large range was deleted in several revisions.");
        }
        return KeyAnswers.deleted(headers.at(revision), new Response.Deleted(revision, before + deleted, List.of()));
    }

    CompletableFuture<PendingReply> transaction(TxnRequest request, CallScope scope) {
        if (request.getSerializedSize() > TRANSACTION_BYTES_MAX) {
            throw EtcdFailure.tooLarge();
        }
        EtcdTransaction transaction = KeyRequests.transaction(request);
        if (transaction.onlyReads()) {
            store.requireWithinLimits(transaction);
            return store.beginRead(KeyRequests.isSerializable(request), scope)
                    .thenApply(reading -> new PendingReply(
                            () -> ranges.transaction(StateAccess.viewOf(reading), transaction, scope), false));
        }
        return store.write(
                transaction,
                scope,
                done -> KeyAnswers.transaction(headers.at(done.revision()), (EtcdTransactionDone) done.outcome()));
    }

    /** Giving up what is given up already is no error of the store, but one of etcd. */
    HeaderResponse compact(CompactionRequest request, CallScope scope) {
        long revision = request.getRevision();
        try (StateView view = store.open(false, scope)) {
            if (revision <= ClusterState.compactionRevision(view)) {
                throw EtcdFailure.compacted();
            }
        }
        return headers.only(store.submit(new Command.Compact(revision), scope).revision());
    }

    private static void requireSmall(Message request) {
        if (request.getSerializedSize() > REQUEST_BYTES_MAX) {
            throw EtcdFailure.tooLarge();
        }
    }
}
