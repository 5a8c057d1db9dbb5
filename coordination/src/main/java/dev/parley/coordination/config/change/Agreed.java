package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer.Agreement;

/** The change is in force. @param replayed whether an earlier copy of the request had brought it about */
public record Agreed(Agreement.Committed committed, boolean replayed) {
    public long revision() {
        return committed.revision();
    }
}
