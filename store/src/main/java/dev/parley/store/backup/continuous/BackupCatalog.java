package dev.parley.store.backup.continuous;

import dev.parley.store.log.LogPage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which pieces a continuous backup consists of, and what can be restored from them. Immutable, and without I/O.
 *
 * <p>Where a segment does not begin at the end of the previous one, the follower missed entries. That gap is thus on record, and cannot be
 * confused with a file that was lost.
 *
 * @param log the log that the pieces belong to; empty until the first piece is added
 * @param keyFingerprint of the key that encrypts the pieces; empty if they are not encrypted
 * @param fulls oldest first
 * @param segments oldest first
 * @param chats oldest first; a full backup from below format level 26 has none
 */
public record BackupCatalog(
        Optional<UUID> log,
        Optional<String> keyFingerprint,
        List<FullPiece> fulls,
        List<SegmentPiece> segments,
        List<ChatPiece> chats) {
    private static final long SEGMENT_BYTES = 256L << 20;

    public BackupCatalog {
        fulls = List.copyOf(fulls);
        segments = List.copyOf(segments);
        chats = List.copyOf(chats);
    }

    /** A file in the directory. */
    public sealed interface Piece {
        String name();

        /** How many bytes of the file count. A follower that was killed may have left more. */
        long bytes();
    }

    /** @param index the last log entry that the backup reflects */
    public record FullPiece(long index, long revision, long takenAtMillis, long bytes) implements Piece {
        @Override
        public String name() {
            return String.format(Locale.ROOT, "full-%016d-%d.backup", index, takenAtMillis);
        }
    }

    /**
     * The log entries from {@code after + 1} to {@code last}.
     *
     * @param revision of the state after the last entry
     * @param completeUntilMillis see {@link LogPage}
     */
    public record SegmentPiece(long after, long last, long revision, long completeUntilMillis, long bytes)
            implements Piece {
        @Override
        public String name() {
            return String.format(Locale.ROOT, "log-%016d.segment", after + 1);
        }
    }

    /**
     * The changes of the chat since the full backup with this index and time.
     *
     * @param completeUntilMillis by the follower's clock; 0 until the piece has caught up with the cluster for the first time
     */
    public record ChatPiece(long index, long takenAtMillis, long completeUntilMillis, long bytes) implements Piece {
        @Override
        public String name() {
            return String.format(Locale.ROOT, "chat-%016d-%d.segment", index, takenAtMillis);
        }

        boolean continues(FullPiece full) {
            return index == full.index() && takenAtMillis == full.takenAtMillis();
        }
    }

    /** A full backup and the segments that continue it without a gap. Every state from its beginning to its end can be restored. */
    public record RestoreChain(FullPiece full, List<SegmentPiece> segments) {
        public long lastRevision() {
            return segments.isEmpty() ? full.revision() : segments.getLast().revision();
        }

        /** Without a segment, nothing is known about the writes that were acknowledged while the full backup was taken. */
        public long completeUntilMillis() {
            return segments.isEmpty() ? 0 : segments.getLast().completeUntilMillis();
        }

        /** Leaves out a segment that ends exactly at the full backup. */
        List<SegmentPiece> segmentsToReplay() {
            return segments.stream()
                    .filter(segment -> segment.last() > full.index())
                    .toList();
        }

        boolean contains(RecoveryPoint point) {
            return !point.isBefore(full.revision(), full.takenAtMillis())
                    && point.isReachedBy(lastRevision(), completeUntilMillis());
        }

        String describe() {
            String revisions = "revisions " + full.revision() + " to " + lastRevision();
            return completeUntilMillis() < full.takenAtMillis()
                    ? revisions
                    : revisions + " (" + Instant.ofEpochMilli(full.takenAtMillis()) + " to "
                            + Instant.ofEpochMilli(completeUntilMillis()) + ")";
        }
    }

    static BackupCatalog empty(Optional<String> keyFingerprint) {
        return new BackupCatalog(Optional.empty(), keyFingerprint, List.of(), List.of(), List.of());
    }

    List<Piece> pieces() {
        return Stream.of(fulls, segments, chats).<Piece>flatMap(List::stream).toList();
    }

    public Optional<ChatPiece> chatOf(FullPiece full) {
        return chats.stream().filter(chat -> chat.continues(full)).findFirst();
    }

    /** Until when the chat is complete, according to the newest piece that has such a time; 0 if none has. */
    public long chatCompleteUntilMillis() {
        return fulls.reversed().stream()
                .flatMap(full -> chatOf(full).stream())
                .mapToLong(ChatPiece::completeUntilMillis)
                .filter(millis -> millis != 0)
                .findFirst()
                .orElse(0);
    }

    /** The index of the last entry in the segments; 0 if there is none. */
    public long lastIndex() {
        return segments.isEmpty() ? 0 : segments.getLast().last();
    }

    /** The chain of the newest full backup. */
    public Optional<RestoreChain> newestChain() {
        return fulls.isEmpty() ? Optional.empty() : Optional.of(chainOf(fulls.getLast()));
    }

    /** Whether the newest entries are useless so far, because no full backup leads to them. */
    public boolean lacksFullBackup() {
        return !segments.isEmpty()
                && newestChain()
                        .filter(chain -> chain.full().index() >= lastIndex()
                                || chain.segments().contains(segments.getLast()))
                        .isEmpty();
    }

    private RestoreChain chainOf(FullPiece full) {
        List<SegmentPiece> chain = new ArrayList<>();
        long reached = full.index();
        for (SegmentPiece segment : segments) {
            if (segment.after() <= reached && reached <= segment.last()) {
                chain.add(segment);
                reached = segment.last();
            }
        }
        return new RestoreChain(full, List.copyOf(chain));
    }

    /** The chains from which the point can be restored, the one with the least to replay first. */
    List<RestoreChain> chainsTo(RecoveryPoint point) {
        // An older chain that ends at a gap must not pass for the latest state.
        RecoveryPoint required = point instanceof RecoveryPoint.Latest && !fulls.isEmpty()
                ? new RecoveryPoint.ByRevision(chainOf(fulls.getLast()).lastRevision())
                : point;
        return fulls.reversed().stream()
                .map(this::chainOf)
                .filter(chain -> chain.contains(required))
                .toList();
    }

    /** The ranges that can be restored, for operators. */
    String describeRanges() {
        List<RestoreChain> ranges = new ArrayList<>();
        for (FullPiece full : fulls) {
            RestoreChain chain = chainOf(full);
            if (ranges.isEmpty()
                    || chain.lastRevision() > ranges.getLast().lastRevision()
                    || chain.completeUntilMillis() > ranges.getLast().completeUntilMillis()) {
                ranges.add(chain);
            }
        }
        return ranges.isEmpty()
                ? "no full backup yet"
                : ranges.stream().map(RestoreChain::describe).collect(Collectors.joining(" and, after a gap, "));
    }

    /** Whether the last segment may grow. It ends after each full backup, so that it can expire with the previous one. */
    boolean lastSegmentHasRoom() {
        SegmentPiece last = segments.getLast();
        return last.bytes() < SEGMENT_BYTES
                && fulls.stream().noneMatch(full -> last.after() < full.index() && full.index() <= last.last());
    }

    BackupCatalog with(UUID pieceLog, FullPiece full) {
        List<FullPiece> all = new ArrayList<>(fulls);
        all.add(full);
        return new BackupCatalog(Optional.of(pieceLog), keyFingerprint, all, segments, chats);
    }

    /** Adds a segment, or replaces the last one by a longer version of itself. */
    BackupCatalog with(UUID pieceLog, SegmentPiece segment) {
        List<SegmentPiece> all = new ArrayList<>(segments);
        if (!all.isEmpty() && all.getLast().after() == segment.after()) {
            all.removeLast();
        }
        all.add(segment);
        return new BackupCatalog(Optional.of(pieceLog), keyFingerprint, fulls, all, chats);
    }

    /** Adds a piece of the chat, or replaces it by a later version of itself. */
    BackupCatalog with(ChatPiece chat) {
        List<ChatPiece> all = new ArrayList<>(chats);
        all.replaceAll(known -> known.name().equals(chat.name()) ? chat : known);
        if (!all.contains(chat)) {
            all.add(chat);
        }
        return new BackupCatalog(log, keyFingerprint, fulls, segments, all);
    }

    /** Drops the pieces that are needed only for moments before the given time. */
    BackupCatalog retainSince(long millis) {
        int oldest = 0;
        long completeUntil =
                newestChain().map(RestoreChain::completeUntilMillis).orElse(0L);
        for (int next = 1; next < fulls.size(); next++) {
            long takenAt = fulls.get(next).takenAtMillis();
            // A date beyond the end of the log may come from a clock that was ahead, so the later backups decide.
            if (takenAt <= millis) {
                oldest = next;
            } else if (takenAt <= completeUntil) {
                break;
            }
        }
        if (oldest == 0) {
            return this;
        }
        long index = Math.min(fulls.get(oldest).index(), lastIndex());
        List<FullPiece> kept = fulls.subList(oldest, fulls.size());
        return new BackupCatalog(
                log,
                keyFingerprint,
                kept,
                segments.stream().filter(segment -> segment.last() >= index).toList(),
                kept.stream().flatMap(full -> chatOf(full).stream()).toList());
    }
}
