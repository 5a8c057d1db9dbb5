package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.Voters;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Answers the API's questions about voters from the agent's view of the ensemble and from this node's view of who is alive. */
public final class VoterService implements Voters {

    /** Nodes that read this format level register their servers. */
    private static final int FORMAT_LEVEL_MIN = 7;

    private final Replica replica;
    private final NodeFacts facts;
    private final boolean overridesPeers;
    private volatile Optional<EnsembleAgent> agent = Optional.empty();

    public VoterService(Replica replica, NodeFacts facts, boolean overridesPeers) {
        this.replica = replica;
        this.facts = facts;
        this.overridesPeers = overridesPeers;
    }

    /** Called once, when the node has reached its ensemble. */
    public void attach(EnsembleAgent started) {
        agent = Optional.of(started);
    }

    @Override
    public Optional<VoterCount> count() {
        Set<String> live = liveNodes();
        return agent.flatMap(EnsembleAgent::view).map(view -> view.count(live, liveOlderNodes(view, live)));
    }

    @Override
    public boolean overridesPeers() {
        return overridesPeers;
    }

    private Set<String> liveNodes() {
        Set<String> live = new HashSet<>(facts.alive());
        live.removeAll(facts.suspected());
        return live;
    }

    private long liveOlderNodes(EnsembleView view, Set<String> live) {
        Set<String> unregistered = new HashSet<>(live);
        view.servers().stream().map(ServerRecord::node).forEach(unregistered::remove);
        return replica.view()
                .map(newest -> {
                    try (newest) {
                        return Members.all(newest).stream()
                                .filter(member -> member.formatLevel() < FORMAT_LEVEL_MIN)
                                .filter(member -> unregistered.contains(member.node()))
                                .count();
                    }
                })
                .orElse(0L);
    }
}
