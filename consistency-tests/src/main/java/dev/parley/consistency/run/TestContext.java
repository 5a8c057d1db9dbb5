package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.StatsChecker;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.WorkerPool;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The cluster of a run with its clients, and what steps can do there. Used by one thread, apart from {@link #recorder}. */
public final class TestContext implements AutoCloseable {
    /** Long, because nodes may start slowly on a crowded machine, and how long they take is no promise. */
    static final Duration READY_WITHIN = Duration.ofMinutes(3);

    private static final Duration SETTLED_AFTER = Duration.ofSeconds(2);
    private static final int PREPARE_ATTEMPTS = 10;

    private final Cluster cluster;
    private final Plan plan;
    private final Random random;
    private final Map<String, NodeClient> nodes = new LinkedHashMap<>();
    private final String prefix = newPrefix();
    private final Workload workload;
    private final Recorder recorder = new Recorder();
    private final Clients clients;
    private final List<Finding> violations = new ArrayList<>();
    private final Map<String, Json> facts = new LinkedHashMap<>();
    private long healedNanos = System.nanoTime();
    private Verdict conclusion = Verdict.valid();
    private volatile boolean isPrepared;
    private volatile Optional<String> abandonment = Optional.empty();

    TestContext(Cluster cluster, Plan plan, Function<String, Workload> workload) {
        this.cluster = cluster;
        this.plan = plan;
        this.random = new Random(plan.seed());
        this.workload = workload.apply(prefix);
        this.workload.attach(cluster);
        cluster.machines().forEach(this::client);
        this.clients = new Clients(this.workload, workedThrough(), recorder, plan);
    }

    /** Runs in one cluster may begin in the same millisecond. All prefixes have one length, so none begins with another. */
    private static String newPrefix() {
        int fourDigits = ThreadLocalRandom.current().nextInt(36 * 36 * 36, 36 * 36 * 36 * 36);
        return "c" + Long.toString(System.currentTimeMillis(), 36) + Integer.toString(fourDigits, 36);
    }

    public Cluster cluster() {
        return cluster;
    }

    public Plan plan() {
        return plan;
    }

    /** Returns the text with which the names of all keys, locks and other items of this run begin. */
    public String prefix() {
        return prefix;
    }

    public Random random() {
        return random;
    }

    /** Returns how many operations a second all clients together ask for. */
    public int rate() {
        return plan.rate();
    }

    public Clients clients() {
        return clients;
    }

    Optional<WorkerPool> service() {
        return workload.service();
    }

    Workload workload() {
        return workload;
    }

    String guarantee() {
        return workload.guarantee();
    }

    public Recorder recorder() {
        return recorder;
    }

    /** The clients of all nodes, in the order of the cluster's machines. */
    public List<NodeClient> nodes() {
        return List.copyOf(nodes.values());
    }

    /** All nodes by the first API of the plan, then all by the next one. */
    private List<NodeClient> workedThrough() {
        return plan.apis().stream()
                .flatMap(api -> nodes().stream().map(node -> node.by(api)))
                .toList();
    }

    public NodeClient client(Machine machine) {
        return nodes.computeIfAbsent(machine.name(), name -> new NodeClient(machine, plan.timeout()));
    }

    public Machine anyMachine() {
        return cluster.machines().get(random.nextInt(cluster.machines().size()));
    }

    /** Returns a client of another node. */
    public NodeClient survivorOf(Machine machine) {
        return nodes.values().stream()
                .filter(node -> !node.name().equals(machine.name()))
                .findFirst()
                .orElseThrow();
    }

    /** Whether the node serves linearizable reads and writes. */
    public boolean isReady(Machine machine) {
        return MachineProbe.isReady(client(machine));
    }

    boolean areReady() {
        return nodes.values().stream().allMatch(MachineProbe::isReady);
    }

    /** Returns {@code GET /v1/status} of a node; the JSON null when it does not answer. */
    public Json status(Machine machine) {
        return client(machine).send("GET", "/v1/status").json();
    }

    /** Whether the node says that it is connected to ZooKeeper. */
    public boolean isConnected(Machine machine) {
        return status(machine).get("zookeeper").get("state").asText().equals("connected");
    }

    /** @throws ClusterException when a node is not ready within 3 minutes */
    public void awaitReady() {
        cluster.machines().forEach(this::awaitReady);
    }

    public void awaitReady(Machine machine) {
        awaitReady(machine, READY_WITHIN);
    }

    void awaitReady(Machine machine, Duration atMost) {
        if (Polling.await(() -> acceptsSuite(machine) && isReady(machine), atMost)) {
            return;
        }
        throw new ClusterException(
                cluster.isBorrowed() && MachineProbe.status(machine, "GET", "/livez") == 0
                        ? EndpointRefusal.unreachable(machine.url(), atMost)
                        : machine.name() + " was not ready within " + atMost.toSeconds() + " s; " + describeNodes());
    }

    /** @throws ClusterException if waiting for somebody else's node is pointless */
    private boolean acceptsSuite(Machine machine) {
        if (cluster.isBorrowed()) {
            abandonment.or(() -> EndpointRefusal.of(client(machine), prefix)).ifPresent(reason -> {
                throw new ClusterException(reason);
            });
        }
        return true;
    }

    /** Covers every node in a report, because one node is often waiting for another. */
    String readiness(Machine machine) {
        if (machine.state() == Machine.State.DOWN) {
            return machine.name() + " is down, with the exit codes " + machine.exitCodes();
        }
        Reply reply = MachineProbe.ask(machine, "GET", "/readyz");
        if (reply.status() == 0) {
            return machine.name() + " does not respond at " + machine.url();
        }
        return reply.status() == 200
                ? machine.name() + " is ready"
                : machine.name() + " responds with " + reply.json().text();
    }

    /** @throws ClusterException that begins with the complaint, when the condition does not become true in time */
    public void await(BooleanSupplier condition, Duration atMost, String complaint) {
        Polling.require(condition, atMost, complaint);
    }

    /** Marks the moment from which on nothing is wrong any more. */
    public void healed() {
        healedNanos = System.nanoTime();
    }

    /** Returns how long ago {@link #healed} was called. */
    public Duration sinceHealed() {
        return Duration.ofNanos(System.nanoTime() - healedNanos);
    }

    /** Waits for a random time, while clients work. */
    public void pause(Duration atLeast, Duration atMost) {
        long spread = atMost.minus(atLeast).toMillis();
        LockSupport.parkNanos(atLeast.plusMillis(random.nextLong(spread + 1)).toNanos());
    }

    /** Records a step, and does it. */
    public void step(String description, Runnable action) {
        recorder.note("step", Json.of(description), Map.of());
        action.run();
    }

    /** Waits until every node is ready, and lets the workload prepare. */
    public void prepare() {
        awaitReady();
        facts.put("nodes", identities());
        cluster.commit().ifPresent(commit -> facts.put("commit", Json.of(commit)));
        try {
            if (!Polling.attempt(PREPARE_ATTEMPTS, () -> workload.prepare(workedThrough()))) {
                throw new ClusterException("the cluster did not accept the initial writes of the workload");
            }
            isPrepared = true;
        } catch (ClusterException failure) {
            throw new ClusterException(failure.getMessage() + "; " + describeNodes(), failure);
        }
    }

    /** Whether {@link #prepare} has succeeded. Any thread may ask. */
    public boolean isPrepared() {
        return isPrepared;
    }

    /** Returns the name and the version that each node gives for itself. */
    private Json identities() {
        return new Json.Array(cluster.machines().stream()
                .map(this::status)
                .map(status -> (status.get("node").asText() + " "
                                + status.get("version").asText())
                        .strip())
                .map(identity -> Json.of(identity.isEmpty() ? "unknown" : identity))
                .toList());
    }

    /** A build server often keeps only the message of a failure, and not the logs of the nodes. */
    private String describeNodes() {
        return cluster.machines().stream()
                .map(machine -> readiness(machine) + lastWarning(machine))
                .collect(Collectors.joining("; "));
    }

    private static String lastWarning(Machine machine) {
        return machine.searchLog("level=").reversed().stream()
                .filter(line -> line.contains("level=WARN") || line.contains("level=ERROR"))
                .findFirst()
                .map(line -> ", and its last warning was [" + line + "]")
                .orElse("");
    }

    /** Performs operations of the workload through a node until so many of this name have succeeded. */
    public void perform(String name, int count, Machine through) {
        long end = System.nanoTime() + READY_WITHIN.toNanos();
        for (int succeeded = 0; succeeded < count; ) {
            if (System.nanoTime() - end > 0) {
                throw new ClusterException(
                        through.name() + " accepted only " + succeeded + " of " + count + " operations");
            }
            Call call = workload.next(0, random);
            boolean done = clients.perform(call, client(through)).type() == HistoryEvent.Type.OK;
            succeeded += done && call.f().equals(name) ? 1 : 0;
        }
    }

    /** Makes the last reads of the workload through one node, each once, and returns whether it answered all of them. */
    public boolean read(Machine through) {
        boolean all = true;
        for (Call call : workload.lastReads()) {
            all &= clients.perform(call, client(through)).type() == HistoryEvent.Type.OK;
        }
        return all;
    }

    /** Reports something wrong that the history of the clients does not show. */
    public void reportViolation(String kind, String sentence) {
        violations.add(new Finding(kind, "", sentence));
    }

    /** Adds a fact to the verdict. */
    public void addFact(String name, Json value) {
        facts.put(name, value);
    }

    /** Adds a verdict on something that the history does not show. */
    public void conclude(Verdict verdict) {
        conclusion = conclusion.and(verdict);
    }

    /**
     * Ends a run, or a part of it, when no fault is active and no client works any more: waits until the nodes are ready, resolves what was never answered, makes the last reads of
     * the workload through every node, and compares what all nodes hold.
     *
     * @param evidence that the faults took effect
     */
    public void readEveryNode(Verdict evidence) {
        if (abandonment.isPresent()) {
            return;
        }
        Verdict recovery = new Recovery(this).await();
        if (!plan.faults().isEmpty()) {
            LockSupport.parkNanos(SETTLED_AFTER.toNanos());
        }
        Json unanswered = new OutcomeResolver(workload, nodes(), recorder).resolve();
        clients.lastReads();
        Verdict state = new FinalState(nodes(), cluster.isBorrowed() ? prefix : "", recorder).compare();
        conclusion = new StatsChecker()
                .check(history(), SearchLimits.standard())
                .and(recovery)
                .and(state)
                .and(evidence)
                .and(Verdict.valid(Map.of("unanswered", unanswered)));
    }

    /** Ends the run without the last reads and without a verdict. Any thread may call this method. */
    public void abandon(String reason) {
        abandonment = Optional.of(reason);
        clients.endEarly();
    }

    public History history() {
        return recorder.history();
    }

    /** Judges everything that happened so far. */
    public Verdict judge(History history) {
        if (abandonment.isPresent()) {
            return Verdict.unknown(
                    new Finding("interrupted", "", "The run has no verdict, because " + abandonment.get() + "."));
        }
        Verdict verdict =
                workload.checker().check(history, SearchLimits.standard()).and(conclusion);
        Verdict complete = verdict.and(Verdict.valid(facts));
        return violations.isEmpty() ? complete : Verdict.invalid(violations).and(complete);
    }

    /** Stops clients that still work, because steps may have ended by an exception. */
    @Override
    public void close() {
        try {
            clients.stop();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        workload.close();
        nodes.values().forEach(NodeClient::close);
    }
}
