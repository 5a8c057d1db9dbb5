package dev.parley.store.backup.continuous;

import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.continuous.BackupCatalog.ChatPiece;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupCatalog.Piece;
import dev.parley.store.backup.continuous.BackupCatalog.RestoreChain;
import dev.parley.store.backup.continuous.BackupCatalog.SegmentPiece;
import dev.parley.store.log.LogPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A continuous backup as of one version of its catalog, for reading. A follower may go on writing to the directory meanwhile. */
public record BackupDirectory(Path path, Optional<ArchiveKey> key, BackupCatalog catalog) {
    static final Pattern PIECE_NAME =
            Pattern.compile("full-\\d{16,}-\\d+\\.backup|chat-\\d{16,}-\\d+\\.segment|log-\\d{16,}\\.segment");

    /** Whether the path is a directory with a catalog or with pieces. */
    public static boolean isAt(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> name.equals(CatalogFile.NAME)
                            || PIECE_NAME.matcher(name).matches());
        }
    }

    /** @throws BackupRefusal if the catalog is unusable, or the key is not the one of this backup */
    public static BackupDirectory open(Path path, Optional<ArchiveKey> key) throws IOException {
        BackupCatalog catalog = CatalogFile.read(path);
        Optional<String> needed = catalog.keyFingerprint();
        if (needed.equals(key.map(ArchiveKey::fingerprint))) {
            return new BackupDirectory(path, key, catalog);
        }
        if (needed.isEmpty()) {
            throw new BackupRefusal("the backup is not encrypted; omit --key-file");
        }
        throw new BackupRefusal(
                key.isEmpty()
                        ? "the backup is encrypted; give its key with --key-file"
                        : "the backup needs the key " + needed.get() + ", but the key file contains the key "
                                + key.get().fingerprint());
    }

    /** What the directory holds, for operators. */
    public String describe() {
        return "continuous backup of " + catalog.pieces().size() + " pieces, " + catalog.describeRanges();
    }

    /** Reads every piece, and returns a sentence for each one that is missing or damaged. */
    public List<String> verify() throws IOException {
        List<String> findings = new ArrayList<>();
        if (catalog.fulls().isEmpty()) {
            findings.add("there is no full backup, so nothing can be restored");
        }
        for (Piece piece : catalog.pieces()) {
            damage(piece).ifPresent(findings::add);
        }
        return findings;
    }

    /**
     * Finds and verifies the pieces that lead to a point. If a full backup is damaged, an older one with more segments takes its place.
     *
     * @throws BackupRefusal if the backup does not contain the point, or a piece that is needed for it is missing or damaged
     */
    public LogReplay replayTo(RecoveryPoint point) throws IOException {
        List<String> findings = new ArrayList<>();
        for (RestoreChain chain : catalog.chainsTo(point)) {
            Optional<String> damage = damage(chain.full());
            if (damage.isEmpty()) {
                long lastIndex =
                        point instanceof RecoveryPoint.ByTime(long millis) ? indexAt(chain, millis) : Long.MAX_VALUE;
                var end = new LogReplay.End(
                        lastIndex, point instanceof RecoveryPoint.ByRevision(long wanted) ? wanted : Long.MAX_VALUE);
                long reachedMillis = verifyUpTo(chain, end);
                long untilMillis =
                        switch (point) {
                            case RecoveryPoint.Latest _ -> Long.MAX_VALUE;
                            case RecoveryPoint.ByTime(long millis) -> millis;
                            case RecoveryPoint.ByRevision _ -> reachedMillis;
                        };
                return new LogReplay(this, chain, end, List.copyOf(findings), chatReplay(chain.full(), untilMillis));
            }
            findings.add(damage.get());
        }
        throw new BackupRefusal(
                findings.isEmpty()
                        ? "the backup does not contain " + point + "; it holds " + catalog.describeRanges()
                                + (point instanceof RecoveryPoint.ByTime
                                        ? "; if a clock was wrong, use --to-revision"
                                        : "")
                        : String.join("; ", findings));
    }

    /** Returns the time of the write that made the end's revision, or else of the full backup. */
    private long verifyUpTo(RestoreChain chain, LogReplay.End end) throws IOException {
        long[] millis = {chain.full().takenAtMillis()};
        readUpTo(chain, end, page -> page.entries().stream()
                .filter(entry -> entry.revision() >= end.revision())
                .findFirst()
                .ifPresent(entry -> millis[0] = entry.atMillis()));
        return millis[0];
    }

    Optional<ChatReplay> chatReplay(FullPiece full, long untilMillis) {
        List<ChatPiece> all = catalog.chats();
        return catalog.chatOf(full)
                .map(first -> new ChatReplay(this, all.subList(all.indexOf(first), all.size()), untilMillis));
    }

    private long indexAt(RestoreChain chain, long millis) throws IOException {
        var search = new TimeSearch(chain.full(), millis);
        try {
            readWhile(chain, search::add);
        } catch (BackupRefusal damage) {
            if (!search.hasUndisputedCut()) {
                throw damage;
            }
        }
        return search.result();
    }

    /** Reads the pages of a chain up to the first one that reaches the end, so that later damage does not matter. */
    void readUpTo(RestoreChain chain, LogReplay.End end, Consumer<LogPage> reader) throws IOException {
        if (!end.isReachedBy(chain.full().index(), chain.full().revision())) {
            readWhile(chain, page -> {
                reader.accept(page);
                return page.entries().stream().noneMatch(entry -> end.isReachedBy(page.last(), entry.revision()));
            });
        }
    }

    private void readWhile(RestoreChain chain, Predicate<LogPage> reader) throws IOException {
        for (SegmentPiece segment : chain.segmentsToReplay()) {
            if (!read(segment, reader)) {
                return;
            }
        }
    }

    ArchiveFile archive(FullPiece full) {
        return new ArchiveFile(path.resolve(full.name()), key);
    }

    /** The damage that shows without reading the file. */
    Optional<String> absence(Piece piece) throws IOException {
        Path file = path.resolve(piece.name());
        if (!Files.isRegularFile(file)) {
            return Optional.of(piece.name() + " is missing");
        }
        long size = Files.size(file);
        return size < piece.bytes()
                ? Optional.of(piece.name() + " is truncated: it has " + size + " of " + piece.bytes() + " bytes")
                : Optional.empty();
    }

    private boolean read(SegmentPiece segment, Predicate<LogPage> reader) throws IOException {
        requirePresent(segment);
        return SegmentFile.read(path, segment, catalog.log().orElseThrow(), key, reader);
    }

    /** @throws BackupRefusal if the piece is missing or damaged */
    boolean read(ChatPiece chat, Predicate<ChatSegmentPage> reader) throws IOException {
        requirePresent(chat);
        return SegmentFile.readPages(
                path,
                chat,
                key,
                frame -> ChatSegmentPage.decode(frame).filter(page -> page.takenAtMillis() == chat.takenAtMillis()),
                reader);
    }

    void requirePresent(Piece piece) throws IOException {
        Optional<String> absence = absence(piece);
        if (absence.isPresent()) {
            throw new BackupRefusal(absence.get());
        }
    }

    private Optional<String> damage(Piece piece) throws IOException {
        try {
            return switch (piece) {
                case FullPiece full -> absence(full).or(() -> archiveDamage(full));
                case SegmentPiece segment -> {
                    read(segment, page -> true);
                    yield Optional.empty();
                }
                case ChatPiece chat -> {
                    read(chat, page -> true);
                    yield Optional.empty();
                }
            };
        } catch (BackupRefusal damaged) {
            return Optional.ofNullable(damaged.getMessage());
        }
    }

    private Optional<String> archiveDamage(FullPiece full) {
        return switch (Archive.verify(archive(full))) {
            case Archive.Verdict.Damaged damaged -> Optional.of(full.name() + " is damaged in " + damaged);
            case Archive.Verdict.Sound(var contents) ->
                contents.tables().log().equals(catalog.log())
                                && contents.tables().position().applied().value() == full.index()
                        ? Optional.empty()
                        : Optional.of(full.name() + " is not the backup that the catalog lists");
        };
    }
}
