package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.ServingMember.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.ReplicaFault;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Stores entries, and opens the next segment when one is full. On the strand.
 *
 * <p>An append is one transaction: check that the segment is open, create the entry. Rolling takes two more: seal the
 * segment, which ends all appends to it, then count what was created and in one transaction name the next segment in the
 * root and create it. Who finds a segment sealed finishes what somebody else began.
 */
final class Appender {
    private static final int ROLL_ATTEMPTS_MAX = 100;

    private enum State {
        DOWN,
        /** The newest segment is not known, or being replaced; entries wait. */
        ROLLING,
        OPEN
    }

    private record Held(long ticket, Bytes entry) {}

    private final LogContext context;
    private final LongConsumer onStored;
    private final IntConsumer onQuotaExceeded;
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    private final List<Id> ids;

    /** The tickets of the appends that were sent over the current link and are not answered yet. */
    private final Set<Long> inFlight = new LinkedHashSet<>();

    private State state = State.DOWN;
    private boolean announced;
    private boolean lookAgain;
    private int rollAttempts;
    private long segment = -1;
    private long base;

    /** The size of an entry that the hard quota refused on the current link; 0 if there is none. */
    private int refusedBytes;

    /**
     * @param ids as which the sessions authenticate
     * @param onStored told the index of each entry stored
     * @param onQuotaExceeded told the size of a znode that ZooKeeper's hard quota refused; it must end the current link
     */
    Appender(LogContext context, List<Id> ids, LongConsumer onStored, IntConsumer onQuotaExceeded) {
        this.context = context;
        this.onStored = onStored;
        this.onQuotaExceeded = onQuotaExceeded;
        this.ids = ids;
    }

    void append(long ticket, Bytes entry) {
        if (entry.size() > context.config().entryBytesMax()) {
            context.emit(new LogEvent.AppendRefused(ticket));
            context.broken(
                    ReplicaFault.ENTRY_TOO_LARGE,
                    entry.size() + " bytes exceed ZooKeeper's entry size limit of "
                            + context.config().entryBytesMax());
            return;
        }
        if (!announced) {
            context.emit(new LogEvent.AppendLost(ticket));
        } else if (state == State.ROLLING) {
            held.add(new Held(ticket, entry));
        } else {
            context.link().ifPresent(link -> send(link, ticket, entry));
        }
    }

    void connected(LogConnection link) {
        roll(link);
    }

    void disconnected() {
        state = State.DOWN;
        announced = false;
        refusedBytes = 0;
        inFlight.forEach(ticket -> context.emit(new LogEvent.AppendLost(ticket)));
        inFlight.clear();
        while (!held.isEmpty()) {
            context.emit(new LogEvent.AppendLost(held.poll().ticket()));
        }
    }

    /** The root changed: somebody may have opened another segment, and appends to this one would be refused. */
    void rootChanged() {
        if (state == State.OPEN) {
            context.link().ifPresent(this::roll);
        } else {
            lookAgain = true;
        }
    }

    private void send(LogConnection link, long ticket, Bytes entry) {
        inFlight.add(ticket);
        long target = segment;
        long targetBase = base;
        List<Op> append = List.of(
                Op.check(context.paths().segment(target), SegmentRecord.OPEN_VERSION),
                Op.create(
                        context.paths().newEntry(target),
                        entry.unsafeArray(),
                        context.acl(),
                        CreateMode.PERSISTENT_SEQUENTIAL));
        int bytes = entry.size();
        link.submit(
                ids, append, outcome -> context.run(() -> answered(link, ticket, bytes, target, targetBase, outcome)));
    }

    private void answered(LogConnection link, long ticket, int bytes, long target, long targetBase, Outcome outcome) {
        if (!inFlight.remove(ticket)) {
            return; // it was reported as lost when its link ended
        }
        switch (outcome.code()) {
            case OK -> stored(link, ticket, target, targetBase, outcome.path());
            case BADVERSION, NONODE -> {
                context.emit(new LogEvent.AppendRefused(ticket));
                if (context.isCurrent(link) && target == segment && state == State.OPEN) {
                    roll(link);
                }
            }
            case NOAUTH -> {
                context.emit(new LogEvent.AppendRefused(ticket));
                context.broken(ReplicaFault.NO_ACCESS, "ZooKeeper rejected the cluster secret");
            }
            case QUOTAEXCEEDED -> {
                context.emit(new LogEvent.QuotaExceeded(OptionalLong.of(ticket)));
                refusedBytes = bytes;
            }
            default -> context.emit(new LogEvent.AppendLost(ticket));
        }
        // Ending the link earlier would turn the certain answers to the other appends into unknown ones.
        if (refusedBytes > 0 && inFlight.isEmpty()) {
            onQuotaExceeded.accept(refusedBytes);
        }
        announceWhenReady();
    }

    private void stored(LogConnection link, long ticket, long target, long targetBase, String path) {
        OptionalInt sequence = LogPaths.sequenceOf(path);
        if (sequence.isEmpty()) {
            context.broken(ReplicaFault.BAD_NAME, "ZooKeeper created a log entry with the unexpected name " + path);
            return;
        }
        long index = targetBase + sequence.getAsInt();
        onStored.accept(index);
        context.emit(new LogEvent.Appended(ticket, new LogIndex(index)));
        boolean full = sequence.getAsInt() + 1 >= context.config().segmentEntriesMax();
        if (full && context.isCurrent(link) && target == segment && state == State.OPEN) {
            state = State.ROLLING;
            seal(link);
        }
    }

    private void seal(LogConnection link) {
        byte[] sealed = new SegmentRecord(base, true).encode();
        // Whether this one sealed it or another did: the root and the segment tell what to do next.
        link.handle()
                .setData(
                        context.paths().segment(segment),
                        sealed,
                        SegmentRecord.OPEN_VERSION,
                        (rc, path, ctx, stat) -> context.run(link, () -> roll(link)),
                        null);
    }

    /** Finds the newest segment, and opens the next one when that is sealed. */
    private void roll(LogConnection link) {
        state = State.ROLLING;
        if (++rollAttempts > ROLL_ATTEMPTS_MAX) {
            context.broken(
                    ReplicaFault.CANNOT_ROLL, "could not open a log segment after " + ROLL_ATTEMPTS_MAX + " attempts");
            return;
        }
        lookAgain = false;
        link.handle()
                .getData(
                        context.paths().root(),
                        false,
                        (rc, path, ctx, data, stat) -> context.run(link, () -> rootRead(link, rc, data, stat)),
                        null);
    }

    /** A throttled request says nothing about the log, so it does not count as an attempt. The server has delayed it already. */
    private void rollAgain(LogConnection link, int rc) {
        if (rc == Code.THROTTLEDOP.intValue()) {
            rollAttempts--;
        }
        roll(link);
    }

    private void rootRead(LogConnection link, int rc, byte[] data, Stat stat) {
        switch (LogContext.code(rc)) {
            case OK -> {
                link.answered();
                Optional<RootRecord> root = RootRecord.decode(data);
                if (root.isEmpty()) {
                    context.broken(
                            ReplicaFault.BAD_ROOT, context.paths().root() + " does not contain a valid root record");
                    return;
                }
                context.segments().learn(root.get().segment(), root.get().base());
                inspect(link, root.get(), stat.getVersion());
            }
            case NONODE ->
                context.broken(
                        ReplicaFault.LOG_BEHIND_REPLICA,
                        "the log " + context.paths().log() + " does not exist in ZooKeeper");
            case NOAUTH -> context.broken(ReplicaFault.NO_ACCESS, "ZooKeeper rejected the cluster secret");
            case CONNECTIONLOSS, SESSIONEXPIRED -> {} // the next link begins anew
            default -> rollAgain(link, rc);
        }
    }

    private void inspect(LogConnection link, RootRecord root, int rootVersion) {
        link.handle()
                .exists(
                        context.paths().segment(root.segment()),
                        false,
                        (rc, path, ctx, stat) -> context.run(link, () -> inspected(link, root, rootVersion, rc, stat)),
                        null);
    }

    private void inspected(LogConnection link, RootRecord root, int rootVersion, int rc, Stat stat) {
        switch (LogContext.code(rc)) {
            case OK -> {
                if (stat.getVersion() == SegmentRecord.OPEN_VERSION) {
                    adopt(root);
                } else {
                    openNext(link, root, rootVersion, SegmentRecord.creates(stat));
                }
            }
            case CONNECTIONLOSS, SESSIONEXPIRED -> {}
            default -> rollAgain(link, rc); // gone: the root has moved on since
        }
    }

    private void openNext(LogConnection link, RootRecord root, int rootVersion, long creates) {
        RootRecord next = root.next(creates);
        byte[] opened = new SegmentRecord(next.base(), false).encode();
        List<Op> open = List.of(
                Op.setData(context.paths().root(), next.encode(), rootVersion),
                Op.create(context.paths().segment(next.segment()), opened, context.acl(), CreateMode.PERSISTENT));
        link.handle()
                .multi(
                        open,
                        (rc, path, ctx, results) -> context.run(link, () -> {
                            Code code = LogContext.code(rc);
                            if (code == Code.OK) {
                                adopt(next);
                            } else if (code == Code.QUOTAEXCEEDED) {
                                rollAttempts = 0;
                                context.emit(new LogEvent.QuotaExceeded(OptionalLong.empty()));
                                onQuotaExceeded.accept(opened.length);
                            } else if (code != Code.CONNECTIONLOSS && code != Code.SESSIONEXPIRED) {
                                rollAgain(link, rc); // somebody else was first
                            }
                        }),
                        null);
    }

    private void adopt(RootRecord root) {
        if (root.segment() > segment) {
            segment = root.segment();
            base = root.base();
            context.segments().learn(segment, base);
        }
        state = State.OPEN;
        rollAttempts = 0;
        announceWhenReady();
        context.link().ifPresent(this::sendHeld);
        context.hint();
        if (lookAgain) {
            rootChanged();
        }
    }

    private void sendHeld(LogConnection link) {
        while (announced && !held.isEmpty()) {
            Held next = held.poll();
            send(link, next.ticket(), next.entry());
        }
    }

    /** Only with an empty pipeline: a lost append must not be answered after a later one was sent. */
    private void announceWhenReady() {
        Optional<LogConnection> link = context.link();
        if (!announced && state == State.OPEN && inFlight.isEmpty() && link.isPresent()) {
            announced = true;
            context.emit(new LogEvent.Connected(link.get().session()));
            context.hint();
        }
    }
}
