package dev.parley.store.command;

import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A transaction with all that etcd's has: comparisons of ranges, options of its requests, and transactions inside. If every
 * comparison holds then {@code success}, else {@code failure}.
 *
 * <p>The comparisons of all levels look at the state before the transaction. The requests chosen are done in their order, reads see
 * what was written before them, and all writes make one revision. {@link Outcome.EtcdTransactionDone} has a response for each.
 *
 * <p>A single put, delete or read with such options is a transaction with one request.
 */
public record EtcdTransaction(List<Compare> comparisons, List<Request> success, List<Request> failure)
        implements ClientCommand {

    public EtcdTransaction {
        comparisons = Bounds.list("comparisons", comparisons, Limits.COMPARISONS_PER_TRANSACTION_MAX);
        success = Bounds.list("requests", success, Limits.OPERATIONS_PER_TRANSACTION_MAX);
        failure = Bounds.list("requests", failure, Limits.OPERATIONS_PER_TRANSACTION_MAX);
        if (size(comparisons, success, failure) > Limits.OPERATIONS_PER_TRANSACTION_MAX) {
            throw new IllegalArgumentException(
                    "a transaction can contain at most " + Limits.OPERATIONS_PER_TRANSACTION_MAX
                            + " requests, including those of its enclosing transactions");
        }
    }

    /** These requests, whatever the state is. */
    public static EtcdTransaction of(Request... requests) {
        return new EtcdTransaction(List.of(), List.of(requests), List.of());
    }

    /** The longest of its lists, and of those inside, on the way down where these come to the most. */
    private static int size(List<Compare> comparisons, List<Request> success, List<Request> failure) {
        int inside = Stream.concat(success.stream(), failure.stream())
                .mapToInt(request -> request instanceof Request.Nested nested
                        ? nested.transaction().size()
                        : 0)
                .max()
                .orElse(0);
        return Math.max(comparisons.size(), Math.max(success.size(), failure.size())) + inside;
    }

    private int size() {
        return size(comparisons, success, failure);
    }

    /** Whether neither branch can write, at any level. */
    public boolean onlyReads() {
        return requests().allMatch(request -> switch (request) {
            case Request.Range range -> true;
            case Request.Nested nested -> nested.transaction().onlyReads();
            case Request.Put put -> false;
            case Request.DeleteRange delete -> false;
        });
    }

    private Stream<Request> requests() {
        return Stream.concat(success.stream(), failure.stream());
    }

    private boolean puts() {
        return requests()
                .anyMatch(request -> request instanceof Request.Put
                        || request instanceof Request.Nested nested
                                && nested.transaction().puts());
    }

    @Override
    public int sinceLevel() {
        return EntryCodec.LEVEL_OF_ETCD;
    }

    @Override
    public List<KeyRange> writes(Command.Found found) {
        return found.writtenBy(this);
    }

    @Override
    public Command.Space space() {
        return puts() ? Command.Space.LASTING : Command.Space.FOR_A_WHILE;
    }

    /**
     * Holds if it does for every key of the range. A range without keys counts as one missing key, which has numbers 0, and of whose
     * value no comparison holds.
     */
    public sealed interface Compare {
        KeyRange range();

        Command.Comparison.Relation relation();

        record OfNumber(KeyRange range, Number number, Command.Comparison.Relation relation, long operand)
                implements Compare {}

        record OfValue(KeyRange range, Command.Comparison.Relation relation, Bytes operand) implements Compare {
            public OfValue {
                Bounds.size("value", operand, Limits.ETCD_VALUE_BYTES_MAX);
            }
        }

        /** The codes are in the log. */
        enum Number {
            VERSION(1),
            CREATE_REVISION(2),
            MOD_REVISION(3),
            LEASE(4);

            final int code;

            Number(int code) {
                this.code = code;
            }
        }
    }

    /** One of the things that a transaction does. */
    public sealed interface Request {
        /**
         * Stores a value of content type {@link EtcdTransaction#CONTENT_TYPE}.
         *
         * @param value empty: the key keeps its value and content type
         * @param lease 0: none; empty: the key keeps its lease
         * @param previous whether the response has what the key was before
         */
        record Put(Key key, Optional<Bytes> value, Optional<Long> lease, boolean previous) implements Request {
            public Put {
                value.ifPresent(given -> Bounds.size("value", given, Limits.ETCD_VALUE_BYTES_MAX));
            }
        }

        /** @param previous whether the response has what the keys were before */
        record DeleteRange(KeyRange range, boolean previous) implements Request {}

        record Range(RangeRead read) implements Request {}

        record Nested(EtcdTransaction transaction) implements Request {}
    }

    /** What a value has that is stored by it: etcd knows no content types. */
    public static final String CONTENT_TYPE = "application/octet-stream";
}
