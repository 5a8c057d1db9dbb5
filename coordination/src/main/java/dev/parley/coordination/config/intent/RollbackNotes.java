package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeAttempts;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ResultWarnings;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The warnings and the roll-outs that the response to a rollback mentions, as of its latest attempt. */
final class RollbackNotes {
    private final ChangeContext context;
    private final Rollback rollback;
    private final RolloutAborts aborts;
    private final List<PlanWarning> warnings = new ArrayList<>();
    private RolloutList rollouts = new RolloutList(List.of(), List.of());

    RollbackNotes(ChangeContext context, Rollback rollback, RolloutAborts aborts) {
        this.context = context;
        this.rollback = rollback;
        this.aborts = aborts;
    }

    void collect(StateSnapshot read, List<ConfigChange> changes) {
        var planning = new Planning(context, read);
        warnings.clear();
        if (!changes.isEmpty() || aborts.done().isEmpty()) {
            warnings.addAll(rollback.warnings(planning, changes));
        }
        warnings.addAll(new ResultWarnings(context, changes, ChangeSource.STORED)
                .preview(read, Occasion.PLAN)
                .warnings());
        rollouts = new RolloutList(aborts.done(), rollback.rollouts(planning).all());
    }

    /** A repeated request makes no attempt, so its notes come from the present state, unless a compaction has dropped the values. */
    RollbackNotes ofReplay(ChangeAttempts attempts, List<ConfigChange> changes) {
        var notes = new RollbackNotes(context, rollback, aborts);
        if (changes.stream().noneMatch(change -> change.json().equals(Optional.of(Bytes.EMPTY)))) {
            try (StateSnapshot read = attempts.read()) {
                notes.collect(read, changes);
            }
        }
        return notes;
    }

    List<PlanWarning> warnings() {
        return List.copyOf(warnings);
    }

    RolloutList rollouts() {
        return rollouts;
    }
}
