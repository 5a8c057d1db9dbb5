package dev.parley.consistency.scenario;

import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Link.Side;
import dev.parley.consistency.cluster.Linked;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Disturbs an external ensemble of three in turn: the leader is killed, connections are reset, the leader is paused, and a session is cut until it ends. */
final class ZooKeeperRound implements Round {
    private static final Duration SESSION = Duration.ofSeconds(4);
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(60);
    private static final int RESETS = 8;

    private final Linked cluster;

    private ZooKeeperRound(Linked cluster) {
        this.cluster = cluster;
    }

    static Soak.Start start(TestBed bed) {
        Linked cluster = bed.linked(3);
        try {
            for (int node = 0; node < 3; node++) {
                cluster.node(
                                List.of(0, 1, 2),
                                Link.Delay.NONE,
                                Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", SESSION.toSeconds() + "s"))
                        .start();
            }
            return new Soak.Start(cluster, new ZooKeeperRound(cluster));
        } catch (RuntimeException notStarted) {
            cluster.close();
            throw notStarted;
        }
    }

    @Override
    public String perform(TestContext context, int number) {
        context.pause(Duration.ZERO, Duration.ofSeconds(1));
        return switch (number % 4) {
            case 0 -> cutSession(context);
            case 1 -> disturbLeader(context, "kill-zookeeper");
            case 2 -> resetConnections(context);
            default -> disturbLeader(context, "pause-zookeeper");
        };
    }

    /** A node receives nothing from ZooKeeper for longer than its session lives. The servers notice at once or not at all. */
    private String cutSession(TestContext context) {
        Machine node = context.anyMachine();
        Side servers = context.random().nextBoolean() ? Side.RESET : Side.SILENT;
        List<Link> links = cluster.linksOf(node);
        links.forEach(link -> link.cut(Side.SILENT, servers));
        context.await(
                () -> !context.isConnected(node),
                NOTICED_WITHIN,
                node.name() + " did not detect that it was disconnected from ZooKeeper");
        context.pause(SESSION, SESSION.multipliedBy(2));
        context.healed();
        links.forEach(Link::mend);
        return node.name() + " was cut off from ZooKeeper";
    }

    private String resetConnections(TestContext context) {
        long before = made();
        for (int i = 0; i < RESETS; i++) {
            links().forEach(Link::reset);
            context.pause(Duration.ofMillis(50), Duration.ofMillis(600));
        }
        context.healed();
        context.await(() -> made() > before, NOTICED_WITHIN, "no node reconnected to ZooKeeper");
        return "all connections to ZooKeeper reset " + RESETS + " times, " + (made() - before) + " reconnections";
    }

    private Stream<Link> links() {
        return cluster.machines().stream().flatMap(node -> cluster.linksOf(node).stream());
    }

    private long made() {
        return links().mapToLong(Link::made).sum();
    }

    private String disturbLeader(TestContext context, String name) {
        Fault fault = Faults.named(name).orElseThrow();
        fault.begin(cluster, context.random());
        String evidence = fault.evidence(cluster);
        context.pause(Duration.ZERO, Duration.ofSeconds(3));
        context.healed();
        fault.end(cluster);
        cluster.awaitServing();
        if (evidence.isEmpty()) {
            throw new ClusterException("ZooKeeper did not elect a new leader");
        }
        return name + ": " + evidence;
    }
}
