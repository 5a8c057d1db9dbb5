package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Ports of this machine that belong to one cluster until it is closed, also while the node that uses a port is down.
 *
 * <p>A port cannot be bound for a node that starts later. Therefore clusters reserve ports by locks on the bytes of one file, one byte for each port. The
 * operating system releases the locks of a process when it ends. Used by one thread.
 */
public final class ReservedPorts implements AutoCloseable {
    /** Below the ports for outgoing connections, and apart from those of {@code parley dev}. */
    private static final int FIRST = 12_000;

    private static final int COUNT = 5_000;

    /** From this port on, Linux gives ports to outgoing connections. */
    private static final int FIRST_OUTGOING = 32_768;

    /** Never closed, because closing any channel of a file releases all locks that the process has on it. */
    private static final FileChannel CHANNEL =
            open(Path.of(System.getProperty("java.io.tmpdir"), "parley-ports-" + System.getProperty("user.name")));

    private final Deque<FileLock> locks = new ArrayDeque<>();
    private int next;

    public ReservedPorts() {
        this(FIRST + ThreadLocalRandom.current().nextInt(COUNT));
    }

    /** @param first the first port that is tried */
    ReservedPorts(int first) {
        this.next = first;
    }

    /**
     * Reserves one port.
     *
     * @throws ClusterException when all are taken
     */
    public int take() {
        for (int tries = 0; tries < COUNT; tries++) {
            int port = next;
            next = port + 1 < FIRST + COUNT ? port + 1 : FIRST;
            if (reserve(port)) {
                return port;
            }
        }
        throw new ClusterException("no port from " + FIRST + " to " + (FIRST + COUNT - 1) + " is free");
    }

    /** The ports of a node whose ZooKeeper server has the usual distances from its HTTP port. */
    public record NodePorts(int http) {
        public int client() {
            return http + 10_000;
        }

        public int quorum() {
            return http + 15_000;
        }

        public int election() {
            return http + 20_000;
        }
    }

    /**
     * Reserves an HTTP port, and the ports that a node derives from it.
     *
     * @throws ClusterException when all are taken
     */
    public NodePorts takeForNode() {
        int count = FIRST_OUTGOING - new NodePorts(FIRST).election();
        for (int tries = 0; tries < count; tries++) {
            var ports = new NodePorts(FIRST + Math.floorMod(next + tries - FIRST, count));
            if (IntStream.of(ports.http(), ports.client(), ports.quorum(), ports.election())
                    .allMatch(this::reserve)) {
                return ports;
            }
        }
        throw new ClusterException(
                "no port from " + FIRST + " to " + (FIRST + count - 1) + " is free together with those of ZooKeeper");
    }

    /** Reserves several ports. */
    int[] take(int count) {
        int[] ports = new int[count];
        for (int i = 0; i < count; i++) {
            ports[i] = take();
        }
        return ports;
    }

    /** Reserves consecutive ports and returns the first. The ports of shorter runs before them stay reserved too. */
    int takeConsecutive(int count) {
        int first = take();
        int last = first;
        while (last - first + 1 < count) {
            int port = take();
            if (port != last + 1) {
                first = port;
            }
            last = port;
        }
        return first;
    }

    private boolean reserve(int port) {
        FileLock lock;
        try {
            lock = CHANNEL.tryLock(port, 1, false);
        } catch (OverlappingFileLockException ofThisProcess) {
            return false;
        } catch (IOException noLocks) {
            throw new UncheckedIOException(noLocks);
        }
        if (lock == null) {
            return false;
        }
        locks.add(lock);
        if (isFree(port)) {
            return true;
        }
        release(locks.removeLast());
        return false;
    }

    /** Programs other than the suite use ports without reserving them. */
    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    private static void release(FileLock lock) {
        try {
            lock.release();
        } catch (IOException notReleased) {
            throw new UncheckedIOException(notReleased);
        }
    }

    private static FileChannel open(Path file) {
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException notOpened) {
            throw new UncheckedIOException(notOpened);
        }
    }

    /** Releases all ports. */
    @Override
    public void close() {
        while (!locks.isEmpty()) {
            release(locks.removeFirst());
        }
    }
}
