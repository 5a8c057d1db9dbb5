package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.scenario.SlowDisksRound.Roles;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlowDisksRoundTest {

    private static Set<String> violations(List<String> zooKeeperEpochs, String leaderEpoch, List<Integer> instances) {
        Roles before = new Roles(List.of("1", "1"), "7", List.of(2, 1));
        return new Roles(zooKeeperEpochs, leaderEpoch, instances)
                .changesSince(before)
                .keySet();
    }

    @Test
    void eachChangeOfARoleIsAViolation() {
        assertEquals(Set.of(), violations(List.of("1", "1"), "7", List.of(2, 1)));
        assertEquals(Set.of("needless-election"), violations(List.of("1", "2"), "7", List.of(2, 1)));
        assertEquals(Set.of("needless-leader"), violations(List.of("1", "1"), "90", List.of(2, 1)));
        assertEquals(Set.of("needless-move"), violations(List.of("1", "1"), "7", List.of(2, 2)));
    }
}
