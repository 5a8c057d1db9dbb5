package dev.parley.consistency.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A cluster with further nodes that do not vote. Clients use these nodes, and faults hit them, like all others. */
public final class WithNonVoters implements Cluster {
    private final Cluster founders;
    private final List<Machine> machines;

    /** Adds nodes to a cluster, which this object then owns. The cluster is closed if a node cannot be added. */
    public WithNonVoters(Cluster founders, int count) {
        this.founders = founders;
        List<Machine> all = new ArrayList<>(founders.machines());
        try {
            for (int i = 0; i < count; i++) {
                all.add(founders.grow());
            }
        } catch (RuntimeException notStarted) {
            founders.close();
            throw notStarted;
        }
        machines = List.copyOf(all);
    }

    @Override
    public List<Machine> machines() {
        return machines;
    }

    @Override
    public List<Machine> servers() {
        return founders.servers();
    }

    @Override
    public List<Machine> voters() {
        return founders.voters();
    }

    /** The faults that change the voters, and the disasters, assume that every node votes at first. */
    @Override
    public Set<Ability> abilities() {
        return founders.abilities().stream()
                .filter(ability -> ability != Ability.VOTERS)
                .collect(Collectors.toSet());
    }

    @Override
    public String suiteAddress() {
        return founders.suiteAddress();
    }

    @Override
    public Machine grow() {
        return founders.grow();
    }

    @Override
    public void shrink(Machine guest) {
        founders.shrink(guest);
    }

    @Override
    public Map<String, String> logsOfFormerGuests() {
        return founders.logsOfFormerGuests();
    }

    @Override
    public SlowNetwork slow(Duration delay, long bytesPerSecond) {
        return founders.slow(delay, bytesPerSecond);
    }

    @Override
    public SlowNetwork slowZooKeeper(Duration delay) {
        return founders.slowZooKeeper(delay);
    }

    @Override
    public String describe() {
        return founders.describe() + ", plus "
                + (machines.size() - founders.machines().size()) + " without a vote";
    }

    @Override
    public void close() {
        founders.close();
    }
}
