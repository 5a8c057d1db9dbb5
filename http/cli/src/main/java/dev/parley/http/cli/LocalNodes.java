package dev.parley.http.cli;

import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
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
    private final InetSocketAddress address;
    private final InetSocketAddress zookeeper;
    private final Path secret;

    private LocalNodes(List<NodeProcess> nodes, InetSocketAddress address, InetSocketAddress zookeeper, Path secret) {
        this.nodes = nodes;
        this.address = address;
        this.zookeeper = zookeeper;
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
        InetAddress host = InetAddress.getLoopbackAddress();
        int zookeeper = layout.zookeeper().getFirst().client();
        var nodes = new LocalNodes(
                started, new InetSocketAddress(host, port), new InetSocketAddress(host, zookeeper), secret);
        try {
            if (ready.await(READY_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                return nodes;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        nodes.close();
        throw new CommandFailure(
                ExitCode.UNAVAILABLE, "the nodes of Parley did not get ready; are ports from " + port + " on taken?");
    }

    /** Of the first node. */
    InetSocketAddress address() {
        return address;
    }

    /** Of the ZooKeeper server in the first node. */
    InetSocketAddress zookeeper() {
        return zookeeper;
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
