package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.client.Contents;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.StubStore.Bug;
import dev.parley.consistency.workload.BackupWorkload;
import dev.parley.consistency.workload.Restorer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs of the backup workload against a stub: the honest one must pass, each broken one must be found invalid. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class BackupRunTest {
    /** Backups are taken after 50, 100 and 200 operations. */
    private static final int OPERATIONS = 300;

    private final Set<Path> restored = ConcurrentHashMap.newKeySet();

    private RunOutcome run(Bug bug, Restorer restorer) throws InterruptedException {
        try (StubStore store = new StubStore(3, bug)) {
            Duration atMost = Duration.ofMinutes(1);
            Plan plan = new Plan("backup", List.of(), atMost, 6, 2_000, 11, atMost, OPERATIONS);
            return StubRuns.run(
                    store.urls(),
                    plan,
                    prefix -> new BackupWorkload(prefix, (archive, keys, source) -> {
                        restored.add(archive);
                        return restorer.restore(archive, keys, source);
                    }));
        }
    }

    @Test
    void honestBackupsAreValidAndNothingOfThemStays() throws InterruptedException {
        RunOutcome outcome = run(Bug.NONE, StubStore::restored);
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertEquals(Json.of(3), outcome.verdict().facts().get("backups_restored"));
        assertEquals(3, restored.size());
        restored.forEach(archive -> assertFalse(Files.exists(archive.getParent()), archive.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "BACKUP_BEHIND, missing",
        "BACKUP_TORN, torn",
        "BACKUP_DAMAGED, damaged",
        "BACKUP_UNDELETED, missing|differs"
    })
    void brokenBackupsAreInvalid(Bug bug, String kind) throws InterruptedException {
        RunOutcome outcome = run(bug, StubStore::restored);
        assertEquals(Validity.INVALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(
                outcome.verdict().findings().stream()
                        .anyMatch(finding -> finding.kind().matches(kind)),
                () -> outcome.verdict().findings().toString());
    }

    @Test
    void anAnswerThatBreaksOffIsNoBackupAndNoFinding() throws InterruptedException {
        RunOutcome outcome = run(Bug.BACKUP_BREAKS_OFF, StubStore::restored);
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        List<HistoryEvent.Type> ends = outcome.history().events().stream()
                .filter(event -> event.f().equals("backup") && event.type() != HistoryEvent.Type.INVOKE)
                .map(HistoryEvent::type)
                .toList();
        assertEquals(List.of(HistoryEvent.Type.FAIL, HistoryEvent.Type.OK), ends.subList(0, 2));
    }

    @Test
    void anArchiveThatCouldNotBeRestoredIsTriedOnceMore() throws InterruptedException {
        AtomicBoolean failed = new AtomicBoolean();
        RunOutcome outcome = run(Bug.NONE, (archive, keys, source) -> {
            if (failed.compareAndSet(false, true)) {
                throw new ClusterException("no room");
            }
            return StubStore.restored(archive, keys, source);
        });
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertEquals(Json.of(3), outcome.verdict().facts().get("backups_restored"));
    }

    @Test
    void aRestoredStoreThatRepeatsRevisionsOfTheOldOneIsInvalid() throws InterruptedException {
        RunOutcome outcome = run(Bug.NONE, (archive, keys, source) -> {
            Contents contents = ((Restorer.Restored.Found) StubStore.restored(archive, keys, source)).contents();
            return new Restorer.Restored.Found(new Contents(contents.revision() - (1L << 32), contents.items()));
        });
        assertEquals(
                Set.of("revision-again"),
                Set.copyOf(outcome.verdict().findings().stream()
                        .map(finding -> finding.kind())
                        .toList()));
    }
}
