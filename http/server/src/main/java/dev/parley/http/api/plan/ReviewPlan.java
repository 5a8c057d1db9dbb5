package dev.parley.http.api.plan;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.config.ChangeEffect;
import dev.parley.http.api.config.ProposedLayers;
import dev.parley.http.api.config.ResultWarnings;
import dev.parley.http.api.instance.FleetDirectory;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Key;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The plan for approving a review. It has no release, because only the approval may make the change, and that approval validates it.
 *
 * @param nanos a monotonic clock
 */
record ReviewPlan(Planning planning, FleetDirectory directory, LongSupplier nanos) {
    void write(JsonWriter json, String id, Params params) {
        OpenRead read = planning.read();
        ReviewCheck check = find(id);
        var redactor = new HistoryRedactor(planning.caller());
        List<ConfigChange> changes = check.change().changes().stream()
                .map(change -> new ConfigChange(
                        change.path(),
                        change.json()
                                .map(value -> redactor.redact(
                                        read.view(),
                                        change.path(),
                                        check.review().id(),
                                        value))))
                .toList();
        long deadline = nanos.getAsLong() + params.timeout().toNanos();
        var layers = new ProposedLayers(read, planning.request(), changes, () -> nanos.getAsLong() - deadline > 0);
        new ChangeEffect(layers, json, params.flag(ChangeEffect.VALUES)).write(read, changes, directory);
        json.name("obstacles").array();
        if (ProtectionCheck.ofPaths(read.view(), read.revision(), check.paths())
                        .freezeRefusal()
                        .or(check::schemaFreezeRefusal)
                        .orElse(null)
                instanceof Outcome.Frozen frozen) {
            json.object()
                    .name("type")
                    .text("frozen")
                    .name("path")
                    .text(frozen.path().toString())
                    .end();
        }
        json.endArray();
        new PlanJson(planning, json).writeEntries(changes);
        RolloutList.of(planning, check.paths().stream().map(Key::toString).toList(), Optional.empty())
                .write(json, planning.caller());
        List<PlanWarning> warnings =
                new ArrayList<>(new ResultWarnings(planning.request(), changes, ChangeSource.ENTRIES)
                        .preview(json, read, Occasion.PLAN));
        LostAccess.warning(planning, changes).ifPresent(warnings::add);
        ResultWarnings.write(json, warnings);
    }

    private ReviewCheck find(String text) {
        OpenRead read = planning.read();
        long id = Numbers.parse(text)
                .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_REVIEW, "A review id must be a number."));
        ReviewCheck check = Reviews.find(read.view(), read.revision(), id)
                .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                .filter(found -> ReviewNeeds.toAccess(found.change(), Verb.READ, planning.caller()::may).stream()
                        .allMatch(planning.caller()::may))
                .orElseThrow(() -> refusal(new Outcome.ReviewUnknown(id)));
        if (check.review().isClosed()) {
            throw refusal(new Outcome.ReviewClosed(id));
        }
        return check;
    }

    private Problem refusal(Outcome.Refused why) {
        return Outcomes.problem(why, planning.read().revision(), Outcomes.Asked.NOTHING);
    }
}
