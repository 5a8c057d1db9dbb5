package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.history.HistoryReader;
import dev.parley.consistency.run.StubStore.Bug;
import dev.parley.consistency.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs against a stub: the honest one must pass, each broken one must be found invalid by the workload that is made for it. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class RunTest {

    /** Ends after a number of operations, because on a crowded machine too little happens in a fixed time. */
    private static RunOutcome run(String workload, Bug bug, long operations) throws InterruptedException {
        return run(workload, bug, operations, List.of(Api.PARLEY));
    }

    private static RunOutcome run(String workload, Bug bug, long operations, List<Api> apis)
            throws InterruptedException {
        try (StubStore store = new StubStore(3, bug)) {
            Plan plan = new Plan(
                    workload, List.of(), Duration.ofSeconds(60), 6, 600, 11, Duration.ofSeconds(2), operations);
            return StubRuns.run(store.urls(), plan.by(apis));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "register",
                "versioned-register",
                "set",
                "list-append",
                "bank",
                "counter",
                "unique-ids",
                "watch",
                "singleton",
                "disaster",
                "convergence"
            })
    void anHonestStoreIsValid(String workload) throws InterruptedException {
        RunOutcome shown = run(workload, Bug.NONE, 600);
        assertEquals(Validity.VALID, shown.verdict().answer(), () -> shown.verdict()
                .findings()
                .toString());
        assertTrue(shown.history().events().size() > 200, "too little happened");
        StubRuns.assertHasEvidence(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "register, STALE_READS, not-linearizable",
        "versioned-register, STALE_READS, out-of-order",
        "versioned-register, REVISION_TWICE, revision-twice",
        "register, LOST_WRITES, not-linearizable",
        "set, LOST_WRITES, missing",
        "set, STALE_READS, missing",
        "list-append, HALF_TRANSACTIONS, G.*|incompatible-order|lost-update",
        "list-append, NO_CONDITIONS, G.*|incompatible-order|lost-update",
        "bank, HALF_TRANSACTIONS, wrong-total",
        "counter, NO_CONDITIONS, out-of-bounds",
        "counter, LOST_WRITES, out-of-bounds",
        "unique-ids, REVISION_TWICE, duplicate",
        "watch, WATCH_GAPS, reliable|never-shown|resumable|stuck",
        "watch, WATCH_TWICE, unique|ordered|bookmarkable|resumable|reliable",
        "watch, LOST_WRITES, never-shown",
        "watch, STALE_READS, wrong-snapshot",
        "singleton, FORMER_INSTANCES, two-instances",
        "singleton, STALE_READS, former-instance",
        "disaster, REVISION_TWICE, revision-twice",
        "disaster, WATCH_TWICE, duplicate",
        "convergence, DIVERGED, diverged"
    })
    void aBrokenStoreIsInvalid(String workload, Bug bug, String kind) throws InterruptedException {
        requireInvalid(run(workload, bug, 1_200), kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"versioned-register", "list-append", "set", "watch"})
    void anHonestStoreIsValidToClientsOfBothApis(String workload) throws InterruptedException {
        RunOutcome shown = run(workload, Bug.NONE, 600, List.of(Api.ETCD, Api.PARLEY));
        assertEquals(Validity.VALID, shown.verdict().answer(), () -> shown.verdict()
                .findings()
                .toString());
        assertTrue(shown.history().events().size() > 200, "too little happened");
    }

    @ParameterizedTest
    @CsvSource({
        "versioned-register, STALE_READS, out-of-order",
        "list-append, NO_CONDITIONS, G.*|incompatible-order|lost-update",
        "watch, STALE_READS, wrong-snapshot",
        "watch, WATCH_GAPS, reliable|never-shown|resumable|stuck"
    })
    void aStoreThatIsBrokenForClientsOfEtcdIsInvalid(String workload, Bug bug, String kind)
            throws InterruptedException {
        requireInvalid(run(workload, bug, 1_200, List.of(Api.ETCD)), kind);
    }

    private static void requireInvalid(RunOutcome outcome, String kind) {
        assertEquals(Validity.INVALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(
                outcome.verdict().findings().stream()
                        .anyMatch(finding -> finding.kind().matches(kind)),
                () -> outcome.verdict().findings().toString());
    }

    @Test
    void whatARunLeavesIsJudgedTheSameAgain(@TempDir Path directory) throws Exception {
        RunOutcome outcome = run("register", Bug.STALE_READS, 600);
        RunFiles.write(directory, outcome, "./parley consistency run --seed 11");
        assertEquals(
                Validity.INVALID,
                Checkers.named("cas-register")
                        .orElseThrow()
                        .check(HistoryReader.read(directory.resolve("history.jsonl")), SearchLimits.standard())
                        .answer());
        String html = Files.readString(directory.resolve("report.html"));
        assertTrue(html.contains("--seed 11") && html.contains("class=\"bar ok decisive\"") && html.contains("<svg"));
        assertTrue(html.contains("<h1>A client received a result that was not correct at that time</h1>"));
        assertTrue(html.contains("first violation</text>"), "the plots show when it was");
        assertFalse(html.contains("<script") || html.contains("src="), "the page must not need anything else");
        assertTrue(Files.readString(directory.resolve("verdict.json")).contains("\"verdict\":\"invalid\""));
    }

    /** One fault takes the whole time of the run, and the others happen all the same. */
    @Test
    void aRunGoesOnUntilEveryFaultHasHappened() throws InterruptedException {
        try (StubStore store = new StubStore(3, Bug.NONE)) {
            List<String> faults = List.of("long", "short", "shorter");
            Plan plan = new Plan("register", faults, Duration.ofSeconds(2), 6, 600, 11, Duration.ofSeconds(2));
            RunOutcome outcome = Runner.execute(
                    new Endpoints(store.urls()),
                    plan,
                    prefix -> Workloads.named("register").make(prefix, Path.of("none.jar")),
                    Steps.underFaults(
                            name -> Optional.of(new Lasting(name.equals("long") ? plan.time() : Duration.ZERO))));
            assertEquals(Validity.VALID, outcome.verdict().answer());
        }
    }

    /** Does nothing for some time. */
    private record Lasting(Duration time) implements Fault {
        @Override
        public Ability needs() {
            return Ability.PROCESS;
        }

        @Override
        public String begin(Cluster cluster, Random random) {
            LockSupport.parkNanos(time.toNanos());
            return "nothing";
        }

        @Override
        public String evidence(Cluster cluster) {
            return "time passed";
        }

        @Override
        public void end(Cluster cluster) {}
    }
}
