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

    /** The workloads that run Parley's jar on this machine. */
    public static final List<String> WITH_PROGRAMS = List.of("backup", "real-clients");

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
        add("register", RegisterWorkload.GUARANTEE, Reach.TOGETHER, RegisterWorkload::new);
        add("versioned-register", VersionedRegisterWorkload.GUARANTEE, Reach.TOGETHER, VersionedRegisterWorkload::new);
        add("set", SetWorkload.GUARANTEE, Reach.TOGETHER, SetWorkload::new);
        add("list-append", ListAppendWorkload.GUARANTEE, Reach.TOGETHER, ListAppendWorkload::new);
        add("bank", BankWorkload.GUARANTEE, Reach.TOGETHER, BankWorkload::new);
        add("counter", CounterWorkload.GUARANTEE, CounterWorkload::new);
        add("unique-ids", UniqueIdsWorkload.GUARANTEE, Reach.TOGETHER, UniqueIdsWorkload::new);
        add("convergence", ConvergenceWorkload.GUARANTEE, Reach.TOGETHER, ConvergenceWorkload::new);
        // The locks of one API are unknown to the other.
        add("lock", LockWorkload.GUARANTEE, Reach.EITHER, LockWorkload::new);
        add("lock-set", LockSetWorkload.GUARANTEE, Reach.EITHER, LockSetWorkload::new);
        add("election", ElectionWorkload.GUARANTEE, ElectionWorkload::new);
        add("singleton", SingletonWorkload.GUARANTEE, SingletonWorkload::new);
        add("lease", LeaseWorkload.GUARANTEE, Reach.TOGETHER, LeaseWorkload::new);
        add("ledger", LedgerWorkload.GUARANTEE, LedgerWorkload::new);
        add("watch", WatchWorkload.GUARANTEE, Reach.TOGETHER, WatchWorkload::new);
        add("chat", ChatWorkload.GUARANTEE, ChatWorkload::new);
        add("config", ConfigWorkload.GUARANTEE, ConfigWorkload::new);
        add("rollout", RolloutWorkload.GUARANTEE, RolloutWorkload::new);
        ENTRIES.put("backup", new Entry(BackupWorkload.GUARANTEE, Reach.PARLEY, BackupWorkload::restoring));
        ENTRIES.put("real-clients", new Entry(RealClientsWorkload.GUARANTEE, Reach.PARLEY, RealClientsWorkload::new));
        add("large-values", LargeValuesWorkload.GUARANTEE, Reach.TOGETHER, LargeValuesWorkload::new);
        add(DISASTER, DisasterWorkload.GUARANTEE, DisasterWorkload::new);
        add("callback", ServiceWorkload.CALLBACK_GUARANTEE, ServiceWorkload::callback);
        add("cron", ServiceWorkload.CRON_GUARANTEE, ServiceWorkload::cron);
        add("semaphore", SemaphoreWorkload.GUARANTEE, SemaphoreWorkload::new);
        add("resumed-readers", ResumedReadersWorkload.GUARANTEE, ResumedReadersWorkload::new);
        add("presence", PresenceWorkload.GUARANTEE, PresenceWorkload::new);
        add("probes", ProbeWorkload.GUARANTEE, ProbeWorkload::new);
        add("one-holder", OneHolderWorkload.GUARANTEE, OneHolderWorkload::new);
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
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown workload " + name + "; known: " + String.join(", ", ENTRIES.keySet())));
    }
}
