package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.cluster.Voters;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Counts and changes the voters for the API, based on the agent's view of the ensemble and on this node's view of who is alive. */
public final class VoterService implements Voters {

    private final Replica replica;
    private final Supplier<Set<String>> alive;
    private final Supplier<Set<String>> suspected;
    private final boolean overridesPeers;
    private final LongSupplier nanos;
    private volatile Optional<EnsembleAgent> agent = Optional.empty();

    public VoterService(
            Replica replica,
            Supplier<Set<String>> alive,
            Supplier<Set<String>> suspected,
            boolean overridesPeers,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.replica = replica;
        this.alive = alive;
        this.suspected = suspected;
        this.overridesPeers = overridesPeers;
    }

    /** Called once, when the node has reached its ensemble. */
    public AutoCloseable start(String node, OwnServer server, EnsembleConnection connection) {
        var started = new EnsembleAgent(node, server, connection, this::liveNodes);
        started.start();
        agent = Optional.of(started);
        return started;
    }

    public Optional<EnsembleView> view() {
        return agent.flatMap(EnsembleAgent::view);
    }

    @Override
    public boolean haveChanged() {
        return view().filter(view -> view.membership().hasChanged()).isPresent();
    }

    @Override
    public ChangeResult change(VoterChange change, Duration timeout) {
        long begun = nanos.getAsLong();
        return agent.map(started -> started.request(change, () -> nanos.getAsLong() - begun >= timeout.toNanos()))
                .orElseGet(ChangeResult.Unavailable::new);
    }

    @Override
    public Optional<VoterCount> count() {
        Set<String> live = liveNodes();
        return view().map(view -> view.count(live));
    }

    @Override
    public boolean overridesPeers() {
        return overridesPeers;
    }

    Set<String> liveNodes() {
        Set<String> live = new HashSet<>(alive.get());
        live.removeAll(suspected.get());
        return live;
    }

    /** The members without a session whose ZooKeeper server has no vote. */
    List<String> absentFormerVoters() {
        List<String> absent = view().stream()
                .flatMap(view -> view.servers().stream()
                        .filter(server -> !view.membership().ids().contains(server.id())))
                .map(ServerRecord::node)
                .filter(node -> !alive.get().contains(node))
                .toList();
        return replica.view()
                .map(newest -> {
                    try (newest) {
                        return absent.stream()
                                .filter(node -> Members.find(newest, node).isPresent())
                                .toList();
                    }
                })
                .orElse(List.of());
    }
}
