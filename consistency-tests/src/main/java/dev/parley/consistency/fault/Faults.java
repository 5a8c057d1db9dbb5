package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.fault.DiskDamage.Damage;
import dev.parley.consistency.fault.LeaderFault.Leader;
import dev.parley.consistency.fault.Partition.Shape;
import dev.parley.consistency.fault.ProcessFault.Targets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All faults by name. A new fault is a class in this package and one line here. */
public final class Faults {

    /**
     * One fault to choose from.
     *
     * @param summary one line for {@code parley consistency list}
     * @param make makes the fault for one run
     * @param settings environment variables that nodes need so that the fault can happen to them
     */
    public record Entry(String summary, Supplier<Fault> make, Map<String, String> settings) {}

    private static final Map<String, Entry> ENTRIES = new LinkedHashMap<>();

    static {
        add(
                "kill",
                "kills a node, or sometimes a majority (SIGKILL)",
                () -> new ProcessFault(Signal.KILL, Targets.SOME));
        add("kill-all", "kills all nodes at once (SIGKILL)", () -> new ProcessFault(Signal.KILL, Targets.ALL));
        add(
                "pause",
                "pauses a node, or sometimes a majority (SIGSTOP)",
                () -> new ProcessFault(Signal.STOP, Targets.SOME));
        add(
                "pause-majority",
                "pauses a majority, which cuts off the other nodes without a partition (SIGSTOP)",
                () -> new ProcessFault(Signal.STOP, Targets.MAJORITY));
        add("short-pauses", "pauses a node many times for up to 40 ms (SIGSTOP)", ShortPauses::new);
        add(
                "stop",
                "stops a node gracefully, or sometimes a majority (SIGTERM)",
                () -> new ProcessFault(Signal.TERM, Targets.SOME));
        add("kill-in-flush", "kills a node while it writes a table file", KillInFlush::new, Churn.SETTINGS);
        add(
                "kill-zookeeper",
                "kills the ZooKeeper leader, and waits for a new one to be elected",
                () -> new LeaderFault(Leader.OF_ZOOKEEPER, Signal.KILL));
        add(
                "pause-zookeeper",
                "pauses the ZooKeeper leader until a new one is elected",
                () -> new LeaderFault(Leader.OF_ZOOKEEPER, Signal.STOP));
        add(
                "vanish-zookeeper",
                "drops all packets of the ZooKeeper leader for 12 s or more, during a large write",
                () -> new VanishingLeader(Duration.ofSeconds(12)));
        add(
                "kill-leader",
                "kills the leader node, and waits for a new one to be elected",
                () -> new LeaderFault(Leader.OF_NODES, Signal.KILL));
        add(
                "pause-leader",
                "pauses the leader node until a new one is elected",
                () -> new LeaderFault(Leader.OF_NODES, Signal.STOP));
        add("rolling-restart", "restarts the nodes gracefully, one at a time", RollingRestart::new);
        add(
                "partition",
                "isolates ZooKeeper's leader first, and then picks one of the partitions below at random",
                () -> new Partition(List.of(Shape.values())));
        partition("isolates one node", Shape.ONE);
        partition("splits the cluster into two halves", Shape.HALVES);
        partition("connects each node to a different majority", Shape.RING);
        partition("splits the cluster into two halves, with one node connected to both", Shape.BRIDGE);
        partition("drops one node's incoming packets, but delivers its outgoing packets", Shape.ONE_WAY);
        partition("blocks the ZooKeeper traffic of one node", Shape.ZOOKEEPER);
        partition("blocks HTTP traffic between one node and the others", Shape.PEERS);
        partition("resets connections on one side of a partition, and drops packets on the other", Shape.RESET);
        partition(
                "drops the ZooKeeper leader's incoming packets, and resets its followers' connections",
                Shape.LEADER_SILENT);
        add("compact", "compacts the history up to the latest revision", Compact::new);
        add("slow", "delays and throttles the connections between nodes", () -> new Slow(Slow.Traffic.ALL));
        add("slow-zookeeper", "delays only ZooKeeper's connections", () -> new Slow(Slow.Traffic.ZOOKEEPER));
        add("shrink", "removes a node, and adds it again later", Shrink::new);
        add("churn", "makes nodes flush, merge and trim constantly, using small memtables", Churn::new, Churn.SETTINGS);
        add(
                "wipe-beside-lagging",
                "wipes a node's ZooKeeper data while a second node lags and the third is down",
                WipeBesideLagging::new);
        add("grow", "adds a node, and removes it again", Grow::new);
        add(
                "membership",
                "promotes, demotes and replaces voters while nodes are killed and isolated",
                VoterChanges::new);
        add("clock", "shifts a node's wall clock by up to a day", ClockShift::new);
        add("disk-full", "fills a node's disk", DiskFull::new);
        add(
                "stall-leader-disk",
                "blocks the writes or fsyncs to the whole disk of the ZooKeeper leader",
                () -> new DiskStall(NodeFiles.ALL, ZooKeeperRole.LEADER));
        add(
                "stall-follower-disk",
                "blocks the writes or fsyncs to the whole disk of a ZooKeeper follower",
                () -> new DiskStall(NodeFiles.ALL, ZooKeeperRole.FOLLOWER));
        stall("stall-zookeeper-files", NodeFiles.ZOOKEEPER, Map.of());
        stall("stall-tables", NodeFiles.TABLES, Map.of());
        stall("stall-identity", NodeFiles.IDENTITY, Map.of());
        stall("stall-audit", NodeFiles.AUDIT, Map.of("PARLEY_AUDIT_LEVEL", "writes"));
        stall("stall-chat", NodeFiles.CHAT, Map.of());
        add(
                "stall-log",
                "blocks the log of a ZooKeeper follower, and pauses the leader to force an election",
                LogStall::new);
        add("slow-disks", "adds 300 ms to every fsync of every node", SlowDisks::new);
        add("wipe-tables", "deletes a node's table files", () -> new DiskDamage(Damage.WIPE_TABLES));
        add(
                "wipe-zookeeper",
                "deletes the data of a node's ZooKeeper server",
                () -> new DiskDamage(Damage.WIPE_ZOOKEEPER));
        add("flip-chat", "corrupts nine bytes of a node's chat journal", () -> new DiskDamage(Damage.FLIP_CHAT));
        add("flip-byte", "corrupts one byte of a table file", () -> new DiskDamage(Damage.FLIP_BYTE));
        add(
                "old-copy",
                "reverts a voter's data directory to an earlier copy, so that two histories conflict",
                () -> new OldCopy(Signal.values()));
        add(
                "lost-majority",
                "wipes the disks of a majority, and recovers the cluster from a lagging survivor",
                LostMajority::new);
        add(
                "kill-worker",
                "kills a worker of the workload callback or cron (SIGKILL)",
                () -> new WorkerFault(WorkerFault.Mode.KILL));
        add(
                "pause-worker",
                "pauses a worker until its leases have expired (SIGSTOP)",
                () -> new WorkerFault(WorkerFault.Mode.PAUSE));
        add(
                "isolate-worker",
                "drops a worker's requests to the nodes, while their calls still reach it",
                () -> new WorkerFault(WorkerFault.Mode.ISOLATE));
        add(
                "redeploy",
                "stops all workers for 9 s or more, and starts new ones",
                () -> new WorkerFault(WorkerFault.Mode.REDEPLOY));
    }

    private Faults() {}

    private static void add(String name, String summary, Supplier<Fault> make) {
        add(name, summary, make, Map.of());
    }

    private static void add(String name, String summary, Supplier<Fault> make, Map<String, String> settings) {
        ENTRIES.put(name, new Entry(summary, make, settings));
    }

    private static void stall(String name, NodeFiles files, Map<String, String> settings) {
        add(
                name,
                "stalls the " + files.description() + " of the ZooKeeper leader or a follower",
                () -> new DiskStall(files, ZooKeeperRole.values()),
                settings);
    }

    private static void partition(String summary, Shape shape) {
        add("partition-" + shape, summary, () -> new Partition(List.of(shape)));
    }

    /** All faults, in the order in which they are listed. */
    public static Map<String, Entry> all() {
        return Collections.unmodifiableMap(ENTRIES);
    }

    /** Splits names that are joined by {@code +}. */
    public static List<String> single(List<String> names) {
        return names.stream().flatMap(name -> Stream.of(name.split("\\+"))).toList();
    }

    /** The environment variables that nodes need so that all these faults, which may be joined by {@code +}, can happen to them. */
    public static Map<String, String> settings(List<String> names) {
        Map<String, String> settings = new LinkedHashMap<>();
        single(names).stream()
                .flatMap(name -> Optional.ofNullable(ENTRIES.get(name)).stream())
                .forEach(entry -> settings.putAll(entry.settings()));
        return settings;
    }

    /** Whether one of these faults, which may be joined by {@code +}, needs the ability. */
    public static boolean need(Ability ability, List<String> names) {
        return single(names).stream().flatMap(name -> named(name).stream()).anyMatch(fault -> fault.needs() == ability);
    }

    /** Whether one of these faults, which may be joined by {@code +}, reads, changes or delays the files of a node. */
    public static boolean needDataDirectories(List<String> names) {
        return Stream.of(Ability.DISK, Ability.SMALL_DISK, Ability.DISK_DELAYS)
                        .anyMatch(ability -> need(ability, names))
                || single(names).stream().anyMatch(Faults::isDisaster);
    }

    /** Whether one of these faults, which may be joined by {@code +}, cannot happen to local processes. */
    public static boolean needContainers(List<String> names) {
        return Stream.of(Ability.NETWORK, Ability.SLOW_NETWORK, Ability.CLOCK, Ability.SMALL_DISK, Ability.VOTERS)
                .anyMatch(ability -> need(ability, names));
    }

    /** Whether one of these faults can remove a node or its vote, after which a majority of the machines need not be a quorum. */
    public static boolean canChangeQuorum(List<String> names) {
        return single(names).stream()
                .anyMatch(
                        Set.of("membership", "shrink", "wipe-zookeeper", "wipe-beside-lagging", "disk-full")::contains);
    }

    /** Whether the fault of that name loses acknowledged writes. */
    public static boolean isDisaster(String name) {
        return named(name).filter(Disaster.class::isInstance).isPresent();
    }

    /** Whether one of these faults, which may be joined by {@code +}, hits the workers of a service. */
    public static boolean needWorkers(List<String> names) {
        return single(names).stream().flatMap(name -> named(name).stream()).anyMatch(WorkerFault.class::isInstance);
    }

    /** Makes the fault of that name. Two names joined by {@code +} are both faults at once. */
    public static Optional<Fault> named(String name) {
        int plus = name.indexOf('+');
        if (plus < 0) {
            return Optional.ofNullable(ENTRIES.get(name))
                    .map(entry -> entry.make().get());
        }
        return named(name.substring(0, plus))
                .flatMap(first -> named(name.substring(plus + 1)).map(second -> new Both(first, second)));
    }
}
