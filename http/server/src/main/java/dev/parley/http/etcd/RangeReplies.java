package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.RangeStreamResponse;
import dev.parley.http.etcd.message.ResponseOp;
import dev.parley.http.etcd.message.TxnResponse;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.EtcdEvaluation;
import dev.parley.store.view.RangeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Answers ranges and read-only transactions. A small response is built in memory; one that outgrows {@link #GATHERED_BYTES_MAX} is
 * discarded and streamed instead. Each method takes ownership of the view that it is given.
 */
final class RangeReplies {
    static final int GATHERED_BYTES_MAX = 4 << 20;

    /** A streamed response holds one batch, which can end with a value of the largest size, and a copy of it on its way out. */
    private static final long STREAMING_BYTES = 2L * (StreamedRange.BATCH_BYTES + Limits.ETCD_VALUE_BYTES_MAX);

    private final Replica replica;
    private final Headers headers;
    private final KnownCounts counts = new KnownCounts();

    RangeReplies(Replica replica, Headers headers) {
        this.replica = replica;
        this.headers = headers;
    }

    UnaryReply range(StateView view, RangeRead read, CallScope scope) {
        return reply(view, scope, room -> gather(view, read, room), pinned -> {
            RangeResponse counted = count(view, read);
            return StreamedReply.range(counted, new StreamedRange(pinned, read, scope));
        });
    }

    /**
     * As in etcd, the header, the count and {@code more} are in the message with the last keys. Kubernetes relies on that, because it stops
     * reading when its page is full.
     */
    void rangeStream(StateView view, RangeRead read, EtcdExchange exchange) {
        try (PinnedView pinned = new PinnedView(replica, view, PinnedView.IDLE_MAX)) {
            RangeResponse counted = count(view, read);
            StreamedRange.LastBatch last = new StreamedRange(pinned, read, exchange.scope())
                    .forEachBatchButLast(batch ->
                            exchange.send(chunk(RangeResponse.newBuilder().addAllKvs(batch))));
            exchange.send(chunk(counted.toBuilder().addAllKvs(last.keys()).setMore(last.more())));
        }
    }

    private static Message chunk(RangeResponse.Builder part) {
        return RangeStreamResponse.newBuilder().setRangeResponse(part).build();
    }

    UnaryReply transaction(StateView view, EtcdTransaction transaction, CallScope scope) {
        return reply(view, scope, room -> gather(view, transaction, room), pinned -> plan(
                        transaction, gather(view, countsOnly(transaction), bytes -> {}), pinned, scope)
                .get());
    }

    /** Stops a response that is too large to build in memory. */
    private static final class Outgrown extends RuntimeException {
        private static final long serialVersionUID = 1;

        Outgrown() {
            super(null, null, false, false);
        }
    }

    private UnaryReply reply(
            StateView view,
            CallScope scope,
            Function<LongConsumer, Message> gather,
            Function<PinnedView, StreamedReply.Part> measure) {
        PinnedView pinned = new PinnedView(replica, view, PinnedView.IDLE_MAX);
        AnswerRoom room = new AnswerRoom(scope.heap());
        boolean isHandedOver = false;
        try {
            return new UnaryReply.Whole(gather.apply(bytes -> {
                if (bytes > GATHERED_BYTES_MAX) {
                    throw new Outgrown();
                }
                room.accept(bytes);
            }));
        } catch (Outgrown outgrown) {
            room.release();
            scope.heap().require(STREAMING_BYTES);
            UnaryReply streamed = new StreamedReply(measure.apply(pinned), pinned);
            isHandedOver = true;
            return streamed;
        } finally {
            if (!isHandedOver) {
                pinned.close();
            }
        }
    }

    private RangeResponse gather(StateView view, RangeRead read, LongConsumer room) {
        long revision = read.revision() == 0 ? view.position().revision() : read.revision();
        OptionalLong known = counts.at(read.range(), revision);
        return switch (RangeReader.read(view, read, room, known)) {
            case RangeReader.Answer.Read(long newest, RangeRead.Found found) -> {
                counts.learn(read, revision, found);
                yield KeyAnswers.range(headers.at(newest), found);
            }
            case RangeReader.Answer.Refused(Outcome.Refused why) -> throw EtcdFailure.of(why);
        };
    }

    private TxnResponse gather(StateView view, EtcdTransaction transaction, LongConsumer room) {
        return switch (EtcdEvaluation.read(view, transaction, room)) {
            case EtcdTransactionDone done -> KeyAnswers.transaction(headers.at(done.revision()), done);
            case Outcome.Refused why -> throw EtcdFailure.of(why);
            case Outcome.Done other -> throw StateAccess.unexpected(other);
        };
    }

    /** The response without its keys. This also refuses a revision that cannot be read. */
    private RangeResponse count(StateView view, RangeRead read) {
        return gather(view, countOnly(read), bytes -> {});
    }

    private static RangeRead countOnly(RangeRead read) {
        return StreamedRange.with(read, read.revision(), RangeRead.Content.COUNT);
    }

    private static EtcdTransaction countsOnly(EtcdTransaction transaction) {
        return new EtcdTransaction(
                transaction.comparisons(), countsOnly(transaction.success()), countsOnly(transaction.failure()));
    }

    private static List<Request> countsOnly(List<Request> requests) {
        return requests.stream()
                .<Request>map(request -> request instanceof Request.Nested(EtcdTransaction nested)
                        ? new Request.Nested(countsOnly(nested))
                        : new Request.Range(countOnly(((Request.Range) request).read())))
                .toList();
    }

    /** Pins the revisions of all ranges that the transaction chose. The result measures them, which must not begin earlier. */
    private static Supplier<StreamedReply.Part> plan(
            EtcdTransaction transaction, TxnResponse counted, PinnedView pinned, CallScope scope) {
        List<Request> requests = counted.getSucceeded() ? transaction.success() : transaction.failure();
        List<Supplier<StreamedReply.Part>> responses = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            ResponseOp response = counted.getResponses(i);
            if (requests.get(i) instanceof Request.Nested(EtcdTransaction nested)) {
                responses.add(plan(nested, response.getResponseTxn(), pinned, scope));
            } else {
                StreamedRange range = new StreamedRange(pinned, ((Request.Range) requests.get(i)).read(), scope);
                responses.add(() -> StreamedReply.range(response.getResponseRange(), range));
            }
        }
        return () -> StreamedReply.transaction(
                counted, responses.stream().map(Supplier::get).toList());
    }
}
