package dev.parley.store.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.Archive.Verdict;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.chat.OwnedHistory;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChatArchiveTest {
    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final String LONG_TEXT = "y".repeat(5_000);

    @TempDir
    Path directory;

    private Path archive;
    private Path target;
    private OwnedHistory chat;

    @BeforeEach
    void post() throws IOException {
        archive = directory.resolve("a.backup");
        target = Files.createDirectory(directory.resolve("target"));
        chat = new OwnedHistory(directory.resolve("chat"));
        chat.post("lobby", "expired", "hello", LONG_TEXT);
        chat.post("private", "deleted");
        chat.expireOldest("lobby");
        chat.delete("private");
    }

    @AfterEach
    void close() {
        chat.close();
    }

    private ChatExtent backUp(ChatCheckpoint rooms) throws IOException {
        try (rooms;
                TableStore store = OfflineTables.open(directory.resolve("tables"));
                Checkpoint state = store.checkpoint();
                OutputStream out = Files.newOutputStream(archive)) {
            ArchiveWriter.write(state, rooms, "blue", 5, out);
        }
        return assertInstanceOf(Verdict.Sound.class, Archive.verify(ArchiveFile.plain(archive)))
                .contents()
                .chat();
    }

    private long restore() {
        return new Restore(new UUID(1, 2), new UUID(3, 4), new RevisionFloor(0, NOW_MILLIS), false)
                .write(
                        ArchiveFile.plain(archive),
                        target.resolve("tables"),
                        target.resolve("gossip/chat"),
                        tables -> {})
                .chatMessages();
    }

    @Test
    void aRestoreHasTheChatOfTheCheckpointAndContinuesAboveTheLostMessages() throws IOException {
        ChatCheckpoint taken = chat.checkpoint(true);
        var held = chat.history().rooms().get("lobby").held();
        chat.post("lobby", "later");
        chat.checkpoint(true).close();
        assertEquals(ChatExtent.COMPLETE, backUp(taken));

        assertEquals(2, restore());
        try (var restored = new OwnedHistory(target.resolve("gossip/chat"))) {
            assertEquals(List.of("hello", LONG_TEXT), restored.texts("lobby"));
            assertEquals(held, restored.history().rooms().get("lobby").held());
            assertEquals(List.of(), restored.texts("private"));
            assertEquals(chat.history().erasures(), restored.history().erasures());
            assertEquals(NOW_MILLIS, restored.history().clock());
        }
    }

    @Test
    void aBackupSaysIfItMayLackMessages() throws IOException {
        assertEquals(ChatExtent.PARTIAL, backUp(chat.checkpoint(false)));

        chat.post("lobby", "not flushed, because the owner is stuck");
        assertEquals(ChatExtent.PARTIAL, backUp(chat.history().checkpoint(true, Duration.ZERO, System::nanoTime)));
        assertEquals(2, restore());
    }

    @Test
    void damagedChatIsNeverCopiedAndDoesNotPreventLaterBackups() throws IOException {
        ChatCheckpoint taken = chat.checkpoint(true);
        Path values = directory.resolve("chat/tables/1.values");
        byte[] content = Files.readAllBytes(values);
        content[1_000] ^= 1;
        Files.write(values, content);
        String failure = assertThrows(StoreFailure.class, () -> backUp(taken)).getMessage();
        assertTrue(failure.startsWith("chat/1.values is damaged"), failure);

        assertTrue(chat.history().scrub(bytes -> {}).isPresent());
        assertEquals(ChatExtent.DAMAGED, backUp(chat.checkpoint(true)));
        assertEquals(0, restore());
        assertFalse(Files.exists(target.resolve("gossip")));
    }

    @Test
    void damageAndTruncationAnywhereAreNamedAndNothingIsRestored() throws IOException {
        backUp(chat.checkpoint(true));
        byte[] sound = Files.readAllBytes(archive);
        List<MatchResult> headers = Pattern.compile("file \\S+ (\\d+) sha256 \\w{64}\n")
                .matcher(new String(sound, StandardCharsets.ISO_8859_1))
                .results()
                .toList();
        List<String> names = List.of("MANIFEST", "chat/EXTENT", "chat/MANIFEST", "chat/1.table", "chat/1.values");
        assertEquals(names.size(), headers.size());

        var random = new Random(1);
        for (int round = 0; round < 60; round++) {
            MatchResult header = headers.get(round % names.size());
            int inFile = header.end() + random.nextInt(Integer.parseInt(header.group(1)));
            assertEquals(
                    names.get(round % names.size()),
                    refused(sound, inFile, random).where());
            refused(sound, random.nextInt(header.start(), header.end()), random);
        }
    }

    private Verdict.Damaged refused(byte[] sound, int at, Random random) throws IOException {
        byte[] bad = sound.clone();
        bad[at] ^= (byte) (1 << random.nextInt(8));
        Files.write(archive, random.nextBoolean() ? bad : Arrays.copyOf(sound, at));

        var damaged = assertInstanceOf(Verdict.Damaged.class, Archive.verify(ArchiveFile.plain(archive)), "byte " + at);
        assertEquals(
                archive + " failed verification: " + damaged,
                assertThrows(StoreFailure.class, this::restore).getMessage());
        try (Stream<Path> left = Files.list(target)) {
            assertEquals(List.of(), left.toList());
        }
        return damaged;
    }
}
