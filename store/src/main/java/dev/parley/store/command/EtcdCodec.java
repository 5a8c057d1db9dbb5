package dev.parley.store.command;

import dev.parley.store.command.EtcdTransaction.Compare;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.RangeRead.Revisions;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Transactions of the etcd API, and their outcomes, as bytes. Codes are part of the format: append only. */
final class EtcdCodec {
    /** Of the command, and of its outcome. */
    static final int TRANSACTION = 110;

    private static final int OF_NUMBER = 1;
    private static final int OF_VALUE = 2;

    private static final int PUT = 1;
    private static final int DELETE_RANGE = 2;
    private static final int RANGE = 3;
    private static final int NESTED = 4;

    private EtcdCodec() {}

    static void write(BinaryWriter out, EtcdTransaction transaction) {
        out.i32(transaction.comparisons().size());
        transaction.comparisons().forEach(comparison -> write(out, comparison));
        out.i32(transaction.success().size());
        transaction.success().forEach(request -> write(out, request));
        out.i32(transaction.failure().size());
        transaction.failure().forEach(request -> write(out, request));
    }

    static EtcdTransaction readTransaction(BinaryReader in) {
        return new EtcdTransaction(
                in.list(Limits.COMPARISONS_PER_TRANSACTION_MAX, () -> readCompare(in)),
                in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> readRequest(in)),
                in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> readRequest(in)));
    }

    private static void write(BinaryWriter out, Compare comparison) {
        switch (comparison) {
            case Compare.OfNumber of -> {
                PartCodec.writeRange(out.u8(OF_NUMBER), of.range());
                out.u8(PartCodec.codeOf(of.relation())).u8(of.number().code).i64(of.operand());
            }
            case Compare.OfValue of -> {
                PartCodec.writeRange(out.u8(OF_VALUE), of.range());
                out.u8(PartCodec.codeOf(of.relation())).longBytes(of.operand());
            }
        }
    }

    private static Compare readCompare(BinaryReader in) {
        int kind = in.u8();
        KeyRange range = PartCodec.readRange(in);
        Command.Comparison.Relation relation = PartCodec.relationOf(in.u8());
        return switch (kind) {
            case OF_NUMBER ->
                new Compare.OfNumber(range, read(in, Compare.Number.values(), each -> each.code), relation, in.i64());
            case OF_VALUE -> new Compare.OfValue(range, relation, in.longBytes(Limits.ETCD_VALUE_BYTES_MAX));
            default -> throw new Malformed("unknown comparison type " + kind);
        };
    }

    private static void write(BinaryWriter out, Request request) {
        switch (request) {
            case Request.Put put -> {
                out.u8(PUT).key(put.key()).flag(put.value().isPresent());
                put.value().ifPresent(out::longBytes);
                out.flag(put.lease().isPresent());
                put.lease().ifPresent(out::i64);
                out.flag(put.previous());
            }
            case Request.DeleteRange delete -> {
                PartCodec.writeRange(out.u8(DELETE_RANGE), delete.range());
                out.flag(delete.previous());
            }
            case Request.Range range -> write(out.u8(RANGE), range.read());
            case Request.Nested nested -> write(out.u8(NESTED), nested.transaction());
        }
    }

    private static Request readRequest(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case PUT ->
                new Request.Put(
                        in.key(),
                        in.flag() ? Optional.of(in.longBytes(Limits.ETCD_VALUE_BYTES_MAX)) : Optional.empty(),
                        in.flag() ? Optional.of(in.i64()) : Optional.empty(),
                        in.flag());
            case DELETE_RANGE -> new Request.DeleteRange(PartCodec.readRange(in), in.flag());
            case RANGE -> new Request.Range(readRangeRead(in));
            case NESTED -> new Request.Nested(readTransaction(in));
            default -> throw new Malformed("unknown request type " + kind);
        };
    }

    private static void write(BinaryWriter out, RangeRead read) {
        PartCodec.writeRange(out, read.range());
        out.i64(read.revision()).i64(read.limit()).u8(read.order().code).flag(read.descending());
        write(out, read.created());
        write(out, read.modified());
        out.u8(read.content().code);
    }

    private static RangeRead readRangeRead(BinaryReader in) {
        return new RangeRead(
                PartCodec.readRange(in),
                in.i64(),
                in.i64(),
                read(in, RangeRead.Order.values(), order -> order.code),
                in.flag(),
                new Revisions(in.i64(), in.i64()),
                new Revisions(in.i64(), in.i64()),
                read(in, RangeRead.Content.values(), content -> content.code));
    }

    private static void write(BinaryWriter out, Revisions bounds) {
        out.i64(bounds.min()).i64(bounds.max());
    }

    private static <E extends Enum<E>> E read(BinaryReader in, E[] constants, ToIntFunction<E> codeOf) {
        int code = in.u8();
        for (E constant : constants) {
            if (codeOf.applyAsInt(constant) == code) {
                return constant;
            }
        }
        throw new Malformed(
                "a stored etcd transaction has the unknown option " + code + ", so the log entry is damaged");
    }

    static void write(BinaryWriter out, EtcdTransactionDone done) {
        out.flag(done.succeeded()).i64(done.revision());
        write(out, done.responses());
    }

    static EtcdTransactionDone readTransactionDone(BinaryReader in) {
        return new EtcdTransactionDone(in.flag(), in.i64(), readResponses(in));
    }

    private static void write(BinaryWriter out, List<Response> responses) {
        out.i32(responses.size());
        for (Response response : responses) {
            switch (response) {
                case Response.Put put -> {
                    out.u8(PUT).i64(put.revision()).flag(put.previous().isPresent());
                    put.previous().ifPresent(item -> OutcomeCodec.writeItem(out, item));
                }
                case Response.Deleted deleted -> {
                    out.u8(DELETE_RANGE).i64(deleted.revision()).i64(deleted.deleted());
                    writeItems(out, deleted.previous());
                }
                case Response.Range range -> {
                    out.u8(RANGE).i64(range.revision()).i64(range.found().count());
                    out.flag(range.found().more());
                    writeItems(out, range.found().items());
                }
                case Response.Nested nested -> write(out.u8(NESTED).flag(nested.succeeded()), nested.responses());
            }
        }
    }

    private static List<Response> readResponses(BinaryReader in) {
        return in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> readResponse(in));
    }

    private static Response readResponse(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case PUT ->
                new Response.Put(in.i64(), in.flag() ? Optional.of(OutcomeCodec.readItem(in)) : Optional.empty());
            case DELETE_RANGE -> new Response.Deleted(in.i64(), in.i64(), readItems(in));
            case RANGE -> {
                long revision = in.i64();
                long count = in.i64();
                boolean more = in.flag();
                yield new Response.Range(revision, new RangeRead.Found(readItems(in), more, count));
            }
            case NESTED -> new Response.Nested(in.flag(), readResponses(in));
            default -> throw new Malformed("unknown response type " + kind);
        };
    }

    private static void writeItems(BinaryWriter out, List<Outcome.Item> items) {
        out.i32(items.size());
        items.forEach(item -> OutcomeCodec.writeItem(out, item));
    }

    private static List<Outcome.Item> readItems(BinaryReader in) {
        return in.list(Limits.KEYS_READ_PER_TRANSACTION_MAX, () -> OutcomeCodec.readItem(in));
    }
}
