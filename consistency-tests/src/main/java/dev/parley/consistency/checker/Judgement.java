package dev.parley.consistency.checker;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the violations of one check, and counts how often each rule applied. A rule that never applied leaves the verdict valid. */
final class Judgement {
    private final Map<Rule, Long> applications = new EnumMap<>(Rule.class);
    private final List<Finding> findings = new ArrayList<>();

    /** The verdict lists these rules even if they never apply. */
    Judgement(Rule... rules) {
        for (Rule rule : rules) {
            applications.put(rule, 0L);
        }
    }

    /**
     * Applies a rule once.
     *
     * @param violation explains the finding if the rule does not hold
     * @param involved the operations that prove a violation, the decisive one first
     */
    void apply(Rule rule, boolean holds, Supplier<String> violation, Operation... involved) {
        apply(rule, item(involved[0]), holds, violation, involved);
    }

    /** Applies a rule once, to one of several items that the decisive operation covers. */
    void apply(Rule rule, String item, boolean holds, Supplier<String> violation, Operation... involved) {
        applications.merge(rule, 1L, Long::sum);
        if (!holds) {
            report(rule.toString(), item, violation.get(), involved);
        }
    }

    /**
     * Applies a rule to something that a client has waited for. The result of that wait has {@code happened} and {@code healthy_ms}. If
     * the client gave up before the cluster had been healthy until the {@link Rule#DEADLINE}, the rule does not apply.
     *
     * @param failure says what did not happen, as the beginning of a sentence
     */
    void applyDeadline(Rule rule, Json wait, String failure, Operation operation) {
        applyDeadline(rule, wait, failure, () -> "", operation);
    }

    /** @param details further sentences for the finding, each with a leading space */
    void applyDeadline(Rule rule, Json wait, String failure, Supplier<String> details, Operation operation) {
        boolean happened = wait.get("happened").isTrue();
        long healthyMillis = operation.number(wait, "healthy_ms", 0);
        if (happened || healthyMillis >= Rule.DEADLINE.toMillis()) {
            apply(
                    rule,
                    happened,
                    () -> failure + " for another " + healthyMillis / 1_000 + " s." + details.get(),
                    operation);
        }
    }

    /** Reports a violation that belongs to no counted rule. */
    void report(String kind, String sentence, Operation... involved) {
        report(kind, item(involved[0]), sentence, involved);
    }

    private static String item(Operation operation) {
        return operation.key().isEmpty() ? operation.result().get("item").asText() : operation.key();
    }

    private void report(String kind, String item, String sentence, Operation... involved) {
        List<Integer> lines = Stream.of(involved).map(Operation::line).toList();
        findings.add(new Finding(kind, item, sentence, lines));
    }

    Verdict verdict(Map<String, Json> facts) {
        Map<String, Json> counts = new LinkedHashMap<>();
        applications.forEach((rule, count) -> counts.put(rule.toString(), Json.of(count)));
        Map<String, Json> all = new LinkedHashMap<>(facts);
        all.put(Verdict.RULES, new Json.Obj(counts));
        return Verdict.of(findings, all);
    }
}
