package dev.parley.store.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.RevisionFloor.Jump;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.proof.RevisionGap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RevisionFloorTest {

    private static final long NOW = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();

    private static Jump jump(long newest, long lastTickMillis, long above, long nowMillis) {
        var state = new TreeStateMap();
        SystemKeys.putNumber(state, SystemKeys.REVISION, newest);
        SystemKeys.putNumber(state, SystemKeys.TICK, lastTickMillis);
        return new RevisionFloor(above, nowMillis).jumpFrom(state);
    }

    @Test
    void eachRestoreBeginsAboveAllEarlierOnesWhicheverBackupItUses() {
        var random = new Random(1);
        List<Long> backups = new ArrayList<>(List.of(0L, 42L));
        long highest = 100;
        long now = NOW;
        for (int restore = 0; restore < 1_000; restore++) {
            Jump jump = jump(backups.get(random.nextInt(backups.size())), NOW, 0, now);
            assertTrue(jump.to() > highest + 1, jump + " after " + highest);
            assertFalse(jump.mayRepeat());

            long servedMillis = random.nextLong(1, 60_000);
            now += servedMillis;
            highest = jump.to() + servedMillis * 900;
            backups.add(random.nextLong(jump.to(), highest));
        }
    }

    @Test
    void aClockThatIsBehindIsReportedAndTheRevisionStillJumps() {
        assertEquals(new Jump(42, 42 + RevisionGap.SIZE, true), jump(42, NOW, 0, 5));
        assertEquals(new Jump(42, (NOW - 1) * 1_000, true), jump(42, NOW, 0, NOW - 1));
        long ahead = (NOW + 1) * 1_000;
        assertEquals(new Jump(ahead, ahead + RevisionGap.SIZE, true), jump(ahead, NOW, 7, NOW));
    }

    @Test
    void theRevisionAfterTheOperatorsBoundIsSkippedToo() {
        for (long above : List.of(50L, NOW * 1_000 - 1, NOW * 1_000, RevisionFloor.MAX)) {
            Jump jump = jump(42, NOW, above, NOW);
            assertTrue(jump.to() > above + 1 && jump.to() < 1L << 53, jump::toString);
            assertFalse(jump.mayRepeat());
        }
    }

    @Test
    void aFloorThatLeavesNoRoomIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> new RevisionFloor(RevisionFloor.MAX + 1, NOW));
        assertThrows(IllegalArgumentException.class, () -> new RevisionFloor(-1, NOW));
        assertThrows(IllegalArgumentException.class, () -> new RevisionFloor(0, NOW * 6));
    }
}
