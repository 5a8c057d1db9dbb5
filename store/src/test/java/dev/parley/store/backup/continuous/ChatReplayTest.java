package dev.parley.store.backup.continuous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.Restore;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.MessageBatch;
import dev.parley.store.chat.OwnedHistory;
import dev.parley.store.chat.RoomChange;
import dev.parley.store.chat.RoomState;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages have the wall clock's time, so the other times lie around it. */
final class ChatReplayTest {
    private static final Optional<ArchiveKey> KEY = ArchiveKey.ofBytes(new byte[32]);
    private static final List<String> ROOMS = List.of("lobby", "private");
    private static final long HOUR = 3_600_000;

    @TempDir
    Path directory;

    private final long now = System.currentTimeMillis();
    private Path backup;
    private TableStore keys;
    private OwnedHistory chat;
    private BackupWriter writer;
    private int restores;

    private record Restored(List<String> texts, long asOfMillis, Optional<String> damage) {}

    @BeforeEach
    void start() throws IOException {
        keys = OfflineTables.open(directory.resolve("keys"));
        keys.bind(new UUID(7, 7));
        chat = new OwnedHistory(directory.resolve("chat"));
        backup = directory.resolve("backup");
        writer = BackupWriter.open(backup, KEY, new Random(1));
    }

    @AfterEach
    void stop() throws IOException {
        writer.close();
        chat.close();
        keys.close();
    }

    @Test
    void laterMessagesExpiriesAndDeletionsAreRestoredUpToTheChosenTime() throws IOException {
        chat.post("lobby", "expired", "old");
        chat.post("private", "deleted");
        FullPiece full = takeFull(now - 2 * HOUR);
        chat.post("lobby", "new");
        follow(full, now + HOUR);
        chat.delete("private");
        chat.post("private", "anew");
        chat.expireOldest("lobby");
        follow(full, now + 3 * HOUR);

        assertEquals(
                new Restored(List.of("old", "new", "anew"), now + 3 * HOUR, Optional.empty()),
                restore(full, Long.MAX_VALUE));
        assertEquals(
                List.of("expired", "old", "new", "deleted", "anew"),
                restore(full, now + 2 * HOUR).texts());
        assertEquals(
                new Restored(List.of("expired", "old", "deleted"), now - HOUR, Optional.empty()),
                restore(full, now - HOUR));
        assertEquals(List.of(), BackupDirectory.open(backup, KEY).verify());
    }

    @Test
    void anOlderFullBackupContinuesWithLaterPiecesUnlessMessagesAreMissingInBetween() throws IOException {
        chat.post("lobby", "a");
        FullPiece first = takeFull(now + 1);
        chat.post("lobby", "b");
        FullPiece second = takeFull(now + 2);
        follow(first, now + 3);
        chat.post("lobby", "c");
        follow(second, now + 4);
        chat.post("lobby", "only in the third full backup");
        FullPiece third = takeFull(now + 5);
        chat.post("lobby", "e");
        follow(third, now + 6);

        assertEquals(new Restored(List.of("a", "b", "c"), now + 4, Optional.empty()), restore(first, Long.MAX_VALUE));
        assertEquals(5, restore(third, Long.MAX_VALUE).texts().size());

        writer.retainSince(now + 5);
        assertEquals(1, writer.catalog().chats().size());
        try (var files = Files.list(backup)) {
            assertEquals(
                    1,
                    files.filter(file -> file.getFileName().toString().startsWith("chat-"))
                            .count());
        }
    }

    @Test
    void damageIsFoundAndCostsOnlyTheRestOfTheChat() throws IOException {
        FullPiece full = takeFull(now);
        chat.post("lobby", "kept");
        follow(full, now + 1);
        chat.post("lobby", "lost");
        follow(full, now + 2);
        Path piece = backup.resolve(writer.catalog().chats().getFirst().name());
        byte[] content = Files.readAllBytes(piece);
        content[content.length - 20] ^= 1;
        Files.write(piece, content);

        Restored restored = restore(full, Long.MAX_VALUE);
        assertEquals(List.of("kept"), restored.texts());
        assertTrue(restored.asOfMillis() < now + 2);
        assertEquals(
                List.of(restored.damage().orElseThrow()),
                BackupDirectory.open(backup, KEY).verify());
        assertThrows(BackupRefusal.class, () -> writer.readChat(full));
    }

    @Test
    void aFullBackupWithoutChatIsMadeWholeByItsPiece() throws IOException {
        chat.post("lobby", "before");
        FullPiece full = takeFull(now, ChatCheckpoint.NONE, BackupWriter.ChatStart.NOTHING);
        assertEquals(new Restored(List.of(), 0, Optional.empty()), restore(full, Long.MAX_VALUE));
        follow(full, now + 1);
        assertEquals(new Restored(List.of("before"), now + 1, Optional.empty()), restore(full, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionAlsoErasesWhatOnlyTheFullBackupHas(boolean isRoomListed) throws IOException {
        chat.post("lobby", "a");
        chat.post("private", "earlier");
        BackupWriter.ChatStart start = isRoomListed ? start(now) : BackupWriter.ChatStart.NOTHING;
        chat.post("lobby", "b");
        chat.post("private", "later");
        FullPiece full = takeFull(now, chat.checkpoint(isRoomListed), start);
        chat.delete("private");
        List<String> all = List.of("a", "b", "earlier", "later");
        assertEquals(all, restore(full, Long.MAX_VALUE).texts());

        follow(full, now + 2 * HOUR);
        assertEquals(List.of("a", "b"), restore(full, Long.MAX_VALUE).texts());
        assertEquals(all, restore(full, now + HOUR).texts());

        chat.post("private", "anew");
        follow(full, now + 3 * HOUR);
        assertEquals(List.of("a", "b", "anew"), restore(full, Long.MAX_VALUE).texts());
    }

    @Test
    void theTimeOfCompletenessStandsStillUntilANewPieceHasOne() throws IOException {
        FullPiece first = takeFull(now, ChatCheckpoint.NONE, BackupWriter.ChatStart.NOTHING);
        assertEquals(0, writer.catalog().chatCompleteUntilMillis());
        follow(first, now + 1);
        FullPiece second = takeFull(now + 2, ChatCheckpoint.NONE, BackupWriter.ChatStart.NOTHING);
        assertEquals(now + 1, writer.catalog().chatCompleteUntilMillis());
        follow(second, now + 3);
        assertEquals(now + 3, writer.catalog().chatCompleteUntilMillis());
    }

    private BackupWriter.ChatStart start(long atMillis) {
        Map<String, RoomState.Held> inventory = new TreeMap<>();
        chat.history().rooms().forEach((name, room) -> inventory.put(name, room.held()));
        return new BackupWriter.ChatStart(inventory, atMillis);
    }

    private FullPiece takeFull(long atMillis) throws IOException {
        return takeFull(atMillis, chat.checkpoint(true), start(atMillis));
    }

    private FullPiece takeFull(long atMillis, ChatCheckpoint rooms, BackupWriter.ChatStart start) throws IOException {
        var out = new ByteArrayOutputStream();
        try (Checkpoint checkpoint = keys.checkpoint();
                rooms) {
            ArchiveWriter.write(checkpoint, rooms, "parley", atMillis, out);
        }
        Files.write(writer.download().path(), KEY.orElseThrow().seal(out.toByteArray(), new byte[16]));
        var sound = assertInstanceOf(Archive.Verdict.Sound.class, Archive.verify(writer.download()));
        return writer.addFull(sound.contents(), Optional.of(start));
    }

    /** One round of a follower that has just been started again. */
    private void follow(FullPiece full, long atMillis) throws IOException {
        ChatInventory known = writer.readChat(full);
        List<RoomChange> changes = new ArrayList<>();
        chat.history().rooms().forEach((name, room) -> {
            var batch = new MessageBatch(100, 1 << 20);
            room.pages(chat.history().messages(name)).missing(known.of(name).coverage(), ChatId.LOWEST, batch);
            changes.add(RoomChange.between(
                    name, known.of(name), room.held(), (author, sequence) -> true, batch.messages()));
        });
        changes.removeIf(RoomChange::isEmpty);
        if (!changes.isEmpty()) {
            writer.appendChat(full, changes, atMillis);
        }
        writer.completeChat(full, atMillis, atMillis);
    }

    private Restored restore(FullPiece full, long untilMillis) throws IOException {
        BackupDirectory stored = BackupDirectory.open(backup, KEY);
        ChatReplay replay = stored.chatReplay(full, untilMillis).orElseThrow();
        Path target = Files.createDirectory(directory.resolve("restored-" + restores++));
        new Restore(new UUID(2, 2), new UUID(3, 3), new RevisionFloor(0, 0), false)
                .write(
                        stored.archive(full),
                        target.resolve("tables"),
                        target.resolve("chat"),
                        tables -> {},
                        Optional.of(replay::applyTo));
        try (var restored = new OwnedHistory(target.resolve("chat"))) {
            List<String> texts = ROOMS.stream()
                    .flatMap(room -> restored.texts(room).stream())
                    .toList();
            return new Restored(texts, replay.asOfMillis(), replay.damage());
        }
    }
}
