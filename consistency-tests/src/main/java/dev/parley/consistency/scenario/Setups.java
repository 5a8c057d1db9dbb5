package dev.parley.consistency.scenario;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Linked;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.ThreadPause;
import dev.parley.consistency.fault.BreakLink;
import dev.parley.consistency.fault.Churn;
import dev.parley.consistency.fault.DeposeLeader;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.fault.OldCopy;
import dev.parley.consistency.fault.ProcessFault;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.fault.VanishingLeader;
import dev.parley.consistency.run.Scenario.Setup;
import dev.parley.consistency.run.TestBed;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Clusters, with a fault or without, on which the mistakes of {@link Variants} show. */
final class Setups {
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);
    private static final Link.Delay FAR = new Link.Delay(Duration.ZERO, Duration.ofMillis(150));
    /** A node that is further away could not keep up with the writes of the others while its connection breaks. */
    private static final Link.Delay LESS_FAR = new Link.Delay(Duration.ZERO, Duration.ofMillis(100));
    /** Requests are on their way for 40 ms, and lost when the connection breaks meanwhile. */
    private static final Link.Delay SLOW_REQUESTS = new Link.Delay(Duration.ofMillis(40), Duration.ZERO);
    /** Nodes that append nothing by themselves, unless they lead, and whose sessions survive what is done to ZooKeeper. */
    private static final Map<String, String> QUIET =
            Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "1h", "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "30s");

    private Setups() {}

    static Setup threeNodes(TestBed bed) {
        return Setup.undisturbed(bed.nodes(3, Map.of()));
    }

    static Setup oneNode(TestBed bed) {
        return Setup.undisturbed(bed.nodes(1, Map.of()));
    }

    static Setup smallMemtables(TestBed bed) {
        return Setup.undisturbed(bed.nodes(1, Churn.SETTINGS));
    }

    static Setup vanishingLeader(TestBed bed) {
        return Setup.disturbed(
                bed.secureContainers(3, Map.of()), "vanish-zookeeper", new VanishingLeader(Duration.ZERO));
    }

    static Setup pausedWorker(TestBed bed) {
        return Setup.disturbed(
                bed.nodes(1, Map.of()),
                "pause-worker",
                Faults.named("pause-worker").orElseThrow());
    }

    static Setup killedNode(TestBed bed) {
        return Setup.disturbed(bed.nodes(3, Map.of()), "kill", new ProcessFault(Signal.KILL, ProcessFault.Targets.ONE));
    }

    static Setup pausedMajority(TestBed bed) {
        return Setup.disturbed(
                bed.nodes(3, Map.of()),
                "pause-majority",
                Faults.named("pause-majority").orElseThrow());
    }

    static Setup shortPauses(TestBed bed) {
        return Setup.disturbed(
                bed.nodes(3, Map.of()),
                "short-pauses",
                Faults.named("short-pauses").orElseThrow());
    }

    static Setup slowZooKeeper(TestBed bed) {
        return Setup.disturbed(
                bed.containers(3, Map.of()),
                "slow-zookeeper",
                Faults.named("slow-zookeeper").orElseThrow());
    }

    static Setup isolatedNode(TestBed bed) {
        return Setup.disturbed(
                bed.containers(3, Map.of()),
                "partition-one",
                Faults.named("partition-one").orElseThrow());
    }

    static Setup stalledLog(TestBed bed) {
        return Setup.disturbed(
                bed.nodesWithDiskDelays(3, Map.of(), false),
                "stall-log",
                Faults.named("stall-log").orElseThrow());
    }

    /** The returning node has its history in its tables, and the log is never trimmed, so no copy of other tables replaces them. */
    static Setup oldCopy(TestBed bed) {
        return Setup.disturbed(
                bed.containers(3, Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "1h")), "old-copy", new OldCopy(Signal.TERM));
    }

    static Setup lostMajority(TestBed bed) {
        return Setup.disturbed(
                bed.containers(3, Map.of()),
                "lost-majority",
                Faults.named("lost-majority").orElseThrow());
    }

    /** A node misses some messages of its journal, and has later ones. */
    static Setup damagedJournal(TestBed bed) {
        return Setup.disturbed(
                bed.nodes(3, Map.of()), "flip-chat", Faults.named("flip-chat").orElseThrow());
    }

    /** The second node is far from ZooKeeper, so that it learns everything later than the first one. */
    static Setup farAway(TestBed bed) {
        return started(bed.linked(1), cluster -> {
            near(cluster);
            cluster.node(0, FAR, QUIET);
            return Setup.undisturbed(cluster);
        });
    }

    /** As {@link #farAway}, and the connection of the second node breaks about once a second, always with unanswered appends. */
    static Setup farAndBroken(TestBed bed) {
        return started(bed.linked(1), cluster -> {
            near(cluster);
            Link link = cluster.node(0, LESS_FAR, QUIET);
            return Setup.disturbed(
                    cluster, "break-link", BreakLink.cutting(link, Duration.ofMillis(20), 12, Duration.ofSeconds(1)));
        });
    }

    /** The connection of the first node breaks, and the node notices it too late. */
    static Setup overtaking(TestBed bed) {
        return started(bed.linked(1), cluster -> {
            int port = cluster.freePort();
            Link link = cluster.node(0, SLOW_REQUESTS, QUIET, ThreadPause.option(port));
            near(cluster);
            return Setup.disturbed(cluster, "overtake", BreakLink.unnoticed(link, port, 4, Duration.ofMillis(1_500)));
        });
    }

    /** The first node, which leads the nodes, is connected to a follower of ZooKeeper, and the second one to its leader. */
    static Setup deposedLeader(TestBed bed) {
        return started(bed.linked(3), cluster -> {
            int leader = IntStream.range(0, 3)
                    .filter(server -> cluster.mode(server).equals("leader"))
                    .findFirst()
                    .orElseThrow(() -> new ClusterException("ZooKeeper has no leader"));
            cluster.node((leader + 1) % 3, Link.Delay.NONE, QUIET);
            cluster.node(leader, Link.Delay.NONE, QUIET);
            return Setup.disturbed(cluster, "depose-leader", new DeposeLeader(cluster, leader));
        });
    }

    private static void near(Linked cluster) {
        cluster.node(0, Link.Delay.NONE, QUIET);
    }

    /** Makes the nodes, and starts one after the other, so that the first one leads. */
    private static Setup started(Linked cluster, Function<Linked, Setup> make) {
        try {
            Setup setup = make.apply(cluster);
            for (Machine machine : cluster.machines()) {
                machine.start();
                Polling.require(() -> MachineProbe.isReady(machine), READY_WITHIN, machine.name() + " was not ready");
            }
            return setup;
        } catch (RuntimeException notStarted) {
            cluster.close();
            throw notStarted;
        }
    }
}
