package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.ShareQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who runs which revision of the configuration: the last report of each client about each path or prefix. A client that says
 * what it said before changes nothing, so it may repeat itself. There are {@link Limits#CONFIG_ACKS_MAX}. A new report then evicts
 * the oldest one of the largest holder. Some reports from below format level 24 wait among the {@link FormerReports}.
 */
final class ConfigAckHandler {
    private ConfigAckHandler() {}

    static Outcome report(BatchContext run, String author, ConfigCommand.ReportConfig report) {
        if (report.revision() > run.revision()) {
            return new Outcome.RevisionAhead(run.revision());
        }
        ConfigAck ack = new ConfigAck(
                report.client(),
                report.scope(),
                report.revision(),
                report.applied(),
                report.reason(),
                run.node(),
                run.atMillis(),
                report.ownLayers());
        Optional<Live> former = run.map().liveAt(Keyspace.CONFIG_ACK, keyOf(ack.client(), ack.scope()), run.revision());
        if (!store(run, author, ack, former)) {
            return new Outcome.ConfigReported(former.orElseThrow().modRevision(), false);
        }
        long reported = run.revision();
        RolloutReports.reported(run, ack);
        return new Outcome.ConfigReported(reported, former.isEmpty());
    }

    /** Records the layers of a poll. They do not count for roll-outs, because the poll names its roll-outs itself. */
    static void record(BatchContext run, String author, InstanceReport report) {
        if (report.revision() > run.revision()) {
            return;
        }
        for (String layer : report.layers()) {
            Bytes prefix = Bytes.utf8(layer);
            if (prefix.size() > Key.SIZE_BYTES_MAX) {
                continue; // no path is that long
            }
            ConfigScope scope = ConfigScope.prefix(prefix);
            String reason = report.isApplied() ? "" : report.reason();
            var ack = new ConfigAck(
                    report.client(),
                    scope,
                    report.revision(),
                    report.isApplied(),
                    reason,
                    run.node(),
                    run.atMillis(),
                    reason.isEmpty() ? List.of() : report.ownLayers());
            store(run, author, ack, run.map().liveAt(Keyspace.CONFIG_ACK, keyOf(ack.client(), scope), run.revision()));
        }
    }

    /** @return false if the client has said the same before */
    private static boolean store(BatchContext run, String author, ConfigAck ack, Optional<Live> former) {
        if (former.map(ConfigAck::of).filter(ack::saysTheSameAs).isPresent()) {
            return false;
        }
        Key key = keyOf(ack.client(), ack.scope());
        List<Change> changes = new ArrayList<>(List.of(new Change(Keyspace.CONFIG_ACK, key)));
        former.ifPresent(live -> dequeue(run, key, live));
        ConfigAck queued = enqueue(run, key, ack);
        if (former.isEmpty()) {
            makeRoom(run, queued.holder())
                    .ifPresent(forgotten -> changes.add(new Change(Keyspace.CONFIG_ACK, forgotten)));
        }
        run.put(Keyspace.CONFIG_ACK, key, "", queued.encode());
        run.commit(author, changes);
        return true;
    }

    /** Returns the report as it is to be stored. */
    private static ConfigAck enqueue(BatchContext run, Key key, ConfigAck ack) {
        String holder = run.holder();
        if (holder.isEmpty() && run.formatLevel() < EntryCodec.LEVEL_OF_BOUNDED_WORK) {
            FormerReports.add(run, key);
            return ack;
        }
        // Reports do not expire, and only their number is limited.
        return ack.heldBy(holder, queue(run).add(holder, 0, 0, key.bytes()));
    }

    private static void dequeue(BatchContext run, Key key, Live stored) {
        ConfigAck ack = ConfigAck.of(stored);
        boolean wasFormer = ack.holder().isEmpty() && FormerReports.remove(run, key, stored.modRevision());
        if (!wasFormer) {
            queue(run).remove(ack.holder(), ack.place());
        }
    }

    /** Counts the report that this holder has just added, and returns the one that was evicted for it. */
    private static Optional<Key> makeRoom(BatchContext run, String holder) {
        long count = SystemKeys.number(run.map(), SystemKeys.CONFIG_ACK_COUNT, 0);
        if (count < Limits.CONFIG_ACKS_MAX) {
            SystemKeys.putNumber(run.map(), SystemKeys.CONFIG_ACK_COUNT, count + 1);
            return Optional.empty();
        }
        Key forgotten = new Key(evict(run, count + 1, holder));
        run.map().put(Keyspace.CONFIG_ACK, forgotten, new Tombstone(run.nextRevision()));
        return Optional.of(forgotten);
    }

    private static Bytes evict(BatchContext run, long total, String spared) {
        ShareQueue queue = queue(run);
        var former = new FormerReports(run, total - queue.total(Unit.ITEMS));
        return run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK
                ? queue.including(former)
                        .evict(Unit.ITEMS, spared)
                        .orElseThrow()
                        .reference()
                : former.evictBeside(queue, spared);
    }

    private static ShareQueue queue(BatchContext run) {
        return run.shares().queue(run, ShareQueue.Kind.REPORTS);
    }

    /** A path may be as long as a key, so it stands here as its hash. */
    private static Key keyOf(String client, ConfigScope scope) {
        BinaryWriter out = new BinaryWriter(64);
        scope.writeTo(out);
        return Key.of(client + "/" + SystemKeys.hash(out.toBytes()));
    }
}
