package dev.parley.store.command;

import dev.parley.store.command.Command.Delete;
import dev.parley.store.command.Command.DeleteRange;
import dev.parley.store.command.Command.Put;
import dev.parley.store.command.Command.Transaction;
import dev.parley.store.command.LeaderCommand.CheckpointLeases;
import dev.parley.store.command.LeaderCommand.CheckpointLeases.Remaining;
import dev.parley.store.command.LeaderCommand.RaiseFormatLevel;
import dev.parley.store.command.LeaseCommand.KeepLeaseAlive;
import dev.parley.store.command.MemberCommand.RegisterMember;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Commands as bytes: a kind, then the fields in the order of the record. A kind is part of the format: append only. Here are
 * those that are written often, or have a form of their own; the others are written as {@link StoredAs} says.
 */
public final class CommandCodec {
    private static final RecordCodec RECORDS = new RecordCodec(Command.class);

    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int DELETE_RANGE = 3;
    private static final int TRANSACTION = 4;
    private static final int KEEP_LEASE_ALIVE = 6;
    private static final int REGISTER_MEMBER = 9;
    private static final int RAISE_FORMAT_LEVEL = 15;
    private static final int CHECKPOINT_LEASES = 17;

    private static final int WHEN_MATCHES = 89;

    private static final int APPEND_ENTRY = 30;
    private static final int LOAD_ENTRIES = 31;

    private CommandCodec() {}

    /** About how many bytes it takes, so that the buffer seldom grows. */
    static int expectedSize(Command command) {
        return switch (command) {
            case Put put -> put.key().bytes().size() + put.value().size() + 64;
            case Transaction transaction -> 1_024;
            case EtcdTransaction transaction -> valueBytes(transaction.success()) + 1_024;
            case LedgerCommand.AppendEntry append -> append.value().size() + 1_024;
            default -> 128;
        };
    }

    private static int valueBytes(List<EtcdTransaction.Request> requests) {
        int bytes = 0;
        for (EtcdTransaction.Request request : requests) {
            if (request instanceof EtcdTransaction.Request.Put put) {
                bytes += put.value().map(Bytes::size).orElse(0);
            }
        }
        return bytes;
    }

    public static void write(BinaryWriter out, Command command) {
        switch (command) {
            case Put put -> {
                out.u8(PUT).key(put.key()).contentType(put.contentType()).longBytes(put.value());
                PartCodec.writeLeaseChoice(out, put.lease());
                PartCodec.writePrecondition(out, put.precondition());
            }
            case Delete delete -> {
                out.u8(DELETE).key(delete.key());
                PartCodec.writePrecondition(out, delete.precondition());
            }
            case DeleteRange delete -> {
                out.u8(DELETE_RANGE);
                PartCodec.writeRange(out, delete.range());
                out.flag(delete.partial());
            }
            case Transaction transaction -> writeTransaction(out.u8(TRANSACTION), transaction);
            case EtcdTransaction transaction -> EtcdCodec.write(out.u8(EtcdCodec.TRANSACTION), transaction);
            case KeepLeaseAlive keep -> out.u8(KEEP_LEASE_ALIVE).i64(keep.lease());
            case LockCommand lock -> LockCodec.write(out, lock);
            case LedgerCommand.AppendEntry append -> {
                out.u8(APPEND_ENTRY).text(append.ledger()).key(append.key()).longBytes(append.value());
                out.text(append.metadata()).flag(append.stamp().isPresent());
                append.stamp().ifPresent(out::i64);
            }
            case LedgerCommand.LoadEntries load -> {
                out.u8(LOAD_ENTRIES)
                        .text(load.ledger())
                        .i64(load.after())
                        .i32(load.entries().size());
                load.entries().forEach(entry -> out.longBytes(entry.content()));
            }
            case Command.WhenMatches when -> {
                PartCodec.writePrecondition(out.u8(WHEN_MATCHES), when.precondition());
                write(out, when.command());
            }
            case ConfigCommand config -> ConfigCodec.write(out, config);
            case ProcessCommand process -> ProcessCodec.write(out, process);
            case PlacementCommand placement -> ProcessCodec.write(out, placement);
            case RegisterMember member ->
                out.u8(REGISTER_MEMBER)
                        .text(member.node())
                        .uuid(member.store())
                        .text(member.url())
                        .u8(member.formatLevel());
            case RaiseFormatLevel raise ->
                out.u8(RAISE_FORMAT_LEVEL).i64(raise.epoch()).u8(raise.level());
            case CheckpointLeases checkpoint -> writeCheckpoint(out.u8(CHECKPOINT_LEASES), checkpoint);
            default -> RECORDS.write(out, (Record) command);
        }
    }

    /** @throws Malformed or {@link IllegalArgumentException} when the bytes are no command within its bounds */
    public static Command read(BinaryReader in) {
        int kind = in.u8();
        return kind == WHEN_MATCHES ? readConditional(in) : read(kind, in);
    }

    private static Command readConditional(BinaryReader in) {
        Command.Precondition precondition = PartCodec.readPrecondition(in);
        int kind = in.u8();
        if (!(read(kind, in) instanceof Command.Conditional command)) {
            throw new Malformed("command type " + kind + " cannot have a precondition");
        }
        return new Command.WhenMatches(precondition, command);
    }

    private static Command read(int kind, BinaryReader in) {
        return switch (kind) {
            case PUT -> readPut(in);
            case DELETE -> new Delete(in.key(), PartCodec.readPrecondition(in));
            case DELETE_RANGE -> new DeleteRange(PartCodec.readRange(in), in.flag());
            case TRANSACTION -> readTransaction(in);
            case EtcdCodec.TRANSACTION -> EtcdCodec.readTransaction(in);
            case KEEP_LEASE_ALIVE -> new KeepLeaseAlive(in.i64());
            case APPEND_ENTRY ->
                new LedgerCommand.AppendEntry(
                        in.text(),
                        in.key(),
                        in.longBytes(Limits.VALUE_BYTES_MAX),
                        in.text(),
                        in.flag() ? Optional.of(in.i64()) : Optional.empty());
            case LOAD_ENTRIES ->
                new LedgerCommand.LoadEntries(
                        in.text(),
                        in.i64(),
                        in.list(
                                Limits.KEYS_PER_COMMAND_MAX,
                                () -> LedgerEntry.of(in.longBytes(Limits.LEDGER_ENTRY_BYTES_MAX))));
            case REGISTER_MEMBER -> new RegisterMember(in.text(), in.uuid(), in.text(), in.u8());
            case RAISE_FORMAT_LEVEL -> new RaiseFormatLevel(in.i64(), in.u8());
            case CHECKPOINT_LEASES -> readCheckpoint(in);
            default -> {
                if (RECORDS.isKind(kind)) {
                    yield (Command) RECORDS.read(kind, in);
                }
                // Each family has a range of kinds; its codec refuses those that it does not use.
                if (kind <= LockCodec.LAST_KIND) {
                    yield LockCodec.readCommand(kind, in);
                }
                yield kind <= ConfigCodec.LAST_KIND
                        ? ConfigCodec.readCommand(kind, in)
                        : ProcessCodec.readCommand(kind, in);
            }
        };
    }

    private static Put readPut(BinaryReader in) {
        Key key = in.key();
        String contentType = in.contentType();
        Bytes value = in.longBytes(Limits.VALUE_BYTES_MAX);
        return new Put(key, value, contentType, PartCodec.readLeaseChoice(in), PartCodec.readPrecondition(in));
    }

    private static void writeTransaction(BinaryWriter out, Transaction transaction) {
        out.i32(transaction.comparisons().size());
        transaction.comparisons().forEach(comparison -> PartCodec.writeComparison(out, comparison));
        out.i32(transaction.success().size());
        transaction.success().forEach(operation -> PartCodec.writeOperation(out, operation));
        out.i32(transaction.failure().size());
        transaction.failure().forEach(operation -> PartCodec.writeOperation(out, operation));
    }

    private static Transaction readTransaction(BinaryReader in) {
        var comparisons = in.list(Limits.COMPARISONS_PER_TRANSACTION_MAX, () -> PartCodec.readComparison(in));
        var success = in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> PartCodec.readOperation(in));
        var failure = in.list(Limits.OPERATIONS_PER_TRANSACTION_MAX, () -> PartCodec.readOperation(in));
        return new Transaction(comparisons, success, failure);
    }

    private static void writeCheckpoint(BinaryWriter out, CheckpointLeases checkpoint) {
        out.i64(checkpoint.epoch()).i32(checkpoint.remaining().size());
        for (Remaining remaining : checkpoint.remaining()) {
            out.i64(remaining.lease())
                    .i64(remaining.keepalives())
                    .i64(remaining.left().toMillis());
        }
    }

    private static CheckpointLeases readCheckpoint(BinaryReader in) {
        long epoch = in.i64();
        var remaining = in.list(
                Limits.LEASES_PER_CHECKPOINT_MAX, () -> new Remaining(in.i64(), in.i64(), Duration.ofMillis(in.i64())));
        return new CheckpointLeases(epoch, remaining);
    }
}
