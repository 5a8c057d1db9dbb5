package dev.parley.store.table;

import dev.parley.store.table.GarbageSampler.TableGarbage;
import dev.parley.store.table.file.PageVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which tables to rewrite next in order to free space. A <i>piece</i> is a run of neighbouring tables that one merge rewrites.
 *
 * @param recovering whether the disk has been full and is being emptied; even a small gain is then worth a rewrite
 */
record ReclaimPlan(DiskBudget budget, boolean recovering) {
    /** Even a full disk is not worth rewriting a table for less than this fraction of the table. */
    private static final int LEAST_GAIN_DIVISOR = 64;

    /**
     * @param from index of the first table, counted from the newest
     * @param to index after the last table
     * @param fileBytes the present size of the tables
     * @param entries how many entries the tables hold
     */
    record Piece(int from, int to, long fileBytes, long entries, MergeEstimate estimate) {
        long keptBytes() {
            return estimate.keptOf(fileBytes);
        }

        long freedBytes() {
            return fileBytes - keptBytes();
        }

        Piece with(MergeEstimate exact) {
            return new Piece(from, to, fileBytes, entries, exact);
        }
    }

    /**
     * Divides tables into pieces, the oldest first. While recovering, each table is a piece, so that no space or time is spent on copying a
     * neighbour that holds no garbage.
     *
     * @param tables newest first, and including the oldest table of the store
     * @param first index of the newest table that may share a piece with others
     */
    List<Piece> pieces(List<TableGarbage> tables, int first) {
        List<Piece> pieces = new ArrayList<>();
        for (int to = tables.size(); to > 0; to = pieces.getLast().from()) {
            Piece piece = piece(tables, to - 1, to);
            while (!recovering && piece.from() > first) {
                Piece wider = piece(tables, piece.from() - 1, to);
                if (wider.keptBytes() > budget.mergeBytesMax()) {
                    break;
                }
                piece = wider;
            }
            pieces.add(piece);
        }
        return pieces;
    }

    private static Piece piece(List<TableGarbage> tables, int from, int to) {
        long fileBytes = 0;
        long entries = 0;
        MergeEstimate estimate = MergeEstimate.NOTHING;
        for (TableGarbage table : tables.subList(from, to)) {
            fileBytes += table.info().totalBytes();
            entries += table.info().entries();
            estimate = estimate.plus(to == tables.size() ? table.withOlder() : table.alone());
        }
        return new Piece(from, to, fileBytes, entries, estimate);
    }

    /** Chooses among the pieces that are due and fit: an urgent one first, and then the one that frees the most for its size. */
    Optional<Piece> next(List<Piece> pieces) {
        return pieces.stream()
                .filter(piece -> (isWorthwhile(piece) || needsSplit(piece)) && fits(piece))
                .max(Comparator.comparing(this::isUrgent)
                        .thenComparingDouble(piece -> (double) piece.freedBytes() / piece.fileBytes()));
    }

    /** The pieces that are worth a rewrite, but do not fit; the smallest first. */
    List<Piece> blocked(List<Piece> pieces) {
        return pieces.stream()
                .filter(piece -> isWorthwhile(piece) && !fits(piece))
                .sorted(Comparator.comparingLong(Piece::keptBytes))
                .toList();
    }

    /** The free space with which all worthwhile pieces can be rewritten, given that each makes room for the larger ones. */
    long roomForAll(List<Piece> pieces) {
        long room = 0;
        long freed = 0;
        for (Piece piece : pieces.stream()
                .filter(this::isWorthwhile)
                .sorted(Comparator.comparingLong(Piece::keptBytes))
                .toList()) {
            room = Math.max(room, roomFor(piece) - freed);
            freed += piece.freedBytes();
        }
        return room;
    }

    /** What the worthwhile pieces would free. */
    long freedByAll(List<Piece> pieces) {
        return pieces.stream()
                .filter(this::isWorthwhile)
                .mapToLong(Piece::freedBytes)
                .sum();
    }

    /** Whether to go on with a piece that has been chosen from a sample, and has now been scanned. */
    boolean confirms(Piece scanned) {
        return needsSplit(scanned)
                || (recovering ? isWorthwhile(scanned) : scanned.estimate().isNearlyWorthAMerge());
    }

    /** An urgent piece does not wait for other nodes, because writes are refused meanwhile, or use up the room that it needs. */
    boolean isUrgent(Piece piece) {
        return recovering || needsSplit(piece);
    }

    /** The size at which the merge of a piece begins another table. */
    long partBytes(Piece piece) {
        return isSplit(piece) ? budget.partBytes() : MergeRun.ONE_TABLE;
    }

    /** The free space that the merge of a piece needs. */
    long roomFor(Piece piece) {
        return isSplit(piece) ? budget.roomToSplit(piece.keptBytes()) : budget.roomToWrite(piece.keptBytes());
    }

    private boolean isSplit(Piece piece) {
        return piece.keptBytes() > budget.tableBytesMax();
    }

    private boolean isWorthwhile(Piece piece) {
        return recovering ? hasGain(piece) : piece.estimate().isWorthAMerge();
    }

    private static boolean hasGain(Piece piece) {
        return piece.freedBytes() >= Math.max(PageVolume.PAGE_BYTES, piece.fileBytes() / LEAST_GAIN_DIVISOR);
    }

    /** A split that frees nothing is only a precaution, so its copy must not take the room of the deletes that would free the disk. */
    private boolean needsSplit(Piece piece) {
        return piece.to() - piece.from() == 1
                && piece.entries() > 1
                && budget.shouldSplit(piece.fileBytes())
                && (hasGain(piece) || roomFor(piece) <= budget.freeBesideDeletes());
    }

    private boolean fits(Piece piece) {
        return roomFor(piece) <= budget.freeBytes();
    }
}
