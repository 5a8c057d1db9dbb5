package dev.parley.http.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.audit.AuditCheck.Result;
import dev.parley.http.audit.AuditCheck.Told;
import dev.parley.store.merkle.Hash;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log of nine requests in {@code audit.log}, of which the ledger was told after the fourth and the eighth. */
final class AuditCheckTest {
    private static final String TOLD_FIRST = "2026-01-31T12:00:10.000Z";
    private static final String TOLD_LAST = "2026-01-31T12:00:20.000Z";

    @TempDir
    Path directory;

    private final AtomicInteger ids = new AtomicInteger();
    private final List<Told> told = new ArrayList<>();
    private Path file = Path.of("");

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("audit.log");
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            append(files, 1, 4);
            told.add(new Told(files.sync().orElseThrow(), TOLD_FIRST));
            append(files, 5, 8);
            told.add(new Told(files.sync().orElseThrow(), TOLD_LAST));
            append(files, 9, 9);
        }
    }

    private AuditFiles files(long bytesMax) {
        return new AuditFiles(directory, "n1", bytesMax, () -> "file-" + ids.incrementAndGet(), () -> 0);
    }

    private static void append(AuditFiles files, int from, int to) throws IOException {
        for (int i = from; i <= to; i++) {
            files.append(List.of(request(i)));
        }
    }

    private static AuditEntry request(int number) {
        return new AuditEntry.Answered(
                number * 1_000L,
                "ann",
                "10.0.0.7",
                "PUT",
                "/v1/kv/<key>",
                AuditObjects.of("write key orders/" + number),
                200,
                number,
                "r" + number,
                "",
                AuditOutcome.DONE,
                "");
    }

    @Test
    void anOldFileThatCannotBeDeletedCostsNoLine() throws IOException {
        Path obstacle = Files.createDirectories(directory.resolve("audit-000000.log/in-the-way"));
        try (AuditFiles files = files(1)) {
            append(files, 10, 30);
            assertTrue(Files.readString(file).contains("orders/30"));
            Files.delete(obstacle);
            append(files, 31, 31);
        }
        assertEquals(AuditDirectory.COUNT_MAX, AuditDirectory.files(directory).size());
    }

    @Test
    void aFileThatCannotBeRenamedGrowsToTwiceItsSize() throws IOException {
        // No file of the log has a name with seven digits, so the rotation does not skip that name.
        Files.copy(file, directory.resolve("audit-999999.log"));
        Files.createFile(directory.resolve("audit-1000000.log"));
        try (AuditFiles files = files(Files.size(file))) {
            append(files, 10, 12);
            assertTrue(Files.readString(file).contains("orders/12"));
            assertThrows(IOException.class, () -> append(files, 13, 30));
        }
    }

    private Result check() throws IOException {
        return AuditCheck.run(AuditCheck.files(directory), told::forEach);
    }

    @Test
    void theRootsOfEarlierFilesAreNotKeptInMemory() throws IOException {
        Hash hash = told.getFirst().root().root();
        AuditCheck.run(AuditCheck.files(directory), visitor -> {
            visitor.accept(new Told(new AuditRoot("deleted", 1, hash), TOLD_FIRST));
            WeakReference<Told> second = visit(visitor, new Told(new AuditRoot("deleted", 2, hash), TOLD_FIRST));
            told.forEach(visitor);
            System.gc();
            assertNull(second.get());
        });
    }

    private static WeakReference<Told> visit(Consumer<Told> visitor, Told root) {
        visitor.accept(root);
        return new WeakReference<>(root);
    }

    @Test
    void laterRootsOfAFileDoNotClearItsFinding() throws IOException {
        AuditRoot first = told.getFirst().root();
        Hash other = told.getLast().root().root();
        told.set(0, new Told(new AuditRoot(first.file(), first.lines(), other), TOLD_FIRST));
        told.add(1, new Told(new AuditRoot("another", 1, other), TOLD_FIRST));

        assertEquals(List.of("audit.log: lines 1 to 5 have been modified since " + TOLD_FIRST), check().findings());
    }

    /** Changes the lines, of which the first is the head of the file. */
    private void edit(Consumer<List<String>> change) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        change.accept(lines);
        Files.write(file, lines);
    }

    @Test
    void aLogThatNobodyTouchedIsSoundAndForItsOwnerOnly() throws IOException {
        assertEquals(new Result(List.of(), "1970-01-01T00:00:00.000Z", "1970-01-01T00:00:09.000Z", 10, 9), check());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aChangedLineIsFound() throws IOException {
        edit(lines -> lines.set(4, lines.get(4).replace("ann", "eve")));
        assertEquals(List.of("audit.log: line 5 was changed"), check().findings());
        assertEquals("1970-01-01T00:00:03.000Z", check().until());
    }

    @Test
    void aRemovedLineIsFound() throws IOException {
        edit(lines -> lines.remove(4));
        assertEquals(List.of("audit.log: a line is missing before line 5"), check().findings());
    }

    @Test
    void anInsertedLineIsFound() throws IOException {
        edit(lines -> lines.add(4, lines.get(4).replace("ann", "eve")));
        assertEquals(List.of("audit.log: line 5 was inserted"), check().findings());
        edit(lines -> lines.set(4, lines.get(3)));
        assertEquals(List.of("audit.log: line 5 was inserted"), check().findings());
    }

    /** Whoever knows how lines are made can make all of them anew, but not the ledger. */
    @Test
    void linesThatWereWrittenAnewAreFoundByTheLedger() throws IOException {
        edit(lines -> {
            var forged = new AuditEntry.Answered(
                    6_000,
                    "eve",
                    "10.0.0.7",
                    "PUT",
                    "/v1/kv/<key>",
                    AuditObjects.of(),
                    200,
                    6,
                    "r6",
                    "",
                    AuditOutcome.DONE,
                    "");
            lines.set(6, new String(AuditLine.of(7, "n1", forged), StandardCharsets.UTF_8));
        });
        assertEquals(List.of("audit.log: lines 6 to 9 have been modified since " + TOLD_LAST), check().findings());
        assertEquals(5, check().proven());
    }

    @Test
    void aMissingEndIsFoundByTheLedger() throws IOException {
        edit(lines -> lines.subList(7, 10).clear());
        assertEquals(
                List.of("audit.log: the file is truncated; on " + TOLD_LAST + " it had 9 lines, and now it has 7"),
                check().findings());
    }

    @Test
    void aLogThatBeganAnewIsFoundByTheLedger() throws IOException {
        Files.delete(file);
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            append(files, 1, 1);
        }
        assertTrue(
                check().findings().getFirst().startsWith("audit.log: the audit log was restarted"), check()::toString);
    }

    @Test
    void halfALineIsNoDamageAndTheLogGoesOnBehindIt() throws IOException {
        Files.writeString(file, "{\"n\":11,\"ti", StandardOpenOption.APPEND);
        assertEquals(List.of(), check().findings());
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            append(files, 10, 10);
            told.add(new Told(files.sync().orElseThrow(), TOLD_LAST));
        }
        assertEquals(List.of(), check().findings());
        assertEquals(11, check().proven());
    }

    @Test
    void aCopyThatAnEditorSavedIsReadAsItWas() throws IOException {
        String text = Files.readString(file);
        Files.writeString(file, "\uFEFF" + text.stripTrailing().replace("\n", "\r\n"));
        assertEquals(List.of(), check().findings());
        assertEquals(9, check().proven());
    }

    @Test
    void fullFilesAreProvenByTheNewestAndOnlyTheOldestMayGo() throws IOException {
        try (AuditFiles files = files(600)) {
            for (int i = 10;
                    files.sync().isEmpty() || AuditDirectory.files(directory).size() < AuditDirectory.COUNT_MAX;
                    i++) {
                append(files, i, i);
            }
            told.clear(); // the newest root stands for all files
            told.add(new Told(files.sync().orElseThrow(), TOLD_LAST));
        }
        assertEquals(check().lines(), check().proven());
        assertEquals(List.of(), check().findings());

        try (AuditFiles files = files(600)) {
            append(files, 100, 110);
            told.add(new Told(files.sync().orElseThrow(), TOLD_LAST));
        }
        List<Path> all = AuditCheck.files(directory);
        assertEquals(AuditDirectory.COUNT_MAX, all.size());
        assertEquals(List.of(), check().findings());

        Files.delete(all.get(4));
        assertTrue(
                check().findings().contains(all.get(5).getFileName() + ": the previous file is missing"),
                check()::toString);
    }
}
