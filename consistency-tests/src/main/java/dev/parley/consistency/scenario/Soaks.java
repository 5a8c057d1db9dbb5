package dev.parley.consistency.scenario;

import dev.parley.consistency.aging.AgingRun;
import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.fault.Churn;
import dev.parley.consistency.fault.KillInFlush;
import dev.parley.consistency.fault.ProcessFault;
import dev.parley.consistency.fault.ProcessFault.Targets;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.maintenance.MaintenanceRun;
import dev.parley.consistency.procedures.ProceduresRun;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.scenario.Soak.Start;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** All soaks. A new soak is a {@link Round} and an entry here. */
public final class Soaks {
    static final String LARGE_EFFECTS = "large-effects";

    /** The soaks that can begin with a former release. */
    public static final List<String> UPGRADING = List.of(ProceduresRun.NAME, LARGE_EFFECTS);

    private static final int SMALL_VALUES = 100;
    private static final int LARGE_VALUES = 2_000;
    /** Values that lie in files of their own, beside the tables. */
    private static final int SEPARATE_VALUES = 2_500;

    private static final Map<String, String> SMALL_MEMTABLES =
            Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "500ms", "PARLEY_STORAGE_MEMTABLE_BYTES", "1MiB");
    private static final Map<String, String> SHORT_SESSIONS = Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "6s");
    private static final Duration HEARTBEATS = Duration.ofMillis(500);
    private static final Duration DOWN_MAX = Duration.ofSeconds(4);

    private static final List<Soak> OF_FAULTS = List.of(
            soak("kill-one", "kills one of three nodes", 20, bed -> kill(bed, Targets.ONE)),
            soak("kill-all", "kills all three nodes at once", 20, bed -> kill(bed, Targets.ALL)),
            new Soak(
                    "kill-in-flush",
                    "kills a node in the middle of a flush or merge",
                    20,
                    Ability.PROCESS,
                    LARGE_VALUES,
                    bed -> new Start(bed.nodes(3, Churn.SETTINGS), new FaultRound(KillInFlush::new, 8, Duration.ZERO))),
            soak(
                    "zookeeper-under-load",
                    "expires ZooKeeper sessions, resets its connections, and kills or pauses its leader",
                    20,
                    ZooKeeperRound::start),
            soak(
                    "restart",
                    "kills a node and restarts it, alternately before and after its session expires",
                    50,
                    RestartRound::start),
            soak(
                    "wiped-ensemble-member",
                    "wipes a node's ZooKeeper data while a second node lags and the third is down",
                    10,
                    bed -> new Start(bed.nodes(3, Map.of()), new WipedMemberRound(Duration.ofSeconds(20)))),
            new Soak(
                    "flips",
                    "corrupts one byte of a node's tables, values or manifest while the node is down",
                    20,
                    Ability.PROCESS,
                    SEPARATE_VALUES,
                    bed -> new Start(bed.nodes(3, SMALL_MEMTABLES), new FileDamageRound())),
            soak(
                    "watches",
                    "kills nodes and deletes their tables while watchers fail over between them",
                    20,
                    bed -> new Start(
                            bed.nodes(3, SMALL_MEMTABLES),
                            new WatchRound(List.of(Api.PARLEY), bed.directory().resolveSibling("watches")))),
            soak(
                    "etcd-watches",
                    "like watches, but with clients of both etcd's and Parley's API",
                    20,
                    bed -> new Start(
                            bed.nodes(3, SMALL_MEMTABLES),
                            new WatchRound(
                                    List.of(Api.ETCD, Api.PARLEY),
                                    bed.directory().resolveSibling("etcd-watches")))),
            soak(
                    "config-watch",
                    "kills and restarts the node through which a client watches the configuration",
                    10,
                    bed -> new Start(bed.nodes(3, Map.of()), new ConfigWatchRound())),
            soak(
                    "config-applied",
                    "reads changes that all members have applied from each member, before and after a restart",
                    10,
                    bed -> new Start(bed.nodes(3, Map.of()), new ConfigAppliedRound())),
            soak(
                    "rollout",
                    "kills the leader while one of 1,000 clients rejects a value; all must revert within 1 s",
                    5,
                    bed -> new Start(bed.nodes(3, Map.of()), new RolloutRound(1_000, Duration.ofSeconds(1)))),
            soak(
                    "chat",
                    "kills all nodes, wipes a disk or corrupts a journal while clients chat",
                    20,
                    bed -> new Start(
                            bed.nodes(3, Map.of()),
                            new ChatRound(bed.directory().resolveSibling("chat")))),
            new Soak(
                    "chat-partition",
                    "isolates one node for 30 s while clients chat on both sides; requires Docker",
                    10,
                    Ability.NETWORK,
                    SMALL_VALUES,
                    bed -> new Start(
                            bed.containersWithVolumes(3),
                            new ChatPartitionRound(bed.directory().resolveSibling("chat")))),
            soak(
                    "singletons",
                    "kills a node that runs a third of 200 singletons; all must fail over within 9 s",
                    20,
                    bed -> new Start(
                            bed.nodes(3, SHORT_SESSIONS),
                            new SingletonKillRound(new SingletonGroup(200, HEARTBEATS), Duration.ofSeconds(9)))),
            soak(
                    "singletons-join",
                    "adds a fourth node to three that run 200 singletons, and kills it after rebalancing",
                    5,
                    bed -> new Start(
                            bed.nodes(3, SHORT_SESSIONS), new SingletonJoinRound(new SingletonGroup(200, HEARTBEATS)))),
            soak(
                    "singletons-pause",
                    "kills a node that runs singletons and programs, or pauses it for three session timeouts",
                    20,
                    SingletonPauseRound::start),
            new Soak(
                    "disk-stalls",
                    "stalls one kind of file on a node with a singleton; writes must resume within 5 s",
                    Stall.CYCLE,
                    Ability.DISK_DELAYS,
                    SMALL_VALUES,
                    bed -> DiskStallRound.start(bed, false)),
            new Soak(
                    "disk-stalls-tls",
                    "like disk-stalls, but with TLS and logging to standard error; requires Docker",
                    Stall.CYCLE,
                    Ability.DISK_DELAYS,
                    SMALL_VALUES,
                    bed -> DiskStallRound.start(bed, true)),
            new Soak(
                    "slow-disks",
                    "adds 300 ms to all fsyncs of all nodes; no leader may change, and no singleton may move",
                    10,
                    Ability.DISK_DELAYS,
                    SMALL_VALUES,
                    SlowDisksRound::start),
            new Soak(
                    "slow-programs",
                    "restarts each node beside a busy processor, while programs take 8 s to stop; requires Docker",
                    10,
                    Ability.NETWORK,
                    SMALL_VALUES,
                    SlowProgramsRound::start),
            new Soak(
                    "live-damage",
                    "changes, truncates or makes unreadable a table file that a running node has read",
                    2 * LiveDamageRound.Harm.values().length,
                    Ability.DISK_DELAYS,
                    SMALL_VALUES,
                    LiveDamageRound::start),
            new Soak(
                    "read-stalls",
                    "stalls the reads of a node's tables; it must stay alive and step aside",
                    4,
                    Ability.DISK_DELAYS,
                    SMALL_VALUES,
                    ReadStallRound::start),
            new Soak(
                    AgingRun.NAME,
                    "ages a secure cluster by 73 days a round, with restarts and replaced disks; requires libfaketime",
                    AgingRun.STEPS_OF_TWO_YEARS,
                    Ability.CLOCK,
                    order -> order.report(
                            AgingRun.run(
                                    order.bed(), order.directory(), order.rounds(), order.seed(), order.progress()),
                            "")));

    private Soaks() {}

    private static Soak soak(String name, String summary, int rounds, Function<TestBed, Start> start) {
        return new Soak(name, summary, rounds, Ability.PROCESS, SMALL_VALUES, start);
    }

    private static Start kill(TestBed bed, Targets targets) {
        return new Start(
                bed.nodes(3, Map.of()), new FaultRound(() -> new ProcessFault(Signal.KILL, targets), 1, DOWN_MAX));
    }

    public static List<Soak> all() {
        return all(List.of());
    }

    public static List<Soak> all(List<String> actions) {
        return all(actions, Optional.empty());
    }

    /**
     * @param actions limits the soak {@code maintenance} to these actions or groups of actions, unless it is empty
     * @param formerJar the release from which the {@link #UPGRADING} soaks upgrade
     */
    public static List<Soak> all(List<String> actions, Optional<Path> formerJar) {
        var maintenance = new Soak(
                MaintenanceRun.NAME,
                "restarts nodes and adds greedy clients; no call of other clients may fail; requires Docker",
                5,
                Ability.NETWORK,
                new MaintenanceScript(actions));
        String upgradeOption = formerJar
                .map(jar -> " --upgrade-from" + RepeatOptions.argument(jar.toString()))
                .orElse("");
        var procedures = new Soak(
                ProceduresRun.NAME,
                "performs the manual's procedures, such as a restore or a promotion, in a random order",
                8,
                Ability.VOTERS,
                order -> order.report(
                        ProceduresRun.run(
                                order.bed(),
                                formerJar,
                                order.directory(),
                                order.rounds(),
                                order.seed(),
                                order.progress()),
                        upgradeOption));
        Soak largeEffects = soak(
                        LARGE_EFFECTS,
                        "sends small requests with large effects from 500 clients; no node of 512 MB may exit",
                        8,
                        bed -> LargeEffectsRound.start(bed, formerJar))
                .with(upgradeOption, LargeEffectsRound.BYSTANDER_RATE);
        return Stream.concat(OF_FAULTS.stream(), Stream.of(maintenance, procedures, largeEffects))
                .toList();
    }
}
