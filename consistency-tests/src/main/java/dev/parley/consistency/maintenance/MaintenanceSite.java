package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.Recorder;
import dev.parley.consistency.workload.ClientPrograms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The cluster as the actions see it. Thread-safe. */
final class MaintenanceSite implements AutoCloseable {
    /** How long the operator and the neighbours wait for anything. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** During heavy writes, a starting node's first snapshot can be out of date when it arrives. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(4);

    private static final int KILLED = 137;

    private final Cluster cluster;
    private final List<Machine> nodes;
    private final NodeClient operator;
    private final List<NodeClient> endpoints;
    private final ClientPrograms programs;
    private final CronJobs jobs;
    private final DeployedService service = new DeployedService(this);
    private final Recorder recorder;
    private final String neighbourToken;
    private final List<Long> readyAfterMillis = new CopyOnWriteArrayList<>();
    private final Set<Consumer<MaintenanceSite>> preparations = ConcurrentHashMap.newKeySet();
    private volatile String restarting = "";

    /** @param jar has the command line and the Java client */
    MaintenanceSite(Cluster cluster, List<Machine> nodes, Recorder recorder, Path jar) {
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.recorder = recorder;
        nodes.forEach(MaintenanceSite::awaitReady);
        this.operator = new NodeClient(nodes.getFirst(), TIMEOUT);
        this.endpoints = nodes.reversed().stream()
                .map(node -> new NodeClient(node, TIMEOUT))
                .toList();
        this.programs = new ClientPrograms(jar);
        this.neighbourToken = newUser("neighbour");
        this.jobs = new CronJobs(this);
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns the nodes in the order in which programs try them, which begins with those that the pairs stop. */
    List<NodeClient> endpoints() {
        return endpoints;
    }

    ClientPrograms programs() {
        return programs;
    }

    CronJobs jobs() {
        return jobs;
    }

    DeployedService service() {
        return service;
    }

    List<Machine> nodes() {
        return nodes;
    }

    /** Returns the node that the neighbours load, and that Parley's bystanders try first. */
    Machine target() {
        return nodes.getFirst();
    }

    Recorder recorder() {
        return recorder;
    }

    /** Creates a user and returns its token. Nodes are fair between users, so neighbours and bystanders must not share one. */
    String newUser(String name) {
        call("PUT", "/v1/access/users/" + name, "{\"roles\":[\"root\"]}");
        return call("POST", "/v1/access/tokens", "{\"user\":\"" + name + "\"}")
                .get("token")
                .asText();
    }

    /** Sends a request of the operator, which must succeed. */
    Json call(String method, String path, String body) {
        return requireSuccess(method, path, operator.send(method, path, Map.of(), body));
    }

    /** Also repeats a request that conflicts with something in progress, because a refusal that tells the operator to wait is right. */
    Json callWhenAllowed(String method, String path, String body) {
        Supplier<Reply> request = () -> operator.send(method, path, Map.of(), body);
        Optional<Reply> allowed =
                Polling.find(() -> Optional.of(request.get()).filter(reply -> reply.status() != 409), TIMEOUT);
        return requireSuccess(method, path, allowed.orElseGet(request));
    }

    private static Json requireSuccess(String method, String path, Reply reply) {
        if (!reply.success()) {
            throw new FailedCall(method + " " + path + " got " + reply.describe() + " "
                    + reply.member("detail").asText());
        }
        return reply.json();
    }

    /** Returns the revision of a new write. */
    long newRevision() {
        return call("PUT", NodeClient.key("operator/mark"), "").get("revision").asLong(0);
    }

    /** Stores the data that an action needs. Data that several actions share is stored only once. */
    void prepareOnce(MaintenanceAction action) {
        if (preparations.add(action.prepare())) {
            action.prepare().accept(this);
        }
    }

    GreedyClient neighbour() {
        return neighbourOf(List.of(target()));
    }

    GreedyClient neighbourOf(List<Machine> some) {
        return new GreedyClient(some, neighbourToken);
    }

    /** Records the work as a period of the history, which the report draws as a band. The work returns its evidence. */
    String period(String name, String node, Supplier<String> work) {
        note(name, "begin", node);
        try {
            String evidence = work.get();
            note(name, "evidence", evidence);
            return evidence;
        } finally {
            note(name, "end", "");
        }
    }

    void note(String period, String phase, String value) {
        recorder.note(period, Json.of(value), Map.of("phase", Json.of(phase)));
    }

    /** Stops a node with SIGTERM, and starts it again. As the manual demands, only one voter is away at a time. */
    synchronized void restart(Machine node, Runnable whileDown) {
        period(BystanderChecker.STOP, node.name(), () -> {
            restarting = node.name();
            node.stop();
            return "exit code " + node.exitCodes().getLast();
        });
        try {
            whileDown.run();
            if (node.exitCodes().getLast() == KILLED) {
                throw new FailedCall(node.name() + " did not stop in time, and was killed");
            }
        } finally {
            period("start", node.name(), () -> {
                long begun = System.nanoTime();
                node.start();
                awaitReady(node);
                restarting = "";
                readyAfterMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
                return "ready";
            });
        }
    }

    static void awaitReady(Machine node) {
        try (var client = new NodeClient(node, BystanderClient.TIMEOUT)) {
            Polling.require(() -> MachineProbe.isReady(client), READY_TIMEOUT, node.name() + " was not ready");
        }
    }

    boolean shouldServe(String node) {
        return !restarting.equals(node);
    }

    List<Long> readyAfterMillis() {
        return List.copyOf(readyAfterMillis);
    }

    @Override
    public void close() {
        programs.close();
        jobs.close();
        endpoints.forEach(NodeClient::close);
        operator.close();
    }

    static void await(BooleanSupplier condition, Supplier<String> complaint) {
        if (!Polling.await(condition, TIMEOUT)) {
            throw new FailedCall(complaint.get());
        }
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException interrupted) {
            throw FailedCall.interrupted();
        }
    }
}
