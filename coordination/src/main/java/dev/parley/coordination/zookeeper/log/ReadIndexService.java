package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.zookeeper.server.CommittedTree;
import dev.parley.coordination.zookeeper.server.CommittedTree.Look;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.coordination.zookeeper.server.Voter;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Finds read indexes by asking the nodes whose ZooKeeper servers form the ensemble, and answers the others. So a linearizable
 * read costs a message to one other node instead of a write to ZooKeeper. See {@link ReadIndexVote} for why that is enough.
 *
 * <p>Any thread.
 */
public final class ReadIndexService implements PeerService {
    /** Its number on the links. */
    public static final int SERVICE = 201;

    private final Mesh mesh;

    private volatile Optional<Followed> followed = Optional.empty();

    // Guarded by this.
    /** Of the newest request. Begins anywhere, so that no answer to an earlier process of this node is taken for one to this. */
    private long number;

    private Optional<Round> open = Optional.empty();
    /** Nodes whose answers were enough last time; empty asks all. */
    private Set<String> enough = Set.of();

    /** The log of this node, and the server in this process, if it serves. */
    private record Followed(LogPaths paths, Supplier<Optional<ServingMember>> server) {}

    private record Round(ReadIndexVote vote, Set<String> answered, LongConsumer whenKnown) {}

    public ReadIndexService(Mesh mesh) {
        this.mesh = mesh;
        this.number = mesh.self().incarnation().getMostSignificantBits();
    }

    /** From now on this node answers, and may request. */
    void follow(LogPaths paths, Supplier<Optional<ServingMember>> server) {
        followed = Optional.of(new Followed(paths, server));
    }

    void unfollow() {
        followed = Optional.empty();
    }

    /**
     * Requests a read index. A request that is still open is given up.
     *
     * @param whenKnown called at most once, on any thread, which it must not block
     * @return false when there will be no answer: this node's server does not serve, or is not in this process, or too few others can
     *     be reached
     */
    boolean request(LongConsumer whenKnown) {
        Optional<Followed> log = followed;
        Optional<ServingMember> server = log.flatMap(here -> here.server().get());
        if (server.isEmpty()) {
            return false;
        }
        Voter self = server.get().voter();
        long mine;
        Set<String> asked;
        synchronized (this) {
            if (open.isPresent()) {
                enough = Set.of(); // somebody of them is silent
            }
            open = Optional.of(new Round(new ReadIndexVote(self.ensemble()), new LinkedHashSet<>(), whenKnown));
            mine = ++number;
            asked = enough.isEmpty() ? mesh.peers() : enough;
        }
        answer(log.get(), server.get(), mine, answer -> count(mesh.self().node(), answer));
        return self.votes() && self.ensemble().size() == 1 || ask(asked, log.get(), mine, self);
    }

    /** @return false when too few nodes can be reached to make a majority */
    private boolean ask(Set<String> nodes, Followed log, long mine, Voter self) {
        Bytes request = new ReadIndexMessage.Request(mine, log.paths().log()).encode();
        long sent = nodes.stream()
                .filter(node -> mesh.sendUrgent(node, SERVICE, request))
                .count();
        return 2 * (sent + (self.votes() ? 1 : 0)) > self.ensemble().size();
    }

    private interface Recipient {
        void accept(ReadIndexMessage.Answer answer);
    }

    private static void answer(Followed log, ServingMember server, long number, Recipient recipient) {
        if (server.isLeader()) {
            server.whenComplete(leader -> end(server.tree(), log.paths())
                    .ifPresent(end ->
                            recipient.accept(new ReadIndexMessage.Answer(number, leader, OptionalLong.of(end)))));
        } else {
            recipient.accept(new ReadIndexMessage.Answer(number, server.voter(), OptionalLong.empty()));
        }
    }

    /** Index of the last entry; empty when the server ended, has no such log, or begins a segment at this very moment. */
    private static OptionalLong end(CommittedTree tree, LogPaths paths) {
        Optional<RootRecord> root = tree.look(paths.root()) instanceof Look.Found found
                ? RootRecord.decode(found.data())
                : Optional.empty();
        return root.isPresent() && tree.look(paths.segment(root.get().segment())) instanceof Look.Found segment
                ? OptionalLong.of(root.get().base() + SegmentRecord.creates(segment.stat()) - 1)
                : OptionalLong.empty();
    }

    private void count(String node, ReadIndexMessage.Answer answer) {
        Round round;
        OptionalLong index;
        synchronized (this) {
            if (open.isEmpty() || answer.number() != number) {
                return;
            }
            round = open.get();
            boolean counts = answer.end().isPresent()
                    ? round.vote().leader(answer.voter(), answer.end().getAsLong())
                    : round.vote().follower(answer.voter());
            if (counts && !node.equals(mesh.self().node())) {
                round.answered().add(node);
            }
            index = round.vote().index();
            if (index.isEmpty()) {
                return;
            }
            open = Optional.empty();
            enough = Set.copyOf(round.answered());
        }
        round.whenKnown().accept(index.getAsLong());
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        switch (ReadIndexMessage.decode(message)) {
            case ReadIndexMessage.Answer answer -> count(from.node(), answer);
            case ReadIndexMessage.Request(long asked, var ofLog) ->
                followed.filter(log -> log.paths().log().equals(ofLog)).ifPresent(log -> log.server()
                        .get()
                        .ifPresent(server -> answer(
                                log, server, asked, answer -> mesh.sendUrgent(from.node(), SERVICE, answer.encode()))));
        }
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {}
}
