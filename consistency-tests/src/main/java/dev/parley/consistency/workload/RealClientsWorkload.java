package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.ClientPrograms.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Parley's command line and Java client compete for locks, and watch the keys that the suite writes. Unlike the suite's own clients, these programs
 * know all nodes and fail over by themselves. Each node is the first endpoint of one watcher of each kind.
 */
final class RealClientsWorkload implements Workload {
    static final String GUARANTEE = "the command line and the Java client hold locks and miss no change";

    private static final int KEYS = 5;
    private static final int EXIT_UNAVAILABLE = 69;
    private static final Duration SHORT_HOLD = Duration.ofSeconds(2);

    /** A hold of this length depends on renewals of the lease. */
    private static final Duration LONG_HOLD = ClientPrograms.LOCK_TTL.multipliedBy(2);

    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(2);

    private record Watcher(Kind kind, String firstNode) {}

    private record Job(Kind kind, String lock, Duration time) {}

    private final String prefix;
    private final List<String> locks;
    private final Map<Integer, Job> jobsByClient;
    private final Map<Job, ClientProcess> startedEarly = new ConcurrentHashMap<>();
    private final ClientPrograms programs;
    private final Map<Watcher, ClientProcess> watchers = new HashMap<>();
    private final AtomicLong values = new AtomicLong();
    private final AtomicLong newestRevision = new AtomicLong();
    private List<NodeClient> nodes = List.of();

    RealClientsWorkload(String prefix, Path jar) {
        this.prefix = prefix + "/watched/";
        this.locks = List.of(prefix + "-a", prefix + "-b");
        // The holders have odd numbers, so that each of three nodes keeps a writer.
        this.jobsByClient = Map.of(
                1, new Job(Kind.CLI, locks.getFirst(), LONG_HOLD),
                3, new Job(Kind.JAVA, locks.getFirst(), SHORT_HOLD),
                5, new Job(Kind.JAVA, locks.getLast(), LONG_HOLD),
                7, new Job(Kind.CLI, locks.getLast(), SHORT_HOLD));
        this.programs = new ClientPrograms(jar);
    }

    /** Returns when all watchers have received a first change and both locks are held, because a short run could otherwise end before that. */
    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        Store.Written first = Store.of(nodes.getFirst()).put(prefix + "first", Json.of(0));
        if (!first.isDone()) {
            return false;
        }
        programs.compile();
        long from = first.revision().asLong(0);
        for (NodeClient node : nodes) {
            for (Kind kind : Kind.values()) {
                // Many JVMs that start at once would starve the nodes on a small machine.
                ClientProcess watcher = programs.watch(kind, startingAt(node), prefix, from);
                watchers.put(new Watcher(kind, node.name()), watcher);
                awaitRevision(watcher, from);
                if (watcher.output().isEmpty()) {
                    throw new ClusterException("the " + kind + " watcher did not start: " + watcher.errors());
                }
            }
        }
        // In a new cluster, the last node usually runs ZooKeeper's leader, which many faults hit.
        jobsByClient.values().stream()
                .filter(job -> job.time().equals(LONG_HOLD))
                .forEach(job -> startedEarly.put(job, start(job, nodes.getLast())));
        startedEarly
                .values()
                .forEach(holder -> Polling.await(
                        () -> holder.hasEnded() || !holder.output().isEmpty(), ClientPrograms.LOCK_WAIT));
        return true;
    }

    private ClientProcess start(Job job, NodeClient first) {
        return programs.hold(job.kind(), startingAt(first), job.lock(), job.time());
    }

    private List<NodeClient> startingAt(NodeClient first) {
        List<NodeClient> endpoints = new ArrayList<>(nodes);
        Collections.rotate(endpoints, -nodes.indexOf(first));
        return endpoints;
    }

    @Override
    public Call next(int client, Random random) {
        Job job = jobsByClient.get(client);
        if (job == null) {
            return write(prefix + random.nextInt(KEYS));
        }
        // Most later holds are short, so that the locks change hands often.
        boolean shortened = !startedEarly.containsKey(job) && random.nextInt(4) > 0;
        return hold(shortened ? new Job(job.kind(), job.lock(), SHORT_HOLD) : job);
    }

    private Call write(String key) {
        Json value = Json.of(values.incrementAndGet());
        return new Call("write", key, value, node -> {
            Store.Written written = Store.of(node).put(key, value);
            if (written.isDone()) {
                newestRevision.accumulateAndGet(written.revision().asLong(0), Math::max);
            }
            return written.numbered(value);
        });
    }

    private Call hold(Job job) {
        return new Call("hold", job.lock(), Json.of(job.kind().toString()), node -> {
            try (ClientProcess holder =
                    Objects.requireNonNullElseGet(startedEarly.remove(job), () -> start(job, node))) {
                boolean completed = holder.succeedsWithin(ClientPrograms.LOCK_WAIT.multipliedBy(2));
                return holder.output().stream()
                        .findFirst()
                        .map(Completion::ok)
                        .orElseGet(() -> Completion.fail(Json.NULL, "not acquired"))
                        .with("completed", Json.of(completed))
                        .with("ttl_ms", Json.of(ClientPrograms.LOCK_TTL.toMillis()))
                        .with("stderr", Json.of(holder.errors()));
            }
        });
    }

    @Override
    public List<Call> lastReads() {
        List<Call> reads = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            reads.add(
                    new Call("watched", "", Json.of(kind.toString()), node -> watched(new Watcher(kind, node.name()))));
        }
        for (String lock : locks) {
            reads.add(new Call(
                    "journal", lock, Json.NULL, node -> Completion.ok(new Json.Array(programs.journal(lock)))));
        }
        return reads;
    }

    private Completion watched(Watcher name) {
        ClientProcess watcher = Objects.requireNonNull(watchers.get(name));
        awaitRevision(watcher, newestRevision.get());
        List<Json> changes = watcher.output().stream()
                .map(line -> Json.array(
                        line.get("mod_revision"), Store.value(line.get("value").asText())))
                .filter(change -> !change.items().getLast().equals(Json.of(0)))
                .toList();
        return Completion.ok(new Json.Array(changes))
                .with("ended", Json.of(hasEndedAsDocumented(watcher)))
                .with("stderr", Json.of(watcher.errors()));
    }

    /** A watch ends when the history that it needs was compacted, and the command also ends after a long outage of all nodes. */
    private static boolean hasEndedAsDocumented(ClientProcess watcher) {
        return watcher.hasEnded()
                && (watcher.errors().contains("compacted") || watcher.process().exitValue() == EXIT_UNAVAILABLE);
    }

    private static void awaitRevision(ClientProcess watcher, long revision) {
        Polling.await(
                () -> watcher.hasEnded()
                        || watcher.output().stream()
                                .anyMatch(line -> line.get("mod_revision").asLong(0) >= revision),
                CAUGHT_UP_WITHIN);
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("real-clients").orElseThrow();
    }

    @Override
    public void close() {
        programs.close();
    }
}
