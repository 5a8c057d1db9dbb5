package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.TreeStateMap;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.Leadership;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class RaftTermTest {
    private static final long RESTORED_AT = 1_800_000_000_000_000L;

    private static long term(long epoch, long... jumps) {
        var state = new TreeStateMap();
        Leadership.put(state, new Leadership(epoch, "n1", new UUID(1, 1), 0));
        for (long jump : jumps) {
            RevisionGap.put(state, new RevisionGap(jump - 10, jump));
        }
        return Headers.termOf(state);
    }

    @Test
    void theTermRisesWithEachRestoreAlthoughTheEpochFalls() {
        assertEquals(9_000, term(9_000));
        assertTrue(term(5, RESTORED_AT) > 9_000);
        assertTrue(term(5, RESTORED_AT, RESTORED_AT + 1_000_000) > term(9_000, RESTORED_AT));
    }
}
