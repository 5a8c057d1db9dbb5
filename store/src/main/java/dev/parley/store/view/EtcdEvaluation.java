package dev.parley.store.view;

import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Compare;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Decides which requests of an {@link EtcdTransaction} are to be done, and does them. The first refusal ends it. Subclasses say what
 * becomes of writes.
 */
public abstract class EtcdEvaluation {
    private final MapView before;
    private final long revision;
    private final long answerBytesMax;
    private long answerBytes = OutcomeCodec.FRAME_SIZE_BOUND;
    private Optional<Outcome> refusal = Optional.empty();

    /**
     * @param before the state before the transaction, where comparisons of all levels look
     * @param revision its newest one
     * @param answerBytesMax what the responses may measure together
     */
    protected EtcdEvaluation(MapView before, long revision, long answerBytesMax) {
        this.before = before;
        this.revision = revision;
        this.answerBytesMax = answerBytesMax;
    }

    /**
     * What a transaction that only reads answers. It is the same in the log, but here it delays nobody else.
     *
     * @param room throws when there is none for an answer of so many bytes; asked again as it grows
     * @return the answer, or why there is none
     */
    public static Outcome read(MapView view, EtcdTransaction transaction, LongConsumer room) {
        return new OfView(view, ClusterState.revision(view), room).read(transaction);
    }

    private static final class OfView extends EtcdEvaluation {
        private final MapView view;
        private final long newest;
        private final LongConsumer room;

        OfView(MapView view, long newest, LongConsumer room) {
            super(view, newest, Long.MAX_VALUE);
            this.view = view;
            this.newest = newest;
            this.room = room;
        }

        @Override
        protected boolean hasRoom(long bytes) {
            room.accept(bytes);
            return true;
        }

        Outcome read(EtcdTransaction transaction) {
            Response.Nested done = perform(transaction);
            return refusal().orElseGet(() -> new EtcdTransactionDone(done.succeeded(), newest, done.responses()));
        }

        @Override
        protected void scan(KeyRange range, long revision, MapView.Visitor visitor) {
            RangeReader.scan(view, range, revision, visitor);
        }

        @Override
        protected void scanNewest(KeyRange range, MapView.Visitor visitor) {
            scan(range, newest, visitor);
        }

        @Override
        protected long newestRevision() {
            return newest;
        }

        @Override
        protected Response write(Request request) {
            throw new IllegalArgumentException("a read-only transaction contains a write: " + request);
        }
    }

    /** Visits the keys that were live at a revision before the transaction. */
    protected abstract void scan(KeyRange range, long revision, MapView.Visitor visitor);

    /** Visits the keys that are live after the requests done so far. */
    protected abstract void scanNewest(KeyRange range, MapView.Visitor visitor);

    /** The revision that the requests done so far made, or the newest before. */
    protected abstract long newestRevision();

    /** Does a {@link Request.Put} or a {@link Request.DeleteRange}. */
    protected abstract Response write(Request request);

    protected final void refuse(Outcome why) {
        if (refusal.isEmpty()) {
            refusal = Optional.of(why);
        }
    }

    protected final Optional<Outcome> refusal() {
        return refusal;
    }

    /** Takes the room of an item in the answer. */
    protected final Item item(Key key, Live live) {
        answerBytes += OutcomeCodec.sizeBound(key, live);
        return new Item(key, live);
    }

    protected final boolean answerIsTooLarge() {
        return !hasRoom(answerBytes);
    }

    /** Whether the answer may measure so much. */
    protected boolean hasRoom(long bytes) {
        return bytes <= answerBytesMax;
    }

    protected final Response.Nested perform(EtcdTransaction transaction) {
        boolean succeeded = succeeds(transaction);
        List<Request> requests = succeeded ? transaction.success() : transaction.failure();
        List<Response> responses = new ArrayList<>(requests.size());
        for (int i = 0; i < requests.size() && refusal.isEmpty(); i++) {
            answerBytes += OutcomeCodec.RESULT_SIZE_BOUND;
            responses.add(
                    switch (requests.get(i)) {
                        case Request.Range(RangeRead read) -> new Response.Range(newestRevision(), read(read));
                        case Request.Nested(EtcdTransaction nested) -> perform(nested);
                        case Request.Put put -> write(put);
                        case Request.DeleteRange delete -> write(delete);
                    });
            if (answerIsTooLarge()) {
                refuse(new Outcome.AnswerTooLarge(answerBytesMax));
            }
        }
        return new Response.Nested(succeeded, responses);
    }

    private RangeRead.Found read(RangeRead read) {
        RangeReader reader = new RangeReader(read, bytes -> hasRoom(answerBytes + bytes));
        Optional<Outcome.Refused> revisionRefusal = RangeReader.revisionRefusal(before, revision, read);
        if (revisionRefusal.isPresent()) {
            refuse(revisionRefusal.get());
        } else if (read.revision() == 0) {
            scanNewest(read.range(), reader);
        } else {
            scan(read.range(), read.revision(), reader);
        }
        answerBytes += reader.bytes();
        return reader.found();
    }

    /** Whether all comparisons hold. */
    protected final boolean succeeds(EtcdTransaction transaction) {
        return transaction.comparisons().stream().allMatch(this::holds);
    }

    private boolean holds(Compare comparison) {
        boolean[] found = {false};
        boolean[] holds = {true};
        scan(comparison.range(), revision, (key, live) -> {
            found[0] = true;
            holds[0] = holds(comparison, live);
            return holds[0];
        });
        return found[0] ? holds[0] : holdsOfMissing(comparison);
    }

    private static boolean holds(Compare comparison, Live live) {
        return switch (comparison) {
            case Compare.OfNumber of -> of.relation().holds(Long.compare(numberOf(of.number(), live), of.operand()));
            case Compare.OfValue of -> of.relation().holds(live.value().compareTo(of.operand()));
        };
    }

    private static boolean holdsOfMissing(Compare comparison) {
        return comparison instanceof Compare.OfNumber of && of.relation().holds(Long.compare(0, of.operand()));
    }

    private static long numberOf(Compare.Number number, Live live) {
        return switch (number) {
            case VERSION -> live.version();
            case CREATE_REVISION -> live.createRevision();
            case MOD_REVISION -> live.modRevision();
            case LEASE -> live.lease();
        };
    }
}
