package dev.parley.http.node.directory;

import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.data.StateMap;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.state.RestoreCleanup;
import dev.parley.store.state.RevisionJump;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableMigration;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.Members;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * Makes a stopped node the only member of its cluster, with every write that its disk holds.
 *
 * <p>The tables lag behind the log, so the entries in the node's own ZooKeeper directory are applied first. The newest of them may never
 * have been committed, but may also have been acknowledged. They are kept, and the {@link RevisionGap} marks their revisions as
 * unconfirmed. The tables are then bound to a new log, whose id keeps nodes with the old history out, and the revision jumps above all that
 * the lost nodes may have used. After a crash, the node refuses to start until the recovery has been run again, see {@link OfflineTool}.
 *
 * <p>A <em>copy</em> runs beside the original cluster instead. It gets another cluster id, and does not remember the old log or the old
 * members, so it never presents itself as their successor.
 */
public final class SurvivorRecovery {

    /** Appears in the history as the node that made the first revision after the recovery. */
    private static final String AUTHOR = "recover";

    private SurvivorRecovery() {}

    /**
     * @param cluster the id of the recovered cluster
     * @param former the log that is given up
     * @param revision the last revision that was kept of the old history
     * @param confirmedRevision the last revision that this node has seen committed
     * @param replayedEntries how many entries only ZooKeeper's directory had; empty if it has no copy of the log
     * @param dropped empty if every entry was kept
     */
    public record Recovered(
            String cluster,
            UUID former,
            UUID log,
            long appliedIndex,
            long revision,
            long confirmedRevision,
            RevisionFloor.Jump jump,
            Optional<Integer> replayedEntries,
            Optional<DroppedEntries> dropped) {}

    /** Recovers with the environment's clock as the only bound for the lost revisions. */
    public static Recovered run(Path data, NodeEnvironment environment) {
        return run(data, new RevisionFloor(0, environment.epochMillis().getAsLong()), environment);
    }

    /** Recovers with every entry that the directory holds. */
    public static Recovered run(Path data, RevisionFloor floor, NodeEnvironment environment) {
        return run(data, floor, OptionalLong.empty(), false, environment);
    }

    /**
     * @param haltingEntry the index of an entry that cannot be applied; it is dropped with all later entries
     * @param isCopy whether the original cluster lives on, so that this one must call no hook and start no process
     * @throws StartFailure if the node runs, has no tables that follow a log, the clock is behind them, or the halting entry is not the
     *     first that cannot be applied
     */
    public static Recovered run(
            Path data, RevisionFloor floor, OptionalLong haltingEntry, boolean isCopy, NodeEnvironment environment) {
        if (!Files.isDirectory(data.resolve("identity"))) {
            throw new StartFailure(data + " is not the data directory of a node");
        }
        try (NodeDirectory directory = NodeDirectory.open(data, Set.of(OfflineTool.RECOVER))) {
            return recover(directory, floor, haltingEntry, isCopy, environment);
        } catch (StoreFailure failure) {
            throw DroppedEntries.causeOf(failure)
                    .map(ofEntry -> new StartFailure(DroppedEntries.advice(ofEntry), failure))
                    .orElseGet(() -> OfflineTool.RECOVER.failure(data, failure));
        } catch (IOException | UncheckedIOException failure) {
            throw OfflineTool.RECOVER.failure(data, failure);
        }
    }

    private static Recovered recover(
            NodeDirectory directory,
            RevisionFloor floor,
            OptionalLong haltingEntry,
            boolean isCopy,
            NodeEnvironment environment)
            throws IOException {
        Path tables = directory.tables();
        if (!Files.isDirectory(tables)) {
            throw new StartFailure("there are no tables in " + directory.path() + "; recover another node");
        }
        // Whatever can refuse the recovery comes before the marker, so that a refused node can start as before.
        Checkpoint.Description before = TableMigration.inspect(tables);
        UUID former = before.log()
                .orElseThrow(
                        () -> new StartFailure("the tables in " + tables + " do not belong to a cluster's log yet"));
        // An unfinished attempt has passed this check, and its own jump may have put the tables ahead of the clock.
        if (!isCopy && !OfflineTool.RECOVER.isUnfinishedIn(directory.path())) {
            OfflineTables.read(tables, floor::jumpFrom).objection().ifPresent(objection -> {
                throw new StartFailure("nothing was changed, because " + objection);
            });
        }
        Optional<UnappliedEntries> unapplied = UnappliedEntries.read(directory.zookeeper(), tables);
        Optional<DroppedEntries> dropped = haltingEntry.isPresent()
                ? DroppedEntries.from(
                        haltingEntry.getAsLong(), directory, before.position(), unapplied, environment.nanos())
                : Optional.empty();
        long end = haltingEntry.orElse(Long.MAX_VALUE);
        Optional<UnappliedEntries> kept = unapplied.map(entries -> entries.before(end));
        Optional<UnappliedEntries> committed = CommitMark.read(directory)
                .filter(mark -> mark.log().equals(former))
                .flatMap(mark -> unapplied.map(entries -> entries.upTo(mark).before(end)));

        long confirmed = begin(directory, former, committed, environment);
        kept.ifPresent(entries -> entries.applyTo(tables, environment.nanos()));
        UUID log = environment.ids().get();
        String original = directory.identity().knownCluster().orElse("parley");
        String cluster = isCopy ? ClusterIds.derivedFrom(original, environment.secrets()) : original;
        Recovered recovered = OfflineTables.read(tables, state -> {
            RevisionFloor.Jump jump = floor.jumpFrom(state);
            RevisionGap gap = gapOfFirstAttempt(state, new RevisionGap(confirmed, jump.from(), jump.to()));
            return new Recovered(
                    cluster,
                    former,
                    log,
                    state.position().applied().value(),
                    gap.before(),
                    gap.confirmed(),
                    jump,
                    kept.map(found -> found.entries().size()),
                    dropped);
        });
        var members = new MemberFile(directory.gossip());
        if (isCopy) {
            directory.identity().adoptCluster(cluster);
            directory.identity().rememberFormerLogs(List.of());
            directory.identity().rememberRestoredBackup(Optional.empty());
            members.forgetAll();
        } else {
            // Once the tables follow the new log, a second attempt could no longer find out which log they followed.
            directory.identity().rememberFormerLog(former.toString());
        }
        TableMigration.toCluster(tables, before.store(), log, state -> {
            removeMembers(state);
            var gap = new RevisionGap(
                    confirmed, recovered.jump().from(), recovered.jump().to());
            RevisionJump.commit(
                    state,
                    gap,
                    AUTHOR,
                    map -> isCopy ? RestoreCleanup.silenceCopy(map, gap.before(), gap.next()) : List.of());
            return recovered.jump().to();
        });
        members.retireAll();
        new UnfoundedLog(log, true).writeTo(directory.identity());
        OfflineTool.RECOVER.finish(directory);
        return recovered;
    }

    /** Marks the directory, applies the entries that the node has seen committed, and returns the revision after them. */
    private static long begin(
            NodeDirectory directory, UUID log, Optional<UnappliedEntries> committed, NodeEnvironment environment)
            throws IOException {
        boolean isFirstAttempt = !OfflineTool.RECOVER.isUnfinishedIn(directory.path());
        OfflineTool.RECOVER.begin(directory);
        try {
            return applyCommitted(directory, log, committed, environment);
        } catch (StoreFailure failure) {
            // A start of the node would apply the same entries, so the operator can still choose another remedy.
            if (isFirstAttempt && DroppedEntries.causeOf(failure).isPresent()) {
                OfflineTool.RECOVER.finish(directory);
            }
            throw failure;
        }
    }

    private static long applyCommitted(
            NodeDirectory directory, UUID log, Optional<UnappliedEntries> committed, NodeEnvironment environment)
            throws IOException {
        // After an interrupted attempt, the tables may hold unconfirmed entries too.
        Optional<Long> known = directory.identity().confirmedRevision(log);
        if (known.isPresent()) {
            return known.get();
        }
        committed.ifPresent(entries -> entries.applyTo(directory.tables(), environment.nanos()));
        long revision = TableMigration.inspect(directory.tables()).position().revision();
        directory.identity().rememberConfirmedRevision(log, revision);
        return revision;
    }

    /** Looks past the jumps of earlier attempts that no node has started from, because operators tell by the first gap what was lost. */
    private static RevisionGap gapOfFirstAttempt(StateView state, RevisionGap newest) {
        RevisionGap gap = newest;
        while (state.position().stamp() == Position.START.stamp()
                && state.revision(gap.before())
                        .filter(record -> record.node().equals(AUTHOR))
                        .isPresent()) {
            long previous = gap.before() - 1;
            gap = RevisionGap.at(state, previous).orElse(new RevisionGap(previous, gap.before()));
        }
        return gap;
    }

    /** The log is only trimmed when a majority of the members has stored it. This node registers again when it starts. */
    private static void removeMembers(StateMap state) {
        for (Members.Member member : Members.all(state)) {
            Members.remove(state, member.node());
            LogWriters.closeAllOf(state, member.node());
        }
    }
}
