package dev.parley.coordination.zookeeper.voters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnsembleViewTest {

    static ServerRecord server(int id) {
        return new ServerRecord(new Peer(id, "host" + id, 2888, 3888), 2181, "n" + id, true, "");
    }

    /** The servers from 1 to {@code voters} vote, and those from 1 to {@code records} are registered. */
    static EnsembleView view(int voters, int records) {
        return new EnsembleView(
                new Membership(
                        7,
                        IntStream.rangeClosed(1, voters)
                                .mapToObj(id -> server(id).peer())
                                .toList()),
                IntStream.rangeClosed(1, records)
                        .mapToObj(EnsembleViewTest::server)
                        .toList(),
                Optional.empty());
    }

    static Set<String> nodes(int count) {
        return Set.copyOf(
                IntStream.rangeClosed(1, count).mapToObj(id -> "n" + id).toList());
    }

    @ParameterizedTest
    @CsvSource({"1,5,0", "2,2,0", "3,5,1", "3,2,0", "3,1,0", "4,4,1", "5,5,2", "5,4,1"})
    void onlyLiveVotersAboveTheMajorityMayFail(int voters, int liveNodes, int tolerated) {
        assertEquals(tolerated, view(voters, 5).count(nodes(liveNodes)).failuresTolerated());
    }

    @Test
    void aVoterWithoutARecordIsMissing() {
        assertEquals(List.of("server-2", "server-3"), view(3, 1).count(nodes(3)).missing());
    }

    @Test
    void recordsAndMembershipsSurviveTheirStoredForms() {
        assertEquals(Optional.of(server(4)), ServerRecord.decode("4", server(4).encode()));
        assertEquals(Optional.empty(), ServerRecord.decode("4", new byte[0]));

        var membership = new Membership(
                0x100000007L, List.of(new Peer(2, "[::1]", 1, 2), server(1).peer()));
        assertEquals(Optional.of(membership), Membership.parse(membership.text()));
        assertEquals(Optional.empty(), Membership.parse("version=0"));
        assertEquals(Optional.empty(), Membership.parse("server.1=a:0:2:participant,version=0"));
    }
}
