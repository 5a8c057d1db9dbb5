package dev.parley.http.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendWindowsTest {
    private final SendWindows windows = new SendWindows();
    private final List<String> started = new ArrayList<>();

    @Test
    void aReservationNeedsOneFrameAndRoomBesideAllQueuedData() {
        assertFalse(windows.reserve(1, 16_385, () -> 65_535));
        windows.write(60, () -> 100, () -> started.add("stream"));
        assertFalse(windows.reserve(3, 41, () -> 100));
        assertTrue(windows.reserve(3, 40, () -> 100));
        assertFalse(windows.reserve(5, 1, () -> 100));
        windows.written(3, 40);
        assertTrue(windows.reserve(5, 40, () -> 100));
    }

    @Test
    void aWriteThatCouldTakeTheReservedWindowWaitsForEveryReservedMessage() {
        assertTrue(windows.reserve(1, 30, () -> 100));
        assertTrue(windows.reserve(3, 30, () -> 100));
        windows.write(40, () -> 100, () -> started.add("fits"));
        windows.write(1, () -> 100, () -> started.add("exceeds"));
        assertFalse(windows.reserve(9, 1, () -> 1_000), "new reservations would starve the deferred write");
        windows.written(1, 30);
        assertEquals(List.of("fits"), started);
        windows.written(3, 30);
        assertEquals(List.of("fits", "exceeds"), started);
    }
}
