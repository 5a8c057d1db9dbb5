package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.replica.Replica.Refusal;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SessionStateTest {
    private static final long GRACE = 100;
    private static final long SESSION = 1;

    private final SessionState state = new SessionState(GRACE, 0);

    @BeforeEach
    void loseTheConnectionWhileServing() {
        state.onConnected(SESSION, 0);
        state.onEntrySent(1);
        state.onStored(1, 1);
        state.onVerified();
        state.onApplied(1);
        assertTrue(state.isPresent());
        state.onSuspended(0);
    }

    @Test
    void requestsWaitForANodeThatCatchesUpAfterAQuickElection() {
        state.onConnected(SESSION, GRACE);
        assertEquals(Optional.empty(), state.unavailability(2 * GRACE));
        assertEquals(Optional.of(Refusal.NOT_READY), state.unavailability(2 * GRACE + 1));
    }

    @Test
    void aNodeThatReconnectsLateIsNotReadyBeforeItHasCaughtUp() {
        state.onConnected(SESSION, GRACE + 1);
        assertEquals(Optional.of(Refusal.NOT_READY), state.unavailability(GRACE + 1));
    }

    @Test
    void aConnectionThatBreaksAgainDoesNotDelayTheRefusal() {
        state.onConnected(SESSION, 1);
        state.onSuspended(2);
        assertEquals(Optional.of(Refusal.NO_QUORUM), state.unavailability(GRACE + 1));
    }

    @Test
    void requestsDoNotWaitLongerForASnapshot() {
        state.onConnected(SESSION, 1);
        state.onBehind(2);
        assertEquals(Optional.of(Refusal.NOT_READY), state.unavailability(GRACE + 1));
    }
}
