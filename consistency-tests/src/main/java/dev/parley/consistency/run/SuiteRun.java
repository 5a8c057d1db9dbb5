package dev.parley.consistency.run;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.workload.Workloads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a suite.
 *
 * @param group runs of one group share a cluster
 * @param apis by which clients ask nodes
 */
public record SuiteRun(String group, String workload, List<String> faults, List<Api> apis) {
    /** More faults do not find time to happen, and to heal, within a minute. */
    private static final int FAULTS_PER_RUN = 3;

    /** The faults of the quick suite that find most in a few seconds; other workloads get {@link #QUICK_OTHERS} in turn. */
    private static final Map<String, String> QUICK = Map.ofEntries(
            Map.entry("register", "pause"),
            Map.entry("versioned-register", "partition-one"),
            Map.entry("set", "kill"),
            Map.entry("list-append", "partition-zookeeper"),
            Map.entry("bank", "partition-halves"),
            Map.entry("counter", "kill"),
            Map.entry("unique-ids", "pause"),
            Map.entry("convergence", "kill-all"),
            Map.entry("singleton", "partition-one"),
            Map.entry("callback", "kill+pause-worker"),
            Map.entry("cron", "kill"),
            Map.entry("presence", "kill"),
            Map.entry("one-holder", "kill"),
            Map.entry("probes", "partition-one"));

    private static final List<String> QUICK_OTHERS = List.of("kill", "partition-one", "pause");

    /** The probes get this fault in a run of its own, because their stale reads need a node whose log lags. */
    private static final String LAGGING_FAULT = "slow-zookeeper";

    /** The groups of the full suite with their faults, of which each run gets three. */
    private static final Map<String, List<String>> GROUPS = new LinkedHashMap<>();

    static {
        GROUPS.put(
                "process",
                List.of(
                        "kill",
                        "pause",
                        "rolling-restart",
                        "kill-all",
                        "pause-zookeeper",
                        "kill-leader",
                        "stop",
                        "kill-zookeeper",
                        "pause-leader",
                        "short-pauses",
                        "pause-majority"));
        GROUPS.put(
                "network",
                List.of(
                        "partition-one",
                        "partition-reset",
                        "slow",
                        "partition-halves",
                        "partition-zookeeper",
                        "partition-one+pause",
                        "partition-leader-silent",
                        "partition-one-way",
                        "partition-ring",
                        "partition-bridge",
                        "partition-peers",
                        LAGGING_FAULT));
        GROUPS.put("clock", List.of("clock"));
        GROUPS.put(
                "disk",
                List.of(
                        "disk-full",
                        "wipe-tables",
                        "churn",
                        "flip-byte",
                        "kill-in-flush",
                        "wipe-zookeeper",
                        "compact"));
        GROUPS.put(
                "stall",
                List.of(
                        "stall-leader-disk",
                        "slow-disks",
                        "stall-tables",
                        "stall-follower-disk",
                        "stall-log",
                        "stall-zookeeper-files",
                        "stall-identity"));
        GROUPS.put("membership", List.of("grow", "shrink"));
    }

    /** What clients of etcd read is linearizable, also beside clients of Parley, and they miss no change. */
    private static final List<SuiteRun> BY_ETCD = List.of(
            byEtcd("quick", "versioned-register", "partition-one").beside(Api.PARLEY),
            byEtcd("quick", "watch", "kill"),
            byEtcd("process", "versioned-register", "kill", "pause-leader", "kill-all")
                    .beside(Api.PARLEY),
            byEtcd("process", "watch", "kill-leader", "rolling-restart", "pause"),
            byEtcd("network", "versioned-register", "partition-one", "partition-leader-silent", "partition-halves")
                    .beside(Api.PARLEY),
            byEtcd("network", "watch", "partition-halves", "partition-reset", "partition-zookeeper"));

    /** These runs have a cluster of their own, because the fault {@code shrink} would take votes away once the voters have changed. */
    private static final String VOTERS_GROUP = "voters";

    private static final String SECURE_GROUP = "secure";

    private static final List<String> WORKER_FAULTS =
            List.of("kill+pause-worker", "partition-one+kill-worker", "isolate-worker", "redeploy");

    /** Each of these faults is a group of its own. */
    private static final List<String> DISASTERS = List.of("old-copy", "lost-majority");

    public SuiteRun {
        faults = List.copyOf(faults);
        apis = List.copyOf(apis);
    }

    public SuiteRun(String group, String workload, List<String> faults) {
        this(group, workload, faults, List.of(Api.PARLEY));
    }

    /** Returns the same run with clients of these APIs. */
    public SuiteRun by(List<Api> others) {
        return new SuiteRun(group, workload, faults, others);
    }

    /** The workload, and the APIs if Parley's is not the only one. No other run of the group has the same name. */
    String name() {
        return apis.equals(List.of(Api.PARLEY))
                ? workload
                : apis.stream().map(Api::toString).collect(Collectors.joining("+", workload + "-", ""));
    }

    private static SuiteRun byEtcd(String group, String workload, String... faults) {
        return new SuiteRun(group, workload, List.of(faults), List.of(Api.ETCD));
    }

    private SuiteRun beside(Api other) {
        return by(Stream.concat(apis.stream(), Stream.of(other)).toList());
    }

    private static List<SuiteRun> byEtcd(String group, Collection<String> workloads) {
        return BY_ETCD.stream()
                .filter(run -> run.group().equals(group) && workloads.contains(run.workload()))
                .toList();
    }

    private static List<SuiteRun> withVoterChanges(Collection<String> workloads, String... wanted) {
        return Stream.of(wanted)
                .filter(workloads::contains)
                .map(workload -> new SuiteRun(VOTERS_GROUP, workload, List.of("membership")))
                .toList();
    }

    /** Whether the run needs containers that form an embedded ensemble. */
    public boolean changesVoters() {
        return group.equals(VOTERS_GROUP);
    }

    /** Whether the run loses acknowledged writes, which needs containers that form an embedded ensemble. */
    public boolean isDisaster() {
        return DISASTERS.contains(group);
    }

    private static List<SuiteRun> withDisasters(Collection<String> workloads) {
        return workloads.contains(Workloads.DISASTER)
                ? DISASTERS.stream()
                        .map(fault -> new SuiteRun(fault, Workloads.DISASTER, List.of(fault)))
                        .toList()
                : List.of();
    }

    /** Whether the run needs containers with TLS and access control. */
    public boolean isSecure() {
        return group.equals(SECURE_GROUP);
    }

    private static SuiteRun secure(String workload, String... faults) {
        return new SuiteRun(SECURE_GROUP, workload, List.of(faults));
    }

    /** Every workload once, each with one fault, some by the API of etcd, one while the voters change, and each disaster. */
    public static List<SuiteRun> quick(Collection<String> workloads) {
        List<SuiteRun> runs = new ArrayList<>();
        for (String workload : workloads) {
            if (workload.equals(Workloads.DISASTER)) {
                continue;
            }
            String other = QUICK_OTHERS.get(runs.size() % QUICK_OTHERS.size());
            runs.add(
                    workload.equals("real-clients")
                            ? secure(workload, "vanish-zookeeper")
                            : new SuiteRun("quick", workload, List.of(QUICK.getOrDefault(workload, other))));
        }
        runs.addAll(byEtcd("quick", workloads));
        // Only consecutive runs share a cluster.
        runs.sort(Comparator.comparing(SuiteRun::isSecure));
        runs.addAll(withVoterChanges(workloads, "set"));
        runs.addAll(withDisasters(workloads));
        return runs;
    }

    /** As {@link #quick}, with faults that need no network of their own. */
    public static List<SuiteRun> quickWithoutNetwork(Collection<String> workloads) {
        return quick(workloads).stream()
                .filter(run -> !run.changesVoters() && !run.isDisaster())
                .map(run -> run.isSecure() || run.faults().getFirst().startsWith("partition")
                        ? new SuiteRun("quick", run.workload(), List.of("pause"), run.apis())
                        : run)
                .toList();
    }

    /** Every workload with every group of faults, and some by the API of etcd. The faults of a group take turns, so that each happens to some workload. */
    public static List<SuiteRun> full(Collection<String> workloads) {
        List<SuiteRun> runs = new ArrayList<>();
        GROUPS.forEach((group, faults) -> {
            int turn = 0;
            for (String workload : workloads) {
                List<String> own = new ArrayList<>();
                for (int i = 0; i < Math.min(FAULTS_PER_RUN, faults.size()); i++) {
                    own.add(faults.get((turn * FAULTS_PER_RUN + i) % faults.size()));
                }
                runs.add(new SuiteRun(group, workload, own));
                turn++;
            }
            runs.addAll(byEtcd(group, workloads));
        });
        workloads.forEach(workload -> runs.add(secure(workload, "vanish-zookeeper", "kill", "pause")));
        Load.DENSE_WORKLOADS.stream()
                .filter(workloads::contains)
                .forEach(workload -> runs.add(new SuiteRun(Load.DENSE_FAULT, workload, List.of(Load.DENSE_FAULT))));
        if (workloads.contains("probes")) {
            runs.add(new SuiteRun(LAGGING_FAULT, "probes", List.of(LAGGING_FAULT)));
        }
        Workloads.WITH_WORKERS.stream()
                .filter(workloads::contains)
                .forEach(workload -> runs.add(new SuiteRun("workers", workload, WORKER_FAULTS)));
        runs.addAll(withVoterChanges(workloads, "register", "set", "lock", "watch"));
        runs.addAll(withDisasters(workloads));
        return runs;
    }

    /** The groups of the quick suite and of the full suite. */
    public static List<String> groups(Collection<String> workloads) {
        return Stream.concat(quick(workloads).stream(), full(workloads).stream())
                .map(SuiteRun::group)
                .distinct()
                .toList();
    }

    /** Those runs whose workload can be done by these APIs, and only by these. */
    public static List<SuiteRun> by(List<Api> apis, List<SuiteRun> runs) {
        return runs.stream()
                .filter(run -> run.apis().equals(List.of(Api.PARLEY)))
                .filter(run -> Workloads.isDoneBy(apis, run.workload()))
                .map(run -> run.by(apis))
                .toList();
    }

    /** All faults of {@link #full}. */
    static List<String> faultsOfFull() {
        return Stream.concat(
                        Stream.concat(GROUPS.values().stream().flatMap(List::stream), WORKER_FAULTS.stream()),
                        Stream.of("membership", "vanish-zookeeper", "old-copy", "lost-majority"))
                .toList();
    }
}
