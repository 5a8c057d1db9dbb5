package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.SingletonChecker.Write;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Singletons send heartbeats while they are moved and restarted. Clients ask which node runs them, and write under the token they were shown, some of them up
 * to 1.5 s later. Finds two instances whose writes are accepted at once, instances shown out of order, and singletons that do not run again.
 * In a run with faults, each node also has one singleton that no client steers, which must move while that node is away, and stop there
 * if the node is cut off.
 */
final class SingletonWorkload implements Workload {
    static final String GUARANTEE =
            "each singleton has at most one instance at a time, moves when its node fails, and stops on a node that is cut off";

    private static final int SINGLETONS = 4;
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration BACK_WITHIN = Duration.ofSeconds(60);
    private static final int PAUSE_MILLIS_MAX = 1_500;

    private static final Duration RESIDENT_INTERVAL = Duration.ofMillis(500);
    private static final Duration MOVED_WITHIN = Duration.ofSeconds(10);

    private final String prefix;

    /** The nodes whose resident singleton has been registered, and whether it ran there before the current fault. */
    private final Map<String, Boolean> residents = new ConcurrentHashMap<>();

    private List<NodeClient> nodes = List.of();

    SingletonWorkload(String prefix) {
        this.prefix = prefix + "-singleton-";
    }

    private List<String> names() {
        return IntStream.range(0, SINGLETONS)
                .mapToObj(number -> prefix + number)
                .toList();
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        NodeClient node = nodes.getFirst();
        return names().stream().allMatch(name -> Heartbeats.register(node, name, INTERVAL));
    }

    private String residentOf(String node) {
        return prefix + "on-" + node;
    }

    @Override
    public void beforeOutage() {
        for (NodeClient node : nodes) {
            String name = residentOf(node.name());
            if (Heartbeats.register(node, name, RESIDENT_INTERVAL)) {
                Polling.await(() -> isRunning(node, name), MOVED_WITHIN);
            }
            String target = Store.object(Map.of("node", Json.of(node.name()))).text();
            boolean isHome = isAtHome(node)
                    || node.send("POST", "/v1/processes/" + name + ":migrate", Map.of(), target)
                                    .success()
                            && Polling.await(() -> isAtHome(node), MOVED_WITHIN);
            residents.put(node.name(), isHome);
        }
    }

    private boolean isAtHome(NodeClient node) {
        Json singleton =
                node.send("GET", "/v1/singletons/" + residentOf(node.name())).json();
        return singleton.get("state").asText().equals("running")
                && singleton.get("node").asText().equals(node.name());
    }

    @Override
    public List<OutageCheck> duringOutage(NodeClient victim, NodeClient survivor) {
        String name = residentOf(victim.name());
        Call failover = new Call("failover", name, Json.of(victim.name()), node -> awaitHeartbeat(node, name));
        return residents.getOrDefault(victim.name(), false) ? List.of(new OutageCheck(failover, survivor)) : List.of();
    }

    @Override
    public List<Call> whileCutOff(NodeClient cutOff) {
        String name = residentOf(cutOff.name());
        return CutOffInstance.sessionTimeout(cutOff)
                .filter(timeout -> residents.getOrDefault(cutOff.name(), false))
                .map(timeout -> new Call(
                        "cut-off",
                        name,
                        Json.of(cutOff.name()),
                        node -> Completion.ok(new CutOffInstance(timeout).watch(node, name))))
                .stream()
                .toList();
    }

    /** Any node may send the heartbeats, because a victim whose disk stalls can go on for a while. */
    private Completion awaitHeartbeat(NodeClient node, String name) {
        Store store = Store.of(node);
        Set<Long> revisions = new HashSet<>();
        return Completion.ok(Store.object(HealthyTime.await(() -> Observation.of(
                store.get(Heartbeats.key(name)).result().map(beat -> {
                    revisions.add(beat.revision());
                    // One heartbeat may have been under way when the node failed.
                    return revisions.size() > 2;
                }),
                () -> HealthyTime.ofCluster(store, prefix + "health")))));
    }

    @Override
    public Call next(int client, Random random) {
        String name = prefix + random.nextInt(SINGLETONS);
        int choice = random.nextInt(40);
        if (choice == 0) {
            String verb = random.nextBoolean() ? "migrate" : "restart";
            return new Call("steer", name, Json.of(verb), node -> steer(node, name, verb));
        }
        long pauseMillis = random.nextInt(4) == 0 ? random.nextInt(PAUSE_MILLIS_MAX) : 0;
        return choice < 16
                ? new Call("act", name, Json.of(pauseMillis), node -> act(node, name, pauseMillis))
                : new Call("owner", name, Json.NULL, node -> owner(node, name));
    }

    /**
     * Migrates or restarts a process. If no other node can take the process, a restart replaces the migration, because a run in which this
     * operation never succeeds has no verdict.
     */
    static Completion steer(NodeClient node, String name, String verb) {
        Reply reply = node.send("POST", "/v1/processes/" + name + ":" + verb);
        if (verb.equals("migrate") && reply.member("type").asText().endsWith(":process-immovable")) {
            return steer(node, name, "restart");
        }
        return Completion.ofWrite(reply, Json.of(verb));
    }

    static Completion owner(NodeClient node, String name) {
        Reply reply = node.send("GET", "/v1/singletons/" + name);
        return reply.status() == 200
                ? Completion.ok(Store.object(Map.of("token", reply.member("token"), "node", reply.member("node"))))
                : Completion.readFailed(reply);
    }

    /** Writes as a client of the instance that does not know that another one may have taken its place. */
    private static Completion act(NodeClient node, String name, long pauseMillis) {
        Json owner = owner(node, name).value();
        long token = owner.get("token").asLong(0);
        if (token == 0) {
            return Completion.fail(Json.NULL, "the singleton is not running on any node");
        }
        LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
        Reply reply = ParleyStore.put(
                node, name + "/acts", Json.of(token), Map.of("Parley-Fence", "process/" + name + ":" + token));
        Write write = new Write(
                reply.member("revision").asLong(0), token, owner.get("node").asText());
        return Completion.ok(Store.object(Map.of("deeds", json(reply.success() ? List.of(write) : List.of()))));
    }

    /** Waits until the singleton runs, for up to 60 s, and returns everything its instances did. */
    private static Completion beats(NodeClient node, String name) {
        Json back = Json.of(Polling.await(() -> isRunning(node, name), BACK_WITHIN));
        return Heartbeats.since(node, name, 0)
                .map(deeds -> Completion.ok(Store.object(Map.of("running", back, "deeds", json(deeds)))))
                .orElse(Completion.fail(Json.NULL, "the node did not return the heartbeats"));
    }

    private static boolean isRunning(NodeClient node, String name) {
        return node.send("GET", "/v1/singletons/" + name)
                .member("state")
                .asText()
                .equals("running");
    }

    private static Json json(List<Write> writes) {
        return new Json.Array(writes.stream()
                .map(write -> Json.array(Json.of(write.revision()), Json.of(write.token()), Json.of(write.node())))
                .toList());
    }

    @Override
    public List<Call> lastReads() {
        return names().stream()
                .map(name -> new Call("beats", name, Json.NULL, node -> beats(node, name)))
                .toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(
                new RequiredOperation(
                        "fenced write",
                        (call, completion) ->
                                !completion.value().get("deeds").items().isEmpty()),
                RequiredOperation.named("owner"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("singletons").orElseThrow();
    }

    @Override
    public void close() {
        Heartbeats.removeAll(
                nodes,
                Stream.concat(names().stream(), residents.keySet().stream().map(this::residentOf)));
    }
}
