package dev.parley.consistency.checker;

import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of a check.
 *
 * @param findings violations, or the reasons why the answer is unknown; only the first {@value #FINDINGS_MAX} are kept
 * @param facts numbers and lists for the report, by name
 */
public record Verdict(Validity answer, List<Finding> findings, Map<String, Json> facts) {
    /** The fact that says how often each {@link Rule} applied. */
    public static final String RULES = "rules";

    /** The fact that says how many operations were {@link Evidence} for a model. */
    public static final String JUDGED = "judged";

    private static final int FINDINGS_MAX = 100;

    public Verdict {
        findings = List.copyOf(findings.subList(0, Math.min(findings.size(), FINDINGS_MAX)));
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    public static Verdict valid() {
        return new Verdict(Validity.VALID, List.of(), Map.of());
    }

    public static Verdict valid(Map<String, Json> facts) {
        return new Verdict(Validity.VALID, List.of(), facts);
    }

    public static Verdict invalid(List<Finding> findings) {
        return new Verdict(Validity.INVALID, findings, Map.of());
    }

    public static Verdict unknown(Finding reason) {
        return new Verdict(Validity.UNKNOWN, List.of(reason), Map.of());
    }

    /** Invalid when there are violations, otherwise valid. */
    public static Verdict of(List<Finding> violations, Map<String, Json> facts) {
        return new Verdict(violations.isEmpty() ? Validity.VALID : Validity.INVALID, violations, facts);
    }

    /** Returns how often each {@link Rule} applied, by its kind. */
    public Map<String, Json> applications() {
        return facts.getOrDefault(RULES, Json.NULL).members();
    }

    /** Returns how many operations each model has judged, by its name. A model that has only rules is not listed. */
    public Map<String, Json> judgedOperations() {
        return facts.getOrDefault(JUDGED, Json.NULL).members();
    }

    /** Whether a model has judged an operation, or a rule has applied. */
    public boolean hasEvidence() {
        return Stream.of(judgedOperations(), applications())
                .flatMap(counts -> counts.values().stream())
                .anyMatch(count -> count.asLong(0) > 0);
    }

    /** The result of two checks together. The findings that decide the answer come first. */
    public Verdict and(Verdict other) {
        boolean otherDecides = other.answer == answer.and(other.answer) && answer != other.answer;
        List<Finding> all = new ArrayList<>(otherDecides ? other.findings : findings);
        all.addAll(otherDecides ? findings : other.findings);
        Map<String, Json> allFacts = new LinkedHashMap<>(facts);
        allFacts.putAll(other.facts);
        if (facts.containsKey(RULES)) {
            Map<String, Json> rules = new LinkedHashMap<>(applications());
            other.applications()
                    .forEach((rule, count) ->
                            rules.merge(rule, count, (own, added) -> Json.of(own.asLong(0) + added.asLong(0))));
            allFacts.put(RULES, new Json.Obj(rules));
        }
        return new Verdict(answer.and(other.answer), all, allFacts);
    }
}
