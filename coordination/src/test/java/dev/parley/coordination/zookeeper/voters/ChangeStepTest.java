package dev.parley.coordination.zookeeper.voters;

import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.nodes;
import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.server;
import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.view;
import static dev.parley.coordination.zookeeper.voters.VoterChange.demote;
import static dev.parley.coordination.zookeeper.voters.VoterChange.promote;
import static dev.parley.coordination.zookeeper.voters.VoterChange.replace;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.voters.ChangeStep.Done;
import dev.parley.coordination.zookeeper.voters.ChangeStep.Reconfigure;
import dev.parley.coordination.zookeeper.voters.ChangeStep.Refuse;
import dev.parley.coordination.zookeeper.voters.ChangeStep.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ChangeStepTest {

    @Test
    void oneSeatChangesInOneStep() {
        assertEquals(voters(1, 2, 3, 4), ChangeStep.next(promote("n4"), view(3, 4), nodes(4)));
        assertEquals(voters(1, 2), ChangeStep.next(demote("n3"), view(3, 3), nodes(2)));
        assertEquals(voters(1, 2, 4), ChangeStep.next(replace("n3", "n4"), view(3, 4), Set.of("n1", "n2", "n4")));
        assertEquals(voters(1, 2), ChangeStep.next(demote("server-3"), view(3, 2), nodes(2)));
    }

    @Test
    void aChangeThatHasHappenedIsDone() {
        assertEquals(new Done(), ChangeStep.next(promote("n3"), view(3, 4), nodes(4)));
        assertEquals(new Done(), ChangeStep.next(demote("n4"), view(3, 4), nodes(4)));
        assertEquals(new Done(), ChangeStep.next(replace("n4", "n3"), view(3, 4), nodes(4)));
    }

    @Test
    void aChangeThatLeavesNoLiveMajorityNamesTheMissingNodes() {
        assertEquals(
                new Refuse("only 2 of 4 voters would be up, which is not a majority; down: n4, n5"),
                ChangeStep.next(demote("n1"), view(5, 5), nodes(3)));
        assertEquals(new Refuse("n4 is down"), ChangeStep.next(promote("n4"), view(3, 4), nodes(3)));
    }

    @Test
    void changesThatMakeNoSenseAreRefused() {
        assertEquals(
                new Refuse("the last voter cannot be demoted"), ChangeStep.next(demote("n1"), view(1, 2), nodes(2)));
        assertEquals(
                new Refuse("a cluster can have at most 7 voters"),
                ChangeStep.next(promote("n8"), view(7, 8), nodes(8)));
        assertEquals(new Refuse("n5 is not a voter"), ChangeStep.next(replace("n5", "n4"), view(3, 5), nodes(5)));
        assertEquals(
                new Refuse("the cluster has run out of ZooKeeper server ids"),
                ChangeStep.next(promote("n4"), threeAnd(server(255)), nodes(4)));
    }

    @Test
    void aNodeVotesOnlyAfterItHasCaughtUp() {
        var behind = new Wait("n4 has not caught up with the voters yet");
        assertEquals(behind, ChangeStep.next(promote("n4"), view(3, 3), nodes(4)));
        assertEquals(behind, ChangeStep.next(promote("n4"), threeAnd(server(4).with(false, "")), nodes(4)));
        assertEquals(
                new Wait("n4 cannot start its ZooKeeper server: port 2888 is taken"),
                ChangeStep.next(promote("n4"), threeAnd(server(4).with(false, "port 2888 is taken")), nodes(4)));
    }

    @Test
    void aStandaloneServerMustBecomeAnEnsembleFirst() {
        var standalone = new EnsembleView(
                new Membership(Membership.FOUNDING, List.of(server(1).peer())),
                List.of(server(1), server(2)),
                Optional.empty());

        assertEquals(
                new Wait("the only voter does not accept connections from other servers yet"),
                ChangeStep.next(promote("n2"), standalone, nodes(2)));
    }

    private static EnsembleView threeAnd(ServerRecord extra) {
        List<ServerRecord> servers = new ArrayList<>(view(3, 3).servers());
        servers.add(extra);
        return new EnsembleView(view(3, 3).membership(), servers, Optional.empty());
    }

    private static Reconfigure voters(int... ids) {
        return new Reconfigure(
                IntStream.of(ids).mapToObj(id -> server(id).peer()).toList());
    }
}
