package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Claimant;
import dev.parley.store.data.Holding;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeapReserveTest {
    private final HeapShare heap = new HeapShare(3_000, 3_000);

    private HeapShare.Part partOf(String user) {
        HeapShare.Part part = heap.part();
        part.belongTo(new Claimant(user, user.equals("ann")));
        return part;
    }

    @Test
    void manyLargeRequestsOfOneUserLeaveRoomForOthers() {
        for (int i = 0; i < 27; i++) {
            partOf("orders").require(100);
        }
        Problem refused = assertThrows(Problem.class, () -> partOf("orders").require(100));
        assertTrue(refused.detail().contains("body-bytes has been reached: the user's own share"), refused::detail);
        assertTrue(partOf("billing").take(50));
        assertTrue(partOf("billing").take(25));
        assertTrue(partOf("ann").take(25));
        assertTrue(partOf("ann").take(200));
        assertEquals(new Holding("orders", 2_700), heap.largestBodyHolders().getFirst());
    }

    @Test
    void aSingleRequestMayStillUseTheWholeShare() {
        HeapShare.Part part = partOf("orders");
        assertTrue(part.take(1_500));
        assertTrue(part.take(1_500));
        assertFalse(part.take(1));
    }

    @Test
    void manyWatchesOfOneUserLeaveRoomForOthers() {
        List<Runnable> watches = new ArrayList<>();
        for (int i = 0; i < 270; i++) {
            watches.add(partOf("orders").reserveWatch(10));
        }
        assertThrows(Problem.class, () -> partOf("orders").reserveWatch(10));
        assertEquals(2_700, heap.connectionBytes());
        watches.add(partOf("billing").reserveWatch(10));
        watches.add(partOf("ann").reserveWatch(290));

        watches.forEach(Runnable::run);
        assertEquals(0, heap.connectionBytes());
        assertEquals(List.of(), heap.largestConnectionHolders());
    }
}
