package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.Voter;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides a read index from what servers answered to one request. Pure.
 *
 * <p>The leader says where the log ends. Its word alone is not enough, because it may have been deposed without knowing it.
 * But a new leader acknowledges nothing before a majority has accepted its epoch. So when a majority still has the epoch of this one,
 * nothing was acknowledged elsewhere before the request.
 *
 * <p>This also holds while the voters change. The majority is one of the voters that the leader saw committed when it answered. A later
 * leader that acknowledged a write before the request either started from those voters, or first had to complete the change to them, and
 * both take a majority of them. Servers that follow without voting are never counted.
 */
final class ReadIndexVote {
    private final Set<Integer> ensemble;
    private final Map<Integer, Long> epochs = new HashMap<>();
    private long leaderEpoch = -1;
    private OptionalLong end = OptionalLong.empty();

    /** @param ensemble the numbers of all voting servers */
    ReadIndexVote(Set<Integer> ensemble) {
        this.ensemble = ensemble;
    }

    /** @return false when the answer says nothing, because that server does not vote or knows other voters */
    boolean follower(Voter voter) {
        if (!voter.votes() || !voter.ensemble().equals(ensemble)) {
            return false;
        }
        epochs.put(voter.server(), voter.epoch());
        return true;
    }

    /** @param end index of the last entry when everything acknowledged before the request was applied */
    boolean leader(Voter voter, long end) {
        boolean counts = follower(voter);
        if (counts && voter.epoch() > leaderEpoch) {
            leaderEpoch = voter.epoch();
            this.end = OptionalLong.of(end);
        }
        return counts;
    }

    /** Empty while answers are missing. */
    OptionalLong index() {
        long same =
                epochs.values().stream().filter(epoch -> epoch == leaderEpoch).count();
        return 2 * same > ensemble.size() ? end : OptionalLong.empty();
    }
}
