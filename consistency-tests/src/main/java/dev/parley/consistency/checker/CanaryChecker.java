package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Judges the {@code trial} operations of the model {@code rollout}. The argument of a trial says what its instances did, and the result is the state
 * of its roll-out afterwards. A trial counts only if it was {@code played} as scripted.
 */
final class CanaryChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        Map<String, Json> outcomes = new TreeMap<>();
        for (Operation trial : Operations.pair(history)) {
            if (!trial.f().equals("trial")
                    || !trial.ok()
                    || !trial.result().get("played").isTrue()) {
                continue;
            }
            String outcome = trial.input().asText() + " " + trial.output().asText();
            outcomes.merge(outcome, Json.of(1), (count, one) -> Json.of(count.asLong(0) + 1));
            BiConsumer<String, String> report =
                    (kind, sentence) -> findings.add(new Finding(kind, trial.key(), sentence, trial.line()));
            switch (outcome) {
                case "fails-late finished", "vanishes finished" ->
                    report.accept(
                            "stale-report",
                            "The roll-out finished although its only canary was last healthy early in the stage.");
                case "fails-late running", "fails-late paused" ->
                    report.accept("not-taken-back", "The canary's late rejection did not stop the roll-out.");
                case "outsider-applies finished", "outsider-rejects stopped" ->
                    report.accept(
                            "outsider-counted",
                            "The roll-out " + trial.output().asText()
                                    + " on the report of a client outside its stage.");
                default -> {}
            }
        }
        return Verdict.of(findings, Map.of("trials", new Json.Obj(outcomes)));
    }
}
