package dev.parley.store.backup.continuous;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupCatalog.SegmentPiece;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BackupRetentionTest {
    @Test
    void aBackupFromAClockThatWasAheadExpiresWithItsNeighbours() {
        assertEquals(List.of(40L, 50L), keptSince(45, 10, 9_000, 30, 40, 50));
        assertEquals(List.of(10L, 9_000L, 30L), keptSince(25, 10, 9_000, 30));
    }

    @Test
    void aBackupFromAClockThatWasBehindDoesNotExpireAllEarlierOnes() {
        assertEquals(List.of(20L, 30L, 1L, 50L), keptSince(25, 10, 20, 30, 1, 50));
    }

    private static List<Long> keptSince(long millis, long... dates) {
        List<FullPiece> fulls = IntStream.range(0, dates.length)
                .mapToObj(index -> new FullPiece(index, index, dates[index], 1))
                .toList();
        var log = new SegmentPiece(0, dates.length, dates.length, 60, 1);
        return new BackupCatalog(Optional.empty(), Optional.empty(), fulls, List.of(log), List.of())
                .retainSince(millis).fulls().stream()
                        .map(FullPiece::takenAtMillis)
                        .toList();
    }
}
