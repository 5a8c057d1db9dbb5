package dev.parley.consistency.report;

import static dev.parley.consistency.report.Svg.escape;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.history.RunTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Draws the first violation, and lists the findings. Each finding comes with the item, the times and the lines of its operations. */
@NullMarked
final class FindingSections {
    private static final int FINDINGS_SHOWN = 20;
    private static final int LINES_SHOWN = 12;

    private final History history;
    private final List<Operation> operations;
    private final List<FaultBand> bands;

    FindingSections(History history, List<Operation> operations, List<FaultBand> bands) {
        this.history = history;
        this.operations = operations;
        this.bands = bands;
    }

    /** Returns the operation that a finding is about, if there is one. */
    Optional<Operation> decisive(Finding finding) {
        return finding.lines().stream().findFirst().flatMap(this::operationAt);
    }

    private Optional<Operation> operationAt(int line) {
        return operations.stream()
                .filter(operation -> operation.line() == line || operation.invokedLine() == line)
                .findFirst();
    }

    /** Draws the requests of the decisive operation if it has recorded them, and otherwise the operations around it. */
    String drawing(Finding finding, Operation decisive) {
        List<RecordedRequest> requests = RecordedRequest.of(decisive);
        String content = requests.isEmpty()
                ? "<p>Each row is a client, and each bar is one of its operations from invocation to completion. "
                        + "The operation outlined in red is impossible, and those outlined in black prove it. "
                        + "Shaded areas are faults. Hover over a bar for its details.</p>" + Html.LEGEND
                        + new Timeline(operations, bands).around(finding)
                : new RequestChart(decisive, requests, bands).html();
        return Html.section("The first violation", places(finding) + content);
    }

    String list(List<Finding> findings) {
        String items = findings.stream()
                .limit(FINDINGS_SHOWN)
                .map(finding -> "<li><code>" + escape(finding.kind()) + "</code> " + escape(finding.sentence())
                        + places(finding) + "</li>")
                .collect(Collectors.joining("", "<ol>", "</ol>"));
        int more = findings.size() - FINDINGS_SHOWN;
        return findings.isEmpty()
                ? ""
                : Html.section("Findings", items + (more > 0 ? "<p>and " + more + " more</p>" : ""));
    }

    private String places(Finding finding) {
        List<Integer> lines = finding.lines().stream().distinct().toList();
        List<String> places = new ArrayList<>();
        if (!finding.key().isEmpty()) {
            places.add("Item: " + finding.key());
        }
        lines.stream()
                .limit(LINES_SHOWN)
                .forEach(line -> places.add(operationAt(line)
                        .map(operation -> describe(operation, finding.key()))
                        .orElseGet(() -> describeEvent(line))));
        if (lines.size() > LINES_SHOWN) {
            places.add("and " + Html.counted(lines.size() - LINES_SHOWN, "further line"));
        }
        return places.isEmpty()
                ? ""
                : places.stream()
                        .map(place -> "<li>" + escape(place))
                        .collect(Collectors.joining("", "<ul class=\"places\">", "</ul>"));
    }

    private static String describe(Operation operation, String item) {
        String lines = operation.invokedLine() > 0 && operation.completedLine() > 0
                ? "Lines " + operation.invokedLine() + " and " + operation.completedLine()
                : "Line " + operation.line();
        boolean hasOwnItem = !operation.key().isEmpty() && !operation.key().equals(item);
        return lines + " of the history: " + operation.f() + (hasOwnItem ? " of " + operation.key() : "") + " by "
                + Timeline.lane(operation)
                + (operation.invokedNanos() < 0 ? "" : ", from " + RunTime.text(operation.invokedNanos()))
                + (operation.completedNanos() < 0 ? "" : " until " + RunTime.text(operation.completedNanos()));
    }

    /** A finding may also name an event that belongs to no client, such as a step of a fault. */
    private String describeEvent(int line) {
        Optional<HistoryEvent> found =
                history.events().stream().filter(event -> event.line() == line).findFirst();
        return "Line " + line + " of the history"
                + found.map(event -> ": " + event.f()
                                + (event.timeNanos() < 0 ? "" : " at " + RunTime.text(event.timeNanos())))
                        .orElse("");
    }
}
