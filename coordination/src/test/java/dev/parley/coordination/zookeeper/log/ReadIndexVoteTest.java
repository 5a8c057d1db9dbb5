package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.coordination.zookeeper.server.Voter;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReadIndexVoteTest {
    private static final Set<Integer> THREE = Set.of(1, 2, 3);

    private final ReadIndexVote vote = new ReadIndexVote(THREE);

    private static Voter voter(int server, long epoch) {
        return new Voter(server, THREE, epoch);
    }

    @Test
    void theLeaderAndAnotherOneOfThreeAreEnough() {
        vote.follower(voter(1, 7));
        assertEquals(OptionalLong.empty(), vote.index());

        vote.leader(voter(2, 7), 40);

        assertEquals(OptionalLong.of(40), vote.index());
    }

    @Test
    void aLeaderAloneIsNotBelieved() {
        vote.leader(voter(2, 7), 40);
        vote.leader(voter(2, 7), 40);

        assertEquals(OptionalLong.empty(), vote.index());
    }

    @Test
    void aServerThatAcceptedALaterEpochDoesNotConfirmTheLeader() {
        vote.leader(voter(2, 7), 40);
        vote.follower(voter(1, 8));
        assertEquals(OptionalLong.empty(), vote.index());

        vote.leader(voter(3, 8), 55);

        assertEquals(OptionalLong.of(55), vote.index());
    }

    @Test
    void followersAloneKnowNoIndex() {
        vote.follower(voter(1, 7));
        vote.follower(voter(3, 7));

        assertEquals(OptionalLong.empty(), vote.index());
    }

    @Test
    void aServerThatFollowsWithoutVotingDoesNotConfirmTheLeader() {
        vote.leader(voter(2, 7), 40);

        assertFalse(vote.follower(voter(4, 7)));
        assertEquals(OptionalLong.empty(), vote.index());
    }

    @Test
    void aServerOfAnotherEnsembleDoesNotCount() {
        vote.leader(voter(2, 7), 40);

        assertFalse(vote.follower(new Voter(4, Set.of(1, 2, 3, 4, 5), 7)));
        assertEquals(OptionalLong.empty(), vote.index());
    }
}
