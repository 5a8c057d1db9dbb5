package dev.parley.store.chat;

import java.util.Locale;

/** How much of the chat a backup contains. Backups store the {@link #text}. */
public enum ChatExtent {
    /** The cluster's format level did not allow chat in backups. */
    NONE,
    COMPLETE,
    /** The node was still copying the chat, or could not flush its newest messages in time. */
    PARTIAL,
    /** The node's chat tables were damaged, and were left out. */
    DAMAGED;

    public boolean hasTables() {
        return this == COMPLETE || this == PARTIAL;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
