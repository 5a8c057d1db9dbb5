package dev.parley.store.command;

import dev.parley.store.command.Outcome.LockDone;
import dev.parley.store.command.Outcome.LockRefused;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import java.util.List;

/** Commands about locks and their outcomes as bytes. Kinds 35 to 49 are theirs, in either. */
final class LockCodec {
    static final int LAST_KIND = 49;

    private static final int ACQUIRE = 35;
    private static final int ABANDON = 36;
    private static final int RELEASE = 37;
    private static final int SET_CANDIDATE_VALUE = 38;
    private static final int PUT_GUARD = 39;
    private static final int DELETE_GUARD = 40;
    private static final int MARK_RETURNED = 41;

    private static final int GRANTED = 35;
    private static final int QUEUED = 36;
    private static final int RELEASED = 37;
    private static final int GIVEN_UP = 38;
    private static final int GUARD_STORED = 39;
    private static final int HELD = 40;
    private static final int NOT_HOLDER = 41;
    private static final int LIMIT_DIFFERS = 42;
    private static final int GUARDED = 43;
    private static final int GUARD_UNKNOWN = 44;

    private LockCodec() {}

    static void write(BinaryWriter out, LockCommand command) {
        switch (command) {
            case LockCommand.Acquire acquire -> {
                acquire.lock().writeTo(out.u8(ACQUIRE));
                out.text(acquire.owner());
                PartCodec.writeLeaseChoice(out, acquire.lease());
                out.i32(acquire.permits()).i32(acquire.limit());
                out.shortBytes(acquire.value().unsafeArray()).flag(acquire.queue());
            }
            case LockCommand.Abandon abandon -> {
                abandon.lock().writeTo(out.u8(ABANDON));
                out.i64(abandon.lease())
                        .text(abandon.owner())
                        .i64(abandon.ask())
                        .flag(abandon.release());
            }
            case LockCommand.Release release -> {
                release.lock().writeTo(out.u8(RELEASE));
                out.i64(release.token());
            }
            case LockCommand.SetCandidateValue set -> {
                set.lock().writeTo(out.u8(SET_CANDIDATE_VALUE));
                out.i64(set.token()).shortBytes(set.value().unsafeArray());
            }
            case LockCommand.MarkReturned mark -> {
                mark.lock().writeTo(out.u8(MARK_RETURNED));
                out.i64(mark.token());
            }
            case LockCommand.PutGuard put ->
                out.u8(PUT_GUARD)
                        .text(put.lock())
                        .text(put.id())
                        .shortBytes(put.prefix().unsafeArray());
            case LockCommand.DeleteGuard delete ->
                out.u8(DELETE_GUARD).text(delete.lock()).text(delete.id());
        }
    }

    static LockCommand readCommand(int kind, BinaryReader in) {
        return switch (kind) {
            case ACQUIRE ->
                new LockCommand.Acquire(
                        LockName.read(in),
                        in.text(),
                        PartCodec.readLeaseChoice(in),
                        in.i32(),
                        in.i32(),
                        in.shortBytes(),
                        in.flag());
            case ABANDON -> new LockCommand.Abandon(LockName.read(in), in.i64(), in.text(), in.i64(), in.flag());
            case RELEASE -> new LockCommand.Release(LockName.read(in), in.i64());
            case SET_CANDIDATE_VALUE -> new LockCommand.SetCandidateValue(LockName.read(in), in.i64(), in.shortBytes());
            case MARK_RETURNED -> new LockCommand.MarkReturned(LockName.read(in), in.i64());
            case PUT_GUARD -> new LockCommand.PutGuard(in.text(), in.text(), in.shortBytes());
            case DELETE_GUARD -> new LockCommand.DeleteGuard(in.text(), in.text());
            default -> throw new Malformed("unknown command type " + kind);
        };
    }

    static void write(BinaryWriter out, LockDone done) {
        switch (done) {
            case Outcome.LockGranted granted -> {
                granted.lock().writeTo(out.u8(GRANTED));
                granted.holder().writeTo(out);
                out.flag(granted.fresh());
            }
            case Outcome.LockQueued queued -> {
                queued.lock().writeTo(out.u8(QUEUED));
                queued.waiter().writeTo(out);
            }
            case Outcome.LockReleased released -> out.u8(RELEASED).i64(released.revision());
            case Outcome.LockAbandoned givenUp ->
                RecordTail.write(writeQueue(out.u8(GIVEN_UP), givenUp.holders(), givenUp.waiting()), givenUp);
            case Outcome.GuardStored stored ->
                out.u8(GUARD_STORED).i64(stored.revision()).flag(stored.created());
        }
    }

    static void write(BinaryWriter out, LockRefused refused) {
        switch (refused) {
            case Outcome.LockHeld held ->
                RecordTail.write(writeQueue(out.u8(HELD), held.holders(), held.waiting()), held);
            case Outcome.NotHolder not -> {
                not.lock().writeTo(out.u8(NOT_HOLDER));
                out.i64(not.token());
            }
            case Outcome.LimitDiffers differs -> {
                differs.lock().writeTo(out.u8(LIMIT_DIFFERS));
                out.i32(differs.limit());
            }
            case Outcome.Guarded guarded ->
                out.u8(GUARDED).text(guarded.lock()).shortBytes(guarded.prefix().unsafeArray());
            case Outcome.GuardUnknown unknown ->
                out.u8(GUARD_UNKNOWN).text(unknown.lock()).text(unknown.id());
        }
    }

    static Outcome readOutcome(int kind, BinaryReader in) {
        return switch (kind) {
            case GRANTED -> new Outcome.LockGranted(LockName.read(in), Holder.read(in), in.flag());
            case QUEUED -> new Outcome.LockQueued(LockName.read(in), Waiter.read(in));
            case RELEASED -> new Outcome.LockReleased(in.i64());
            case GIVEN_UP -> RecordTail.read(in, new Outcome.LockAbandoned(readHolders(in), readWaiters(in), ""));
            case GUARD_STORED -> new Outcome.GuardStored(in.i64(), in.flag());
            case HELD -> RecordTail.read(in, new Outcome.LockHeld(readHolders(in), readWaiters(in), ""));
            case NOT_HOLDER -> new Outcome.NotHolder(LockName.read(in), in.i64());
            case LIMIT_DIFFERS -> new Outcome.LimitDiffers(LockName.read(in), in.i32());
            case GUARDED -> new Outcome.Guarded(in.text(), in.shortBytes());
            case GUARD_UNKNOWN -> new Outcome.GuardUnknown(in.text(), in.text());
            default -> throw new Malformed("unknown outcome type " + kind);
        };
    }

    private static BinaryWriter writeQueue(BinaryWriter out, List<Holder> holders, List<Waiter> waiting) {
        out.i32(holders.size());
        holders.forEach(holder -> holder.writeTo(out));
        out.i32(waiting.size());
        waiting.forEach(waiter -> waiter.writeTo(out));
        return out;
    }

    private static List<Holder> readHolders(BinaryReader in) {
        return in.list(Limits.CLAIMS_TOLD_MAX, () -> Holder.read(in));
    }

    private static List<Waiter> readWaiters(BinaryReader in) {
        return in.list(Limits.CLAIMS_TOLD_MAX, () -> Waiter.read(in));
    }
}
