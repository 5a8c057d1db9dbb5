package dev.parley.consistency.junit;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.DockerEngine;
import dev.parley.consistency.cluster.HostRequirement;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.workload.Workload;
import dev.parley.consistency.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.testcontainers.lifecycle.Startable;

/**
 * A Parley cluster in containers, into which a test injects faults.
 *
 * <pre>{@code
 * @Container
 * static ParleyCluster cluster = new ParleyCluster(3);
 *
 * @Test
 * void theJobSurvivesAPartition() {
 *     var job = startMyJob(cluster.endpoints());
 *     cluster.isolate(cluster.leader());
 *     ...
 * }
 * }</pre>
 *
 * <p>The nodes are named {@code n1}, {@code n2} and so on, and keep their endpoints and data through all faults. A fault has taken effect
 * when its method returns. Only one thread at a time may use a cluster.
 */
public final class ParleyCluster implements Startable {
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final int CLIENTS = 9;
    private static final int OPERATIONS_PER_SECOND = 120;
    /** These workloads start programs on the test's machine. */
    private static final Set<String> COMMAND_LINE_WORKLOADS = Set.of("backup", "real-clients", "callback", "cron");

    private final int size;
    private final Map<String, String> environment = new HashMap<>();
    private final Set<Machine> isolated = new HashSet<>();
    private String image = NodeBuild.IMAGE;
    private @Nullable Cluster containers;

    /** @param nodes 1, 3 or 5 */
    public ParleyCluster(int nodes) {
        if (!Set.of(1, 3, 5).contains(nodes)) {
            throw new IllegalArgumentException("a cluster has 1, 3 or 5 nodes, not " + nodes);
        }
        this.size = nodes;
    }

    /** Uses this image instead of {@code parley:test}. Network faults need iptables in the image. */
    public ParleyCluster withImage(String name) {
        requireStopped();
        image = name;
        return this;
    }

    /** Sets an environment variable of every node, such as {@code PARLEY_ZOOKEEPER_SESSION_TIMEOUT}. */
    public ParleyCluster withEnv(String name, String value) {
        requireStopped();
        environment.put(name, value);
        return this;
    }

    /** Starts the containers unless they exist, and waits until all nodes are ready. */
    @Override
    public void start() {
        if (containers != null) {
            return;
        }
        DockerEngine.problemWith(image).ifPresent(problem -> {
            throw new IllegalStateException("ParleyCluster cannot start, because " + problem + ".");
        });
        containers = Docker.withVolumes(
                Docker.Kind.plain(image, size, TestBed.withDefaults(environment), Optional.empty()),
                Directories.temporary("parley-cluster"));
        try {
            awaitReady();
        } catch (RuntimeException notReady) {
            stop();
            throw notReady;
        }
    }

    /** Removes the containers and their data. */
    @Override
    public void stop() {
        if (containers != null) {
            containers.close();
            containers = null;
            isolated.clear();
        }
    }

    /** Returns the names of all nodes. */
    public List<String> nodes() {
        return machines().stream().map(Machine::name).toList();
    }

    /** Returns the URLs of all nodes, as {@code ParleyClient.of} and {@link ConsistencyExtension#on} take them. */
    public String[] endpoints() {
        return nodes().stream().map(this::endpoint).toArray(String[]::new);
    }

    /** Returns the URL of one node. */
    public String endpoint(String node) {
        return machine(node).url().toString();
    }

    /** Returns the end of a node's log. */
    public String log(String node) {
        return machine(node).log();
    }

    /** Waits until one of the nodes without a fault is the leader, and returns its name. */
    public String leader() {
        List<Machine> healthy = machines().stream()
                .filter(machine -> machine.state() == Machine.State.RUNNING && !isolated.contains(machine))
                .toList();
        if (2 * healthy.size() <= size) {
            throw new IllegalStateException("there is no leader, because only " + healthy.size() + " of " + size
                    + " nodes are running and connected");
        }
        return Polling.find(() -> healthy.stream().filter(ParleyCluster::leads).findFirst(), READY_WITHIN)
                .orElseThrow(
                        () -> new ClusterException("no leader was elected within " + READY_WITHIN.toSeconds() + " s"))
                .name();
    }

    private static boolean leads(Machine machine) {
        return MachineProbe.ask(machine, "GET", "/v1/status")
                .member("role")
                .asText()
                .equals("leader");
    }

    /** Kills a node with SIGKILL. */
    public void kill(String node) {
        terminate(machine(node), Signal.KILL);
    }

    /** Freezes a node. Its connections stay open, but it answers nothing. */
    public void pause(String node) {
        running(node).pause();
    }

    /** Drops all packets between a node and the other nodes. Clients still reach the node. */
    public void isolate(String node) {
        Machine machine = running(node);
        if (size == 1) {
            throw new IllegalStateException("a partition needs a cluster of 3 or 5 nodes");
        }
        String peers = machines().stream()
                .filter(other -> !other.equals(machine))
                .map(Machine::address)
                .collect(Collectors.joining(","));
        machine.shell(
                "iptables -w -A INPUT -s " + peers + " -j DROP && iptables -w -A OUTPUT -d " + peers + " -j DROP");
        isolated.add(machine);
    }

    /** Stops a node gracefully unless it is down, and starts it without its faults. This method does not wait until the node is ready. */
    public void restart(String node) {
        Machine machine = machine(node);
        terminate(machine, Signal.TERM);
        machine.start();
    }

    private void terminate(Machine machine, Signal signal) {
        // A frozen container receives no signal.
        if (machine.state() == Machine.State.PAUSED) {
            machine.resume();
        }
        if (machine.state() == Machine.State.RUNNING) {
            signal.sendTo(machine);
        }
        // The firewall's rules end with the container's process.
        isolated.remove(machine);
    }

    /** Ends all faults, and waits until all nodes are ready. */
    public void heal() {
        machines().forEach(Signal::undo);
        isolated.forEach(machine -> machine.shell("iptables -w -F INPUT && iptables -w -F OUTPUT"));
        isolated.clear();
        awaitReady();
    }

    /** A node can still report that it is ready just after a fault, so a linearizable read must confirm the report. */
    private static boolean serves(Machine machine) {
        int status = MachineProbe.status(machine, "GET", "/v1/kv?count_only=true");
        return status != 0 && status < 500 && MachineProbe.isReady(machine);
    }

    private void awaitReady() {
        for (Machine machine : machines()) {
            boolean settled =
                    Polling.await(() -> machine.state() == Machine.State.DOWN || serves(machine), READY_WITHIN);
            if (!settled || machine.state() == Machine.State.DOWN) {
                throw new ClusterException(machine.name() + " did not become ready. Its log:\n" + machine.log());
            }
        }
    }

    /**
     * Heals the cluster, runs a workload while the faults happen in turn, and checks the history.
     *
     * @param time the minimum duration; the run continues until each fault has happened, and operations have succeeded after it
     * @param faults names from {@code parley consistency list}, such as {@code kill} or {@code partition}
     * @return the report, in a new directory below {@code target/consistency}
     * @throws AssertionError if the verdict is not valid; the message names the report
     */
    public Path check(CustomWorkload<?> workload, Duration time, String... faults) throws InterruptedException {
        return check(workload.model(), workload::instantiate, time, List.of(faults));
    }

    /** Like {@link #check(CustomWorkload, Duration, String...)}, for a built-in workload such as {@code bank}. */
    public Path check(String workload, Duration time, String... faults) throws InterruptedException {
        if (COMMAND_LINE_WORKLOADS.contains(workload)) {
            throw new IllegalArgumentException("only `parley consistency run` supports the workload " + workload);
        }
        Workloads.Factory factory = Workloads.named(workload);
        return check(workload, prefix -> factory.make(prefix, Path.of(NodeBuild.JAR)), time, List.of(faults));
    }

    private Path check(String name, Function<String, Workload> workload, Duration time, List<String> faults)
            throws InterruptedException {
        List<String> supported =
                Faults.all().keySet().stream().filter(this::supports).toList();
        for (String fault : Faults.single(faults)) {
            if (!supported.contains(fault)) {
                throw new IllegalArgumentException(
                        "ParleyCluster has no fault " + fault + "; use one of: " + String.join(", ", supported));
            }
        }
        if (Faults.need(Ability.SLOW_NETWORK, faults)) {
            HostRequirement.BRIDGE.require("the fault slow");
        }
        var plan = new Plan(name, faults, time, CLIENTS, OPERATIONS_PER_SECOND, JUnitRuns.seed(), REQUEST_TIMEOUT);
        heal();
        RunOutcome outcome = Runner.execute(started(), plan, workload, Steps.underFaults(Faults::named));
        Path report = JUnitRuns.writeReport(outcome, started());
        JUnitRuns.assertValid(outcome, report.toString());
        return report;
    }

    private boolean supports(String fault) {
        return started().abilities().contains(Faults.named(fault).orElseThrow().needs())
                && !Faults.need(Ability.VOTERS, List.of(fault))
                && Faults.settings(List.of(fault)).isEmpty()
                && !Faults.needWorkers(List.of(fault));
    }

    private Machine running(String node) {
        Machine machine = machine(node);
        if (machine.state() != Machine.State.RUNNING) {
            throw new IllegalStateException(node + " is paused or down; call restart() or heal() first");
        }
        return machine;
    }

    private Machine machine(String node) {
        return machines().stream()
                .filter(machine -> machine.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown node " + node + "; known: " + String.join(", ", nodes())));
    }

    private List<Machine> machines() {
        return started().machines();
    }

    private Cluster started() {
        if (containers == null) {
            throw new IllegalStateException(
                    "the cluster is not running; use @Testcontainers and @Container, or call start()");
        }
        return containers;
    }

    private void requireStopped() {
        if (containers != null) {
            throw new IllegalStateException("the cluster must be configured before it starts");
        }
    }
}
