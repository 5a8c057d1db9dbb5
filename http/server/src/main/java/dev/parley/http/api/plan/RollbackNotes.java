package dev.parley.http.api.plan;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.http.api.config.ChangeAttempts;
import dev.parley.http.api.config.ResultWarnings;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The warnings and the roll-outs that the response to a rollback mentions, as of its latest attempt. */
final class RollbackNotes {
    private final ApiRequest request;
    private final Rollback rollback;
    private final RolloutAborts aborts;
    private final List<PlanWarning> warnings = new ArrayList<>();
    private RolloutList rollouts = new RolloutList(List.of(), List.of());

    RollbackNotes(ApiRequest request, Rollback rollback, RolloutAborts aborts) {
        this.request = request;
        this.rollback = rollback;
        this.aborts = aborts;
    }

    void collect(OpenRead read, List<ConfigChange> changes) {
        var planning = new Planning(request, read);
        warnings.clear();
        if (!changes.isEmpty() || aborts.done().isEmpty()) {
            warnings.addAll(rollback.warnings(planning, changes));
        }
        warnings.addAll(new ResultWarnings(request, changes, ChangeSource.STORED).ofPlan(read));
        rollouts = new RolloutList(aborts.done(), rollback.rollouts(planning).all());
    }

    /** A repeated request makes no attempt, so its notes come from the present state, unless a compaction has dropped the values. */
    RollbackNotes ofReplay(ChangeAttempts attempts, List<ConfigChange> changes) {
        var notes = new RollbackNotes(request, rollback, aborts);
        if (changes.stream().noneMatch(change -> change.json().equals(Optional.of(Bytes.EMPTY)))) {
            try (OpenRead read = attempts.read()) {
                notes.collect(read, changes);
            }
        }
        return notes;
    }

    void add(PlanWarning warning) {
        warnings.add(warning);
    }

    void write(JsonWriter json) {
        if (!rollouts.all().isEmpty()) {
            rollouts.write(json, request.caller());
        }
        if (!warnings.isEmpty()) {
            ResultWarnings.write(json, warnings);
        }
    }
}
