package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DescriptorBudgetTest {
    private final int[] sockets = new int[2];
    private int files = 100;
    private final DescriptorBudget budget = new DescriptorBudget(1_024, () -> files + sockets[0] + sockets[1]);

    @BeforeEach
    void addPorts() {
        budget.addPort(() -> sockets[0]);
        budget.addPort(() -> sockets[1]);
    }

    private void fill() {
        budget.measure();
        for (int i = 0; i < 2_000 && budget.hasRoomForSocket(); i++) {
            sockets[i % 2]++;
            budget.tryAdmit();
        }
    }

    @Test
    void allPortsTogetherLeaveTheReserveAndRoomForRefusals() {
        fill();
        assertEquals(1_024 - 128, budget.open());
        assertEquals(64, sockets[0] + sockets[1] - budget.admitted());
        budget.release();
        assertTrue(budget.tryAdmit());
        assertFalse(budget.tryAdmit());
    }

    @Test
    void connectionsGetWhatOtherDescriptorsLeave() {
        files = 600;
        fill();
        assertEquals(232, budget.admitted());
        files = 500;
        fill();
        assertEquals(332, budget.admitted());
    }

    @Test
    void probesGetThroughWhenNoConnectionFits() {
        files = 950;
        fill();
        assertEquals(0, budget.admitted());
        assertEquals(32, sockets[0] + sockets[1]);
    }
}
