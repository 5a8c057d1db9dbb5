package dev.parley.http.audit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.disk.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class AuditWriterTest {
    private static final AuditEntry.Answered REQUEST = new AuditEntry.Answered(
            0, "ann", "", "PUT", "/v1/hooks/<id>", AuditObjects.of(), 200, 0, "", "", AuditOutcome.DONE, "");

    @TempDir
    Path directory;

    private AuditWriter open(WhenFull whenFull) {
        return AuditWriter.open(directory.resolve("audit"), "n1", Optional.empty(), whenFull, () -> "f", () -> 0);
    }

    @Test
    void aDiskThatFailsStopsNobodyAndTheLogSaysHowMuchIsMissing() throws IOException {
        Files.writeString(directory.resolve("audit"), "in the way");
        try (AuditWriter log = open(WhenFull.DROP)) {
            for (int i = 0; i < 2 * AuditWriter.WAITING_MAX; i++) {
                log.add(REQUEST);
            }
            assertTrue(log.hasRoom());
            long dropped = log.dropped();
            assertTrue(dropped > 0);
            Files.delete(directory.resolve("audit"));
            Path file = directory.resolve("audit/audit.log");
            await().until(() -> Files.exists(file) && Files.readString(file).contains("\"dropped\":" + dropped));
        }
    }

    @Test
    void aLogThatMustBeCompleteHasRoomOnceItCanBeWritten() throws IOException {
        Files.writeString(directory.resolve("audit"), "in the way");
        try (AuditWriter log = open(WhenFull.REFUSE)) {
            assertFalse(log.hasRoom());
            assertFalse(log.add(REQUEST));
            Files.delete(directory.resolve("audit"));
            await().until(log::hasRoom);
            assertTrue(log.add(REQUEST));
            assertEquals(
                    3, Files.readAllLines(directory.resolve("audit/audit.log")).size());
        }
    }

    @Test
    void aStalledDiskRefusesRequestsThatMustBeRecordedAndFailsASearch() throws IOException {
        var nanos = new AtomicLong();
        try (var disk = new DiskMonitor(Map.of(directory.resolve("audit"), FileKind.AUDIT), nanos::get);
                AuditWriter log = open(WhenFull.REFUSE)) {
            await().until(log::hasRoom);
            disk.callsOf(FileKind.AUDIT).sync(() -> {
                nanos.addAndGet(Duration.ofSeconds(5).toNanos());
                assertFalse(log.hasRoom());
                assertThrows(
                        IOException.class,
                        () -> log.search(new AuditQuery(
                                Optional.empty(), "", false, false, Optional.empty(), Optional.empty(), 1)));
            });
            await().until(log::hasRoom);
        }
    }

    private static AuditEntry.Answered withLongKeys(int status) {
        List<String> objects = Collections.nCopies(10, "write key " + "k".repeat(1_024));
        return new AuditEntry.Answered(
                0,
                "ann",
                "",
                "POST",
                "/v1/txn",
                new AuditObjects(objects, List.of()),
                status,
                0,
                "",
                "",
                AuditOutcome.DONE,
                "");
    }

    @Test
    void entriesWithLongKeysAreLimitedBySizeAndFreeTheirMemoryOnceWritten() throws IOException {
        Files.writeString(directory.resolve("audit"), "in the way");
        try (AuditWriter log = open(WhenFull.DROP)) {
            AuditEntry.Answered large = withLongKeys(200);
            for (int i = 0; i < 2_000; i++) {
                log.add(large);
            }
            long dropped = 2_000 - MemoryBudget.AUDIT_QUEUE.bytes() / large.bytes();
            assertEquals(dropped, log.dropped());

            Files.delete(directory.resolve("audit"));
            await().until(() -> {
                long before = log.dropped();
                log.add(large);
                return log.dropped() == before;
            });
        }
    }

    @Test
    void aLogThatMustBeCompleteKeepsAdmittedRequestsBeyondTheSizeLimit() throws IOException {
        Files.writeString(directory.resolve("audit"), "in the way");
        try (AuditWriter log = open(WhenFull.REFUSE)) {
            for (int i = 0; i < 2_000; i++) {
                log.add(withLongKeys(200));
            }
            assertEquals(0, log.dropped());
            log.add(withLongKeys(403));
            assertEquals(1, log.dropped());
        }
    }
}
