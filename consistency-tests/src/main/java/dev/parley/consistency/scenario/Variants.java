package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.run.Load;
import dev.parley.consistency.run.Scenario;
import dev.parley.consistency.run.Scenario.Setup;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.workload.DeletionsWorkload;
import dev.parley.consistency.workload.ManyWritesWorkload;
import dev.parley.consistency.workload.RelayWorkload;
import dev.parley.consistency.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** All builds that are wrong on purpose. A new one is a patch and an entry here. */
public final class Variants {
    private static final Duration SHORT = Duration.ofSeconds(15);
    private static final Duration LONG = Duration.ofSeconds(30);

    private static final List<Variant> ALL = List.of(
            quick(
                    "blocking-close",
                    "a follower cannot vote while a write to its unresponsive leader is blocked",
                    listed("vanishing-leader", "large-values", LONG, 3, 10, Setups::vanishingLeader)),
            quick(
                    "stale-report",
                    "a roll-out stage passes on an outdated report from its canary",
                    listed("failing-canaries", "rollout", SHORT, 12, 100, Setups::oneNode)),
            quick(
                    "counted-outsider",
                    "a roll-out counts a client outside its stage",
                    listed("outsiders", "rollout", SHORT, 12, 100, Setups::oneNode)),
            quick(
                    "stale-reads",
                    "stale reads are served as linearizable",
                    relay("relay", SHORT, 6, 600, Setups::threeNodes)),
            variant(
                    "sync-barrier",
                    "a read waits for sync() instead of a barrier",
                    relay("deposed-leader", LONG, 4, 400, Setups::deposedLeader)),
            variant(
                    "joined-barrier",
                    "a read reuses a barrier that is already in flight",
                    pausingRelay("far-away", 300, 600, Setups::farAway)),
            variant(
                    "joined-read-index",
                    "a read reuses a request for the read index that is already in flight",
                    listed(
                            "short-pauses",
                            "versioned-register",
                            Duration.ofMinutes(1),
                            Load.DENSE.clients(),
                            Load.DENSE.rate(),
                            Setups::shortPauses)),
            variant(
                    "resent-barrier",
                    "a read is satisfied by an earlier copy of its barrier",
                    pausingRelay("far-and-broken", 400, 1_000, Setups::farAndBroken)),
            variant(
                    "high-water-mark",
                    "appends are deduplicated by a high-water mark",
                    new Scenario(
                            "overtaking",
                            (prefix, jar) -> new ManyWritesWorkload(prefix),
                            LONG,
                            16,
                            100_000,
                            Setups::overtaking)),
            variant(
                    "czxid-identity",
                    "the log is identified by the czxid of its root",
                    scripted("forgotten-log", ScriptedSetups::forgottenLog)),
            variant(
                    "no-poll",
                    "nodes read the log only when its watch fires",
                    scripted("last-word", ScriptedSetups::missedNotification)),
            quick(
                    "split-position",
                    "the applied index is durable before the data",
                    scripted("killed-while-flushing", ScriptedSetups::killedWhileFlushing)),
            variant(
                    "early-trim",
                    "the log is trimmed before tables are durable",
                    scripted("trimmed-and-killed", ScriptedSetups::trimmedAndKilled)),
            quick(
                    "dropped-tombstone",
                    "a partial merge drops tombstones",
                    new Scenario(
                            "deletions",
                            (prefix, jar) -> new DeletionsWorkload(prefix),
                            SHORT,
                            6,
                            150,
                            Setups::smallMemtables)),
            variant(
                    "locks-without-fencing",
                    "fencing tokens are not checked",
                    listed("paused-holders", "lock", SHORT, 12, 200, Setups::threeNodes)),
            variant(
                    "watch-gap",
                    "a new watcher misses the newest event",
                    listed("watched", "watch", SHORT, 8, 900, Setups::oneNode)),
            variant(
                    "etcd-watch-gap",
                    "a watch through etcd's API misses its start revision",
                    listed("watched-by-etcd", "watch", Duration.ofSeconds(8), 8, 900, Setups::oneNode)
                            .by(List.of(Api.ETCD))),
            quick(
                    "live-cells",
                    "a read through etcd's API reports a later revision than that of its data",
                    listed("listed-by-etcd", "watch", Duration.ofSeconds(8), 24, 3_000, Setups::oneNode)
                            .by(List.of(Api.ETCD))),
            variant(
                    "processes-without-fencing",
                    "writes from replaced singleton instances are accepted",
                    listed("late-instances", "singleton", SHORT, 12, 200, Setups::threeNodes)),
            variant(
                    "stranded-singleton",
                    "a singleton waits for its failed node to return",
                    listed("killed-host", "singleton", Duration.ofSeconds(1), 4, 50, Setups::killedNode)),
            variant(
                    "lingering-singleton",
                    "a node that is cut off keeps running its singletons",
                    listed("cut-off-host", "singleton", SHORT, 10, 150, Setups::pausedMajority)),
            variant(
                    "stranded-watchers",
                    "a node without a quorum keeps its watchers",
                    listed("cut-off-watcher", "config", Duration.ofSeconds(1), 4, 30, Setups::isolatedNode)),
            variant(
                    "reused-token",
                    "a callback's successor gets the fencing token of its predecessor",
                    listed("paused-worker", "callback", Duration.ofSeconds(8), 6, 120, Setups::pausedWorker)),
            variant(
                    "forgotten-lease",
                    "only the memory of one node knows the lease of a callback's worker",
                    listed("orphaned-workers", "callback", SHORT, 6, 120, Setups::killedNode)),
            variant(
                    "unflushed-backup",
                    "a backup contains only what was flushed",
                    listed("backup-under-load", "backup", Duration.ofSeconds(8), 6, 150, Setups::oneNode)),
            variant(
                    "late-votes",
                    "votes count after their proposal has ended",
                    listed("short-patience", "config", SHORT, 8, 100, Setups::farAway)),
            variant(
                    "ignored-renewal",
                    "an expiry ignores a renewal of the last moment",
                    listed("late-renewals", "lease", LONG, 10, 150, Setups::threeNodes)),
            variant(
                    "applied-proposal",
                    "applied=all waits for the revision of the proposal instead of the commit",
                    listed("slow-zookeeper", "probes", Duration.ofMinutes(1), 10, 150, Setups::slowZooKeeper)),
            variant(
                    "ignored-labels",
                    "a roll-out reaches clients that lack its labels",
                    listed("staged", "rollout", SHORT, 8, 100, Setups::oneNode)),
            variant(
                    "missed-target",
                    "the canary of one service clears a roll-out for all services",
                    listed("unlabeled-targets", "rollout", SHORT, 9, 100, Setups::oneNode)),
            variant(
                    "counted-bystander",
                    "a roll-out counts an instance whose environment overrides the value",
                    listed("bystanders", "rollout", SHORT, 9, 100, Setups::oneNode)),
            variant(
                    "highest-number",
                    "chat replication skips gaps below each author's highest sequence number",
                    listed("damaged-journal", "chat", SHORT, 6, 150, Setups::damagedJournal)),
            variant(
                    "autocreate",
                    "a wiped ZooKeeper server votes",
                    scripted("wiped-beside-lagging", ScriptedSetups::wipedBesideLagging)),
            quick(
                    "believed-peers",
                    "a node trusts a changed list of peers over the stored one",
                    scripted("edited-peers", ScriptedSetups::editedPeers)),
            variant(
                    "synchronous-logging",
                    "a thread waits until its log line has been written",
                    listed("stalled-log", "set", Duration.ofSeconds(1), 6, 100, Setups::stalledLog)),
            variant(
                    "uncompared-histories",
                    "nodes do not compare their histories",
                    disaster("old-copy", Setups::oldCopy)),
            variant(
                    "reused-revisions",
                    "a recovery reuses the revisions of lost writes",
                    disaster("lost-majority", Setups::lostMajority)),
            variant(
                    "verified-once",
                    "a page of a table is verified only when it is first read",
                    scripted("changed-table", LiveDamageRound::changedTable)));

    private Variants() {}

    private static Variant quick(String name, String mistake, Scenario scenario) {
        return new Variant(name, mistake, true, scenario);
    }

    private static Variant variant(String name, String mistake, Scenario scenario) {
        return new Variant(name, mistake, false, scenario);
    }

    /** A run of a workload that {@code parley consistency list} names. */
    private static Scenario listed(
            String name, String workload, Duration time, int clients, int rate, Function<TestBed, Setup> setup) {
        return new Scenario(name, Workloads.named(workload), time, clients, rate, setup);
    }

    /** The clients work until the disaster has happened once. */
    private static Scenario disaster(String name, Function<TestBed, Setup> setup) {
        return listed(name, Workloads.DISASTER, Duration.ofSeconds(1), 9, 120, setup);
    }

    private static Scenario relay(String name, Duration time, int clients, int rate, Function<TestBed, Setup> setup) {
        return new Scenario(
                name,
                (prefix, jar) -> new RelayWorkload(prefix, Duration.ZERO, Duration.ZERO, false),
                time,
                clients,
                rate,
                setup);
    }

    /** Many clients that mostly pause, with writers at every node. */
    private static Scenario pausingRelay(
            String name, int writerPauseMillisMax, int readerPauseMillisMax, Function<TestBed, Setup> setup) {
        Duration writers = Duration.ofMillis(writerPauseMillisMax);
        Duration readers = Duration.ofMillis(readerPauseMillisMax);
        return new Scenario(
                name, (prefix, jar) -> new RelayWorkload(prefix, writers, readers, true), SHORT, 32, 8_000, setup);
    }

    /** Steps in a fixed order add and read elements of the workload {@code set}. */
    private static Scenario scripted(String name, Function<TestBed, Setup> setup) {
        return new Scenario(name, Workloads.named("set"), Duration.ZERO, 1, 1, setup);
    }

    public static List<Variant> all() {
        return ALL;
    }
}
