package dev.parley.store.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the files for text that was removed. */
final class ChatPurgeTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String SECRET = "the-secret";

    @TempDir
    Path directory;

    private OwnedHistory chat;

    /** The secret is too small a part of the history for ordinary merges to care. Long texts are stored in value files. */
    @BeforeEach
    void post() {
        chat = new OwnedHistory(directory);
        chat.post("kept", Collections.nCopies(300, "x".repeat(200)).toArray(String[]::new));
        chat.post("private", SECRET, SECRET + ".".repeat(3_000));
        chat.flush();
    }

    @AfterEach
    void close() {
        chat.close();
    }

    private void restart() {
        chat.close();
        chat = new OwnedHistory(directory);
    }

    private void restartDamaged() throws IOException {
        Files.writeString(directory.resolve("DAMAGED"), "");
        restart();
    }

    private List<String> filesWith(String text) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(directory.relativize(file).toString());
                }
            }
        }
        return found;
    }

    /** Replaced tables are deleted in the background. */
    private void assertGone(String text) {
        Awaitility.await().ignoreExceptions().untilAsserted(() -> assertEquals(List.of(), filesWith(text)));
        assertEquals(300, chat.texts("kept").size());
    }

    private String manifest() throws IOException {
        return Files.readString(directory.resolve("tables/MANIFEST"));
    }

    @Test
    void aDeletedRoomLeavesEveryFile() throws IOException {
        chat.delete("private");
        chat.pass(Duration.ofSeconds(9));
        assertEquals(List.of("journal-1", "tables/1.table", "tables/1.values"), filesWith(SECRET));
        chat.pass(Duration.ofSeconds(1));
        assertGone(SECRET);
    }

    @Test
    void expiredMessagesWaitForTheDailyPurge() throws IOException {
        chat.expireOldest("private");
        chat.expireOldest("private");
        chat.pass(DAY.minusSeconds(1));
        assertTrue(filesWith(SECRET).contains("tables/1.table"));
        chat.pass(Duration.ofSeconds(1));
        assertGone(SECRET);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartsPostponeNothing(boolean isFlushed) {
        chat.delete("private");
        if (isFlushed) {
            chat.flush();
        }
        restart();
        // This one interrupts the purge that the first start has begun.
        restart();
        chat.pass(Duration.ZERO);
        assertGone(SECRET);
    }

    @Test
    void tablesWithoutRemovalsAreNotRewritten() throws IOException {
        chat.delete("private");
        chat.pass(DAY);
        chat.post("other", "new");
        chat.flush();
        String before = manifest();
        chat.pass(DAY);
        restart();
        chat.pass(DAY);
        assertEquals(before, manifest());
    }

    @Test
    void aMessageThatOnlyTheJournalHasLeavesItToo() {
        var late = new ChatMessage("gone", new ChatId(1, new Author("n2", 1)), 1, "bob", "too-late", 1);
        chat.history().write(List.of(new ChatEntry.Posted(late)));
        chat.pass(DAY);
        chat.flush();
        assertGone("too-late");
    }

    @Test
    void tablesThatWereSetAsideGoWithTheNextPurge() throws IOException {
        restartDamaged();
        assertTrue(filesWith(SECRET).contains("tables.damaged-1/1.table"));
        chat.delete("private");
        chat.pass(Duration.ofSeconds(10));
        assertGone(SECRET);
    }

    @Test
    void anInterruptedSalvageIsRepeatedBeforeItsSourceIsDeleted() throws IOException {
        chat.pass(DAY);
        chat.close();
        Files.writeString(TableStore.setAside(directory.resolve("tables")).resolve("UNSALVAGED"), "");
        restart();
        restart();
        assertFalse(Files.exists(directory.resolve("tables.damaged-1")));
        assertEquals(300, chat.texts("kept").size());
    }

    @Test
    void tablesThatAnEarlierReleaseSetAsideAreKept() throws IOException {
        chat.close();
        TableStore.setAside(directory.resolve("tables"));

        restart();
        chat.pass(DAY);

        assertTrue(filesWith(SECRET).contains("tables.damaged-1/1.table"));
    }

    @Test
    void purgedTablesCanBeSalvaged() throws IOException {
        chat.delete("private");
        chat.pass(DAY);
        restartDamaged();
        assertGone(SECRET);
    }

    @Test
    void theOpenJournalIsNotTrimmedAfterTheTablesWereLost() throws IOException {
        chat.pass(DAY);
        Files.writeString(directory.resolve("tables/MANIFEST"), "damaged");
        restart();
        chat.post("later", Collections.nCopies(400, "flushed").toArray(String[]::new));
        chat.flush();
        chat.post("later", "acknowledged");
        restart();
        assertEquals("acknowledged", chat.texts("later").getLast());
    }

    /** A directory takes the name of the file that the purge needs. */
    private Path block(String file) throws IOException {
        Files.deleteIfExists(directory.resolve(file));
        return Files.createDirectories(directory.resolve(file).resolve("in-the-way"));
    }

    private static void unblock(Path obstacle) throws IOException {
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal-1", "journal-304", "tables/3.table", "PURGED"})
    void aPassingFailureOnlyPostponesThePurge(String file) throws IOException {
        chat.delete("private");
        Path obstacle = block(file);
        chat.pass(Duration.ofSeconds(10));
        chat.post("other", "the chat goes on");
        unblock(obstacle);

        chat.flush();
        chat.pass(Duration.ofMinutes(1));
        chat.flush();
        assertGone(SECRET);
        chat.pass(Duration.ofHours(2));
        assertFalse(chat.history().isPurgeOverdue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal-1", "PURGED"})
    void aPurgeThatFailsForAnHourIsOverdueUntilItSucceeds(String file) throws IOException {
        chat.delete("private");
        Path obstacle = block(file);
        chat.pass(Duration.ofSeconds(10));
        chat.pass(Duration.ofMinutes(59));
        assertFalse(chat.history().isPurgeOverdue());
        chat.pass(Duration.ofMinutes(1));
        assertTrue(chat.history().isPurgeOverdue());

        unblock(obstacle);
        chat.flush();
        chat.pass(Duration.ofHours(1));
        assertFalse(chat.history().isPurgeOverdue());
    }

    @Test
    void aSalvageDuringARepairBringsNoDeletedMessageBack() throws IOException {
        assertTrue(chat.history().beginRepair());
        List<ChatMessage> copies = new ArrayList<>();
        chat.history().messages("private").ascending(ChatId.LOWEST, copies::add);
        copies.forEach(chat.history()::writeAgain);
        chat.delete("private");
        chat.history().erasures().forEach(chat.history()::forget);
        chat.pass(DAY);
        chat.flush();

        restart();
        assertEquals(List.of(), chat.texts("private"));
    }

    @Test
    void constantDeletionsRewriteALargeHistoryOnceAnHour() {
        var schedule = new PurgeSchedule();
        List<Integer> minutes = new ArrayList<>();
        for (int minute = 0; minute < 200; minute++) {
            long now = Duration.ofMinutes(minute).toNanos();
            if (schedule.isDue(now)) {
                schedule.began(now);
                minutes.add(minute);
            }
            schedule.roomDeleted(now, 10L << 30);
        }
        assertEquals(List.of(0, 60, 120, 180), minutes);
    }
}
