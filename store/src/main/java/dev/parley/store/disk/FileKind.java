package dev.parley.store.disk;

import java.util.Locale;

/** The kinds of files that a running node writes. Operators can put each kind on a different volume, so each can stall alone. */
public enum FileKind {
    /** The transaction log and the epochs of the embedded ZooKeeper server. */
    ZOOKEEPER(true),
    TABLES(true),
    /** Small files that record who the node is and what it has seen. */
    IDENTITY(true),
    CHAT(false),
    AUDIT(false),
    PROCESS_OUTPUT(false),
    /** The log file, or standard error. */
    LOG(false);

    private final boolean essential;

    FileKind(boolean essential) {
        this.essential = essential;
    }

    /** Whether the node needs these files to follow the replicated log. A stall of any other kind affects only the feature that it serves. */
    public boolean isEssential() {
        return essential;
    }

    /** The name in the API and in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
