package dev.parley.store.table.file;

import dev.parley.store.table.file.Layer.CellState;
import dev.parley.store.table.file.Layer.Probe;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers a few small cells of one table, in less than 8 KiB. Many requests read a cell that almost never changes, such as the format
 * level, and each search would copy kilobytes out of the block cache. A table is immutable, so no entry becomes stale. Thread-safe.
 */
final class RecentCells {
    private static final int SLOTS = 32;
    private static final int CELL_BYTES_MAX = 96;

    private record Cell(Probe probe, CellState.Present state) {}

    private final AtomicReferenceArray<@Nullable Cell> slots = new AtomicReferenceArray<>(SLOTS);

    Optional<CellState> find(Probe probe) {
        Cell cell = slots.get(slotOf(probe));
        return cell != null && Arrays.equals(cell.probe().key(), probe.key())
                ? Optional.of(cell.state())
                : Optional.empty();
    }

    void remember(Probe probe, CellState state) {
        if (state instanceof CellState.Present present
                && probe.key().length + present.content().size() <= CELL_BYTES_MAX) {
            slots.set(slotOf(probe), new Cell(probe, present));
        }
    }

    private static int slotOf(Probe probe) {
        return Math.floorMod(probe.hash(), SLOTS);
    }
}
