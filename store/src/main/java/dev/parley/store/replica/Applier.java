package dev.parley.store.replica;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EntryCodec.Decoded;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Submission;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.ReplicaFault;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.state.ApplyCache;
import dev.parley.store.state.Recipients;
import dev.parley.store.state.StateMachine;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.view.ClusterState;
import java.io.UncheckedIOException;
import java.util.List;

/** Turns stored entries into state, one after the other, and publishes each. */
public final class Applier {
    /** What an entry means. */
    @FunctionalInterface
    public interface Machine {
        Applied apply(StateMap map, long index, int entryBytes, LogEntry entry);

        /** That of the product, for a replay in which no client waits. */
        static Machine real() {
            return real(Recipients.NOBODY);
        }

        /** That of the product, for one replica. */
        static Machine real(Recipients recipients) {
            ApplyCache cache = new ApplyCache();
            return (map, index, entryBytes, entry) ->
                    StateMachine.apply(map, index, entryBytes, entry, cache, recipients);
        }
    }

    /** What became of an entry. */
    public sealed interface Step {
        record Done(Applied applied, List<RevisionRecord> revisions) implements Step {}

        /** It was not applied, and nothing after it can be. */
        record Impossible(ReplicaFault problem, String detail) implements Step {}
    }

    private final StateStore store;
    private final Machine machine;

    /** What the cluster agreed on; 0 when it has to be read from the state. */
    private int agreedLevel;

    /** Read from the state together with the level. */
    private HistoryChain history = HistoryChain.EMPTY;

    public Applier(StateStore store, Machine machine) {
        this.store = store;
        this.machine = machine;
    }

    /** The state was replaced by one from another node. */
    void stateReplaced() {
        agreedLevel = 0;
    }

    /**
     * @throws EntryFailure if the entry makes the machine throw; the store must then be closed without a flush
     * @throws StoreFailure if the disk fails or the tables are damaged
     */
    public Step apply(StoredEntry stored) {
        if (agreedLevel == 0) {
            agreedLevel = ClusterState.formatLevel(store.map());
            history = HistoryChain.read(store.map());
        }
        if (agreedLevel > EntryCodec.FORMAT_LEVEL) {
            // Newer programs may apply even old commands in another way from that level on.
            return new Step.Impossible(
                    ReplicaFault.ENTRY_OF_NEWER_FORMAT,
                    "the cluster uses format level " + agreedLevel
                            + ", but this version of Parley only reads up to level " + EntryCodec.FORMAT_LEVEL
                            + "; upgrade this node to the version that the other nodes run");
        }
        LogIndex expected = store.position().applied().next();
        if (!stored.index().equals(expected)) {
            return new Step.Impossible(
                    ReplicaFault.LOG_OUT_OF_ORDER,
                    "expected log entry " + expected + ", but received entry " + stored.index());
        }
        return switch (EntryCodec.decode(stored.content())) {
            case Decoded.Unreadable(int level) ->
                new Step.Impossible(
                        ReplicaFault.ENTRY_OF_NEWER_FORMAT,
                        "entry " + expected + " has format level " + level
                                + ", but this version of Parley only reads up to level " + EntryCodec.FORMAT_LEVEL);
            case Decoded.Damaged(String why) ->
                new Step.Impossible(ReplicaFault.ENTRY_DAMAGED, "entry " + expected + ": " + why);
            case Decoded.Entry(LogEntry entry) -> applyOrBlame(stored, entry);
        };
    }

    private Step applyOrBlame(StoredEntry stored, LogEntry entry) {
        EntryInProgress inProgress = EntryInProgress.begin(stored.index().value(), entry, store);
        try {
            return apply(stored, entry);
        } catch (StoreFailure | UncheckedIOException ofThisDisk) {
            throw ofThisDisk;
        } catch (RuntimeException | Error ofTheEntry) {
            throw new EntryFailure(inProgress, ofTheEntry);
        } finally {
            EntryInProgress.end();
        }
    }

    private Step apply(StoredEntry stored, LogEntry entry) {
        Applied applied = machine.apply(
                store.map(), stored.index().value(), stored.content().size(), entry);
        long revision = revisionAfter(applied, store.position().revision());
        if (agreedLevel >= EntryCodec.LEVEL_OF_HISTORY_CHAIN) {
            history = history.append(
                    stored.index().value(),
                    StoredEntry.epochOf(stored.stamp()),
                    stored.content(),
                    entry instanceof LogEntry.Open,
                    revision);
            history.storeNewestEntry(store.map());
        }
        if (entry instanceof LogEntry.Batch batch && raisesLevel(batch)) {
            agreedLevel = 0;
        }
        store.publish(new Position(stored.index(), stored.stamp(), revision));
        return new Step.Done(applied, applied instanceof Applied.Batch batch ? batch.revisions() : List.of());
    }

    /** Describes the entry that was applied last, for continuous backups. */
    public LogPage.AppliedEntry describe(StoredEntry entry, Step.Done done) {
        // Before the first tick of a leader there is no agreed time, and revisions carry their writer's clock.
        long atMillis = done.revisions().isEmpty()
                ? ClusterState.timeMillis(store.map())
                : done.revisions().getLast().atMillis();
        return new LogPage.AppliedEntry(store.position().revision(), atMillis, entry.content());
    }

    private static boolean raisesLevel(LogEntry.Batch batch) {
        for (Submission submission : batch.submissions()) {
            if (submission.command() instanceof LeaderCommand.RaiseFormatLevel) {
                return true;
            }
        }
        return false;
    }

    private static long revisionAfter(Applied applied, long before) {
        return applied instanceof Applied.Batch batch && !batch.answers().isEmpty()
                ? batch.answers().getLast().revision()
                : before;
    }
}
