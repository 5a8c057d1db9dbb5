package dev.parley.http.node.directory;

import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.replica.EntryFailure;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What a recovery gives up to get past an entry that halts the nodes: that entry and all later ones.
 *
 * <p>A node acknowledges a write only after it has applied it, so these entries hold no acknowledged write as long as no node can apply
 * the first of them. A mistyped index would drop acknowledged writes, and the entry must therefore fail again here, on a copy of the tables.
 *
 * @param first the index of the entry that halts the nodes
 * @param last the index of the newest entry in the node's directory
 * @param failure names the first entry and what it throws
 */
public record DroppedEntries(long first, long last, String failure) {

    /**
     * Changes nothing in the directory. Returns empty if an earlier run has already begun a new log just before this entry.
     *
     * @param tables the position of the node's tables
     * @throws StartFailure unless the entry at {@code index} is the first that cannot be applied
     */
    static Optional<DroppedEntries> from(
            long index,
            NodeDirectory directory,
            Position tables,
            Optional<UnappliedEntries> unapplied,
            LongSupplier nanos)
            throws IOException {
        long applied = tables.applied().value();
        if (index <= applied) {
            throw new StartFailure("this node has applied entry " + index + ", and its tables end at entry " + applied
                    + "; take the index from the last message of a halted node, and if it is right, start the other"
                    + " nodes with empty data directories instead");
        }
        if (unapplied.isEmpty()) {
            if (index == applied + 1 && tables.stamp() == Position.START.stamp()) {
                return Optional.empty();
            }
            throw new StartFailure("the tables end at entry " + applied + ", and " + directory.zookeeper()
                    + " has no copy of the log; use a voter's directory, or copy the files of an external ZooKeeper"
                    + " server to " + directory.zookeeper().resolve("version-2"));
        }
        long last = applied + unapplied.get().entries().size();
        Optional<EntryFailure> failure = rehearse(directory, unapplied.get().before(index + 1), nanos);
        if (failure.isEmpty()) {
            throw new StartFailure(
                    index > last
                            ? "this node's copy of the log ends at entry " + last + ", before entry " + index
                                    + "; check the index, or use another node"
                            : "entry " + index + " can be applied, so it may hold acknowledged writes; check the"
                                    + " index, or start the node with the version and the heap of this command");
        }
        if (failure.get().index() != index) {
            throw new StartFailure("an earlier entry fails: " + advice(failure.get()));
        }
        return Optional.of(new DroppedEntries(index, last, messageOf(failure.get())));
    }

    private static Optional<EntryFailure> rehearse(
            NodeDirectory directory, UnappliedEntries entries, LongSupplier nanos) throws IOException {
        try (var scratch = new ScratchTables(directory.path(), nanos)) {
            scratch.load(directory.tables(), entries);
            return Optional.empty();
        } catch (StoreFailure failure) {
            return Optional.of(causeOf(failure).orElseThrow(() -> failure));
        }
    }

    /** The entry that has stopped a replay, unless the disk or the data did. */
    static Optional<EntryFailure> causeOf(StoreFailure failure) {
        return failure.getCause() instanceof EntryFailure ofEntry ? Optional.of(ofEntry) : Optional.empty();
    }

    /** Tells the operator of {@code recover} how to get past the entry. */
    static String advice(EntryFailure failure) {
        return messageOf(failure) + "; "
                + (failure.isOutOfMemory()
                        ? "run this command with a larger heap (-Xmx in PARLEY_JAVA_OPTIONS), or if none suffices, "
                        : "")
                + "pass --before-entry " + failure.index() + " to drop this entry and all later ones";
    }

    private static String messageOf(EntryFailure failure) {
        return String.valueOf(failure.getMessage());
    }
}
