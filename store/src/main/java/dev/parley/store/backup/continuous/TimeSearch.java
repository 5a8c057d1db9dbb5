package dev.parley.store.backup.continuous;

import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogPage.AppliedEntry;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Finds the place in the log that corresponds to a time, and refuses if a wrong clock makes that place uncertain.
 *
 * <p>The log is cut before the first batch that its writer dated after the wanted time. Neither that batch nor any later one can have been
 * acknowledged by then, unless the writer's clock was ahead. Two observations reveal such a clock: the follower received the batch before
 * the batch's own time, or a later batch has a much earlier time. If revisions depend on which clock was right, the operator has to choose.
 *
 * <p>The cluster's agreed time is of no use here. It follows the leader's clock, and can stay wrong after that has been corrected.
 */
final class TimeSearch {

    /** A batch may be on its way for this long while the batches of other nodes overtake it. */
    private static final long REORDERING_MILLIS_MAX = Duration.ofSeconds(10).toMillis();

    /** Even an idle cluster writes a tick every few seconds, once it has a leader. */
    private static final long SILENCE_MILLIS_MAX = Duration.ofMinutes(2).toMillis();

    /** How far beyond the cut the log is searched for a clock that was set back. */
    private static final long LOOKAHEAD_MILLIS = Duration.ofDays(1).toMillis();

    private final long wantedMillis;
    private long lastIndex;
    private long lastRevision;
    private long lastMillis;
    private @Nullable Cut cut;

    /** The highest revision that may have been acknowledged by the wanted time, if the clock at the cut was wrong. */
    private long possibleRevision;

    private boolean wasClockSetBack;

    /**
     * @param index of the last entry to restore
     * @param revision of the state after that entry
     * @param nextMillis the writer's time in the following batch
     * @param isDisputed whether the follower received that batch before that time
     */
    private record Cut(long index, long revision, long nextMillis, boolean isDisputed) {}

    TimeSearch(FullPiece start, long wantedMillis) {
        this.wantedMillis = wantedMillis;
        this.lastIndex = start.index();
        this.lastRevision = start.revision();
        this.lastMillis = start.takenAtMillis();
    }

    /** Takes the pages in the order of the log, and returns whether the search needs the next page. */
    boolean add(LogPage page) {
        boolean mayPrecedeWantedTime = lastMillis <= wantedMillis + FetchedPage.SKEW_MILLIS_MAX;
        long index = page.after();
        for (AppliedEntry entry : page.entries()) {
            if (++index > lastIndex) {
                EntryCodec.batchMillis(entry.content())
                        .ifPresent(millis -> addBatch(entry, millis, mayPrecedeWantedTime));
                lastIndex = index;
                lastRevision = entry.revision();
            }
        }
        return cut == null || lastMillis <= cut.nextMillis() + LOOKAHEAD_MILLIS;
    }

    /** @param mayPrecedeWantedTime whether the previous page had not yet passed the wanted time */
    private void addBatch(AppliedEntry entry, long writerMillis, boolean mayPrecedeWantedTime) {
        boolean isDisputed = writerMillis > entry.atMillis() + FetchedPage.SKEW_MILLIS_MAX;
        lastMillis = Math.min(writerMillis, entry.atMillis());
        if (cut == null) {
            if (writerMillis <= wantedMillis) {
                return;
            }
            cut = new Cut(lastIndex, lastRevision, writerMillis, isDisputed);
        }
        if (!cut.isDisputed() && !wasClockSetBack && writerMillis < cut.nextMillis() - REORDERING_MILLIS_MAX) {
            wasClockSetBack = true;
            possibleRevision = lastRevision;
        }
        if ((cut.isDisputed() || wasClockSetBack)
                && (writerMillis <= wantedMillis || (isDisputed && mayPrecedeWantedTime))) {
            possibleRevision = entry.revision();
        }
    }

    /** Whether the rest of the log is only needed to look for a wrong clock of which there is no sign so far. */
    boolean hasUndisputedCut() {
        return cut != null && !cut.isDisputed() && !wasClockSetBack;
    }

    /**
     * The index of the last entry to restore.
     *
     * @throws BackupRefusal if writes that were acknowledged by the wanted time may lie beyond that entry
     */
    long result() {
        Instant wanted = Instant.ofEpochMilli(wantedMillis);
        if (cut == null) {
            if (wantedMillis - lastMillis > SILENCE_MILLIS_MAX) {
                throw new BackupRefusal("the backup claims to reach " + wanted + ", but its last entry is from "
                        + Instant.ofEpochMilli(lastMillis) + ", so a clock was wrong; --to-revision " + lastRevision
                        + " restores that entry");
            }
            return lastIndex;
        }
        if (possibleRevision > cut.revision()) {
            throw new BackupRefusal("the clocks disagree about " + wanted + ", which may be any revision from "
                    + cut.revision() + " to " + possibleRevision
                    + "; choose one with --to-revision (the highest loses no writes)");
        }
        return cut.index();
    }
}
