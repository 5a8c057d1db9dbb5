package dev.parley.store.backup.continuous;

import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.SealingStream;
import dev.parley.store.backup.continuous.BackupCatalog.ChatPiece;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupCatalog.Piece;
import dev.parley.store.backup.continuous.BackupCatalog.SegmentPiece;
import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.RoomChange;
import dev.parley.store.chat.RoomState;
import dev.parley.store.log.LogPage;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.PrivateFiles;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds pieces to a continuous backup, and removes expired ones. A piece is durable before the catalog names it, and leaves the catalog
 * before it is deleted, so the directory can be restored after a crash at any moment. A lock file admits one writer. Thread-safe.
 */
public final class BackupWriter implements AutoCloseable {
    private static final String LOCK = "LOCK";
    private static final String DOWNLOAD = "full.partial";

    /** What a directory may hold before it has a catalog. */
    private static final Set<String> IGNORED = Set.of(LOCK, CatalogFile.PARTIAL, "lost+found");

    private final Mutex writing = new Mutex();
    private final Path path;
    private final Optional<ArchiveKey> key;
    private final RandomGenerator salts;
    private final FileChannel lock;
    private volatile BackupCatalog catalog;

    /** Each run begins a new segment, so that it never appends to a file that was damaged in the meantime. */
    private boolean segmentBegun;

    /** The full backup whose piece this run has last {@linkplain ChatSegmentPage#confirmsInventory confirmed}. */
    private Optional<FullPiece> confirmed = Optional.empty();

    private BackupWriter(BackupDirectory directory, RandomGenerator salts, FileChannel lock) {
        this.path = directory.path();
        this.key = directory.key();
        this.catalog = directory.catalog();
        this.salts = salts;
        this.lock = lock;
    }

    /**
     * Continues the backup in a directory, or begins one if the directory is empty or does not exist.
     *
     * @param salts must be cryptographically secure
     * @throws BackupRefusal if the directory holds something else, needs another key, or is in use
     */
    public static BackupWriter open(Path path, Optional<ArchiveKey> key, RandomGenerator salts) throws IOException {
        if (!Files.exists(path)) {
            DurableDirectories.create(path);
        }
        if (!Files.isDirectory(path) || (!BackupDirectory.isAt(path) && !IGNORED.containsAll(names(path)))) {
            throw new BackupRefusal("the directory is not empty and does not contain a continuous backup");
        }
        FileChannel lock = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock(lock)) {
                throw new BackupRefusal("another parley backup --follow is writing to the directory");
            }
            if (!BackupDirectory.isAt(path)) {
                CatalogFile.write(path, BackupCatalog.empty(key.map(ArchiveKey::fingerprint)));
            }
            var writer = new BackupWriter(BackupDirectory.open(path, key), salts, lock);
            writer.deleteUnlisted();
            Files.deleteIfExists(path.resolve(DOWNLOAD));
            return writer;
        } catch (IOException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
    }

    private static boolean tryLock(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    private static List<String> names(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    public BackupCatalog catalog() {
        return catalog;
    }

    /** A sentence for each missing or truncated piece that a restore of the latest state would need. */
    public List<String> lostPieces() throws IOException {
        return writing.get(() -> {
            List<Piece> needed = new ArrayList<>();
            catalog.newestChain().ifPresent(chain -> {
                needed.add(chain.full());
                needed.addAll(chain.segmentsToReplay());
            });
            var directory = new BackupDirectory(path, key, catalog);
            List<String> findings = new ArrayList<>();
            for (Piece piece : needed) {
                directory.absence(piece).ifPresent(findings::add);
            }
            return findings;
        });
    }

    /**
     * Stores a page durably. If it does not begin at the last stored entry, the catalog records a gap.
     *
     * @throws BackupRefusal if the page is of another log
     */
    public void append(FetchedPage fetched) throws IOException {
        writing.run(() -> {
            LogPage page = fetched.toStore();
            page = page.completeUntil(Math.max(page.completeUntilMillis(), completeSoFar(fetched.receivedMillis())));
            requireSameLog(page.log());
            if (page.after() < catalog.lastIndex()) {
                throw new BackupRefusal("the backup has log entries up to " + catalog.lastIndex()
                        + ", but the cluster's log ends at " + page.after() + "; use a new directory");
            }
            boolean continues = !catalog.segments().isEmpty() && page.after() == catalog.lastIndex();
            if (page.entries().isEmpty()) {
                if (continues) {
                    SegmentPiece last = catalog.segments().getLast();
                    commit(page, last.after(), last.revision(), last.bytes());
                }
                return;
            }
            SegmentPiece segment;
            if (continues && segmentBegun && catalog.lastSegmentHasRoom()) {
                segment = catalog.segments().getLast();
            } else {
                segment = new SegmentPiece(page.after(), page.after(), 0, 0, 0);
                PrivateFiles.create(path.resolve(segment.name()));
                DurableDirectories.force(path);
            }
            long bytes =
                    SegmentFile.append(path.resolve(segment.name()), segment.bytes(), frame(LogPageCodec.encode(page)));
            commit(page, segment.after(), page.entries().getLast().revision(), bytes);
            segmentBegun = true;
        });
    }

    /** What was complete stays complete, although the nodes' clocks differ. A time in the future, however, came from a wrong clock. */
    private long completeSoFar(long nowMillis) {
        long recorded =
                catalog.segments().isEmpty() ? 0 : catalog.segments().getLast().completeUntilMillis();
        return recorded <= nowMillis ? recorded : 0;
    }

    private void commit(LogPage page, long after, long revision, long bytes) throws IOException {
        commit(catalog.with(
                page.log(), new SegmentPiece(after, page.last(), revision, page.completeUntilMillis(), bytes)));
    }

    private byte[] frame(byte[] encoded) {
        if (key.isEmpty()) {
            return encoded;
        }
        byte[] salt = new byte[SealingStream.SALT_BYTES];
        salts.nextBytes(salt);
        return key.get().seal(encoded, salt);
    }

    /** Where the caller puts a full backup before it calls {@link #addFull}. */
    public ArchiveFile download() {
        return new ArchiveFile(path.resolve(DOWNLOAD), key);
    }

    /**
     * Adds the verified and durable archive at {@link #download}.
     *
     * @param chat from where the backup follows the chat; empty if the cluster does not allow that
     * @throws BackupRefusal if the archive is of another log
     */
    public FullPiece addFull(Archive.Contents contents, Optional<ChatStart> chat) throws IOException {
        return writing.get(() -> {
            UUID log = contents.tables()
                    .log()
                    .orElseThrow(() -> new BackupRefusal("the node has not joined a cluster yet"));
            requireSameLog(log);
            var position = contents.tables().position();
            var full = new FullPiece(
                    position.applied().value(),
                    position.revision(),
                    contents.takenAtMillis(),
                    Files.size(download().path()));
            DurableDirectories.rename(download().path(), path.resolve(full.name()));
            BackupCatalog next = catalog.with(log, full);
            commit(chat.isPresent() ? next.with(beginChat(full, chat.get())) : next);
            return full;
        });
    }

    /**
     * @param inventory messages that a full backup certainly has; the others are fetched afterwards
     * @param completeUntilMillis 0 unless these were all messages at that time
     */
    public record ChatStart(Map<String, RoomState.Held> inventory, long completeUntilMillis) {
        public static final ChatStart NOTHING = new ChatStart(Map.of(), 0);
    }

    private ChatPiece beginChat(FullPiece full, ChatStart start) throws IOException {
        var empty = new ChatPiece(full.index(), full.takenAtMillis(), start.completeUntilMillis(), 0);
        PrivateFiles.create(path.resolve(empty.name()));
        DurableDirectories.force(path);
        return append(empty, 0, start.inventory(), List.of());
    }

    private ChatPiece append(
            ChatPiece piece, long receivedMillis, Map<String, RoomState.Held> inventory, List<RoomChange> changes)
            throws IOException {
        var page = new ChatSegmentPage(
                piece.takenAtMillis(), receivedMillis, piece.completeUntilMillis(), inventory, changes);
        long bytes = SegmentFile.append(path.resolve(piece.name()), piece.bytes(), frame(page.encode()));
        return new ChatPiece(piece.index(), piece.takenAtMillis(), piece.completeUntilMillis(), bytes);
    }

    /**
     * Verifies the chat that follows a full backup, and returns which messages the two have together.
     *
     * @throws BackupRefusal if the piece is missing or damaged
     */
    public ChatInventory readChat(FullPiece full) throws IOException {
        var inventory = new ChatInventory(Map.of());
        new BackupDirectory(path, key, catalog).read(chatOf(full), page -> {
            if (!page.inventory().isEmpty()) {
                inventory.reset(page.inventory());
            }
            page.changes().forEach(inventory::apply);
            return true;
        });
        return inventory;
    }

    /**
     * Stores changes of the chat durably.
     *
     * @param changes at least one
     * @throws BackupRefusal if the piece is missing or truncated
     */
    public void appendChat(FullPiece full, List<RoomChange> changes, long receivedMillis) throws IOException {
        writing.run(() -> commit(catalog.with(append(chatOf(full), receivedMillis, Map.of(), changes))));
    }

    /**
     * Records that the backup has every message that was acknowledged before a time.
     *
     * @param receivedMillis when the last change arrived
     * @throws BackupRefusal if the piece is missing or truncated
     */
    public void completeChat(FullPiece full, long untilMillis, long receivedMillis) throws IOException {
        writing.run(() -> {
            ChatPiece piece = confirmed.equals(Optional.of(full))
                    ? chatOf(full)
                    : append(chatOf(full), receivedMillis, Map.of(), List.of());
            commit(catalog.with(new ChatPiece(full.index(), full.takenAtMillis(), untilMillis, piece.bytes())));
            confirmed = Optional.of(full);
        });
    }

    private ChatPiece chatOf(FullPiece full) throws IOException {
        ChatPiece piece = catalog.chatOf(full)
                .orElseThrow(() -> new BackupRefusal("the chat was not followed after " + full.name()));
        new BackupDirectory(path, key, catalog).requirePresent(piece);
        return piece;
    }

    /** Deletes the pieces that are needed only for moments before the given Unix time. */
    public void retainSince(long millis) throws IOException {
        writing.run(() -> {
            BackupCatalog retained = catalog.retainSince(millis);
            if (!retained.equals(catalog)) {
                commit(retained);
                deleteUnlisted();
            }
        });
    }

    private void requireSameLog(UUID log) {
        if (!catalog.log().orElse(log).equals(log)) {
            throw new BackupRefusal("the directory contains a backup of another cluster, or of this cluster before a"
                    + " restore or recovery; use a new directory");
        }
    }

    private void commit(BackupCatalog next) throws IOException {
        CatalogFile.write(path, next);
        catalog = next;
    }

    private void deleteUnlisted() throws IOException {
        Set<String> listed = catalog.pieces().stream().map(Piece::name).collect(Collectors.toSet());
        for (String name : names(path)) {
            if (BackupDirectory.PIECE_NAME.matcher(name).matches() && !listed.contains(name)) {
                Files.delete(path.resolve(name));
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
