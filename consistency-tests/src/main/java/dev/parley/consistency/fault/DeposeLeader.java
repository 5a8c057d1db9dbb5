package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Linked;
import dev.parley.consistency.cluster.Polling;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The followers of ZooKeeper's leader find their connections to it reset and elect another one. The old leader receives nothing and believes that it leads for up to
 * {@link Linked#DEPOSED_AFTER}.
 */
public final class DeposeLeader implements Fault {
    private final Linked cluster;
    private final int leader;
    private String proof = "";

    /** @param leader the number of the server that must lead when the fault begins, from 0 */
    public DeposeLeader(Linked cluster, int leader) {
        this.cluster = cluster;
        this.leader = leader;
    }

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster same, Random random) {
        proof = "";
        if (!leads(leader)) {
            throw new ClusterException("another ZooKeeper server is already the leader");
        }
        cluster.linksTo(leader).forEach(link -> link.cut(Link.Side.RESET, Link.Side.SILENT));
        cluster.linksFrom(leader).forEach(link -> link.cut(Link.Side.SILENT, Link.Side.RESET));
        boolean elected = Polling.await(
                () -> IntStream.range(0, cluster.servers().size())
                        .anyMatch(server -> server != leader && leads(server)),
                Linked.DEPOSED_AFTER);
        if (elected && leads(leader)) {
            proof = "two servers act as leader at the same time";
        }
        return cluster.servers().get(leader).name();
    }

    private boolean leads(int server) {
        return cluster.mode(server).equals("leader");
    }

    @Override
    public String evidence(Cluster same) {
        return proof;
    }

    @Override
    public void end(Cluster same) {
        cluster.linksTo(leader).forEach(Link::mend);
        cluster.linksFrom(leader).forEach(Link::mend);
    }
}
