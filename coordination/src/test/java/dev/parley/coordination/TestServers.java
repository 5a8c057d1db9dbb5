package dev.parley.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Real servers in this JVM, with short times. */
public final class TestServers {
    public static final int TICK_MILLIS = 100;

    private static final int PORTS_PER_PROCESS = 400;
    private static final int FIRST_PORT = 18_000 + PORTS_PER_PROCESS * (Integer.getInteger("test.process", 0) % 5);
    private static final AtomicInteger PORTS_TAKEN = new AtomicInteger();

    private TestServers() {}

    public static EmbeddedConfig single(Path directory) {
        return EmbeddedConfig.single(directory, 0).withTickTimeMillis(TICK_MILLIS);
    }

    public static EmbeddedZooKeeper startSingle(Path directory) {
        return start(single(directory), true);
    }

    public static EmbeddedZooKeeper start(EmbeddedConfig config, boolean firstFormation) {
        EmbeddedZooKeeper.Opening opening =
                EmbeddedZooKeeper.open(config, firstFormation, Optional.empty(), fault -> {});
        return switch (opening) {
            case EmbeddedZooKeeper.Opening.Started started -> started.server();
            case EmbeddedZooKeeper.Opening.Refused refused -> throw new AssertionError(refused.message());
        };
    }

    /** Settings of {@code count} members in directories 1, 2, … below {@code directory}. */
    public static List<EmbeddedConfig> ensemble(Path directory, int count) {
        List<Integer> ports = freePorts(3 * count);
        List<EmbeddedConfig.Peer> peers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            peers.add(new EmbeddedConfig.Peer(i + 1, "127.0.0.1", ports.get(3 * i), ports.get(3 * i + 1)));
        }
        List<EmbeddedConfig> configs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Path own = directory.resolve(Integer.toString(i + 1));
            configs.add(EmbeddedConfig.of(i + 1, peers, "127.0.0.1", ports.get(3 * i + 2), own)
                    .withTickTimeMillis(TICK_MILLIS));
        }
        return configs;
    }

    /** Ports that are free now and stay free: the system gives none of them to a connection, and no other test process uses them. */
    public static List<Integer> freePorts(int count) {
        List<Integer> ports = IntStream.generate(() -> FIRST_PORT + PORTS_TAKEN.getAndIncrement() % PORTS_PER_PROCESS)
                .limit(PORTS_PER_PROCESS)
                .filter(TestServers::isFree)
                .limit(count)
                .boxed()
                .toList();
        assertEquals(count, ports.size(), "free ports");
        return ports;
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
