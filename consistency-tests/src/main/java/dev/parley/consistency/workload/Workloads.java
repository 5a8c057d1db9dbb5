package dev.parley.consistency.workload;

import dev.parley.consistency.client.Api;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** All workloads by name. A new workload is a class in this package and one line here. */
public final class Workloads {
    /** The only workload whose checker allows for faults that lose acknowledged writes. */
    public static final String DISASTER = "disaster";

    /** The workloads in which the nodes call a service, whose workers can be hit by faults. */
    public static final List<String> WITH_WORKERS = List.of("callback", "cron");

    /** By which APIs a workload can be done. */
    public enum Reach {
        /** Only Parley's own has what it needs. */
        PARLEY,
        /** Any, but all clients use the same one. */
        EITHER,
        /** Any, also by clients of several at once, which share their keys. */
        TOGETHER;

        public boolean includes(Collection<Api> apis) {
            return this == TOGETHER || Set.copyOf(apis).size() == 1 && (this == EITHER || apis.contains(Api.PARLEY));
        }
    }

    /** Makes a workload for one run. */
    @FunctionalInterface
    public interface Factory {
        /**
         * Makes the workload.
         *
         * @param prefix for its keys; no other run uses it
         * @param jar the release, for workloads that run it on this machine
         */
        Workload make(String prefix, Path jar);
    }

    /**
     * One workload to choose from.
     *
     * @param summary one line for {@code parley consistency list}
     */
    public record Entry(String summary, Reach reach, Factory factory) {}

    private static final Map<String, Entry> ENTRIES = new LinkedHashMap<>();

    static {
        add(
                "register",
                "reads, writes and compare-and-sets of single keys are linearizable",
                Reach.TOGETHER,
                RegisterWorkload::new);
        add(
                "versioned-register",
                "like register, but also checks the version and revision of every response",
                Reach.TOGETHER,
                VersionedRegisterWorkload::new);
        add("set", "no acknowledged element of a set is lost, and no list is stale", Reach.TOGETHER, SetWorkload::new);
        add(
                "list-append",
                "transactions over several lists are strictly serializable",
                Reach.TOGETHER,
                ListAppendWorkload::new);
        add("bank", "transfers between accounts never change the total", Reach.TOGETHER, BankWorkload::new);
        add("counter", "additions take effect exactly once, even when clients retry them", CounterWorkload::new);
        add("unique-ids", "no two writes get the same revision", Reach.TOGETHER, UniqueIdsWorkload::new);
        add(
                "convergence",
                "all nodes have the same content after writes of every kind",
                Reach.TOGETHER,
                ConvergenceWorkload::new);
        // The locks of one API are unknown to the other.
        add("lock", "writes from a previous holder of a lock are rejected", Reach.EITHER, LockWorkload::new);
        add(
                "lock-set",
                "no element is lost in a set that clients change under a lock",
                Reach.EITHER,
                LockSetWorkload::new);
        add("election", "there is one leader at a time, and clients see leaders in order", ElectionWorkload::new);
        add(
                "singleton",
                "each singleton has at most one instance at a time, and is running at the end",
                SingletonWorkload::new);
        add("lease", "keys live exactly as long as their lease", Reach.TOGETHER, LeaseWorkload::new);
        add("ledger", "ledger entries have no gaps, never change, and have valid proofs", LedgerWorkload::new);
        add(
                "watch",
                "watchers get every event once and in order, and reads match their revision",
                Reach.TOGETHER,
                WatchWorkload::new);
        add("chat", "all nodes show every message once and in the same order", ChatWorkload::new);
        add(
                "config",
                "configuration changes need a majority, and all nodes apply them atomically and in order",
                ConfigWorkload::new);
        add(
                "rollout",
                "each client sees the value for its stage, and a stage passes only with healthy canaries",
                RolloutWorkload::new);
        ENTRIES.put(
                "backup",
                new Entry(
                        "a restored backup is a consistent snapshot of one revision",
                        Reach.PARLEY,
                        BackupWorkload::restoring));
        ENTRIES.put(
                "real-clients",
                new Entry(
                        "the command line and the Java client hold locks and miss no change",
                        Reach.PARLEY,
                        RealClientsWorkload::new));
        add(
                "large-values",
                "values of up to 512 KiB stay intact and are linearizable",
                Reach.TOGETHER,
                LargeValuesWorkload::new);
        add(
                DISASTER,
                "sets, watches and locks keep their guarantees when acknowledged writes are lost",
                DisasterWorkload::new);
        add(
                "callback",
                "a replaced worker of a service cannot write, and exactly one remains after recovery",
                ServiceWorkload::callback);
        add("cron", "a scheduled job runs no tick twice, and continues after recovery", ServiceWorkload::cron);
    }

    private Workloads() {}

    private static void add(String name, String summary, Function<String, Workload> make) {
        add(name, summary, Reach.PARLEY, make);
    }

    private static void add(String name, String summary, Reach reach, Function<String, Workload> make) {
        ENTRIES.put(name, new Entry(summary, reach, (prefix, jar) -> make.apply(prefix)));
    }

    /** All workloads, in the order in which they are listed. */
    public static Map<String, Entry> all() {
        return Collections.unmodifiableMap(ENTRIES);
    }

    /** Returns the factory of a workload, whose name must be one of {@link #all}. */
    public static Factory named(String name) {
        return entry(name).factory();
    }

    /** Whether a workload, whose name must be one of {@link #all}, can be done by clients of these APIs. */
    public static boolean isDoneBy(Collection<Api> apis, String name) {
        return entry(name).reach().includes(apis);
    }

    private static Entry entry(String name) {
        return Optional.ofNullable(ENTRIES.get(name))
                .orElseThrow(() -> new IllegalArgumentException("unknown workload " + name));
    }
}
