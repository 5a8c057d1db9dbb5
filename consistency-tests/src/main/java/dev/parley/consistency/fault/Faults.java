package dev.parley.consistency.fault;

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
        add("kill", "SIGKILL to a node, sometimes to a majority", () -> new ProcessFault(Signal.KILL, Targets.SOME));
        add("kill-all", "SIGKILL to all nodes at once", () -> new ProcessFault(Signal.KILL, Targets.ALL));
        add("pause", "SIGSTOP to a node, sometimes to a majority", () -> new ProcessFault(Signal.STOP, Targets.SOME));
        add("stop", "SIGTERM to a node, sometimes to a majority", () -> new ProcessFault(Signal.TERM, Targets.SOME));
        add("kill-in-flush", "SIGKILL to a node while it writes a table file", KillInFlush::new, Churn.SETTINGS);
        add(
                "kill-zookeeper",
                "SIGKILL to the server that leads ZooKeeper, until another one does",
                () -> new LeaderFault(Leader.OF_ZOOKEEPER, Signal.KILL));
        add(
                "pause-zookeeper",
                "SIGSTOP to the server that leads ZooKeeper, until another one does",
                () -> new LeaderFault(Leader.OF_ZOOKEEPER, Signal.STOP));
        add(
                "vanish-zookeeper",
                "ZooKeeper's leader drops all packets for 12 s or more, during a large write",
                () -> new VanishingLeader(Duration.ofSeconds(12)));
        add(
                "kill-leader",
                "SIGKILL to the node that leads, until another one does",
                () -> new LeaderFault(Leader.OF_NODES, Signal.KILL));
        add(
                "pause-leader",
                "SIGSTOP to the node that leads, until another one does",
                () -> new LeaderFault(Leader.OF_NODES, Signal.STOP));
        add("rolling-restart", "SIGTERM and start, one node after the other", RollingRestart::new);
        add("partition", "any of the partitions below, at random", () -> new Partition(List.of(Shape.values())));
        partition("one node alone", Shape.ONE);
        partition("two halves", Shape.HALVES);
        partition("every node is connected to a majority, no two nodes to the same one", Shape.RING);
        partition("two halves, and one node that is connected to both", Shape.BRIDGE);
        partition("one node receives nothing, and the others receive what it sends", Shape.ONE_WAY);
        partition("one node without ZooKeeper's ports", Shape.ZOOKEEPER);
        partition("one node without the HTTP port of the others", Shape.PEERS);
        partition("connections reset on one side, silent on the other", Shape.RESET);
        partition("ZooKeeper's leader receives nothing, and its followers are reset", Shape.LEADER_SILENT);
        add("compact", "the history is compacted up to the newest revision", Compact::new);
        add("slow", "connections between nodes are delayed and throttled", Slow::new);
        add("shrink", "a node is removed, and comes back later", Shrink::new);
        add("churn", "nodes with small memtables flush, merge and trim all the time", Churn::new, Churn.SETTINGS);
        add(
                "wipe-beside-lagging",
                "a node loses its ZooKeeper while another lags and the third is away",
                WipeBesideLagging::new);
        add("grow", "a node joins, and is removed again", Grow::new);
        add(
                "membership",
                "voters are promoted, demoted and replaced while nodes are killed and cut off",
                VoterChanges::new);
        add("clock", "the wall clock of a node jumps by up to a day", ClockShift::new);
        add("disk-full", "a node's disk is full", DiskFull::new);
        add("wipe-tables", "a node loses its table files", () -> new DiskDamage(Damage.WIPE_TABLES));
        add(
                "wipe-zookeeper",
                "a node loses the data of its ZooKeeper server",
                () -> new DiskDamage(Damage.WIPE_ZOOKEEPER));
        add("flip-chat", "nine bytes of a node's chat journal change", () -> new DiskDamage(Damage.FLIP_CHAT));
        add("flip-byte", "one byte of a table file changes", () -> new DiskDamage(Damage.FLIP_BYTE));
        add(
                "old-copy",
                "a voter's directory is reverted to an earlier copy, and two histories meet",
                () -> new OldCopy(Signal.values()));
        add("lost-majority", "a majority loses its disks, and a lagging survivor is recovered", LostMajority::new);
    }

    private Faults() {}

    private static void add(String name, String summary, Supplier<Fault> make) {
        add(name, summary, make, Map.of());
    }

    private static void add(String name, String summary, Supplier<Fault> make, Map<String, String> settings) {
        ENTRIES.put(name, new Entry(summary, make, settings));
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
