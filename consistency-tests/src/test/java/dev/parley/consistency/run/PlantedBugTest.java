package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.run.LyingProxy.Lie;
import dev.parley.consistency.scenario.Variants;
import dev.parley.consistency.workload.ProbeWorkload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs against a real node behind a proxy. An honest proxy is valid, and each planted bug breaks the rule that is made for it. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class PlantedBugTest {
    private static final Path JAR = Path.of("../http/target/parley.jar").toAbsolutePath();
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final int CLIENTS = 6;
    private static final String PROBE = "probes/";

    /** A run ends after a number of operations, because too little happens in a fixed time on a busy machine. */
    private static final Map<String, Integer> OPERATIONS = Map.of(
            "lease",
            18,
            "lock",
            24,
            "election",
            60,
            "semaphore",
            90,
            "one-holder",
            60,
            "config",
            150,
            "resumed-readers",
            120,
            "presence",
            12,
            "convergence",
            200,
            "probes",
            15);

    /** Whether a bug shows depends on which operations meet, so a conviction may take several short runs. */
    private static final int RUNS_MAX = 8;

    /** Only a node can break these rules, so {@code consistency convict} has their bugs. */
    private static final Map<Rule, String> VARIANTS = Map.of(
            Rule.NO_FAILOVER,
            "stranded-singleton",
            Rule.STILL_RUNNING,
            "lingering-singleton",
            Rule.STRANDED_WATCH,
            "stranded-watchers");

    private static Cluster cluster;

    @BeforeAll
    static void startNode(@TempDir Path directory) {
        cluster = new LocalProcesses(NodeBuild.right(JAVA, JAR), 1, directory.resolve("nodes"), Map.of());
        Polling.require(() -> MachineProbe.areReady(cluster.machines()), TestContext.READY_WITHIN, "no node was ready");
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    private static Verdict run(String workload, Lie lie, int endpoints, int operations, long seed) throws Exception {
        return execute(workload, lie, endpoints, operations, seed).verdict();
    }

    private static RunOutcome execute(String workload, Lie lie, int endpoints, int operations, long seed)
            throws Exception {
        try (var proxy = new LyingProxy(cluster.machines().getFirst(), lie)) {
            Duration patience = Duration.ofMinutes(2);
            var plan = new Plan(workload, List.of(), patience, CLIENTS, 200, seed, patience, operations);
            List<URI> urls = Collections.nCopies(endpoints, proxy.url());
            return workload.startsWith(PROBE)
                    ? StubRuns.run(urls, plan, prefix -> ProbeWorkload.only(workload.substring(PROBE.length()), prefix))
                    : StubRuns.run(urls, plan);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.parley.consistency.run.PlantedBug#all")
    void aPlantedBugIsConvicted(PlantedBug bug) throws Exception {
        int endpoints = bug.kind().equals("diverged") ? 2 : 1;
        // Each operation that meets such a bug waits until the deadline.
        int operations = bug.kind().startsWith("endless") && !bug.workload().equals("semaphore")
                ? CLIENTS
                : OPERATIONS.getOrDefault(bug.workload(), 2);
        List<Finding> findings = List.of();
        for (int seed = 0; seed < RUNS_MAX; seed++) {
            Verdict verdict = run(bug.workload(), bug.lie(), endpoints, operations, seed);
            findings = verdict.findings();
            if (findings.stream().anyMatch(finding -> finding.kind().equals(bug.kind()))) {
                assertEquals(Validity.INVALID, verdict.answer());
                return;
            }
        }
        throw new AssertionError("no run found " + bug.kind() + "; the last one found " + findings);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lease",
                "lock",
                "election",
                "semaphore",
                "one-holder",
                "config",
                "resumed-readers",
                "presence",
                "probes"
            })
    void anHonestNodeIsValid(String workload) throws Exception {
        RunOutcome outcome = execute(workload, Lie.NONE, 2, 3 * OPERATIONS.get(workload), 11);
        Verdict verdict = outcome.verdict();

        assertEquals(Validity.VALID, verdict.answer(), () -> verdict.findings().toString());
        StubRuns.assertHasEvidence(outcome);
    }

    /** The reports stay below {@code target}, where a developer can look at them. */
    @ParameterizedTest
    @CsvSource({
        "lease, early, POST /v1/leases",
        "lease, outlived, GET /v1/kv/",
        "semaphore, queue-order, second",
        "probes/lease-keys, , /v1/",
        "probes/election-stream, , /v1/elections/"
    })
    void theReportOfAViolationShowsItsRequests(String workload, String kind, String request) throws Exception {
        PlantedBug bug = PlantedBug.all().stream()
                .filter(each -> each.workload().equals(workload)
                        && (kind == null || each.kind().equals(kind)))
                .findFirst()
                .orElseThrow();
        for (int seed = 0; seed < RUNS_MAX; seed++) {
            RunOutcome outcome = execute(workload, bug.lie(), 1, OPERATIONS.getOrDefault(workload, 2), seed);
            if (outcome.verdict().answer() == Validity.INVALID) {
                Path directory = Path.of("target/planted-bugs", workload + "-" + bug.kind());
                RunFiles.write(directory, outcome, bug.toString());
                String html = Files.readString(directory.resolve("report.html"));
                int table = html.indexOf("<table class=\"requests\">");
                assertTrue(table > 0, () -> "no requests in " + directory);
                String requests = html.substring(table, html.indexOf("</table>", table));
                assertTrue(requests.contains(request) && requests.contains("<tr class=\"decisive\">"), requests);
                assertEquals(workload.equals("lease"), html.contains("has a TTL of 2000 ms, and was requested at"));
                return;
            }
        }
        throw new AssertionError("no run found " + bug);
    }

    @Test
    void aCompactedHistoryOfTheConfigurationIsValid() throws Exception {
        var compacted = new AtomicLong();
        Lie compaction = Lie.response("GET /v1/config-history.*", sent -> {
            if (sent.target.endsWith("&before=1")) {
                sent.status = compacted.get() == 0 ? sent.status : 410;
                sent.response = "{\"compacted_revision\":" + compacted + "}";
                return;
            }
            List<Json> items = JsonParser.parse(sent.response).get("items").items();
            compacted.compareAndSet(
                    0, items.get(items.size() / 2).get("revision").asLong(0));
            List<Json> kept = items.stream()
                    .filter(item -> item.get("revision").asLong(0) >= compacted.get())
                    .toList();
            sent.response = new Json.Obj(Map.of("items", new Json.Array(kept))).text();
        });

        Verdict verdict = run("config", compaction, 1, 3 * OPERATIONS.get("config"), 11);

        assertTrue(compacted.get() > 0);
        assertEquals(Validity.VALID, verdict.answer(), () -> verdict.findings().toString());
    }

    /** The second proxy stands for a node that dies. Its member stays, because the real node behind both proxies lives on. */
    @Test
    void aMemberThatOutlivesItsNodeIsConvicted() throws Exception {
        Machine node = cluster.machines().getFirst();
        var plan = new Plan("presence", List.of(), Duration.ofMinutes(2), CLIENTS, 200, 11, Duration.ofMinutes(2), 0);
        try (var survivor = new LyingProxy(node, Lie.NONE)) {
            var victim = new LyingProxy(node, Lie.NONE);
            Verdict verdict = StubRuns.runSteps(List.of(survivor.url(), victim.url()), plan, context -> {
                        context.prepare();
                        context.workload().beforeOutage();
                        assertDoesNotThrow(victim::close);
                        for (var check : context.workload()
                                .duringOutage(
                                        context.nodes().getLast(),
                                        context.nodes().getFirst())) {
                            context.clients().perform(check.call(), check.node());
                        }
                    })
                    .verdict();

            assertEquals("endless-member", verdict.findings().getFirst().kind());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.parley.consistency.workload.ProbeWorkload#names")
    void everyProbeHasAPlantedBug(String probe) {
        assertTrue(PlantedBug.all().stream().anyMatch(bug -> bug.workload().equals(PROBE + probe)));
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleHasAPlantedBugAndARowInTheManual(Rule rule) throws IOException {
        boolean hasLie = PlantedBug.all().stream().anyMatch(bug -> bug.kind().equals(rule.toString()));
        boolean hasVariant =
                Variants.all().stream().anyMatch(variant -> variant.name().equals(VARIANTS.get(rule)));

        assertTrue(hasLie || hasVariant);
        assertTrue(
                Files.readString(Path.of("../docs/consistency.md")).contains(rule.promise() + ". | `" + rule + "` |"));
    }
}
