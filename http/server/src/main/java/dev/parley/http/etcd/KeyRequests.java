package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.Compare;
import dev.parley.http.etcd.message.DeleteRangeRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeRequest.SortOrder;
import dev.parley.http.etcd.message.RequestOp;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.store.command.Command.Comparison.Relation;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Compare.Number;
import dev.parley.store.command.EtcdTransaction.Compare.OfNumber;
import dev.parley.store.command.EtcdTransaction.Compare.OfValue;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes commands of the messages about keys. What etcd refuses before it does anything is refused here, in the same order. */
final class KeyRequests {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private KeyRequests() {}

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }

    static Key key(ByteString bytes) {
        return key(bytes(bytes));
    }

    /** @throws EtcdFailure when there is none, or it is one that this store does not take */
    static Key key(Bytes key) {
        if (key.size() == 0) {
            throw noKey();
        }
        if (key.size() > Key.SIZE_BYTES_MAX) {
            throw EtcdFailure.invalid("a key must be at most " + Key.SIZE_BYTES_MAX + " bytes");
        }
        return new Key(key);
    }

    private static void required(ByteString key) {
        if (key.isEmpty()) {
            throw noKey();
        }
    }

    private static EtcdFailure noKey() {
        return EtcdFailure.invalid("key is not provided");
    }

    /** @param end empty: one key; one zero byte: to the last key */
    static KeyRange range(ByteString start, ByteString end) {
        if (end.isEmpty()) {
            Bytes key = bound(start);
            return new KeyRange(key, Optional.of(Bytes.wrap(Arrays.copyOf(key.unsafeArray(), key.size() + 1))));
        }
        return new KeyRange(bound(start), end.equals(ZERO) ? Optional.empty() : Optional.of(bound(end)));
    }

    /** No key is longer, so what follows in a bound makes no difference. */
    private static Bytes bound(ByteString bound) {
        return bytes(bound.size() > Key.SIZE_BYTES_MAX + 1 ? bound.substring(0, Key.SIZE_BYTES_MAX + 1) : bound);
    }

    static RangeRead read(RangeRequest request) {
        required(request.getKey());
        return new RangeRead(
                range(request.getKey(), request.getRangeEnd()),
                Math.max(0, request.getRevision()),
                Math.max(0, request.getLimit()),
                switch (request.getSortTarget()) {
                    case KEY, UNRECOGNIZED -> RangeRead.Order.KEY;
                    case VERSION -> RangeRead.Order.VERSION;
                    case CREATE -> RangeRead.Order.CREATE_REVISION;
                    case MOD -> RangeRead.Order.MOD_REVISION;
                    case VALUE -> RangeRead.Order.VALUE;
                },
                request.getSortOrder() == SortOrder.DESCEND,
                new RangeRead.Revisions(request.getMinCreateRevision(), request.getMaxCreateRevision()),
                new RangeRead.Revisions(request.getMinModRevision(), request.getMaxModRevision()),
                content(request));
    }

    private static RangeRead.Content content(RangeRequest request) {
        if (request.getCountOnly()) {
            return RangeRead.Content.COUNT;
        }
        return request.getKeysOnly() ? RangeRead.Content.KEYS : RangeRead.Content.VALUES;
    }

    static Request.Put put(PutRequest request) {
        required(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw EtcdFailure.invalid("value is provided");
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw EtcdFailure.invalid("lease is provided");
        }
        if (request.getValue().size() > Limits.ETCD_VALUE_BYTES_MAX) {
            throw EtcdFailure.tooLarge();
        }
        return new Request.Put(
                key(request.getKey()),
                request.getIgnoreValue() ? Optional.empty() : Optional.of(bytes(request.getValue())),
                request.getIgnoreLease() ? Optional.empty() : Optional.of(request.getLease()),
                request.getPrevKv());
    }

    static Request.DeleteRange delete(DeleteRangeRequest request) {
        required(request.getKey());
        return new Request.DeleteRange(range(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    // -- transactions ---------------------------------------------------------------------------------------------

    /** Whether it only reads, and every read may be of an older state, so that it needs no quorum. As etcd, without a look inside. */
    static boolean isSerializable(TxnRequest request) {
        return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
                .allMatch(operation -> operation.hasRequestRange()
                        && operation.getRequestRange().getSerializable());
    }

    static EtcdTransaction transaction(TxnRequest request) {
        EtcdTransaction transaction = transaction(request, Limits.OPERATIONS_PER_TRANSACTION_MAX);
        WrittenKeys.check(transaction);
        return transaction;
    }

    /** @param room for operations at this level; those inside may have what it leaves */
    private static EtcdTransaction transaction(TxnRequest request, int room) {
        int size = Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (size > room) {
            throw EtcdFailure.tooManyOperations();
        }
        return new EtcdTransaction(
                request.getCompareList().stream().map(KeyRequests::comparison).toList(),
                operations(request.getSuccessList(), room - size),
                operations(request.getFailureList(), room - size));
    }

    private static List<Request> operations(List<RequestOp> operations, int room) {
        return operations.stream().map(operation -> operation(operation, room)).toList();
    }

    private static Request operation(RequestOp operation, int room) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> new Request.Range(read(operation.getRequestRange()));
            case REQUEST_PUT -> put(operation.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(operation.getRequestDeleteRange());
            case REQUEST_TXN -> new Request.Nested(transaction(operation.getRequestTxn(), room));
            case REQUEST_NOT_SET -> throw EtcdFailure.invalid("key not found");
        };
    }

    /** An operand of another kind than the target counts as 0, or as no value. */
    private static EtcdTransaction.Compare comparison(Compare compare) {
        required(compare.getKey());
        KeyRange range = range(compare.getKey(), compare.getRangeEnd());
        Relation relation =
                switch (compare.getResult()) {
                    case EQUAL, UNRECOGNIZED -> Relation.EQUAL;
                    case NOT_EQUAL -> Relation.NOT_EQUAL;
                    case GREATER -> Relation.GREATER;
                    case LESS -> Relation.LESS;
                };
        return switch (compare.getTarget()) {
            case VERSION, UNRECOGNIZED -> new OfNumber(range, Number.VERSION, relation, compare.getVersion());
            case CREATE -> new OfNumber(range, Number.CREATE_REVISION, relation, compare.getCreateRevision());
            case MOD -> new OfNumber(range, Number.MOD_REVISION, relation, compare.getModRevision());
            case LEASE -> new OfNumber(range, Number.LEASE, relation, compare.getLease());
            case VALUE -> new OfValue(range, relation, bytes(compare.getValue()));
        };
    }
}
