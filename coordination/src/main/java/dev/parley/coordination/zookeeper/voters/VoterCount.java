package dev.parley.coordination.zookeeper.voters;

import java.util.List;
import java.util.Optional;

/** The voters of the ensemble, and which of them are up. */
public record VoterCount(List<Seat> seats) {

    public record Seat(int serverId, String node, boolean live) {}

    public VoterCount {
        seats = List.copyOf(seats);
    }

    public int total() {
        return seats.size();
    }

    public int live() {
        return total() - missing().size();
    }

    /** The nodes of the voters that are down. */
    public List<String> missing() {
        return seats.stream().filter(seat -> !seat.live()).map(Seat::node).toList();
    }

    /** How many more voters may fail before ZooKeeper loses its majority. */
    public int failuresTolerated() {
        return Math.max(0, live() - majority());
    }

    boolean hasMajority() {
        return live() >= majority();
    }

    public Optional<Seat> seatOf(String node) {
        return seats.stream().filter(seat -> seat.node().equals(node)).findFirst();
    }

    private int majority() {
        return total() / 2 + 1;
    }
}
