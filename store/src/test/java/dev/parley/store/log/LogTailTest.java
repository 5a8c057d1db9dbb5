package dev.parley.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogPage.AppliedEntry;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LogTailTest {
    /** Three of these fit in a tail without a reservation. */
    private static final Bytes CONTENT = Bytes.wrap(new byte[(int) LogTail.UNRESERVED_BYTES / 4]);

    private final LogTail tail = new LogTail(new UUID(1, 1), 100);
    private long index = 100;

    private void append(int count, long nanos) {
        for (int i = 0; i < count; i++) {
            index++;
            tail.append(new AppliedEntry(index, 10 * index, CONTENT), nanos);
        }
    }

    private List<Long> read(long after, long bytes) {
        LogPage page = tail.read(after, bytes);
        return List.of(page.after(), page.last());
    }

    @Test
    void aReaderThatStallsLosesTheOldestEntries() {
        tail.reserve(4 * LogTail.UNRESERVED_BYTES);
        append(1_000, 0);
        assertEquals(List.of(1_085L, 1_100L), read(100, Long.MAX_VALUE));
    }

    @Test
    void aReservationExpires() {
        tail.reserve(4 * LogTail.UNRESERVED_BYTES);
        append(10, 0);
        assertEquals(List.of(100L, 110L), read(0, Long.MAX_VALUE));
        append(1, LogTail.RESERVATION.toNanos() + 1);
        assertEquals(List.of(108L, 111L), read(0, Long.MAX_VALUE));
    }

    @Test
    void aPageIsBoundedAndClaimsNoMoreTimeThanItCovers() {
        append(3, 0);
        LogPage page = tail.read(101, 1);
        assertEquals(List.of(new AppliedEntry(102, 1_020, CONTENT)), page.entries());
        assertEquals(1_019, page.completeUntilMillis());
        assertEquals(List.of(103L, 103L), read(Long.MAX_VALUE, 1));
    }

    @Test
    void aSnapshotShowsAsAGap() {
        append(2, 0);
        tail.restartAfter(500);
        append(1, 0);
        assertEquals(List.of(500L, 501L), read(101, Long.MAX_VALUE));
    }
}
