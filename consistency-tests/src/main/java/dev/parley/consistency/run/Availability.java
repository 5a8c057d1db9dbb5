package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.EtcdMessages;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Judges whether each node of a connected majority acknowledges a write while a fault keeps the other machines away.
 *
 * <p>Elapsed time alone cannot tell a stalled cluster from one that gets no processor time. Time therefore counts towards the bound only while all
 * nodes of the majority answer {@code /livez} promptly, which takes a processor but no quorum.
 *
 * @param bound how long responsive nodes may go without acknowledging a write
 * @param timeout the elapsed time after which the verdict on unresponsive nodes is unknown
 */
record Availability(Duration bound, Duration timeout) {
    static final Availability STANDARD = new Availability(Duration.ofSeconds(30), TestContext.READY_WITHIN);

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration PROMPT = Duration.ofMillis(500);
    private static final String KEY = "consistency/availability";

    /** Returns the nodes that must stay available without the victims. There are none unless a majority remains, also of the voters. */
    static List<Machine> majority(Cluster cluster, List<Machine> victims) {
        boolean hasQuorum = !majorityOf(cluster.voters(), victims).isEmpty();
        return hasQuorum && !victims.isEmpty() ? majorityOf(cluster.machines(), victims) : List.of();
    }

    private static List<Machine> majorityOf(List<Machine> all, List<Machine> victims) {
        List<Machine> remaining =
                all.stream().filter(machine -> !victims.contains(machine)).toList();
        return 2 * remaining.size() > all.size() ? remaining : List.of();
    }

    /** Waits until each of the nodes has acknowledged a write, or the verdict is that one of them will not. */
    Verdict await(List<NodeClient> majority, String fault) {
        Set<NodeClient> stalled = ConcurrentHashMap.newKeySet();
        stalled.addAll(majority);
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            majority.forEach(node -> writers.execute(() -> {
                while (stalled.contains(node) && !write(node).success()) {
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
                stalled.remove(node);
            }));
            try {
                return observe(majority, stalled, fault);
            } finally {
                stalled.clear();
            }
        }
    }

    private Verdict observe(List<NodeClient> majority, Set<NodeClient> stalled, String fault) {
        long deadline = System.nanoTime() + timeout.toNanos();
        long responsiveNanos = 0;
        while (!stalled.isEmpty()) {
            String stall = "During the fault " + fault + ", " + names(majority) + " were a connected majority, but "
                    + names(stalled) + " acknowledged no write for ";
            if (responsiveNanos > bound.toNanos()) {
                return Verdict.invalid(List.of(new Finding("stalled", "", stall + bound.toSeconds() + " s.")));
            }
            long begun = System.nanoTime();
            if (begun - deadline > 0) {
                return Verdict.unknown(new Finding(
                        "unresponsive",
                        "",
                        stall + timeout.toSeconds() + " s. The nodes hung, or lacked processor time."));
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
            boolean answered = majority.stream()
                    .allMatch(node -> node.send("GET", "/livez").status() != 0);
            long elapsed = System.nanoTime() - begun;
            if (answered && elapsed < INTERVAL.plus(PROMPT).toNanos()) {
                responsiveNanos += elapsed;
            }
        }
        return Verdict.valid();
    }

    private static Reply write(NodeClient node) {
        return switch (node.api()) {
            case PARLEY -> node.send("PUT", NodeClient.key(KEY), Map.of(), "1");
            case ETCD ->
                node.send(
                        "POST",
                        "/v3/kv/put",
                        Map.of(),
                        new Json.Obj(Map.of("key", EtcdMessages.bytes(KEY), "value", EtcdMessages.bytes("1"))).text());
        };
    }

    private static String names(Collection<NodeClient> nodes) {
        return nodes.stream().map(NodeClient::name).sorted().collect(Collectors.joining(" and "));
    }
}
