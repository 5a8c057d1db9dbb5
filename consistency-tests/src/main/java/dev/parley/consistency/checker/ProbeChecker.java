package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;

/**
 * Judges the observations of probes. An operation of any name returns a list of observations; a failed one has those that it made before
 * its end in the field {@code observations}. Each names its {@code rule} and {@code subject}. It has either the {@code expected} and the
 * {@code seen} result, or the result of a wait.
 */
final class ProbeChecker implements Checker {
    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement();
        for (Operation probe : Operations.pair(history)) {
            List<Json> observations = probe.ok()
                    ? probe.outputItems()
                    : probe.result().get("observations").items();
            observations.forEach(observation -> check(observation, probe, judgement));
        }
        return judgement.verdict(Map.of());
    }

    private static void check(Json observation, Operation probe, Judgement judgement) {
        String kind = observation.get("rule").plainText();
        Rule rule = Rule.ofKind(kind).orElseThrow(() -> probe.malformed("there is no rule " + kind));
        String subject = observation.get("subject").asText();
        Json expected = observation.get("expected");
        Json seen = observation.get("seen");
        if (expected.isNull()) {
            judgement.applyDeadline(rule, observation, subject, probe);
        } else {
            judgement.apply(
                    rule,
                    seen.equals(expected),
                    () -> subject + ": the client expected " + expected.plainText() + ", but saw " + seen.plainText()
                            + ".",
                    probe);
        }
    }
}
