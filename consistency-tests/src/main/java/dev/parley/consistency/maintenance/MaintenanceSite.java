package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.Recorder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The cluster as the actions see it. Thread-safe. */
final class MaintenanceSite {
    /** How long the operator and the neighbours wait for anything. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int KILLED = 137;

    private final List<Machine> nodes;
    private final Recorder recorder;
    private final String neighbourToken;
    private final List<Long> readyAfterMillis = new CopyOnWriteArrayList<>();
    private final Set<Consumer<MaintenanceSite>> preparations = ConcurrentHashMap.newKeySet();
    private volatile String restarting = "";

    MaintenanceSite(List<Machine> nodes, Recorder recorder) {
        this.nodes = List.copyOf(nodes);
        this.recorder = recorder;
        nodes.forEach(MaintenanceSite::awaitReady);
        this.neighbourToken = newUser("neighbour");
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
        try (var admin = new NodeClient(target(), TIMEOUT)) {
            FailedCall.unlessSuccess(admin.send("PUT", "/v1/access/users/" + name, Map.of(), "{\"roles\":[\"root\"]}"));
            return FailedCall.unlessSuccess(
                            admin.send("POST", "/v1/access/tokens", Map.of(), "{\"user\":\"" + name + "\"}"))
                    .member("token")
                    .asText();
        }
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

    private static void awaitReady(Machine node) {
        try (var client = new NodeClient(node, BystanderClient.TIMEOUT)) {
            Polling.require(
                    () -> MachineProbe.isReady(client), TIMEOUT.multipliedBy(2), node.name() + " was not ready");
        }
    }

    boolean shouldServe(String node) {
        return !restarting.equals(node);
    }

    List<Long> readyAfterMillis() {
        return List.copyOf(readyAfterMillis);
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException interrupted) {
            throw FailedCall.interrupted();
        }
    }
}
