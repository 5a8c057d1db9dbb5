package dev.parley.store.command;

import dev.parley.store.command.Outcome.TransactionDone;
import dev.parley.store.command.Outcome.TransactionDone.Result;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Version;
import java.util.List;
import java.util.Optional;

/**
 * Outcomes as bytes, for answers remembered in the replicated state: a format level (1), a kind, the fields in the
 * order of the record. A kind is part of the format: append only. Here are those that have a form of their own; the others are
 * written as {@link StoredAs} says.
 */
public final class OutcomeCodec {
    private static final RecordCodec RECORDS = new RecordCodec(Outcome.class);

    private static final int LEVEL = 1;

    private static final int STORED = 1;
    private static final int TRANSACTION_DONE = 4;
    private static final int REPLAYED = 9;
    private static final int FENCED = 13;
    private static final int RESTORED = 22;

    private static final int ENTRY_APPENDED = 30;

    private static final int PUT = 1;
    private static final int GET = 2;
    private static final int DELETE = 3;
    private static final int RANGE = 4;

    /** Not below what a transaction's outcome takes besides its results. */
    public static final int FRAME_SIZE_BOUND = 32;

    /** Not below what a result takes besides its items. */
    public static final int RESULT_SIZE_BOUND = 32;

    /** Not below what an item takes besides key, content type and value. */
    private static final int ITEM_SIZE_BOUND = 48;

    private OutcomeCodec() {}

    public static Bytes encode(Outcome outcome) {
        BinaryWriter out = new BinaryWriter(64).u8(LEVEL);
        write(out, outcome);
        return out.toBytes();
    }

    /** @throws Malformed when these bytes are not an encoded outcome */
    public static Outcome decode(Bytes encoded) {
        BinaryReader in = new BinaryReader(encoded);
        int level = in.u8();
        if (level != LEVEL) {
            throw new Malformed("invalid outcome format level " + level);
        }
        Outcome outcome = read(in);
        in.expectEnd();
        return outcome;
    }

    /** Not below what the item adds to an encoded outcome. */
    public static long sizeBound(Key key, Version.Live version) {
        // A char of the content type is at most three bytes.
        return ITEM_SIZE_BOUND
                + key.bytes().size()
                + 3L * version.contentType().length()
                + version.value().size();
    }

    private static void write(BinaryWriter out, Outcome outcome) {
        switch (outcome) {
            case Outcome.Stored stored -> {
                out.u8(STORED).i64(stored.revision()).i64(stored.version()).flag(stored.created());
                out.i64(stored.lease().orElse(LeaseId.NONE));
            }
            case TransactionDone done -> writeTransaction(out.u8(TRANSACTION_DONE), done);
            case Outcome.EtcdTransactionDone done -> EtcdCodec.write(out.u8(EtcdCodec.TRANSACTION), done);
            case Outcome.LockDone done -> LockCodec.write(out, done);
            case Outcome.LockRefused refused -> LockCodec.write(out, refused);
            case Outcome.ConfigDone done -> ConfigCodec.write(out, done);
            case Outcome.ConfigRefused refused -> ConfigCodec.write(out, refused);
            case Outcome.ProcessDone done -> ProcessCodec.write(out, done);
            case Outcome.ProcessRefused refused -> ProcessCodec.write(out, refused);
            case Outcome.Replayed replayed -> write(out.u8(REPLAYED).i64(replayed.revision()), replayed.first());
            case Outcome.Fenced fenced ->
                out.u8(FENCED)
                        .text(fenced.fence().kind())
                        .text(fenced.fence().name())
                        .i64(fenced.fence().token());
            case Outcome.EntryAppended appended ->
                out.u8(ENTRY_APPENDED)
                        .text(appended.ledger())
                        .i64(appended.sequence())
                        .i64(appended.stamp())
                        .shortBytes(appended.hash().unsafeArray())
                        .i64(appended.revision());
            case Outcome.Restored restored -> {
                out.u8(RESTORED)
                        .i64(restored.revision())
                        .i64(restored.restored())
                        .i64(restored.deleted());
                out.flag(restored.next().isPresent());
                restored.next().ifPresent(out::longBytes);
                RecordTail.write(out, restored);
            }
            default -> RECORDS.write(out, (Record) outcome);
        }
    }

    private static Outcome read(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case STORED -> new Outcome.Stored(in.i64(), in.i64(), in.flag(), leaseOf(in.i64()));
            case TRANSACTION_DONE -> readTransaction(in);
            case EtcdCodec.TRANSACTION -> EtcdCodec.readTransactionDone(in);
            case REPLAYED -> new Outcome.Replayed(in.i64(), readFirst(in));
            case FENCED -> new Outcome.Fenced(new Submission.Fence(in.text(), in.text(), in.i64()));
            case ENTRY_APPENDED -> new Outcome.EntryAppended(in.text(), in.i64(), in.i64(), in.shortBytes(), in.i64());
            case RESTORED -> RecordTail.read(in, new Outcome.Restored(in.i64(), in.i64(), in.i64(), readNext(in), 0));
            default -> {
                if (RECORDS.isKind(kind)) {
                    yield (Outcome) RECORDS.read(kind, in);
                }
                // Each family has a range of kinds; its codec refuses those that it does not use.
                if (kind <= LockCodec.LAST_KIND) {
                    yield LockCodec.readOutcome(kind, in);
                }
                yield kind <= ConfigCodec.LAST_KIND
                        ? ConfigCodec.readOutcome(kind, in)
                        : ProcessCodec.readOutcome(kind, in);
            }
        };
    }

    private static Optional<Bytes> readNext(BinaryReader in) {
        return in.flag() ? Optional.of(in.longBytes(Limits.RANGE_BOUND_BYTES_MAX)) : Optional.empty();
    }

    private static Outcome readFirst(BinaryReader in) {
        Outcome first = read(in);
        if (first instanceof Outcome.Replayed) {
            throw new Malformed("a replayed outcome contains another replayed outcome");
        }
        return first;
    }

    private static Optional<Long> leaseOf(long lease) {
        return lease == LeaseId.NONE ? Optional.empty() : Optional.of(lease);
    }

    private static void writeTransaction(BinaryWriter out, TransactionDone done) {
        out.flag(done.succeeded()).i64(done.revision()).i32(done.results().size());
        for (Result result : done.results()) {
            switch (result) {
                case Result.Put put ->
                    out.u8(PUT).i64(put.revision()).i64(put.version()).flag(put.created());
                case Result.Get get -> {
                    out.u8(GET).flag(get.item().isPresent());
                    get.item().ifPresent(item -> writeItem(out, item));
                }
                case Result.Deleted deleted -> out.u8(DELETE).i64(deleted.deleted());
                case Result.Range range -> {
                    out.u8(RANGE).flag(range.more()).i32(range.items().size());
                    range.items().forEach(item -> writeItem(out, item));
                }
            }
        }
    }

    private static TransactionDone readTransaction(BinaryReader in) {
        boolean succeeded = in.flag();
        long revision = in.i64();
        List<Result> results = in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> readResult(in));
        return new TransactionDone(succeeded, revision, List.copyOf(results));
    }

    private static Result readResult(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case PUT -> new Result.Put(in.i64(), in.i64(), in.flag());
            case GET -> new Result.Get(in.flag() ? Optional.of(readItem(in)) : Optional.empty());
            case DELETE -> new Result.Deleted(in.i64());
            case RANGE -> {
                boolean more = in.flag();
                yield new Result.Range(List.copyOf(in.list(Limits.RANGE_ITEMS_MAX, () -> readItem(in))), more);
            }
            default -> throw new Malformed("unknown result type " + kind);
        };
    }

    static void writeItem(BinaryWriter out, Outcome.Item item) {
        Version.Live live = item.version();
        out.key(item.key())
                .i64(live.createRevision())
                .i64(live.modRevision())
                .i64(live.version())
                .i64(live.lease())
                .contentType(live.contentType())
                .longBytes(live.value());
    }

    static Outcome.Item readItem(BinaryReader in) {
        Key key = in.key();
        return new Outcome.Item(
                key,
                new Version.Live(
                        in.i64(),
                        in.i64(),
                        in.i64(),
                        in.i64(),
                        in.contentType(),
                        in.longBytes(Limits.VALUE_BYTES_MAX)));
    }
}
