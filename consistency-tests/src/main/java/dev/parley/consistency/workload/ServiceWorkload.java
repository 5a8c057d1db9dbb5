package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.WorkerPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Processes of the kind {@code callback} or {@code cron} drive a real service, the {@link WorkerPool}. Clients ask where the processes run, and
 * keep moving and restarting the first one. The others must recover from every fault without such help. At the end, the workers' records go into
 * the history.
 */
final class ServiceWorkload implements Workload {
    static final String CALLBACK_GUARANTEE =
            "a replaced worker of a service cannot write, and exactly one remains after recovery";

    static final String CRON_GUARANTEE = "a scheduled job runs no tick twice, and continues after recovery";

    /** Enough that every node and every worker is likely to have one. */
    private static final int PROCESSES = 6;

    private static final int OPERATIONS_PER_MOVE = 200;

    /** The cluster may wait 30 s before it tries a failed process again, and that attempt can fail on a busy machine. */
    private static final Duration RECOVERED_WITHIN = Duration.ofSeconds(90);

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

    private final String kind;
    private final Map<String, Map<String, Json>> argumentsByName = new LinkedHashMap<>();
    private final Map<String, Json> results = new HashMap<>();
    private final Map<Machine, Integer> earlierExits = new LinkedHashMap<>();
    private Optional<WorkerPool> service = Optional.empty();
    private Optional<NodeClient> registrar = Optional.empty();
    private long sampledNanos = System.nanoTime();
    private long sampledRevision;

    private ServiceWorkload(String prefix, String kind, IntFunction<Map<String, Json>> arguments) {
        this.kind = kind;
        for (int number = 0; number < PROCESSES; number++) {
            argumentsByName.put(prefix + "-" + kind + "-" + number, arguments.apply(number));
        }
    }

    static ServiceWorkload callback(String prefix) {
        return new ServiceWorkload(prefix, "callback", number -> Map.of());
    }

    static ServiceWorkload cron(String prefix) {
        return new ServiceWorkload(
                prefix,
                "cron",
                number -> Map.of(
                        "schedule", Json.of("* * * * * *"), "unfinished", Json.of(number % 3 == 2 ? "retry" : "skip")));
    }

    private List<String> names() {
        return List.copyOf(argumentsByName.keySet());
    }

    @Override
    public void attach(Cluster cluster) {
        if (!cluster.abilities().contains(Ability.PROCESS)) {
            throw new ClusterException("the workload " + kind + " needs a cluster that the suite has started,"
                    + " because the nodes must call a service on this machine");
        }
        cluster.machines()
                .forEach(node -> earlierExits.put(node, node.exitCodes().size()));
        service = Optional.of(new WorkerPool(cluster));
    }

    @Override
    public Optional<WorkerPool> service() {
        return service;
    }

    @Override
    public boolean prepare(List<NodeClient> nodes) {
        WorkerPool pool = service.orElseThrow();
        pool.start();
        registrar = Optional.of(nodes.getFirst());
        if (!names().stream().allMatch(name -> register(nodes.getFirst(), name, pool.url()))) {
            return false;
        }
        for (String name : names()) {
            if (!Polling.await(() -> !pool.events("write", name).isEmpty(), RECOVERED_WITHIN)) {
                Reply status = nodes.getFirst().send("GET", "/v1/processes/" + name);
                throw new ClusterException("no worker began to work for the process " + status.text());
            }
        }
        return true;
    }

    private boolean register(NodeClient node, String name, String url) {
        Map<String, Json> arguments = new TreeMap<>(argumentsByName.getOrDefault(name, Map.of()));
        arguments.put("url", Json.of(url));
        arguments.put("timeout_ms", Json.of(3_000));
        Json specification = Store.object(Map.of("kind", Json.of(kind), "arguments", Store.object(arguments)));
        return node.send("PUT", "/v1/processes/" + name, Map.of(), specification.text())
                .success();
    }

    @Override
    public Call next(int client, Random random) {
        if (random.nextInt(OPERATIONS_PER_MOVE) == 0) {
            String first = names().getFirst();
            String verb = random.nextBoolean() ? "migrate" : "restart";
            return new Call("steer", first, Json.of(verb), node -> SingletonWorkload.steer(node, first, verb));
        }
        String name = names().get(random.nextInt(PROCESSES));
        return new Call("owner", name, Json.NULL, node -> SingletonWorkload.owner(node, name));
    }

    @Override
    public List<Call> lastReads() {
        List<Call> reads = new ArrayList<>();
        names().forEach(name -> reads.add(new Call("beats", name, Json.NULL, node -> result(node, name))));
        reads.add(new Call("exits", "", Json.NULL, node -> exits()));
        return reads;
    }

    /** The records are the same whichever node is asked, so only the first read waits for the recovery. */
    private Completion result(NodeClient node, String name) {
        Reply now = node.send("GET", "/v1/kv?count_only=true");
        if (!now.success()) {
            return Completion.readFailed(now);
        }
        if (results.isEmpty()) {
            awaitRecovery(now.member("revision").asLong(0));
        }
        return Optional.ofNullable(results.get(name))
                .map(Completion::ok)
                .orElse(Completion.fail(Json.NULL, "a worker does not respond"));
    }

    /** Observes each process until it has recovered, and keeps the last observation. */
    private void awaitRecovery(long revision) {
        List<String> waiting = new ArrayList<>(names());
        Polling.await(
                () -> {
                    waiting.removeIf(name -> observe(name, revision));
                    return waiting.isEmpty();
                },
                RECOVERED_WITHIN);
    }

    /** Updates the result of a process, and returns whether it has written since the revision and has no surplus job. */
    private boolean observe(String name, long revision) {
        WorkerPool pool = service.orElseThrow();
        List<Json> writes = pool.events("write", name);
        Optional<List<Json>> jobs = pool.jobs(name);
        if (jobs.isEmpty()) {
            return false;
        }
        boolean running =
                writes.stream().anyMatch(write -> write.get("revision").asLong(0) > revision);
        Map<String, Json> result = new LinkedHashMap<>(argumentsByName.getOrDefault(name, Map.of()));
        result.put("running", Json.of(running));
        result.put("jobs", new Json.Array(jobs.get()));
        result.put("refused", Json.of(pool.events("refusal", name).size()));
        result.put("ticks", new Json.Array(pool.events("tick", name)));
        result.put(
                "deeds",
                new Json.Array(writes.stream()
                        .map(write -> Json.array(write.get("revision"), write.get("token"), write.get("holder")))
                        .toList()));
        results.put(name, Store.object(result));
        return running && jobs.get().size() <= 1;
    }

    private Completion exits() {
        Map<String, Json> codes = new LinkedHashMap<>();
        earlierExits.forEach((node, earlier) -> codes.put(
                node.name(),
                new Json.Array(node.exitCodes().stream()
                        .skip(earlier)
                        .map(code -> Json.of(code.longValue()))
                        .toList())));
        return Completion.ok(Store.object(codes));
    }

    @Override
    public String guarantee() {
        return kind.equals("cron") ? CRON_GUARANTEE : CALLBACK_GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(
                new RequiredOperation("write of a worker", (call, completion) -> haveWorkersAdvanced()),
                RequiredOperation.named("owner"));
    }

    /** Whether a worker has written since the last sample. Samples are spaced, because each one reads the workers' records. */
    private synchronized boolean haveWorkersAdvanced() {
        if (System.nanoTime() - sampledNanos < SAMPLE_INTERVAL.toNanos()) {
            return false;
        }
        long before = sampledRevision;
        service.orElseThrow()
                .workers()
                .forEach(worker -> sampledRevision = Math.max(sampledRevision, worker.lastRevision()));
        sampledNanos = System.nanoTime();
        return sampledRevision > before;
    }

    @Override
    public Checker checker() {
        return Checkers.named("workers").orElseThrow();
    }

    /** Removes the processes, because other runs may follow on the same cluster. */
    @Override
    public void close() {
        registrar.ifPresent(node -> names().forEach(name -> node.send("DELETE", "/v1/processes/" + name)));
        service.ifPresent(WorkerPool::close);
    }
}
