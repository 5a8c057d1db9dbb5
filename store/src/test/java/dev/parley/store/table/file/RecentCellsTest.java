package dev.parley.store.table.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.table.file.Layer.CellState;
import dev.parley.store.table.file.Layer.Probe;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecentCellsTest {
    private final RecentCells cells = new RecentCells();

    private static Probe probe(int number) {
        return Probe.of(EncodedKeys.cell(Bytes.utf8("cell-" + number)));
    }

    @Test
    void cellsThatShareASlotAreNeverMistakenForEachOther() {
        for (int number = 0; number < 1_000; number++) {
            var state = new CellState.Present(Bytes.utf8("content-" + number));
            assertEquals(Optional.empty(), cells.find(probe(number)));
            cells.remember(probe(number), state);
            assertEquals(Optional.of(state), cells.find(probe(number)));
        }
    }

    @Test
    void aLargeCellIsNotKept() {
        cells.remember(probe(1), new CellState.Present(Bytes.wrap(new byte[1_000])));

        assertEquals(Optional.empty(), cells.find(probe(1)));
    }
}
