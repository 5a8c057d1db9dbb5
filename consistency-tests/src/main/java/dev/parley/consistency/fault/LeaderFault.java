package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Kills or pauses the machine that leads, until another one leads in its place. */
final class LeaderFault implements Fault {
    private static final Duration ELECTED_WITHIN = Duration.ofSeconds(20);

    /** Which leader is hit. */
    enum Leader {
        /** The server that leads ZooKeeper: a machine of its own, or the node that embeds it. */
        OF_ZOOKEEPER,
        /** The node that leads the nodes. */
        OF_NODES;

        Optional<Machine> find(Cluster cluster) {
            List<Machine> candidates = this == Leader.OF_ZOOKEEPER ? cluster.voters() : cluster.machines();
            return Polling.find(
                    () -> candidates.stream()
                            .filter(machine -> machine.state() == Machine.State.RUNNING && is(machine))
                            .findFirst(),
                    ELECTED_WITHIN);
        }

        boolean is(Machine machine) {
            return switch (this) {
                case OF_ZOOKEEPER -> machine.leadsZooKeeper();
                case OF_NODES ->
                    MachineProbe.ask(machine, "GET", "/v1/status")
                            .member("role")
                            .asText()
                            .equals("leader");
            };
        }
    }

    private final Leader leader;
    private final Signal signal;
    private Optional<Machine> hit = Optional.empty();

    LeaderFault(Leader leader, Signal signal) {
        this.leader = leader;
        this.signal = signal;
    }

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        hit = leader.find(cluster);
        Machine machine = hit.orElseThrow(
                () -> new ClusterException("no leader was elected within " + ELECTED_WITHIN.toSeconds() + " s"));
        signal.sendTo(machine);
        return machine.name();
    }

    /** Waits until another machine leads, because what happens then is what the fault is for. */
    @Override
    public String evidence(Cluster cluster) {
        return hit.filter(machine -> machine.state() != Machine.State.RUNNING)
                .flatMap(machine -> leader.find(cluster)
                        .map(next -> next.name() + " replaced " + machine.name() + " as the leader of "
                                + (leader == Leader.OF_ZOOKEEPER ? "ZooKeeper" : "the cluster")))
                .orElse("");
    }

    @Override
    public List<Machine> victims() {
        return hit.stream().toList();
    }

    @Override
    public void end(Cluster cluster) {
        hit.ifPresent(Signal::undo);
        hit = Optional.empty();
    }
}
