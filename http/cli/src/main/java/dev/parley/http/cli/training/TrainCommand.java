package dev.parley.http.cli.training;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.http.cli.bench.load.Bench;
import dev.parley.http.cli.bench.load.BenchAccess;
import dev.parley.http.cli.bench.load.BenchPlan;
import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.bench.load.WatchBench;
import dev.parley.http.cli.bench.load.WatchRun;
import dev.parley.http.cli.cert.SecureNodes;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.Units;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A short life of nodes from which the JVM learns for its cache: what a start loads, and with load also which methods are hot and how
 * they are used, so that the next node compiles them at once.
 */
@Command(
        name = "train",
        hidden = true,
        description = "Runs a training workload on temporary nodes, so that later JVMs start faster.")
public final class TrainCommand extends BaseCommand implements Runnable {
    private static final int REQUESTS = 20;
    private static final int ROUNDS = 3;
    private static final int CONNECTIONS = 64;
    private static final int INSTANCES = 200;
    private static final int KEYS = 20_000;
    private static final int PODS = 1_000;
    private static final int VALUE_BYTES = 128;
    private static final int LINES_PER_BULK = 1_000;
    private static final int CLUSTER = 3;

    @Option(names = "--data", required = true)
    private Path data = Path.of("");

    /** Where the search for a free port begins. */
    @Option(names = "--port", required = true)
    private int port;

    @Option(names = "--load", description = "How long to run the training workload. Default: ${DEFAULT-VALUE}.")
    private String load = "0s";

    @Parameters(paramLabel = "<command>", description = "The command that runs train-client against the TLS node.")
    private List<String> client = List.of();

    @Override
    public void run() {
        Duration busy = Units.duration(load)
                .orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "--load must be a duration, but was " + load));
        try (var node = new TrainingNodes(data.resolve("one"), 1, port, Map.of())) {
            var endpoint = Endpoint.at(node.url());
            for (int i = 0; i < REQUESTS; i++) {
                endpoint.ask(terminal, "PUT", "/v1/kv/train" + i, new byte[] {'x'}, Map.of());
                endpoint.get(terminal, "/v1/kv/train" + i);
            }
            coordinate(endpoint);
            if (busy.isPositive()) {
                keepBusy(endpoint, node.address(), busy.dividedBy(2));
            }
        }
        trainCluster(busy.dividedBy(2));
        trainSecureNode(busy.dividedBy(4));
    }

    /** With what clients do most, in turn, because methods that see only one kind of call are compiled for that kind. */
    private void keepBusy(Endpoint endpoint, InetSocketAddress address, Duration time) {
        BenchPlan plan = plan(List.of(address), time.dividedBy(7 * ROUNDS), BenchAccess.OPEN);
        for (int round = 0; round < ROUNDS; round++) {
            for (Workload workload : List.of(Workload.PUT, Workload.GET, Workload.MIXED)) {
                Bench.run(plan.with(workload, CONNECTIONS, plan.duration()), round, System::nanoTime);
            }
            putAndGet(plan.by(Protocol.GRPC), CONNECTIONS);
            BenchPlan kubernetes = plan.by(Protocol.GRPC).with(Workload.KUBERNETES, CONNECTIONS, plan.duration());
            Bench.run(kubernetes.withKeys(PODS), round, System::nanoTime);
            long end = System.nanoTime() + plan.duration().toNanos();
            Bench.run(plan.with(Workload.BULK, 2, plan.duration().dividedBy(3)), round, System::nanoTime);
            coordinateUntil(endpoint, end);
        }
        Bench.run(plan.with(Workload.FLEET, INSTANCES, time.dividedBy(5)), 0, System::nanoTime);
        WatchRun.run(
                new WatchBench.Plan(List.of(address), CONNECTIONS, false, 100, Duration.ofSeconds(1), BenchAccess.OPEN),
                System::nanoTime,
                () -> {});
    }

    /** The ZooKeeper servers of several nodes agree by other code than a single one needs. */
    private void trainCluster(Duration time) {
        try (var nodes = new TrainingNodes(data.resolve("three"), CLUSTER, port, Map.of())) {
            if (time.isZero()) {
                return;
            }
            BenchPlan plan = plan(nodes.addresses(), time.dividedBy(6), BenchAccess.OPEN);
            putAndGet(plan, CONNECTIONS);
            putAndGet(plan.by(Protocol.GRPC), CONNECTIONS);
            // A single client makes the most log entries and read indexes, whose code would otherwise not count as hot.
            putAndGet(plan.by(Protocol.GRPC), 1);
            // A single node never collects votes, and never asks other nodes whether they have applied a change.
            coordinateUntil(Endpoint.at(nodes.url()), System.nanoTime() + time.toNanos() / 2);
        }
    }

    private void trainSecureNode(Duration time) {
        Path place = data.resolve("secure");
        try {
            Files.createDirectories(place);
            var security = SecureNodes.in(place);
            try (var node = new TrainingNodes(place, 1, port, security.settings())) {
                security.enforce(node.url(), node.secret());
                if (!client.isEmpty()) {
                    runClient(node.url(), security);
                }
                var access = new BenchAccess(
                        AccessFile.firstLine(security.access()) + "\r\n",
                        Optional.of(
                                ClientTls.context(Optional.of(security.authority()), Optional.empty(), Instant.now())));
                if (time.isPositive()) {
                    putAndGet(plan(node.addresses(), time.dividedBy(2), access), CONNECTIONS);
                    repeatHandshakes(node.address(), access.tls().orElseThrow(), time);
                    ResumedWatches.repeat(node.url(), access, time);
                }
            }
        } catch (IOException | GeneralSecurityException failure) {
            throw new CommandFailure(ExitCode.FAILED, "the training run with TLS failed: " + failure);
        }
    }

    /** Clients open many connections during an election, and handshakes in code that is not compiled yet would prolong that election. */
    private static void repeatHandshakes(InetSocketAddress node, SSLContext tls, Duration time) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            try (var socket = (SSLSocket) tls.getSocketFactory().createSocket(node.getAddress(), node.getPort())) {
                socket.setTcpNoDelay(true);
                socket.startHandshake();
            }
        }
    }

    private void runClient(String url, SecureNodes security) throws IOException {
        var builder = new ProcessBuilder(client).inheritIO();
        Map<String, String> environment = builder.environment();
        // The user's own variables name the endpoint and the credentials of a real cluster.
        environment.keySet().removeIf(name -> name.startsWith("PARLEY_"));
        environment.put(TrainClientCommand.TRAINING, "true");
        environment.put(Endpoint.VARIABLE, url);
        environment.put(AccessFile.VARIABLE, security.access().toString());
        environment.put("PARLEY_CA_FILE", security.authority().toString());
        int exitCode = builder.start().onExit().join().exitValue();
        if (exitCode != ExitCode.OK) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the training run of the client commands exited with code " + exitCode);
        }
    }

    private static void putAndGet(BenchPlan plan, int connections) {
        for (Workload workload : List.of(Workload.PUT, Workload.GET)) {
            Bench.run(plan.with(workload, connections, plan.duration()), 0, System::nanoTime);
        }
    }

    private static BenchPlan plan(List<InetSocketAddress> targets, Duration time, BenchAccess access) {
        return new BenchPlan(
                targets,
                Protocol.PARLEY,
                Workload.PUT,
                CONNECTIONS,
                time,
                Duration.ZERO,
                KEYS,
                VALUE_BYTES,
                50,
                LINES_PER_BULK,
                1,
                access);
    }

    private void coordinateUntil(Endpoint endpoint, long endNanos) {
        while (System.nanoTime() - endNanos < 0) {
            coordinate(endpoint);
        }
    }

    private void coordinate(Endpoint endpoint) {
        send(endpoint, "PUT", "/v1/config/train?applied=majority", "1");
        endpoint.get(terminal, "/v1/config/train");
        var granted = send(endpoint, "POST", "/v1/locks/train", "{\"owner\":\"train\",\"ttl\":\"10s\"}");
        send(endpoint, "DELETE", "/v1/locks/train/holders/" + granted.json().path("token"), "");
        endpoint.get(terminal, "/v1/kv?prefix=bench/00001");
    }

    private NodeAnswer send(Endpoint endpoint, String method, String path, String body) {
        return endpoint.ask(terminal, method, path, body.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}
