package dev.parley.store.replica;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Applying a log entry has thrown, although the disk and the tables are sound. Apply is deterministic, so the entry is likely to halt
 * every node, and again at each start. Neither the message nor the causes contain anything that a client has sent.
 */
public final class EntryFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long index;
    private final boolean outOfMemory;

    EntryFailure(EntryInProgress entry, Throwable cause) {
        super(
                entry.describe() + " cannot be applied: " + cause.getClass().getName(),
                withoutMessages(cause, Collections.newSetFromMap(new IdentityHashMap<>())));
        this.index = entry.index();
        this.outOfMemory = cause instanceof OutOfMemoryError;
    }

    /** An exception's message may quote a value or a secret, so only its class and its stack are kept. */
    private static Throwable withoutMessages(Throwable thrown, Set<Throwable> seen) {
        seen.add(thrown);
        Throwable cause = thrown.getCause();
        var copy = new Throwable(
                thrown.getClass().getName(),
                cause == null || seen.contains(cause) ? null : withoutMessages(cause, seen));
        copy.setStackTrace(thrown.getStackTrace());
        return copy;
    }

    /** The log index of the entry. */
    public long index() {
        return index;
    }

    public boolean isOutOfMemory() {
        return outOfMemory;
    }

    /** What the operator of the node should do. */
    public String remedy() {
        return outOfMemory
                ? remedyForMemory(index)
                : "if another node has applied this entry, start this node with an empty data directory; otherwise "
                        + recovery(index);
    }

    /** What the operator should do if the heap runs out during the entry at {@code index}. */
    public static String remedyForMemory(long index) {
        return "start the node with a larger heap (-Xmx in PARLEY_JAVA_OPTIONS); if no heap gets any node past this"
                + " entry, " + recovery(index);
    }

    private static String recovery(long index) {
        return "stop all nodes, and run parley recover --new-log --before-entry " + index
                + " --data <directory> on one of them, which drops this entry and all later ones"
                + " (see docs/operating/recovery.md)";
    }
}
