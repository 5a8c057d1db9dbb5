package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the voters while nodes are killed and cut off.
 *
 * <p>A spare node joins, and a promotion, a demotion and a replacement follow in an order that ends with the original voters. Each change
 * races with the failure of a node that matters to it. The request is repeated through the other nodes while that node is away, and again
 * after it has returned, until it is confirmed. Every node must then report the expected voters.
 */
final class VoterChanges implements Fault {
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(2);

    /** Long enough for the session of the failed node to expire, and for the others to elect a leader. */
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(7);

    private static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(90);

    /** Longer than a node works on a request, so that no abandoned request overtakes the next change. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(15);

    private enum Outage {
        KILL,
        CUT_OFF
    }

    private final Grow growth = new Grow();
    private final Partition partition = new Partition(List.of(Partition.Shape.ONE));
    private final List<String> completed = new ArrayList<>();

    /** The nodes of the cluster and the spare; empty between two occurrences of the fault. */
    private List<Machine> nodes = List.of();

    @Override
    public Ability needs() {
        return Ability.VOTERS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        completed.clear();
        Machine spare = growth.join(cluster);
        nodes = Stream.concat(cluster.machines().stream(), Stream.of(spare)).toList();
        Set<String> voters = names(cluster.machines());
        List<Outage> outages =
                new ArrayList<>(List.of(Outage.KILL, Outage.CUT_OFF, any(List.of(Outage.values()), random)));
        Collections.shuffle(outages, random);
        Machine founder = random.nextBoolean() ? zooKeeperLeader(cluster.machines()) : any(cluster.machines(), random);
        for (SeatChange change : SeatChange.roundTrip(founder, spare, random)) {
            String outcome = changeDuring(outages.removeFirst(), change, cluster, random);
            change.applyTo(voters);
            for (Machine node : nodes) {
                Polling.require(
                        () -> votersSeenBy(node).equals(voters),
                        CONFIRMED_WITHIN,
                        "after " + change + ", " + node.name() + " did not report the voters " + voters);
            }
            completed.add(outcome);
        }
        return founder.name() + " and " + spare.name();
    }

    /** Returns a description of the change and the outage, once the change is confirmed and the outage is over. */
    private String changeDuring(Outage outage, SeatChange change, Cluster cluster, Random random) {
        Machine asked = any(nodes, random);
        Machine victim = random.nextBoolean()
                ? zooKeeperLeader(nodes)
                : any(List.of(asked, any(change.nodes(), random)), random);
        List<Machine> others = nodes.stream().filter(node -> node != victim).toList();
        // A change takes from milliseconds to a second. The outage may begin before it, during it, or just after it.
        long headStartMillis =
                random.nextInt(4) == 0 ? -random.nextInt(500) : (long) Math.pow(1_000, random.nextDouble());
        CompletableFuture<Reply> first = CompletableFuture.supplyAsync(
                () -> {
                    sleep(Duration.ofMillis(-headStartMillis));
                    return request(change, asked);
                },
                Thread::startVirtualThread);
        sleep(Duration.ofMillis(headStartMillis));
        switch (outage) {
            case KILL -> victim.kill();
            case CUT_OFF -> partition.isolate(victim, others);
        }
        sleep(OUTAGE_MIN);
        // The retries need a generator of their own, or their number would change all later choices of the seed.
        Random retries = new Random(random.nextLong());
        boolean confirmedEarly = first.join().success()
                || Polling.await(() -> request(change, any(others, retries)).success(), OUTAGE_MAX.minus(OUTAGE_MIN));
        if (outage == Outage.KILL
                ? MachineProbe.isAlive(victim)
                : partition.evidence(cluster).isEmpty()) {
            throw new ClusterException("the outage of " + victim.name() + " had no effect");
        }
        heal(cluster);
        if (!confirmedEarly) {
            confirm(change, retries);
        }
        return change + " (" + victim.name() + (outage == Outage.KILL ? " killed" : " cut off") + ", confirmed "
                + (confirmedEarly ? "before" : "after") + " its return)";
    }

    private void confirm(SeatChange change, Random random) {
        if (!Polling.await(() -> request(change, any(nodes, random)).success(), CONFIRMED_WITHIN)) {
            Reply last = request(change, nodes.getFirst());
            if (!last.success()) {
                throw new ClusterException(change + " was not confirmed within " + CONFIRMED_WITHIN.toSeconds() + " s: "
                        + last.describe() + " " + last.member("detail").asText());
            }
        }
    }

    private static Reply request(SeatChange change, Machine node) {
        try (NodeClient client = new NodeClient(node, CLIENT_TIMEOUT)) {
            return client.send("POST", change.pathWith("timeout=3s"));
        }
    }

    static Set<String> votersSeenBy(Machine node) {
        return MachineProbe.ask(node, "GET", "/v1/members?all=true&timeout=2s").member("members").items().stream()
                .filter(member -> member.get("voter").isTrue())
                .map(member -> member.get("id").asText())
                .collect(Collectors.toSet());
    }

    /** The server of a joined node cannot be asked for its role, so the last candidate is assumed to lead if no other one does. */
    private static Machine zooKeeperLeader(List<Machine> candidates) {
        return candidates.stream().filter(Machine::leadsZooKeeper).findFirst().orElse(candidates.getLast());
    }

    private static Set<String> names(List<Machine> machines) {
        return machines.stream().map(Machine::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns at once if the duration is negative. */
    private static void sleep(Duration duration) {
        LockSupport.parkNanos(duration.toNanos());
    }

    @Override
    public String evidence(Cluster cluster) {
        return String.join("; ", completed);
    }

    private void heal(Cluster cluster) {
        partition.end(cluster);
        nodes.forEach(Signal::undo);
    }

    @Override
    public void end(Cluster cluster) {
        heal(cluster);
        nodes = List.of();
        growth.end(cluster);
    }
}
