package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * The entries that a request would change, before they are checked. Every kind of change produces a draft, and everything else in a plan
 * is derived from the draft.
 *
 * @param guarded the release is refused if anything below one of these prefixes changes after the plan was made
 * @param comment the default comment for the history; may be empty
 */
record Draft(
        List<ConfigChange> changes, List<String> guarded, String comment, List<PlanWarning> warnings, Origin origin) {
    /** What a kind of change adds to its plan. */
    sealed interface Origin {
        record Edit() implements Origin {}

        record Promoted(Promotion.Result promotion) implements Origin {}

        /** @param rolledBack the range whose roll-outs are aborted; empty for an undo */
        record Restore(long revision, Optional<KeyRange> rolledBack) implements Origin {}
    }

    static Draft ofEdit(List<ConfigChange> changes) {
        return new Draft(changes, List.of(), "", List.of(), new Origin.Edit());
    }

    Optional<KeyRange> rolledBack() {
        return origin instanceof Origin.Restore restore ? restore.rolledBack() : Optional.empty();
    }
}
