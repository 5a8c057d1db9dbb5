package dev.parley.consistency.report;

import static dev.parley.consistency.report.Html.counted;
import static dev.parley.consistency.report.Html.row;

import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.checker.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Says how often each rule of a check was exercised. A model that judges the history as a whole counts as one rule. */
@NullMarked
final class RuleCoverage {
    private record Use(String name, String promise, long count, String unit) {}

    private final List<Use> uses = new ArrayList<>();

    RuleCoverage(Verdict verdict) {
        verdict.judgedOperations()
                .forEach((model, count) -> uses.add(new Use(
                        model,
                        "The history fits the model (" + Checkers.entry(model).summary() + ")",
                        count.asLong(0),
                        "operation")));
        verdict.applications()
                .forEach((kind, count) -> uses.add(
                        new Use(kind, Rule.ofKind(kind).map(Rule::promise).orElse(kind), count.asLong(0), "time")));
    }

    /** Returns a sentence that names the rules about which the run says nothing, or an empty text if there are none. */
    String gaps() {
        List<String> unused =
                uses.stream().filter(use -> use.count() == 0).map(Use::name).toList();
        return unused.isEmpty()
                ? ""
                : "Never exercised, and therefore not tested (" + unused.size() + " of " + counted(uses.size(), "rule")
                        + "): " + String.join(", ", unused) + ".";
    }

    /** The rules with the least evidence come first. */
    String section() {
        String rows = uses.stream()
                .sorted(Comparator.comparingLong(Use::count))
                .map(use -> row(
                        "td", use.name(), use.promise(), use.count() == 0 ? "never" : counted(use.count(), use.unit())))
                .collect(Collectors.joining());
        return uses.isEmpty()
                ? ""
                : Html.section(
                        "Rules",
                        "<table class=\"rules\">" + row("th", "rule", "promise", "exercised") + rows + "</table>");
    }
}
