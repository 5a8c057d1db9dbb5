package dev.parley.consistency.report;

import static dev.parley.consistency.report.Html.counted;
import static dev.parley.consistency.report.Html.row;
import static dev.parley.consistency.report.Html.section;
import static dev.parley.consistency.report.Svg.escape;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page about one history that loads nothing else: no script, font or image. */
public final class HtmlReport {

    private static final int EVENTS_EMBEDDED = 20_000;
    private static final int ITEMS_SHOWN = 12;
    private static final int VALUE_SHOWN_MAX = 300;

    /** These names in verdict.json would mislead a reader who does not know the checkers. */
    private static final Map<String, String> FACT_LABELS = Map.of(
            "stable", "elements in the last reads",
            "never_read", "elements that no read showed, including failed additions",
            "unanswered", "unanswered writes (only the open ones count as info)");

    /**
     * The content of the page.
     *
     * @param tester the workload or the model, as the beginning of a sentence
     * @param conditions the faults of a run, as the end of a sentence with a leading space; empty if they are not known
     * @param guarantee what the checker verified, as a clause
     * @param facts name and value of what describes the run
     * @param command the command that runs or checks the same again
     */
    public record Page(
            String title,
            String tester,
            String conditions,
            String guarantee,
            Map<String, String> facts,
            String command,
            History history,
            Verdict verdict) {}

    private final Page page;
    private final List<Operation> operations;
    private final double seconds;
    private final List<FaultBand> bands;
    private final FindingSections findingSections;
    private final RuleCoverage coverage;
    /** The operation that the first violation is about, when there is one. */
    private final Optional<Operation> violation;

    private HtmlReport(Page page) {
        this.page = page;
        this.operations = Operations.pairLeniently(page.history());
        this.seconds = page.history().events().stream()
                        .mapToLong(HistoryEvent::timeNanos)
                        .max()
                        .orElse(0)
                / 1e9;
        this.bands = FaultBand.of(page.history(), seconds);
        this.findingSections = new FindingSections(page.history(), operations, bands);
        this.coverage = new RuleCoverage(page.verdict());
        this.violation = page.verdict().findings().stream()
                .limit(page.verdict().answer() == Validity.INVALID ? 1 : 0)
                .flatMap(finding -> findingSections.decisive(finding).stream())
                .findFirst();
    }

    /** Writes the page. */
    public static String of(Page page) {
        return new HtmlReport(page).render();
    }

    private String render() {
        Validity answer = page.verdict().answer();
        Plots plots = new Plots(operations, bands, seconds, violation.map(Operation::invokedNanos));
        return "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">"
                + "<meta name=\"viewport\" content=\"width=device-width\">"
                + "<title>" + escape(answer + ": " + page.title()) + "</title><style>" + style()
                + "</style></head><body>"
                + "<header class=\"" + answer + "\"><p class=\"verdict\">" + answer + " <span>" + escape(page.title())
                + "</span></p><h1>" + escape(headline()) + "</h1><p>" + escape(summary()) + "</p>"
                + "<p>What was checked: " + escape(page.guarantee()) + "."
                + (answer == Validity.VALID ? " The verdict says nothing about other guarantees or other faults." : "")
                + "</p>"
                + (answer == Validity.INVALID || coverage.gaps().isEmpty()
                        ? ""
                        : "<p>" + escape(coverage.gaps()) + "</p>")
                + "<p class=\"again\">To run it again: <code>" + escape(page.command()) + "</code></p></header><main>"
                + findings()
                + section("Over time", Html.LEGEND + plots.latency() + plots.rate())
                + "<section class=\"columns\"><div><h2>Operations</h2>" + counts() + "</div><div><h2>Faults</h2>"
                + faults() + "</div></section>"
                + coverage.section()
                + section("The run", facts())
                + section("History", history())
                + "</main></body></html>\n";
    }

    private static String style() {
        try (InputStream css = HtmlReport.class.getResourceAsStream("report.css")) {
            return new String(css.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private String headline() {
        return switch (page.verdict().answer()) {
            case VALID ->
                page.tester() + " found no violation in " + counted(successes(), "successful operation")
                        + page.conditions();
            case INVALID -> Headline.of(page.verdict().findings().getFirst());
            case UNKNOWN -> "This run is inconclusive";
        };
    }

    private long successes() {
        return operations.stream().filter(Operation::ok).count();
    }

    private String summary() {
        String first = page.verdict().findings().stream()
                .map(Finding::sentence)
                .findFirst()
                .orElse("");
        String successes = successes() + " of " + operations.size() + " operations succeeded"
                + (seconds > 0 ? " in " + Math.round(seconds) + " s." : ".");
        return switch (page.verdict().answer()) {
            case VALID ->
                successes + (bands.isEmpty() ? "" : " The history records " + counted(bands.size(), "fault") + ".");
            case INVALID -> first;
            case UNKNOWN -> successes + " The check found no violation, but could not rule one out. " + first;
        };
    }

    private String findings() {
        List<Finding> findings = page.verdict().findings();
        return violation
                        .map(decisive -> findingSections.drawing(findings.getFirst(), decisive))
                        .orElse("")
                + findingSections.list(findings);
    }

    private String counts() {
        Map<String, List<Operation>> byName =
                operations.stream().collect(Collectors.groupingBy(Operation::f, TreeMap::new, Collectors.toList()));
        return byName.entrySet().stream()
                .map(entry -> {
                    long[] counts = new long[3];
                    entry.getValue()
                            .forEach(operation -> counts[operation.outcome().ordinal()]++);
                    long[] latencies = entry.getValue().stream()
                            .filter(Operation::ok)
                            .flatMapToLong(operation -> operation.latencyNanos().stream())
                            .sorted()
                            .toArray();
                    return row(
                            "td",
                            entry.getKey(),
                            counts[0],
                            counts[1],
                            counts[2],
                            quantile(latencies, 0.5),
                            quantile(latencies, 0.99));
                })
                .collect(Collectors.joining(
                        "", "<table>" + row("th", "operation", "ok", "fail", "info", "median", "99 %"), "</table>"));
    }

    private static String quantile(long[] sortedNanos, double share) {
        return sortedNanos.length == 0
                ? ""
                : String.format(Locale.ROOT, "%.1f ms", sortedNanos[(int) ((sortedNanos.length - 1) * share)] / 1e6);
    }

    private String faults() {
        return bands.isEmpty()
                ? "<p>None.</p>"
                : bands.stream()
                        .map(band -> row(
                                "td",
                                String.format(Locale.ROOT, "%.1f s", band.beginSeconds()),
                                String.format(Locale.ROOT, "%.1f s", band.endSeconds()),
                                band.fault(),
                                band.target(),
                                band.evidence().isEmpty() ? "none" : band.evidence()))
                        .collect(Collectors.joining(
                                "", "<table>" + row("th", "from", "to", "fault", "target", "evidence"), "</table>"));
    }

    private String facts() {
        StringBuilder table = new StringBuilder("<table class=\"facts\">");
        page.facts().forEach((name, value) -> table.append(fact(name, value)));
        page.verdict().facts().forEach((name, value) -> {
            if (!name.equals(Verdict.RULES) && !name.equals(Verdict.JUDGED)) {
                table.append(fact(FACT_LABELS.getOrDefault(name, name.replace('_', ' ')), describe(value)));
            }
        });
        return table.append("</table>").toString();
    }

    private static String fact(String name, String value) {
        return "<tr><th>" + escape(name) + "<td>" + escape(value) + "</tr>";
    }

    /** Puts a fact into words, such as "read (ok: 7, fail: 1)". The complete JSON is in verdict.json. */
    private static String describe(Json value) {
        return switch (value) {
            case Json.Array(List<Json> items) ->
                enumerate(items.stream().map(HtmlReport::describeNested), items.size());
            case Json.Obj(Map<String, Json> members) ->
                enumerate(
                        members.entrySet().stream()
                                .map(member -> member.getKey()
                                        + (isCompound(member.getValue()) ? " " : ": ")
                                        + describeNested(member.getValue())),
                        members.size());
            default -> abbreviate(value);
        };
    }

    private static String describeNested(Json value) {
        return isCompound(value) ? "(" + describe(value) + ")" : describe(value);
    }

    private static boolean isCompound(Json value) {
        return value instanceof Json.Array || value instanceof Json.Obj;
    }

    private static String enumerate(Stream<String> items, int count) {
        String more = count > ITEMS_SHOWN ? " and " + (count - ITEMS_SHOWN) + " more" : "";
        return count == 0 ? "none" : items.limit(ITEMS_SHOWN).collect(Collectors.joining(", ", "", more));
    }

    /** The value as text, cut off when it is as long as the content of a whole store. */
    static String abbreviate(Json value) {
        String text = value.plainText();
        return text.length() <= VALUE_SHOWN_MAX ? text : text.substring(0, VALUE_SHOWN_MAX - 1) + "…";
    }

    private String history() {
        List<HistoryEvent> events = page.history().events();
        String lines = events.stream()
                .limit(EVENTS_EMBEDDED)
                .map(event -> escape(event.fields().text()))
                .collect(Collectors.joining("\n"));
        int more = events.size() - EVENTS_EMBEDDED;
        return "<p>The full history is in <a href=\"history.jsonl\">history.jsonl</a>. You can check it again"
                + " with <code>parley consistency check</code>.</p><details><summary>" + events.size()
                + " events</summary><pre class=\"raw\">" + lines
                + (more > 0 ? "\n… " + more + " more in history.jsonl" : "") + "</pre></details>";
    }
}
