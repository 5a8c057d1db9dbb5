package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.FormerItems;
import dev.parley.store.view.ShareQueue;
import java.util.ArrayList;
import java.util.List;

/**
 * The order of the reports that were stored without a holder below format level 24. Each has a cell whose name begins with the report's
 * revision. An instance serves one eviction.
 */
final class FormerReports implements FormerItems {
    private final BatchContext run;
    private long count;

    FormerReports(BatchContext run, long count) {
        this.run = run;
        this.count = count;
    }

    /** Adds the report of the next revision. Only below format level 24. */
    static void add(BatchContext run, Key key) {
        run.map().putCell(SystemKeys.configAck(run.nextRevision(), key), Bytes.EMPTY);
    }

    /** Takes a report without a holder out of this order, and returns false if it is not in it. */
    static boolean remove(BatchContext run, Key key, long revision) {
        Bytes cell = SystemKeys.configAck(revision, key);
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK
                && run.map().cell(cell).isEmpty()) {
            return false;
        }
        run.map().removeCell(cell);
        return true;
    }

    /** The eviction below format level 24, in which a user loses a tie with nobody. Below level 23, the queue is empty. */
    Bytes evictBeside(ShareQueue queue, String spared) {
        return count > queue.largestHolding(Unit.ITEMS)
                ? removeOldest()
                : queue.evict(Unit.ITEMS, spared)
                        .map(ShareQueue.Item::reference)
                        .orElseGet(this::removeOldest);
    }

    @Override
    public long amount(Unit unit) {
        return unit == Unit.ITEMS ? count : 0;
    }

    @Override
    public Bytes removeOldest() {
        List<Bytes> oldest = new ArrayList<>(1);
        // A scan from the beginning would pass the tombstones of all reports that were evicted before.
        Bytes after = run.shares().evictedReport().orElse(SystemKeys.CONFIG_ACKS);
        run.map().cellsAfter(SystemKeys.CONFIG_ACKS, after, (name, content) -> {
            oldest.add(name);
            return false;
        });
        run.map().removeCell(oldest.getFirst());
        run.shares().reportEvicted(oldest.getFirst());
        count--;
        return SystemKeys.keyOfConfigAck(oldest.getFirst()).bytes();
    }
}
