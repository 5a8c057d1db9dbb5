package dev.parley.http.cli.moving.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Makes a range of Parley the same as that of an etcd. It may be broken off and begun again at any time. One thread. */
public final class Import {
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Each after the first has little to write, and so takes less time. */
    private static final int COPIES_MAX = 10;

    private final EtcdServer target;
    private final Told told;
    private final String prefix;
    private final Range range;
    private GuardedWriter writer;

    /**
     * @param target a node of Parley
     * @param prefix of the keys; empty for all
     */
    public Import(Gateway target, Told told, String prefix) {
        this.target = new EtcdServer(target);
        this.told = told;
        this.prefix = prefix;
        this.range = Range.prefix(prefix);
        this.writer = new GuardedWriter(this.target, OptionalLong.empty());
    }

    /**
     * Has everything kept that is written to Parley from now on by others.
     *
     * @throws MovingFailure when keys of Parley would be changed or deleted
     */
    public void requireNothingToLose(Source source) throws IOException {
        var guarded = new GuardedWriter(target, OptionalLong.of(target.revision(range)));
        if (target.count(range) > 0) {
            requireSame(source);
        }
        writer = guarded;
    }

    /** Whether the source has a key with this prefix. */
    public static boolean hasKeys(Source source, String prefix) throws IOException {
        boolean hasKeys = !source.page(Range.prefix(prefix)).items().isEmpty();
        source.rewind();
        return hasKeys;
    }

    private void requireSame(Source source) throws IOException {
        SideBySide found =
                new Pass(source, target, new Progress(told, "compared")).run(range, item -> true, changes -> {});
        if (found.conflictCount() > 0) {
            throw new MovingFailure(
                    "nothing was changed, because Parley has keys that conflict with etcd (" + found.conflictCount()
                            + " in total): " + String.join(", ", found.conflicts())
                            + ". Use --replace to overwrite them and to delete the keys that etcd does not have",
                    false);
        }
    }

    /** Copies what differs, and compares both sides at the revision of the source. */
    public SideBySide copy(Source source) throws IOException {
        try (HeldLeases leases = new HeldLeases(source, target, false);
                Writes writes = new Writes(writer)) {
            return copy(source, leases, writes);
        }
    }

    private SideBySide copy(Source source, HeldLeases leases, Writes writes) throws IOException {
        if (prefix.isEmpty()) {
            leases.hold(source.leases());
        }
        writer.settle();
        for (int i = 0; i < COPIES_MAX; i++) {
            long revision = source.revision();
            SideBySide found = copyOnce(source, leases, writes);
            if (source.revision() == revision) {
                leases.missing().forEach(found::seeMissingLease);
                return found;
            }
            told.say("etcd has compacted revision " + revision + "; comparing all keys again");
        }
        throw new MovingFailure(
                "etcd compacts its history faster than the keys can be compared; increase its"
                        + " compaction retention, or stop the clients that write to etcd",
                false);
    }

    private SideBySide copyOnce(Source source, HeldLeases leases, Writes writes) throws IOException {
        Progress copying = new Progress(told, "copied");
        SideBySide found = new Pass(source, target, copying).run(range, item -> isThere(item, leases), writes::write);
        copying.end();
        if (!found.isEqual()) {
            Progress comparing = new Progress(told, "compared");
            found = new Pass(source, target, comparing).run(range, item -> isThere(item, leases), changes -> {});
            comparing.end();
        }
        return found;
    }

    /** A key ends with its lease, which may have ended since the revision that is read. */
    private static boolean isThere(Item item, HeldLeases leases) throws IOException {
        return item.lease() == 0 || leases.has(item.lease());
    }

    /**
     * Copies, and then every change that is made, until told to stop; then compares.
     *
     * @param over whether to stop
     */
    public SideBySide follow(Gateway etcd, BooleanSupplier over) throws IOException {
        RunningEtcd source = new RunningEtcd(etcd, prefix);
        try (HeldLeases leases = new HeldLeases(source, target, true);
                Writes writes = new Writes(writer)) {
            SideBySide found = copy(source, leases, writes);
            while (!over.getAsBoolean()) {
                follow(etcd, source, leases, over);
                // What was on its way when it stopped, or when the history was gone, is found by comparing.
                source = awaitAnswer(etcd, over);
                found = copy(source, leases, writes);
            }
            return found;
        }
    }

    private RunningEtcd awaitAnswer(Gateway etcd, BooleanSupplier over) {
        while (true) {
            try {
                return new RunningEtcd(etcd, prefix);
            } catch (MovingFailure failure) {
                if (!failure.mayPass() || over.getAsBoolean()) {
                    throw failure;
                }
                told.say(failure.getMessage() + "; trying again");
                LockSupport.parkNanos(REPORT_NANOS);
            }
        }
    }

    private void follow(Gateway etcd, RunningEtcd source, HeldLeases leases, BooleanSupplier over) throws IOException {
        try (Follower follower = new Follower(etcd, range, source.revision() + 1).start()) {
            long applied = source.revision();
            long newest = applied;
            String said = "";
            long reported = System.nanoTime() - REPORT_NANOS;
            while (!over.getAsBoolean() && follower.lost().isEmpty()) {
                List<Follower.Event> events = follower.next(Writes.CHANGES_MAX);
                // What etcd had when it was asked last has come, if nothing comes for a moment.
                applied = events.isEmpty() ? newest : events.getLast().revision();
                apply(events, leases);
                if (System.nanoTime() - reported >= REPORT_NANOS) {
                    newest = Math.max(applied, source.server().revision(range));
                    leases.follow(prefix.isEmpty());
                    reported = System.nanoTime(); // Checking many leases must leave time for the changes.
                    String place = "following: at revision " + applied + " of " + newest + ", " + (newest - applied)
                            + " behind";
                    if (!place.equals(said)) {
                        told.follows(place);
                        said = place;
                    }
                }
            }
            follower.lost().ifPresent(why -> told.say(why + "; comparing all keys again"));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (MovingFailure failure) {
            if (!failure.mayPass()) {
                throw failure;
            }
            told.say(failure.getMessage() + "; comparing all keys again");
        }
    }

    /** Of each key the last change counts. */
    private void apply(List<Follower.Event> events, HeldLeases leases) throws IOException {
        Map<ByteBuffer, Change> last = new LinkedHashMap<>();
        int bytes = 0;
        for (Follower.Event event : events) {
            Item item = event.change().item();
            if (bytes + item.bytes() > Writes.BYTES_MAX && !last.isEmpty()) {
                writer.lookAndWrite(last.values());
                last.clear();
                bytes = 0;
            }
            bytes += item.bytes();
            boolean isDeletion = event.change().isDeletion() || !isThere(item, leases);
            last.put(ByteBuffer.wrap(item.key()), new Change(item, isDeletion));
        }
        if (!last.isEmpty()) {
            writer.lookAndWrite(last.values());
        }
    }
}
