package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HandshakeDelayTest {
    @ParameterizedTest
    @CsvSource({"0,0,false", "1,1,false", "1,2,false", "2,2,true", "2,4,false", "3,4,true"})
    void peersSuggestAQuorumIfTheyCanServeWithoutThisNode(int reachable, int peers, boolean expected) {
        assertEquals(expected, HandshakeDelay.arePeersAMajority(reachable, peers));
    }

    /** The node serves nothing for ten seconds, and then has the given state. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # ready, stale reads, quorum, problem, second at which the delay ends
            true,  true,  true,  '',        11
            false, false, true,  other-log, 11
            false, true,  false, '',        15
            false, true,  true,  '',        120
            false, false, false, '',        120
            """)
    void theDelayLastsWhileTheNodeMaySoonBeReady(
            boolean ready, boolean stale, boolean quorum, String problem, int end) {
        var starting = new Replica.Status(false, false, false, false, 0, 0, 0, 0, List.of(), "");
        var later = new Replica.Status(ready, ready, stale, false, 0, 0, 0, 0, List.of(), problem);
        var delay = new HandshakeDelay(0);
        for (int second = 0; second <= end; second++) {
            long now = Duration.ofSeconds(second).toNanos();
            assertEquals(second == end, delay.isOver(second <= 10 ? starting : later, quorum, now), "at " + second);
        }
    }
}
