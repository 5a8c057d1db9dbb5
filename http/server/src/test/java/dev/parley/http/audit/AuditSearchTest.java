package dev.parley.http.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.audit.AuditPage.Cursor;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class AuditSearchTest {
    @TempDir
    Path directory;

    private AuditFiles files(long bytesMax) {
        return new AuditFiles(directory.resolve("audit"), "n1", bytesMax, () -> "file", () -> 0);
    }

    /** The id is the request's time and revision too. */
    private static AuditEntry request(long id, String user, String object, int status) {
        return new AuditEntry.Answered(
                id,
                user,
                "10.0.0.7",
                "PUT",
                "/v1/kv/<key>",
                AuditObjects.of(object),
                status,
                id,
                "r",
                "",
                AuditOutcome.DONE,
                "");
    }

    private static AuditQuery containing(String text, Optional<Cursor> before, int limit) {
        return new AuditQuery(Optional.empty(), text, false, false, Optional.empty(), before, limit);
    }

    private static List<Long> ids(AuditPage page) {
        return page.lines().stream()
                .map(line -> Long.valueOf(line.replaceAll(".*\"(?:revision|dropped)\":(\\d+).*", "$1")))
                .toList();
    }

    private static AuditEntry done(long millis, String user, String method, String sentence) {
        return new AuditEntry.Answered(
                millis,
                user,
                "10.0.0.7",
                method,
                "/",
                AuditObjects.of(),
                200,
                millis,
                "r",
                "",
                AuditOutcome.DONE,
                sentence);
    }

    @Test
    void foldingTheReadsOfAFleetHidesNoUserAndNoChange() throws IOException {
        String read = "Read the secrets of orders in prod";
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            files.append(List.of(done(1, "orders", "GET", read)));
            files.append(List.of(done(70_000, "ann", "PUT", "Set a"), done(70_001, "ann", "PUT", "Set a")));
            files.append(LongStream.rangeClosed(70_002, 76_501)
                    .mapToObj(at -> done(at, at == 73_000 ? "eve" : "orders", "GET", read))
                    .toList());

            AuditPage page = AuditSearch.run(
                    files, new AuditQuery(Optional.empty(), "", false, true, Optional.empty(), Optional.empty(), 10));
            assertEquals(List.of(76_501L, 73_000L, 70_001L, 70_000L, 1L), ids(page));
            assertTrue(page.lines().getFirst().contains("\"repeats\":6499"), page.lines()::getFirst);
        }
    }

    @Test
    void aNumberInASentenceIsMatchedInFull() throws IOException {
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            files.append(List.of(
                    done(1, "ann", "POST", "Approved review 12"),
                    done(2, "ann", "POST", "Approved review 120"),
                    done(3, "ann", "POST", "Requested review 12 for a")));
            assertEquals(List.of(3L, 1L), ids(AuditSearch.run(files, containing("Review 12", Optional.empty(), 10))));
        }
    }

    @Test
    void pagesReturnEveryEntryOnceWhileTheLogGrowsAndRotates() throws IOException {
        Random random = new Random(1);
        try (AuditFiles files = files(1_500_000)) {
            for (long id = 1; id <= 400; id++) {
                files.append(List.of(request(id, "ann", "x".repeat(random.nextInt(20_000)), 200)));
            }
            List<Long> found = new ArrayList<>();
            Optional<Cursor> next = Optional.empty();
            do {
                AuditPage page = AuditSearch.run(files, containing("", next, 1 + random.nextInt(150)));
                assertEquals(0, page.damaged());
                found.addAll(ids(page));
                next = page.next();
                files.append(List.of(request(999, "ann", "x".repeat(500_000), 200)));
            } while (next.isPresent());
            assertEquals(LongStream.rangeClosed(1, 400).boxed().toList().reversed(), found);
        }
    }

    @Test
    @Tag("slow")
    void aPageExaminesOnlyPartOfALargeLog() throws IOException {
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            files.append(List.of(request(1, "ann", "needle", 200)));
            for (int i = 0; i < 20; i++) {
                files.append(List.of(request(2, "ann", "x".repeat(500_000), 200)));
            }
            AuditPage first = AuditSearch.run(files, containing("needle", Optional.empty(), 10));
            assertEquals(List.of(), ids(first));
            assertEquals(0, first.damaged(), "a line that spans two blocks is read whole");
            assertTrue(first.next().isPresent());
            assertEquals(List.of(1L), ids(AuditSearch.run(files, containing("needle", first.next(), 10))));
        }
    }

    @Test
    void filtersNeverHideThatEntriesWereLostOrChanged() throws IOException {
        try (AuditFiles files = files(AuditFiles.BYTES_MAX)) {
            assertEquals(AuditPage.EMPTY, AuditSearch.run(files, containing("", Optional.empty(), 10)));
            files.append(List.of(
                    request(1, "ann", "write key Orders/1", 403),
                    new AuditEntry.Dropped(2, 2),
                    request(3, "bob", "write key orders/1", 403),
                    request(4, "ann", "write key prices/1", 403),
                    request(5, "ann", "write key orders/1", 200),
                    request(6, "eve", "write key orders/1", 403),
                    request(7, "ann", "write key orders/1", 401),
                    request(8, "ann", "write key orders/1", 403)));
            Path log = directory.resolve("audit/audit.log");
            Files.writeString(log, Files.readString(log).replace("eve", "ann").replace("\n", "\r\n"));

            Optional<Instant> until = Optional.of(Instant.ofEpochMilli(7));
            AuditPage page = AuditSearch.run(
                    files, new AuditQuery(Optional.of("ann"), "ORDERS", true, false, until, Optional.empty(), 10));
            assertEquals(List.of(7L, 2L, 1L), ids(page));
            assertEquals(1, page.damaged());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true,orders/prod,CERTAIN",
        "true,secret orders/eu,POSSIBLE",
        "false,secret orders/eu,NONE",
        "false,secret orders/prod/db.password,POSSIBLE"
    })
    void aLineOfAnEarlierVersionMatchesWhatItMayHaveOmitted(boolean isCut, String text, AuditQuery.Match expected) {
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("status", 200);
        line.putArray("objects").add("read secret orders/prod/*");
        if (isCut) {
            line.put("more", true);
        }
        assertEquals(expected, containing(text, Optional.empty(), 1).match(line));
    }

    @Test
    void theLineOfAnyRequestCanBeReadBack() {
        Random random = new Random(1);
        var objects = new AuditObjects.Builder();
        for (int i = 0; i < 5_000; i++) {
            String name = i + "\1".repeat(random.nextInt(Key.SIZE_BYTES_MAX - 10)) + "/a";
            objects.add(Need.of(Verb.WRITE, AccessKind.KEY, name));
        }
        var entry = new AuditEntry.Answered(0, "", "", "", "", objects.build(), 200, 0, "", "", AuditOutcome.DONE, "");
        assertTrue(AuditLine.of(1, "n1", entry).length < AuditLine.BYTES_MAX / 2);
    }
}
