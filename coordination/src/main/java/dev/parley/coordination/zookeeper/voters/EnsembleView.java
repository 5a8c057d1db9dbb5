package dev.parley.coordination.zookeeper.voters;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a node has read about the embedded ensemble. */
public record EnsembleView(Membership membership, List<ServerRecord> servers) {

    public Optional<ServerRecord> server(int id) {
        return servers.stream().filter(server -> server.id() == id).findFirst();
    }

    /**
     * Counts the voters.
     *
     * @param liveNodes the nodes that have a session and answer probes
     * @param liveOlderNodes how many of them run a release that writes no {@link ServerRecord}. During a rolling upgrade, each of them
     *     is taken to run one of the voters without a record.
     */
    public VoterCount count(Set<String> liveNodes, long liveOlderNodes) {
        List<VoterCount.Seat> seats = new ArrayList<>();
        long unassigned = liveOlderNodes;
        for (Peer voter : membership.voters()) {
            Optional<ServerRecord> server = server(voter.id());
            String node = server.map(ServerRecord::node).orElse(ServerRecord.nameOf(voter.id()));
            boolean live = server.isPresent() ? server.get().serving() && liveNodes.contains(node) : unassigned-- > 0;
            seats.add(new VoterCount.Seat(voter.id(), node, live));
        }
        return new VoterCount(seats);
    }
}
