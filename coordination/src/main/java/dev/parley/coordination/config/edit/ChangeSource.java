package dev.parley.coordination.config.edit;

import java.util.Locale;

/** Where a change comes from, which decides what its entries name. */
public enum ChangeSource {
    /** The author has named single entries. */
    ENTRIES,

    /** The values come from files or from another layer, in which indexes that run from 0 without a gap are a whole list. */
    FILES,

    /** The change restores or moves stored entries, so its whole effect is intended. */
    STORED;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
