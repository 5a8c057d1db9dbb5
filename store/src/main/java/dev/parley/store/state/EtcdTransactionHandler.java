package dev.parley.store.state;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import dev.parley.store.view.EtcdEvaluation;
import dev.parley.store.view.RangeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One {@link EtcdTransaction}: collects the changes, answers, and only then writes. A refusal leaves nothing behind. */
final class EtcdTransactionHandler extends EtcdEvaluation {
    private final BatchContext run;
    private final PendingChanges pending;
    private int keysRead;
    private long valueBytesRead;
    private long valueBytesKept;

    private EtcdTransactionHandler(BatchContext run, long answerBytesMax) {
        super(run.map(), run.revision(), answerBytesMax);
        this.run = run;
        this.pending = new PendingChanges(run);
    }

    /** @param answerBytesMax what the responses may measure together */
    static Outcome transact(BatchContext run, String author, EtcdTransaction transaction, long answerBytesMax) {
        return new EtcdTransactionHandler(run, answerBytesMax).transact(author, transaction);
    }

    private Outcome transact(String author, EtcdTransaction transaction) {
        Response.Nested done = perform(transaction);
        return refusal()
                .or(pending::refusal)
                .orElseGet(() -> new EtcdTransactionDone(done.succeeded(), pending.commit(author), done.responses()));
    }

    /** What the requests write that it would do now. */
    static List<KeyRange> writtenBy(BatchContext run, EtcdTransaction transaction) {
        return new EtcdTransactionHandler(run, 0).writtenBy(transaction).toList();
    }

    private Stream<KeyRange> writtenBy(EtcdTransaction transaction) {
        List<Request> requests = succeeds(transaction) ? transaction.success() : transaction.failure();
        return requests.stream().flatMap(request -> switch (request) {
            case Request.Put put -> Stream.of(KeyRange.single(put.key()));
            case Request.DeleteRange delete -> Stream.of(delete.range());
            case Request.Range range -> Stream.of();
            case Request.Nested nested -> writtenBy(nested.transaction());
        });
    }

    @Override
    protected void scan(KeyRange range, long revision, MapView.Visitor visitor) {
        RangeReader.scan(run.map(), range, revision, counted(visitor));
    }

    @Override
    protected void scanNewest(KeyRange range, MapView.Visitor visitor) {
        Optional<Key> only = range.onlyKey();
        if (only.isPresent()) {
            MapView.Visitor bounded = hasBoundedWork() ? counted(visitor) : visitor;
            pending.live(only.get()).ifPresent(live -> bounded.visit(only.get(), live));
        } else {
            pending.scan(range, counted(visitor));
        }
    }

    private boolean hasBoundedWork() {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK;
    }

    /** Ends the scan, and the transaction, when it has looked at more than it may: no node applies anything else meanwhile. */
    private MapView.Visitor counted(MapView.Visitor visitor) {
        return (key, live) -> {
            valueBytesRead += live.value().size();
            if (++keysRead > Limits.KEYS_READ_PER_TRANSACTION_MAX || valueBytesRead > Limits.VALUE_BYTES_COMPARED_MAX) {
                refuse(new Outcome.RangeTooLarge(Limits.KEYS_READ_PER_TRANSACTION_MAX));
                return false;
            }
            return visitor.visit(key, live);
        };
    }

    @Override
    protected long newestRevision() {
        return pending.newestRevision();
    }

    @Override
    protected Response write(Request request) {
        Response response =
                switch (request) {
                    case Request.Put put -> put(put);
                    case Request.DeleteRange delete -> delete(delete);
                    case Request.Range range -> throw new IllegalArgumentException("expected a write, but got a read");
                    case Request.Nested nested ->
                        throw new IllegalArgumentException("expected a write, but got a nested transaction");
                };
        if (pending.weight() > Limits.KEYS_PER_COMMAND_MAX) {
            refuse(new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX));
        }
        return response;
    }

    private Response put(Request.Put put) {
        PendingChanges.Numbers numbers = pending.numbers(put.key());
        boolean keeps = put.value().isEmpty() || put.lease().isEmpty();
        if (keeps && !numbers.exists()) {
            refuse(new Outcome.KeyMissing(put.key()));
            return new Response.Put(pending.revision(), Optional.empty());
        }
        Optional<Live> former = put.previous() || put.value().isEmpty() ? pending.live(put.key()) : Optional.empty();
        long lease = put.lease().orElse(numbers.lease());
        if (lease != LeaseId.NONE) {
            LeaseHandler.choiceRefusal(run, new LeaseChoice.Existing(lease)).ifPresent(this::refuse);
        }
        if (put.value().isPresent()) {
            pending.put(put.key(), put.value().get(), EtcdTransaction.CONTENT_TYPE, lease);
        } else {
            former.ifPresent(kept -> pending.put(put.key(), kept.value(), kept.contentType(), lease));
            valueBytesKept += numbers.valueBytes();
            if (valueBytesKept > Limits.VALUE_BYTES_PER_RESTORE_MAX && hasBoundedWork()) {
                // Like a restore, such a put writes a value again that is not in the request.
                refuse(new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX));
            }
        }
        return new Response.Put(
                pending.revision(), former.filter(live -> put.previous()).map(live -> item(put.key(), live)));
    }

    private Response delete(Request.DeleteRange delete) {
        List<Item> previous = new ArrayList<>();
        if (delete.previous()) {
            pending.scan(delete.range(), (key, live) -> {
                previous.add(item(key, live));
                return !answerIsTooLarge();
            });
        }
        PendingChanges.Cleared cleared = pending.delete(delete.range());
        if (cleared.more()) {
            refuse(new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX));
        }
        return new Response.Deleted(pending.newestRevision(), cleared.keys(), previous);
    }
}
