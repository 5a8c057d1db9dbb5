package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Endpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class SuiteTest {
    private static final SuiteRun SET = new SuiteRun("one", "set", List.of());
    private static final SuiteRun REGISTER = new SuiteRun("two", "register", List.of());

    /** A number instead of a time, so that enough happens on a slow machine as well. */
    private static final int OPERATIONS = 300;

    @TempDir
    private Path directory;

    private final List<String> opened = new ArrayList<>();

    private List<SuiteRow> run(List<SuiteRun> chosen, Suite.Clusters clusters) throws InterruptedException {
        return run(chosen, 1, clusters);
    }

    private List<SuiteRow> run(List<SuiteRun> chosen, int atOnce, Suite.Clusters clusters) throws InterruptedException {
        List<SuiteRow> reported = new ArrayList<>();
        List<SuiteRow> rows = new Suite(
                        clusters,
                        run -> new Plan(
                                run.workload(),
                                run.faults(),
                                Duration.ofMinutes(1),
                                4,
                                400,
                                7,
                                Duration.ofSeconds(5),
                                OPERATIONS),
                        (run, plan) -> "again",
                        Path.of("none.jar"),
                        new SuiteFiles(directory))
                .run(List.of(SET, REGISTER), chosen, atOnce, reported::add);
        assertEquals(Set.copyOf(rows), Set.copyOf(reported));
        return rows;
    }

    private List<SuiteRow> runOnStub(List<SuiteRun> chosen) throws InterruptedException {
        try (StubStore store = new StubStore(3, StubStore.Bug.NONE)) {
            return run(chosen, (nodes, faults, secure) -> {
                opened.add(nodes.getFileName().toString());
                return new Endpoints(store.urls());
            });
        }
    }

    private String summary() throws IOException {
        return Files.readString(directory.resolve("summary.md"));
    }

    @Test
    void whatWasRunIsNotRunAgain() throws Exception {
        List<SuiteRow> first = runOnStub(List.of(SET));
        assertEquals(Validity.VALID, first.getFirst().answer(), first.toString());
        assertTrue(summary().contains("| valid | one | set |"), summary());
        assertTrue(summary().contains("| - | two | register |"), summary());
        opened.clear();
        List<SuiteRow> both = runOnStub(List.of(SET, REGISTER));
        assertEquals(first.getFirst(), both.getFirst());
        assertEquals(List.of("nodes-two-1"), opened);
        assertTrue(summary().contains("| valid | two | register |"), summary());
    }

    @Test
    void aRunWhoseClusterDidNotStartIsTriedAgain() throws Exception {
        List<SuiteRow> failed = run(List.of(SET), (nodes, faults, secure) -> {
            throw new ClusterException("no room");
        });
        assertEquals(Validity.UNKNOWN, failed.getFirst().answer());
        assertEquals("no room", failed.getFirst().remark());
        assertEquals(Validity.VALID, runOnStub(List.of(SET)).getFirst().answer());
    }

    @Test
    void runsAtTheSameTimeHaveClustersOfTheirOwn() throws Exception {
        CountDownLatch both = new CountDownLatch(2);
        try (StubStore store = new StubStore(3, StubStore.Bug.NONE)) {
            List<SuiteRow> rows = run(List.of(SET, REGISTER), 2, (nodes, faults, secure) -> {
                both.countDown();
                assertDoesNotThrow(() -> assertTrue(both.await(30, TimeUnit.SECONDS), "one waits for the other"));
                return new Endpoints(store.urls());
            });
            assertEquals(
                    List.of(SET, REGISTER), rows.stream().map(SuiteRow::run).toList());
            assertTrue(rows.stream().allMatch(row -> row.answer() == Validity.VALID), rows.toString());
        }
    }

    @Test
    void aRunWithOtherFaultsIsAnotherOne() {
        SuiteFiles files = new SuiteFiles(directory);
        SuiteRow row = new SuiteRow(new SuiteRun("one", "set", List.of("kill")), Validity.INVALID, 7, 8, "a | b");
        files.keep(row);
        assertEquals(row, files.find(row.run()).orElseThrow());
        assertFalse(files.find(SET).isPresent());
    }

    @Test
    void aSuiteIsResumedWithTheTermsItBeganWith() {
        SuiteFiles files = new SuiteFiles(directory);
        SuiteFiles.Terms begun = files.terms(new SuiteFiles.Terms(true, Duration.ofSeconds(60), 11));
        assertEquals(begun, files.terms(new SuiteFiles.Terms(false, Duration.ofSeconds(5), 12)));
    }
}
