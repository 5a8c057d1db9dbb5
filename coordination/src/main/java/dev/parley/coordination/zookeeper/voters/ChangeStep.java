package dev.parley.coordination.zookeeper.voters;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a change of the voters needs next. The decision depends only on its arguments, so the node that was asked for the change and the
 * node that carries it out reach the same one, and a new leader continues where the former one stopped.
 */
public sealed interface ChangeStep {

    /** Every voter adds to the latency of writes, and seven survive three failures. */
    int VOTERS_MAX = 7;

    /** The ensemble already is as the change wants it. */
    record Done() implements ChangeStep {}

    /** @param reason a sentence without its full stop */
    record Refuse(String reason) implements ChangeStep {}

    /** @param reason a sentence without its full stop */
    record Wait(String reason) implements ChangeStep {}

    /** ZooKeeper can be told to make these servers the voters. */
    record Reconfigure(List<Peer> voters) implements ChangeStep {}

    /** @param liveNodes the nodes that are up */
    static ChangeStep next(VoterChange change, EnsembleView view, Set<String> liveNodes) {
        VoterCount before = view.count(liveNodes);
        Optional<VoterCount.Seat> leaving = change.demoted().flatMap(before::seatOf);
        Optional<String> joining =
                change.promoted().filter(node -> before.seatOf(node).isEmpty());
        if (leaving.isEmpty() && joining.isEmpty()) {
            return new Done();
        }
        if (change.promoted().isPresent() && joining.isEmpty()) {
            return new Refuse(change.promoted().get() + " is already a voter");
        }
        if (change.demoted().isPresent() && leaving.isEmpty()) {
            return new Refuse(change.demoted().get() + " is not a voter");
        }
        if (joining.isPresent() && !liveNodes.contains(joining.get())) {
            return new Refuse(joining.get() + " is down");
        }

        List<VoterCount.Seat> seats = new ArrayList<>(before.seats());
        leaving.ifPresent(seats::remove);
        joining.ifPresent(node -> seats.add(new VoterCount.Seat(0, node, true)));
        Optional<String> objection = objectionTo(new VoterCount(seats));
        if (objection.isPresent()) {
            return new Refuse(objection.get());
        }

        List<Peer> staying = view.membership().voters().stream()
                .filter(voter ->
                        leaving.filter(seat -> seat.serverId() == voter.id()).isEmpty())
                .toList();
        return joining.map(node -> add(node, staying, view)).orElseGet(() -> new Reconfigure(staying));
    }

    private static Optional<String> objectionTo(VoterCount after) {
        if (after.total() == 0) {
            return Optional.of("the last voter cannot be demoted");
        }
        if (after.total() > VOTERS_MAX) {
            return Optional.of("a cluster can have at most " + VOTERS_MAX + " voters");
        }
        if (!after.hasMajority()) {
            return Optional.of("only " + after.live() + " of " + after.total()
                    + " voters would be up, which is not a majority; down: " + String.join(", ", after.missing()));
        }
        return Optional.empty();
    }

    private static ChangeStep add(String node, List<Peer> staying, EnsembleView view) {
        if (view.isStandalone()) {
            return waitFor(
                    view.server(view.membership().voters().getFirst().id()),
                    "the only voter does not accept connections from other servers yet");
        }
        Optional<ServerRecord> server = view.serverOf(node);
        if (server.isEmpty() && view.nextServerId().isEmpty()) {
            return new Refuse("the cluster has run out of ZooKeeper server ids");
        }
        if (server.isEmpty() || !server.get().serving()) {
            return waitFor(server, node + " has not caught up with the voters yet");
        }
        Peer added = server.get().peer();
        for (Peer voter : staying) {
            if (voter.host().equals(added.host()) && voter.electionPort() == added.electionPort()) {
                return new Refuse(node + " has the same address as " + ServerRecord.nameOf(voter.id())
                        + ", so it can only replace that voter");
            }
        }
        List<Peer> voters = new ArrayList<>(staying);
        voters.add(added);
        return new Reconfigure(List.copyOf(voters));
    }

    private static Wait waitFor(Optional<ServerRecord> server, String usualReason) {
        return new Wait(server.filter(found -> !found.problem().isEmpty())
                .map(found -> found.node() + " cannot start its ZooKeeper server: " + found.problem())
                .orElse(usualReason));
    }
}
