package dev.parley.consistency.cli;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.Evidence;
import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.SmallCases;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.checker.watch.WatchCases;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryReader;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.json.JsonSyntaxException;
import dev.parley.consistency.report.HtmlReport;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.text.InputText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "check",
        description = "Checks recorded histories against a consistency model.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "A history has one JSON event per line. With the models watch and small, a file contains"
                    + " test cases instead,",
            "and the command checks that each case has its expected verdict."
        })
final class CheckCommand implements Callable<Integer> {
    private static final int FINDINGS_SHOWN = 10;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--model",
            required = true,
            paramLabel = "MODEL",
            description = "The model to check the history against. See parley consistency list.")
    private String model;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "Stop checking after this time, with the verdict unknown. Default: ${DEFAULT-VALUE}.")
    private Duration timeLimit;

    @Option(
            names = "--memory",
            paramLabel = "MIB",
            description = "Memory limit for the check, in MiB. Default: a third of the heap.")
    private Long memoryMib;

    @Option(
            names = "--initial",
            paramLabel = "JSON",
            description = "Initial value of the register, counter or bank. Default: empty for a register, 0"
                    + " for a counter, and the result of the first read for a bank.")
    private String initial;

    @Option(names = "--json", description = "Print the verdict as a JSON object.")
    private boolean asJson;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Write an HTML report to this file. Requires exactly one history.")
    private Path report;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "The history files to check.")
    private List<Path> files;

    @Override
    public Integer call() {
        SearchLimits limits = limits();
        if (report != null && files.size() > 1) {
            throw Usage.error(spec, "--report needs exactly one file");
        }
        Validity answer = Validity.VALID;
        for (Path file : files) {
            answer = answer.and(
                    switch (model) {
                        // The workload watch records a history; cases come in files of another format.
                        case "watch" -> file.toString().contains(".jsonl") ? history(file, limits) : watch(file);
                        case "small" -> small(file, limits);
                        default -> history(file, limits);
                    });
        }
        out().flush();
        return Exit.of(answer);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private SearchLimits limits() {
        try {
            SearchLimits limits = SearchLimits.standard().withTime(timeLimit);
            return memoryMib == null ? limits : limits.withMemoryBytes(Math.multiplyExact(memoryMib, 1L << 20));
        } catch (IllegalArgumentException | ArithmeticException wrong) {
            throw Usage.error(spec, "--time-limit or --memory: " + wrong.getMessage());
        }
    }

    private Validity history(Path file, SearchLimits limits) {
        Json first = initial == null ? Json.NULL : parse("--initial", initial);
        Checker checker = Checkers.named(model, first)
                .orElseThrow(() -> Usage.error(
                        spec,
                        "unknown model " + model + "; known: "
                                + String.join(", ", Checkers.all().keySet()) + ", watch, small"));
        History history;
        Verdict verdict;
        try {
            history = HistoryReader.read(file);
            verdict = Evidence.require(model, history, checker.check(history, limits));
        } catch (MalformedHistoryException malformed) {
            // A checker knows only the line, and the command may have been given several files.
            String problem = String.valueOf(malformed.getMessage());
            throw problem.startsWith(file + ":") ? malformed : new MalformedHistoryException(file + ": " + problem);
        } catch (OutOfMemoryError tooLarge) {
            long mib = Runtime.getRuntime().maxMemory() >> 20;
            history = new History(file.toString(), List.of());
            verdict = Verdict.unknown(new Finding(
                    "out-of-memory",
                    "",
                    "The history is too large for a heap of " + mib
                            + " MiB; increase the heap with PARLEY_JAVA_OPTIONS=-Xmx" + 4 * mib + "m."));
        }
        if (asJson) {
            out().println(json(file, verdict).text());
        } else {
            print(file, verdict);
        }
        if (report != null) {
            out().flush();
            writeReport(file, history, verdict);
        }
        return verdict.answer();
    }

    private void writeReport(Path file, History history, Verdict verdict) {
        String command = RepeatOptions.launcher() + " consistency check --model " + model
                + (initial == null ? "" : " --initial" + RepeatOptions.argument(initial))
                + RepeatOptions.argument(file.toString());
        HtmlReport.Page page = new HtmlReport.Page(
                file + " as " + model,
                "The model “" + model + "”",
                "",
                Checkers.guarantee(model),
                Map.of("file", file.toString()),
                command,
                history,
                verdict);
        try {
            Files.writeString(report, HtmlReport.of(page));
        } catch (IOException notWritten) {
            throw new MalformedHistoryException(report + ": cannot be written: " + notWritten.getMessage());
        }
    }

    private void print(Path file, Verdict verdict) {
        out().println((files.size() > 1 ? file + "\t" : "") + verdict.answer());
        verdict.findings().stream().limit(FINDINGS_SHOWN).forEach(finding -> out().println(
                        "  " + finding.kind() + ": " + finding.sentence()));
        if (verdict.findings().size() > FINDINGS_SHOWN) {
            out().println("  and " + (verdict.findings().size() - FINDINGS_SHOWN) + " more");
        }
    }

    private Json json(Path file, Verdict verdict) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("file", Json.of(file.toString()));
        members.put("model", Json.of(model));
        members.put("verdict", Json.of(verdict.answer().toString()));
        members.put(
                "findings",
                new Json.Array(
                        verdict.findings().stream().map(CheckCommand::json).toList()));
        members.put("facts", new Json.Obj(verdict.facts()));
        return new Json.Obj(members);
    }

    private static Json json(Finding finding) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("kind", Json.of(finding.kind()));
        members.put("key", Json.of(finding.key()));
        members.put("sentence", Json.of(finding.sentence()));
        members.put(
                "lines",
                new Json.Array(finding.lines().stream()
                        .map(line -> Json.of((long) line))
                        .toList()));
        return new Json.Obj(members);
    }

    private Validity watch(Path file) {
        List<WatchCases.Judged> cases = WatchCases.judge(file.toString(), parse(file));
        for (WatchCases.Judged judged : cases) {
            String expected =
                    judged.expected().map(valid -> valid ? "valid" : "invalid").orElse("-");
            String breach = judged.valid()
                    ? ""
                    : "\t" + judged.breaches().getFirst().guarantee() + ": "
                            + judged.breaches().getFirst().sentence();
            row(judged.name(), "watch", judged.valid() ? "valid" : "invalid", expected, judged.asExpected(), breach);
        }
        return conclusion(
                cases.size(),
                cases.stream().filter(judged -> !judged.asExpected()).count(),
                0);
    }

    private Validity small(Path file, SearchLimits limits) {
        List<SmallCases.Judged> cases = SmallCases.judge(file.toString(), parse(file), limits);
        for (SmallCases.Judged judged : cases) {
            String verdict = judged.verdict().map(v -> v.answer().toString()).orElse("no check for this model");
            String finding = judged.verdict().stream()
                    .flatMap(v -> v.findings().stream())
                    .findFirst()
                    .map(f -> "\t" + f.kind() + ": " + f.sentence())
                    .orElse("");
            row(
                    judged.id(),
                    judged.model(),
                    verdict,
                    judged.expected().map(Validity::toString).orElse("-"),
                    judged.asExpected(),
                    finding);
        }
        long skipped =
                cases.stream().filter(judged -> judged.verdict().isEmpty()).count();
        return conclusion(
                cases.size(),
                cases.stream().filter(judged -> !judged.asExpected()).count(),
                skipped);
    }

    private void row(String name, String kind, String verdict, String expected, boolean same, String detail) {
        out().println((same ? "same" : "DIFFERS") + "\t" + verdict + "\texpected " + expected + "\t" + kind + "\t"
                + name + detail);
    }

    private Validity conclusion(int cases, long different, long skipped) {
        out().println(cases + " cases, " + (cases - skipped - different) + " as expected, " + different + " different, "
                + skipped + " without a check");
        return different > 0 ? Validity.INVALID : skipped == cases ? Validity.UNKNOWN : Validity.VALID;
    }

    private Json parse(Path file) {
        try {
            return parse(file.toString(), InputText.decode(Files.readAllBytes(file)));
        } catch (IOException unreadable) {
            throw new MalformedHistoryException(file + ": cannot be read: " + unreadable.getMessage());
        }
    }

    private static Json parse(String source, String text) {
        try {
            return JsonParser.parse(text);
        } catch (JsonSyntaxException syntax) {
            throw new MalformedHistoryException(source + ": not JSON: " + syntax.getMessage());
        }
    }
}
