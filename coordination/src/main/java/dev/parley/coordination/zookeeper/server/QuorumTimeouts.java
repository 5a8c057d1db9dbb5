package dev.parley.coordination.zookeeper.server;

import java.net.Socket;
import java.net.SocketException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how long a ZooKeeper server waits for a silent peer. ZooKeeper has two settings for this, and each covers cases with opposite needs.
 *
 * <p>{@code syncLimit} applies in both directions. A silent leader stops all writes and must be replaced quickly, whereas dropping a slow
 * follower gains nothing. A follower therefore gets the shorter election timeout once it has synchronized with its leader.
 *
 * <p>{@code initLimit} must be long enough to copy a snapshot, but it is also how long everybody waits for a server that goes silent just
 * after an election. The first attempt to form a quorum therefore gets a short limit, which doubles with each attempt that fails.
 *
 * <p>Only the peer's own thread changes this object.
 */
final class QuorumTimeouts {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumTimeouts.class);

    private final EmbeddedConfig config;
    private int attemptTicks;

    QuorumTimeouts(EmbeddedConfig config) {
        this.config = config;
        this.attemptTicks = config.syncLimitTicks();
    }

    /** Sets the timeouts for the phase of ZooKeeper's protocol that the peer is entering. */
    void enter(QuorumPeer.ZabState phase, QuorumPeer peer) {
        switch (phase) {
            case DISCOVERY -> {
                attemptTicks = Math.min(2 * attemptTicks, config.initLimitTicks());
                peer.setInitLimit(attemptTicks);
            }
            case BROADCAST -> {
                attemptTicks = config.syncLimitTicks();
                // A follower that joins a working quorum delays nobody.
                peer.setInitLimit(config.initLimitTicks());
                Socket toLeader = peer.follower == null ? null : peer.follower.getSocket();
                if (toLeader != null) {
                    limitWaitsOn(toLeader);
                }
            }
            case ELECTION, SYNCHRONIZATION -> {}
        }
    }

    private void limitWaitsOn(Socket toLeader) {
        try {
            toLeader.setSoTimeout(config.electionTimeoutMillis());
            // Without this option, closing a TLS socket does not abort a blocked write. The thread that acknowledges
            // proposals may be waiting behind that write, and the follower joins that thread before it votes.
            toLeader.setSoLinger(true, 0);
        } catch (SocketException closed) {
            LOG.debug("the connection to the leader is already closed", closed);
        }
    }
}
