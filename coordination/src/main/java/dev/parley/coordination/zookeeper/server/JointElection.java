package dev.parley.coordination.zookeeper.server;

import java.util.Map;
import org.apache.zookeeper.server.quorum.FastLeaderElection;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.SyncedLearnerTracker;
import org.apache.zookeeper.server.quorum.Vote;

/**
 * ZooKeeper's leader election, corrected for the time after an interrupted change of the voters.
 *
 * <p>A server that has stored a proposed membership elects a leader only with a majority of both the committed and the proposed voters.
 * That rule keeps the change safe, and this class leaves it in force. However, the stock election can then wait forever although all
 * servers are running. Each of the last three methods removes one such deadlock. The messages keep their format, so stock servers can take part.
 */
final class JointElection extends FastLeaderElection {
    /** A server that is not yet a committed voter may not propose itself, and begins each election with this candidate. */
    private static final long NO_CANDIDATE = Long.MIN_VALUE;

    private static final long BEFORE_ALL_EPOCHS = -1;

    private final ReconfigurablePeer peer;

    JointElection(ReconfigurablePeer peer, QuorumCnxManager connections) {
        super(peer, connections);
        this.peer = peer;
    }

    @Override
    public Vote lookForLeader() throws InterruptedException {
        peer.awaitElection();
        return super.lookForLeader();
    }

    /**
     * Returns the reply to a server that is in an earlier round, as a restarted server is. That server would discard a vote without a
     * candidate, and would never learn the current round. It therefore gets a valid vote that loses against its own.
     */
    @Override
    public synchronized Vote getVote() {
        Vote vote = super.getVote();
        return vote.getId() == NO_CANDIDATE ? new Vote(peer.getMyId(), 0, BEFORE_ALL_EPOCHS) : vote;
    }

    /**
     * Prefers any candidate to none. Otherwise a future voter that has logged more than the killed leader would support nobody. Its
     * additional transactions may be dropped: each committed transaction is on a majority of the committed voters, which must agree too.
     */
    @Override
    protected boolean totalOrderPredicate(
            long newId, long newZxid, long newEpoch, long currentId, long currentZxid, long currentEpoch) {
        return newId != NO_CANDIDATE
                && (currentId == NO_CANDIDATE
                        || super.totalOrderPredicate(newId, newZxid, newEpoch, currentId, currentZxid, currentEpoch));
    }

    /**
     * Counts only the committed voters when this server joins a leader that the others have already elected. If they never saw this
     * server's proposal, a majority of the proposed voters may never follow that leader. The leader has passed its own election, and
     * replaces the proposal with its own membership when this server synchronizes.
     */
    @Override
    protected SyncedLearnerTracker getVoteTracker(Map<Long, Vote> votes, Vote vote) {
        if (vote.getState() == QuorumPeer.ServerState.LOOKING || vote.getId() == peer.getMyId()) {
            return super.getVoteTracker(votes, vote);
        }
        var supporters = new SyncedLearnerTracker();
        supporters.addQuorumVerifier(peer.getQuorumVerifier());
        votes.forEach((server, theirs) -> {
            if (vote.equals(theirs)) {
                supporters.addAck(server);
            }
        });
        return supporters;
    }
}
