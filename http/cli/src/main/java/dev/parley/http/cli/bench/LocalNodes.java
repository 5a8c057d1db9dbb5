package dev.parley.http.cli.bench;

import dev.parley.http.cli.node.ClusterLayout;
import dev.parley.http.cli.node.NodeProcess;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A cluster on this machine for the time of a command. Its nodes end when this process does, in whatever way. */
final class LocalNodes implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    private final List<NodeProcess> nodes;
    private final List<Ports> ports;
    private final Path secret;

    private record Ports(int http, int zookeeperClient, int zookeeperQuorum) {}

    private LocalNodes(List<NodeProcess> nodes, List<Ports> ports, Path secret) {
        this.nodes = nodes;
        this.ports = ports;
        this.secret = secret;
    }

    /** Returns when all are ready. */
    static LocalNodes start(int count, int port, Path data) {
        var layout = ClusterLayout.in(data, count, port).onFreePorts();
        Path secret = layout.secretFile(new SecureRandom());
        var ready = new CountDownLatch(count);
        List<NodeProcess> started = IntStream.rangeClosed(1, count)
                .mapToObj(number -> NodeProcess.start(layout.name(number), layout.settings(number, secret), line -> {
                    if (line.startsWith("ready ")) {
                        ready.countDown();
                    }
                }))
                .toList();
        List<Ports> ports = IntStream.range(0, count)
                .mapToObj(i -> new Ports(
                        port + i,
                        layout.zookeeper().get(i).client(),
                        layout.zookeeper().get(i).quorum()))
                .toList();
        var nodes = new LocalNodes(started, ports, secret);
        try {
            if (ready.await(READY_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                return nodes;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        nodes.close();
        throw new CommandFailure(
                ExitCode.UNAVAILABLE,
                "the Parley nodes did not become ready; check that the ports starting at " + port
                        + " are free, or choose another --port");
    }

    List<ProcessHandle> processes() {
        return nodes.stream().map(NodeProcess::handle).toList();
    }

    /** The HTTP address of a node whose ZooKeeper server has the role at this moment. */
    InetSocketAddress address(ServerRole role) {
        return loopback(node(role).http());
    }

    /** The address of the ZooKeeper server in that node. */
    InetSocketAddress zookeeper(ServerRole role) {
        return loopback(node(role).zookeeperClient());
    }

    /** Only ZooKeeper's leader listens on its quorum port. */
    private Ports node(ServerRole role) {
        return role.choose("ZooKeeper", ports, node -> ServerRole.isListening(loopback(node.zookeeperQuorum())));
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** By which ZooKeeper knows the nodes. */
    String secret() {
        try {
            return Files.readString(secret).strip();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        nodes.forEach(NodeProcess::stop);
        nodes.forEach(node -> node.join(STOP_WITHIN));
    }
}
