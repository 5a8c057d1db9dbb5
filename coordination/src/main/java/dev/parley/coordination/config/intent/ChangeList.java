package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.List;

/** Collects computed changes, and gives up as soon as they exceed one release, so that a plan for a huge range needs little memory. */
final class ChangeList {
    private final List<ConfigChange> changes = new ArrayList<>();
    private final String subject;
    private long valueBytes;

    /** @param subject what the refusal calls the change, such as "The rollback of orders/" */
    ChangeList(String subject) {
        this.subject = subject;
    }

    /** Returns true, so that a scan goes on. */
    boolean add(ConfigChange change) {
        changes.add(change);
        valueBytes += change.json().map(Bytes::size).orElse(0);
        if (changes.size() > Limits.CHANGES_PER_PROPOSAL_MAX || valueBytes > Limits.VALUE_BYTES_MAX) {
            throw RefusedChange.of(
                    Flaw.TOO_LARGE,
                    "/changes",
                    subject + " is too large, because a release can contain at most " + Limits.CHANGES_PER_PROPOSAL_MAX
                            + " changes and " + Limits.VALUE_BYTES_MAX + " bytes of values.");
        }
        return true;
    }

    List<ConfigChange> toList() {
        return List.copyOf(changes);
    }
}
