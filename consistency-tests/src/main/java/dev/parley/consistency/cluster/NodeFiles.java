package dev.parley.consistency.cluster;

/** The files of a node that a fault can delay. */
public enum NodeFiles {
    /** Every file in the data directory, and standard error. */
    ALL("", "whole disk"),
    ZOOKEEPER("zookeeper/", "ZooKeeper files"),
    TABLES("tables/", "tables"),
    IDENTITY("identity/", "identity files"),
    /** The log file and standard error. */
    LOG("parley.log", "log"),
    AUDIT("audit/", "audit log"),
    CHAT("gossip/chat/", "chat files"),
    PROCESS_OUTPUT("processes/", "process output");

    private final String prefix;
    private final String description;

    NodeFiles(String prefix, String description) {
        this.prefix = prefix;
        this.description = description;
    }

    /** Returns how the paths of these files begin, relative to the data directory. */
    String prefix() {
        return prefix;
    }

    boolean includesStandardError() {
        return this == ALL || this == LOG;
    }

    /** Whether a node must step aside when these files stall. If other files stall, the node must keep working. */
    public boolean isEssential() {
        return switch (this) {
            case ALL, ZOOKEEPER, TABLES, IDENTITY -> true;
            case LOG, AUDIT, CHAT, PROCESS_OUTPUT -> false;
        };
    }

    public String description() {
        return description;
    }
}
