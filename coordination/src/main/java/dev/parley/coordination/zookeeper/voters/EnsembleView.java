package dev.parley.coordination.zookeeper.voters;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node has read about the embedded ensemble.
 *
 * @param change the change of the voters that is in progress
 */
public record EnsembleView(Membership membership, List<ServerRecord> servers, Optional<VoterChange> change) {

    private static final int SERVER_ID_MAX = 255;

    /** Whether the only voter is a standalone server, which no other server can follow. */
    public boolean isStandalone() {
        return membership.voters().size() == 1 && !membership.hasChanged();
    }

    public Optional<ServerRecord> serverOf(String node) {
        return servers.stream().filter(server -> server.node().equals(node)).findFirst();
    }

    /** Ids are never reused, because a machine that was given up may come back. Returns empty if all are taken. */
    public Optional<Integer> nextServerId() {
        int highest = Stream.concat(servers.stream().map(ServerRecord::id), membership.ids().stream())
                .reduce(0, Math::max);
        return highest < SERVER_ID_MAX ? Optional.of(highest + 1) : Optional.empty();
    }

    /** Where clients reach the voters. Empty until the voters have changed, because the configured addresses apply until then. */
    public Optional<String> changedConnectString() {
        String addresses = membership.voters().stream()
                .flatMap(voter -> server(voter.id()).flatMap(ServerRecord::clientAddress).stream())
                .collect(Collectors.joining(","));
        return membership.hasChanged() && !addresses.isEmpty() ? Optional.of(addresses) : Optional.empty();
    }

    public Optional<ServerRecord> server(int id) {
        return servers.stream().filter(server -> server.id() == id).findFirst();
    }

    /**
     * Counts the voters.
     *
     * @param liveNodes the nodes that have a session and answer probes
     */
    public VoterCount count(Set<String> liveNodes) {
        List<VoterCount.Seat> seats = new ArrayList<>();
        for (Peer voter : membership.voters()) {
            Optional<ServerRecord> server = server(voter.id());
            String node = server.map(ServerRecord::node).orElse(ServerRecord.nameOf(voter.id()));
            boolean live = server.filter(ServerRecord::serving).isPresent() && liveNodes.contains(node);
            seats.add(new VoterCount.Seat(voter.id(), node, live));
        }
        return new VoterCount(seats);
    }
}
