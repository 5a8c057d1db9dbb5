package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Cuts connections by dropping packets where they arrive. Only what nodes say to each other is cut. Clients reach every node, so that a node that is alone
 * must show what it answers then.
 */
final class Partition implements Fault {
    private static final int HTTP = 7070;
    private static final int ZOOKEEPER = 2181;
    private static final String DROP = "-j DROP";
    private static final String RESET = "-p tcp -j REJECT --reject-with tcp-reset";
    private static final String COUNT =
            "iptables -L PARLEY -v -x -n 2>/dev/null | awk '/DROP|REJECT/ {n+=$1} END {print n+0}'";

    /** Which nodes receive nothing from which others. */
    enum Shape {
        /** One node is alone. */
        ONE,
        /** Two halves receive nothing from each other. */
        HALVES,
        /** Every node receives packets of a majority, and no two nodes of the same one. */
        RING,
        /** Two halves receive nothing from each other, and one node is connected to both. */
        BRIDGE,
        /** One node receives nothing, but the others receive its packets. */
        ONE_WAY,
        /** One node and the others receive nothing on the ports of ZooKeeper from each other. */
        ZOOKEEPER,
        /** One node and the others receive nothing on the HTTP ports from each other. */
        PEERS,
        /** One node's connections are reset on the side of the others, and silent on its own. */
        RESET,
        /**
         * The server that leads ZooKeeper receives nothing, while the connections of its followers are reset. They elect another leader at once, and the old one
         * still believes to lead. Nodes that are connected to it stay so.
         */
        LEADER_SILENT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A machine that receives nothing from some others; {@code port} is one at which they would answer it. */
    private record Cut(Machine machine, List<Machine> silenced, int port) {}

    private final List<Shape> shapes;
    private final List<Cut> cuts = new ArrayList<>();
    private List<Machine> minority = List.of();
    private boolean hasBegun;

    /** @param shapes of which one is chosen each time */
    Partition(List<Shape> shapes) {
        this.shapes = List.copyOf(shapes);
    }

    @Override
    public Ability needs() {
        return Ability.NETWORK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Machine> machines = new ArrayList<>(cluster.machines());
        Collections.shuffle(machines, random);
        Shape shape = shapes.get(random.nextInt(shapes.size()));
        if (shapes.size() > 1 && !hasBegun) {
            // A short run may have only one partition, which should then be the one that forces an election.
            shape = Shape.ONE;
            besideZooKeepersLeader(cluster).ifPresent(node -> Collections.swap(machines, 0, machines.indexOf(node)));
        }
        hasBegun = true;
        Machine first = machines.getFirst();
        List<Machine> rest = machines.subList(1, machines.size());
        String whom =
                switch (shape) {
                    case ONE -> {
                        separate(places(cluster, List.of(first)), places(cluster, rest), DROP, HTTP);
                        yield first.name();
                    }
                    case HALVES -> halves(cluster, machines);
                    case RING -> ring(machines);
                    case BRIDGE -> halves(cluster, rest) + " over " + first.name();
                    case ONE_WAY -> {
                        silence(first, rest, DROP, HTTP);
                        yield first.name();
                    }
                    case ZOOKEEPER -> {
                        List<Machine> servers = cluster.servers().isEmpty() ? rest : cluster.servers();
                        separate(
                                List.of(first),
                                servers,
                                "-p tcp -m multiport --ports 2181,2888,3888 " + DROP,
                                ZOOKEEPER);
                        yield first.name();
                    }
                    case PEERS -> {
                        separate(List.of(first), rest, "-p tcp -m multiport --ports 7070 " + DROP, HTTP);
                        yield first.name();
                    }
                    case RESET -> {
                        rest.forEach(other -> silence(other, List.of(first), RESET, HTTP));
                        yield first.name();
                    }
                    case LEADER_SILENT -> leaderSilent(cluster);
                };
        minority = switch (shape) {
            case ONE -> places(cluster, List.of(first));
            case HALVES -> places(cluster, machines.subList(0, machines.size() / 2));
            case ZOOKEEPER -> List.of(first);
            default -> List.of();
        };
        return shape + ": " + whom;
    }

    /** Returns the node that is cut off together with ZooKeeper's leader. */
    private static Optional<Machine> besideZooKeepersLeader(Cluster cluster) {
        return cluster.machines().stream()
                .filter(node -> places(cluster, List.of(node)).stream().anyMatch(Machine::leadsZooKeeper))
                .findFirst();
    }

    /** Cuts a chosen machine off from the others, until {@link #end}. */
    void isolate(Machine machine, List<Machine> others) {
        separate(List.of(machine), others, DROP, HTTP);
    }

    private String halves(Cluster cluster, List<Machine> machines) {
        List<Machine> half = machines.subList(0, machines.size() / 2);
        List<Machine> otherHalf = machines.subList(machines.size() / 2, machines.size());
        separate(places(cluster, half), places(cluster, otherHalf), DROP, HTTP);
        return names(half) + " | " + names(otherHalf);
    }

    private String ring(List<Machine> machines) {
        int n = machines.size();
        int majority = n / 2 + 1;
        for (int i = 0; i < n; i++) {
            List<Machine> silenced = new ArrayList<>();
            for (int distance = majority; distance < n; distance++) {
                silenced.add(machines.get((i + distance) % n));
            }
            silence(machines.get(i), silenced, DROP, HTTP);
        }
        return names(machines);
    }

    private String leaderSilent(Cluster cluster) {
        List<Machine> members = cluster.voters();
        Machine leader = members.stream()
                .filter(Machine::leadsZooKeeper)
                .findFirst()
                .orElseThrow(() -> new ClusterException("ZooKeeper has no leader"));
        List<Machine> followers =
                members.stream().filter(machine -> machine != leader).toList();
        silence(leader, followers, RESET, ZOOKEEPER);
        return leader.name();
    }

    /** The nodes, each with the ZooKeeper server of its number, if servers are machines of their own. */
    private static List<Machine> places(Cluster cluster, List<Machine> nodes) {
        List<Machine> places = new ArrayList<>(nodes);
        List<Machine> servers = cluster.servers();
        nodes.stream()
                .map(cluster.machines()::indexOf)
                .filter(index -> index < servers.size())
                .forEach(index -> places.add(servers.get(index)));
        return places;
    }

    private void separate(List<Machine> some, List<Machine> others, String rule, int port) {
        some.forEach(machine -> silence(machine, others, rule, port));
        others.forEach(machine -> silence(machine, some, rule, port));
    }

    /** Packets of the others no longer reach the machine. */
    private void silence(Machine machine, List<Machine> others, String rule, int port) {
        if (machine.state() == Machine.State.DOWN) {
            return;
        }
        StringBuilder script = new StringBuilder(
                "iptables -N PARLEY 2>/dev/null; iptables -C INPUT -j PARLEY 2>/dev/null || iptables -I INPUT -j"
                        + " PARLEY\n");
        others.forEach(other -> script.append("iptables -w -A PARLEY -s ")
                .append(other.address())
                .append(' ')
                .append(rule)
                .append(" || exit 1\n"));
        cuts.add(new Cut(machine, others, port));
        machine.shell(script.toString());
    }

    /** Every machine that is cut off tries to connect to the others, so that there are answers to be dropped. */
    @Override
    public String evidence(Cluster cluster) {
        List<Cut> running = cuts.stream()
                .filter(cut -> cut.machine().state() == Machine.State.RUNNING)
                .toList();
        running.forEach(cut -> cut.silenced().forEach(other -> cut.machine()
                .shell("timeout 0.3 bash -c '</dev/tcp/" + other.address() + "/" + cut.port()
                        + "' 2>/dev/null; true")));
        long dropped = running.stream()
                .map(Cut::machine)
                .distinct()
                .mapToLong(machine -> Long.parseLong(machine.shell(COUNT).strip()))
                .sum();
        return dropped == 0 ? "" : dropped + " packets dropped";
    }

    @Override
    public List<Machine> victims() {
        return minority;
    }

    @Override
    public List<Machine> cutOff(Cluster cluster) {
        return cluster.machines().stream().filter(minority::contains).toList();
    }

    @Override
    public void end(Cluster cluster) {
        cuts.stream()
                .map(Cut::machine)
                .distinct()
                .filter(machine -> machine.state() != Machine.State.DOWN)
                .forEach(machine -> machine.shell("iptables -w -F PARLEY 2>/dev/null || true"));
        cuts.clear();
    }

    static String names(List<Machine> machines) {
        return machines.stream().map(Machine::name).collect(Collectors.joining(" "));
    }
}
