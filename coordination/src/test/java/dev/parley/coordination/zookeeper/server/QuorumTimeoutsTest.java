package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;
import org.junit.jupiter.api.Test;

final class QuorumTimeoutsTest {
    private static final EmbeddedConfig CONFIG = EmbeddedConfig.single(Path.of("unused"), 0);

    private final QuorumTimeouts timeouts = new QuorumTimeouts(CONFIG);
    private final QuorumPeer peer;

    QuorumTimeoutsTest() throws SaslException {
        JvmSettings.apply();
        peer = new QuorumPeer();
    }

    private int limitSecondsIn(ZabState phase) {
        timeouts.enter(phase, peer);
        return peer.getInitLimit() * CONFIG.tickTimeMillis() / 1_000;
    }

    @Test
    void eachFailedAttemptToFormAQuorumGivesTheNextOneMoreTime() {
        assertEquals(
                List.of(4, 8, 16, 20, 20),
                Stream.generate(() -> limitSecondsIn(ZabState.DISCOVERY))
                        .limit(5)
                        .toList());
    }

    @Test
    void aWorkingQuorumGivesLateFollowersTheFullTimeAndResetsTheAttempts() {
        limitSecondsIn(ZabState.DISCOVERY);
        limitSecondsIn(ZabState.DISCOVERY);

        assertEquals(20, limitSecondsIn(ZabState.BROADCAST));
        assertEquals(4, limitSecondsIn(ZabState.DISCOVERY));
    }

    @Test
    void aLongerElectionTimeoutExtendsTheLeadersTimeoutButKeepsHeartbeatsFrequent() {
        EmbeddedConfig tolerant = CONFIG.withElectionTimeout(Duration.ofSeconds(5));

        assertEquals(5_000, tolerant.syncLimitTicks() * tolerant.tickTimeMillis());
        assertEquals(500, tolerant.tickTimeMillis());
        assertEquals(20_000, tolerant.initLimitTicks() * tolerant.tickTimeMillis());
    }
}
