package dev.parley.coordination.zookeeper.voters;

import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.nodes;
import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class VoterPolicyTest {

    private static final Set<String> WITHOUT_N3 = Set.of("n1", "n2", "n4");

    private final VoterPolicy policy = new VoterPolicy(3, Duration.ofMinutes(10));

    @Test
    void votersGrowToTheWantedNumberWithoutRestingAtAnEvenOne() {
        assertEquals(Optional.empty(), next(1, nodes(2), 0));
        assertEquals(Optional.of(VoterChange.promote("n2")), next(1, nodes(3), 0));
        assertEquals(Optional.of(VoterChange.promote("n3")), next(2, nodes(3), 0));
        assertEquals(Optional.empty(), next(3, nodes(6), 0));
        assertEquals(Optional.empty(), next(5, nodes(6), 0));
    }

    @Test
    void aVoterIsReplacedAfterBeingDownWithoutInterruption() {
        assertEquals(Optional.empty(), next(3, WITHOUT_N3, 0));
        assertEquals(Optional.empty(), next(3, nodes(4), 5));
        assertEquals(Optional.empty(), next(3, WITHOUT_N3, 6));
        assertEquals(Optional.empty(), next(3, WITHOUT_N3, 15));
        assertEquals(Optional.empty(), next(3, nodes(2), 16));
        assertEquals(Optional.of(VoterChange.replace("n3", "n4")), next(3, WITHOUT_N3, 16));

        policy.reset();
        assertEquals(Optional.empty(), next(3, WITHOUT_N3, 17));
    }

    @Test
    void aFormerVoterIsGivenUpButNotReplacedAgain() {
        VoterCount voters = view(3, 3).count(nodes(4));
        long later = Duration.ofMinutes(10).toNanos();
        assertEquals(Optional.empty(), policy.next(voters, nodes(4), List.of("old"), 0));
        assertFalse(policy.isOverdue("old", later - 1));
        assertEquals(Optional.empty(), policy.next(voters, nodes(4), List.of("old"), later));
        assertTrue(policy.isOverdue("old", later));

        policy.next(voters, nodes(4), List.of(), later);
        assertFalse(policy.isOverdue("old", later));
    }

    @Test
    void candidatesThatFailTakeTurns() {
        policy.promotionFailed("n3");
        assertEquals(Optional.of(VoterChange.promote("n4")), next(2, nodes(4), 0));
        policy.promotionFailed("n4");
        assertEquals(Optional.of(VoterChange.promote("n3")), next(2, nodes(4), 0));
    }

    private Optional<VoterChange> next(int voters, Set<String> live, int minute) {
        return policy.next(
                view(voters, voters).count(live),
                live,
                List.of(),
                Duration.ofMinutes(minute).toNanos());
    }
}
