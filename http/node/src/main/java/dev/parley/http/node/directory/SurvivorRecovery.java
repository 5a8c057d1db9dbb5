package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.data.StateMap;
import dev.parley.store.replica.Applier;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableMigration;
import dev.parley.store.table.TableStore;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.Members;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Makes a stopped node the only member of its cluster, with every write that its disk holds.
 *
 * <p>The tables lag behind the log, so the entries in the node's own ZooKeeper directory are applied first. The newest of them may never
 * have been committed. Applying those is safe: no client was told that they failed. The tables are then bound to a new log, whose id
 * keeps nodes with the old history out. After a crash at any point, the recovery can be run again.
 */
public final class SurvivorRecovery {

    private final NodeDirectory directory;
    private final NodeEnvironment environment;

    private SurvivorRecovery(NodeDirectory directory, NodeEnvironment environment) {
        this.directory = directory;
        this.environment = environment;
    }

    /**
     * @param former the log that is given up
     * @param replayedEntries how many entries only ZooKeeper's directory had; empty if it has no copy of the log
     */
    public record Recovered(UUID former, UUID log, long appliedIndex, long revision, OptionalLong replayedEntries) {}

    /** @throws StartFailure if the node runs, has no tables that follow a log, or holds entries that cannot be applied */
    public static Recovered run(Path data, NodeEnvironment environment) {
        if (!Files.isDirectory(data.resolve("identity"))) {
            throw new StartFailure(data + " is not the data directory of a node");
        }
        try (NodeDirectory directory = NodeDirectory.open(data)) {
            return new SurvivorRecovery(directory, environment).run();
        } catch (StoreFailure failure) {
            throw new StartFailure(String.valueOf(failure.getMessage()), failure);
        }
    }

    private Recovered run() {
        Checkpoint.Description before = TableMigration.inspect(directory.tables());
        UUID former = before.log()
                .orElseThrow(() -> new StartFailure("the tables in " + directory.tables() + " follow no log yet"));
        OptionalLong replayed =
                storedLog(former).stream().mapToLong(this::replay).findFirst();
        UUID log = environment.ids().get();
        NodeIdentity identity = directory.identity();
        identity.rememberFormerLog(former.toString());
        // The tables first: with the note alone they would be taken for a restore that was not finished.
        Position position =
                TableMigration.toCluster(directory.tables(), before.store(), log, SurvivorRecovery::removeMembers);
        new UnfoundedLog(log, true).writeTo(identity);
        return new Recovered(former, log, position.applied().value(), position.revision(), replayed);
    }

    private Optional<StoredLog> storedLog(UUID log) {
        try {
            return StoredLog.in(directory.zookeeper(), log);
        } catch (IOException damaged) {
            throw refusal("ZooKeeper's log cannot be read (" + damaged.getMessage()
                    + "), and may hold writes that the tables lack");
        }
    }

    /** Returns how many entries it has applied. */
    private long replay(StoredLog log) {
        try (TableStore store = OfflineTables.open(directory.tables())) {
            Position start = store.position();
            long applied = start.applied().value();
            // A server that was cut off can hold entries that the ensemble replaced, and the tables then have the right
            // ones.
            if (log.entry(applied).filter(last -> last.stamp() != start.stamp()).isPresent()) {
                return 0;
            }
            var applier = new Applier(store, Applier.Machine.real());
            for (long index = applied + 1; index <= log.lastIndex(); index++) {
                var entry = log.entry(index);
                if (entry.isEmpty()) {
                    throw refusal("ZooKeeper's log ends at entry " + log.lastIndex() + " but lacks entry " + index
                            + ", so " + (log.lastIndex() - index + 1) + " entries would be lost");
                }
                OfflineTables.apply(applier, entry.get());
                store.maintain(environment.nanos().getAsLong());
            }
            OfflineTables.flush(store, environment.nanos());
            return store.position().applied().value() - applied;
        }
    }

    private StartFailure refusal(String reason) {
        return new StartFailure(reason + "; recover another node, or move " + directory.zookeeper()
                + " away to continue with the tables alone");
    }

    /** The log is only trimmed when a majority of the members has stored it. This node registers again when it starts. */
    private static long removeMembers(StateMap state) {
        for (Members.Member member : Members.all(state)) {
            Members.remove(state, member.node());
            LogWriters.closeAllOf(state, member.node());
        }
        return ClusterState.revision(state);
    }
}
