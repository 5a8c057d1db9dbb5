package dev.parley.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Ports for nodes of tests. A node derives more ports from its own, so they cannot be left to the system. Test classes run in
 * up to four processes at a time, each of which takes its ports from a range of its own and none of them twice in a row.
 * The ports from 11900 to 11999 are left to the recorded clusters of {@code ReleasedClusterTest}.
 */
public final class TestPorts {
    private static final int FIRST = 10_100;
    private static final int PROCESSES = 4;
    private static final int PER_PROCESS = 450;

    private static final int BEGIN = FIRST + PER_PROCESS * ((Integer.getInteger("test.process", 1) - 1) % PROCESSES);
    private static final AtomicInteger TAKEN =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PER_PROCESS));

    private TestPorts() {}

    /** The first of {@code count} ports in a row that are free, and so are those that a node derives from them. */
    public static int free(int count) {
        return IntStream.generate(() -> TAKEN.getAndAdd(count) % PER_PROCESS)
                .limit(PER_PROCESS)
                .filter(offset -> offset + count <= PER_PROCESS)
                .map(offset -> BEGIN + offset)
                .filter(first -> IntStream.range(first, first + count)
                        .flatMap(port -> IntStream.of(port, port + 10_000, port + 15_000, port + 20_000))
                        .allMatch(TestPorts::isFree))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no free ports"));
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
