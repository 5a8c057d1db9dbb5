package dev.parley.consistency.report;

import static dev.parley.consistency.report.Svg.escape;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Rule;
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
    private static final int FINDINGS_SHOWN = 20;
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
     * @param guarantee what the checker verified, as a clause
     * @param facts name and value of what describes the run
     * @param command the command that runs or checks the same again
     */
    public record Page(
            String title,
            String guarantee,
            Map<String, String> facts,
            String command,
            History history,
            Verdict verdict) {}

    private final Page page;
    private final List<Operation> operations;
    private final double seconds;
    private final List<FaultBand> bands;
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
        this.violation = page.verdict().findings().stream()
                .limit(page.verdict().answer() == Validity.INVALID ? 1 : 0)
                .flatMap(finding -> finding.lines().stream().limit(1))
                .flatMap(line -> operations.stream().filter(operation -> operation.line() == line))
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
                + "<p>What was checked: " + escape(page.guarantee()) + ".</p>"
                + "<p class=\"again\">To run it again: <code>" + escape(page.command()) + "</code></p></header><main>"
                + findings()
                + section("Over time", legend() + plots.latency() + plots.rate())
                + "<section class=\"columns\"><div><h2>Operations</h2>" + counts() + "</div><div><h2>Faults</h2>"
                + faults() + "</div></section>"
                + rules()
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

    private static String section(String title, String content) {
        return "<section><h2>" + title + "</h2>" + content + "</section>";
    }

    private String headline() {
        return switch (page.verdict().answer()) {
            case VALID -> "No guarantee was violated";
            case INVALID -> Headline.of(page.verdict().findings().getFirst());
            case UNKNOWN -> "This run is inconclusive";
        };
    }

    private String summary() {
        String first = page.verdict().findings().stream()
                .map(Finding::sentence)
                .findFirst()
                .orElse("");
        String successes = operations.stream().filter(Operation::ok).count() + " of " + operations.size()
                + " operations succeeded" + (seconds > 0 ? " in " + Math.round(seconds) + " s." : ".");
        return switch (page.verdict().answer()) {
            case VALID -> successes;
            case INVALID -> first;
            case UNKNOWN -> successes + " The check found no violation, but could not rule one out. " + first;
        };
    }

    private String findings() {
        List<Finding> findings = page.verdict().findings();
        if (findings.isEmpty()) {
            return "";
        }
        String drawing = violation.isEmpty()
                ? ""
                : section(
                        "The first violation",
                        "<p>Each row is a client, and each bar is one of its operations from invocation to completion. "
                                + "The operation outlined in red is impossible, and those outlined in black prove it. "
                                + "Grey areas are faults. Hover over a bar for its details.</p>" + legend()
                                + new Timeline(operations, bands).around(findings.getFirst()));
        String list = findings.stream()
                .limit(FINDINGS_SHOWN)
                .map(finding ->
                        "<li><code>" + escape(finding.kind()) + "</code> " + escape(finding.sentence()) + "</li>")
                .collect(Collectors.joining("", "<ol>", "</ol>"));
        int more = findings.size() - FINDINGS_SHOWN;
        return drawing + section("Findings", list + (more > 0 ? "<p>and " + more + " more</p>" : ""));
    }

    private static String legend() {
        return "<p class=\"legend\"><span class=\"key ok\"></span>ok: it happened <span class=\"key fail\"></span>fail: it did not happen "
                + "<span class=\"key info\"></span>info: it may have happened</p>";
    }

    private static String row(String cell, Object... cells) {
        return Stream.of(cells)
                .map(content -> "<" + cell + ">" + escape(content.toString()))
                .collect(Collectors.joining("", "<tr>", "</tr>"));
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

    private String rules() {
        StringBuilder rows = new StringBuilder();
        page.verdict().applications().forEach((kind, count) -> {
            String promise = Rule.ofKind(kind).map(Rule::promise).orElse(kind);
            rows.append(row("td", promise, count.asLong(0) == 0 ? "not applied" : count.text()));
        });
        return rows.isEmpty()
                ? ""
                : section("Rules", "<table>" + row("th", "promise", "times judged") + rows + "</table>");
    }

    private String facts() {
        StringBuilder table = new StringBuilder("<table class=\"facts\">");
        page.facts().forEach((name, value) -> table.append(fact(name, value)));
        page.verdict().facts().forEach((name, value) -> {
            if (!name.equals(Verdict.RULES)) {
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
