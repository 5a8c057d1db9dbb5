package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.watch.WatchCases;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryReader;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the checkers with histories whose verdict was published, or follows from the definitions. */
class KnownHistoriesTest {
    private static final Path HISTORIES = Path.of("src/test/resources/histories");

    @Test
    void all123PublishedHistoriesGetTheirVerdict() throws IOException {
        Map<String, String> expected = new LinkedHashMap<>();
        Map<String, String> actual = new LinkedHashMap<>();
        for (String row : Files.readAllLines(HISTORIES.resolve("linearizability/expected.tsv"))) {
            String[] columns = row.split("\t");
            if (columns.length == 3 && columns[0].endsWith(".jsonl")) {
                expected.put(columns[0], columns[2]);
                actual.put(columns[0], check(columns[1], columns[0]).answer().toString());
            }
        }
        assertEquals(123, expected.size());
        assertEquals(expected, actual);
    }

    @ParameterizedTest
    @CsvSource({"cases.json, 73", "by-definition.json, 134", "anomalies.json, 93", "disasters.json, 27"})
    void everySmallHistoryGetsItsVerdictAndItsAnomalies(String file, int size) throws IOException {
        List<SmallCases.Judged> cases = judge(file);
        assertEquals(size, cases.size());
        for (SmallCases.Judged one : cases) {
            Verdict verdict = one.verdict().orElseThrow();
            assertEquals(one.expected().orElseThrow(), verdict.answer(), () -> one.id() + ": " + verdict.findings());
            List<String> kinds = verdict.findings().stream().map(Finding::kind).toList();
            // Elle names cyclic versions only when it is told to infer them from the order of each client.
            boolean named = !one.expectedAnomalies().contains("cyclic-versions");
            assertTrue(!named || kinds.containsAll(one.expectedAnomalies()), () -> one.id() + ": " + kinds);
        }
    }

    @Test
    void everyCheckerAcceptsSomeHistoryAndRejectsAnother() throws IOException {
        List<SmallCases.Judged> cases = new ArrayList<>();
        for (String file : List.of("cases.json", "by-definition.json", "anomalies.json", "disasters.json")) {
            cases.addAll(judge(file));
        }
        Set<String> accepted = models(cases, true);
        Set<String> rejected = models(cases, false);
        for (String model : Checkers.all().keySet()) {
            // These have tests of their own: the published histories, and a test class for each of the others.
            if (!Set.of("cas-register", "backup", "real-clients", "workers", "bystanders", "one-holder")
                    .contains(model)) {
                assertTrue(accepted.contains(model), () -> "no case is valid for " + model);
                assertTrue(rejected.contains(model), () -> "no case is a violation for " + model);
            }
        }
    }

    @Test
    void everyViolationNamesLinesOfItsHistory() throws IOException {
        List<String> withoutLines = new ArrayList<>();
        for (String file : List.of("cases.json", "by-definition.json", "anomalies.json", "disasters.json")) {
            for (SmallCases.Judged one : judge(file)) {
                one.verdict().filter(verdict -> verdict.answer() == Validity.INVALID).stream()
                        .flatMap(verdict -> verdict.findings().stream())
                        .filter(finding ->
                                finding.lines().isEmpty() && !finding.kind().equals("no-evidence"))
                        .forEach(finding -> withoutLines.add(one.id() + ": " + finding.kind()));
            }
        }
        assertEquals(List.of(), withoutLines);
    }

    /** The listed cases have no read that could be wrong, or only one id. */
    @Test
    void allOtherValidCasesHaveEvidenceForTheirModel() throws IOException {
        Set<String> withoutEvidence = new TreeSet<>();
        for (String file : List.of("cases.json", "by-definition.json", "anomalies.json", "disasters.json")) {
            for (SmallCases.Judged one : judge(file)) {
                one.verdict()
                        .filter(verdict -> verdict.answer() == Validity.VALID && !verdict.hasEvidence())
                        .ifPresent(verdict -> withoutEvidence.add(one.id()));
            }
        }
        assertEquals(
                Set.of(
                        "porcupine-set-3",
                        "knossos-crash",
                        "queue-possible-enqueue",
                        "queue-definite-enqueue",
                        "set-full-empty-history",
                        "unique-ids-refused-is-none",
                        "total-queue-unanswered-stayed-away"),
                withoutEvidence);
    }

    private static Set<String> models(List<SmallCases.Judged> cases, boolean valid) {
        return cases.stream()
                .filter(one -> valid == (one.verdict().orElseThrow().answer() == Validity.VALID))
                .map(SmallCases.Judged::model)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<SmallCases.Judged> judge(String file) throws IOException {
        return SmallCases.judge(file, parse("small/" + file), SearchLimits.standard());
    }

    @Test
    void everyWatchCaseGetsItsVerdictAndItsBrokenGuarantee() throws IOException {
        List<WatchCases.Judged> cases = WatchCases.judge("watch", parse("watch/watch-cases.json"));
        assertEquals(30, cases.size());
        cases.forEach(one -> assertTrue(one.asExpected(), () -> one.name() + ": " + one.breaches()));
    }

    @Test
    void theExplanationNamesTheOperationThatIsWrong() {
        assertExplanation("knossos_bad_cas-failure.jsonl", "process 70's read 0");
        assertExplanation("knossos_bad_immediate-failure.jsonl", "was written only by an operation that failed");
    }

    private static void assertExplanation(String file, String words) {
        String sentence = check("cas-register", file).findings().getFirst().sentence();
        assertTrue(sentence.contains(words), sentence);
    }

    private static Verdict check(String model, String file) {
        History history =
                HistoryReader.read(HISTORIES.resolve("linearizability").resolve(file));
        return Evidence.require(
                model, history, Checkers.named(model).orElseThrow().check(history, SearchLimits.standard()));
    }

    private static Json parse(String file) throws IOException {
        return JsonParser.parse(Files.readString(HISTORIES.resolve(file)));
    }
}
