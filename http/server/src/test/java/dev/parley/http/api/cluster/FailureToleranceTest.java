package dev.parley.http.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.voters.VoterCount;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailureToleranceTest {
    /** Each letter is a node. */
    @ParameterizedTest
    @CsvSource({
        "a, a, a, 0",
        "abc, abc, abc, 1",
        "abc, abcde, abcde, 1",
        "abc, abcde, abde, 0",
        "abc, abcd, abc, 0",
        "abc, abcde, abcd, 1",
        "abc, abcdefg, abc, 0",
        "abcde, abcde, abcde, 2",
        "abcde, abcdef, abcde, 1"
    })
    void theMajorityWithTheLeastMarginDecides(String voters, String members, String live, int tolerated) {
        var count = new VoterCount(Stream.of(voters.split(""))
                .map(node -> new VoterCount.Seat(node.charAt(0), node, live.contains(node)))
                .toList());
        assertEquals(tolerated, FailureTolerance.of(count, List.of(members.split("")), Set.of(live.split(""))));
    }
}
