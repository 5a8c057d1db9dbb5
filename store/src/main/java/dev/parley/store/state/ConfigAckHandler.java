package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.view.ConfigAck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who runs which revision of the configuration: the last report of each client about each path or prefix. A client that says
 * what it said before changes nothing, so it may repeat itself. There are {@link Limits#CONFIG_ACKS_MAX}; the one that is
 * the longest ago goes for a new one.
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
                run.atMillis());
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
            ConfigScope scope = ConfigScope.prefix(Bytes.utf8(layer));
            String reason = report.isApplied() ? "" : report.reason();
            var ack = new ConfigAck(
                    report.client(), scope, report.revision(), report.isApplied(), reason, run.node(), run.atMillis());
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
        former.ifPresent(live -> run.map().removeCell(SystemKeys.configAck(live.modRevision(), key)));
        if (former.isEmpty()) {
            makeRoom(run).ifPresent(forgotten -> changes.add(new Change(Keyspace.CONFIG_ACK, forgotten)));
        }
        run.put(Keyspace.CONFIG_ACK, key, "", ack.encode());
        run.map().putCell(SystemKeys.configAck(run.nextRevision(), key), Bytes.EMPTY);
        run.commit(author, changes);
        return true;
    }

    /** Counts one more. @return what was forgotten for it */
    private static Optional<Key> makeRoom(BatchContext run) {
        long count = SystemKeys.number(run.map(), SystemKeys.CONFIG_ACK_COUNT, 0);
        if (count < Limits.CONFIG_ACKS_MAX) {
            SystemKeys.putNumber(run.map(), SystemKeys.CONFIG_ACK_COUNT, count + 1);
            return Optional.empty();
        }
        List<Bytes> oldest = new ArrayList<>(1);
        run.map().cells(SystemKeys.CONFIG_ACKS, (name, content) -> {
            oldest.add(name);
            return false;
        });
        Key forgotten = SystemKeys.keyOfConfigAck(oldest.getFirst());
        run.map().removeCell(oldest.getFirst());
        run.map().put(Keyspace.CONFIG_ACK, forgotten, new Tombstone(run.nextRevision()));
        return Optional.of(forgotten);
    }

    /** A path may be as long as a key, so it stands here as its hash. */
    private static Key keyOf(String client, ConfigScope scope) {
        BinaryWriter out = new BinaryWriter(64);
        scope.writeTo(out);
        return Key.of(client + "/" + SystemKeys.hash(out.toBytes()));
    }
}
