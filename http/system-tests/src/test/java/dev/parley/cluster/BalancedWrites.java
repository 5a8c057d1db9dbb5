package dev.parley.cluster;

import dev.parley.fixture.KvClient;
import dev.parley.http.cli.fixture.BusyMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Clients behind a load balancer, which write all the time, each time to a node that said that it is ready when it was asked last. */
final class BalancedWrites implements AutoCloseable {
    /** How often a load balancer asks. */
    private static final long LOOK_NANOS = 1_000_000_000;

    private final KvClient client = new KvClient();
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private final List<String> refused = new ArrayList<>();
    private final AtomicInteger written = new AtomicInteger();
    private final List<Thread> running = new ArrayList<>();
    private volatile boolean ended;

    /** @param port of the first node; the others follow */
    BalancedWrites(int port, int nodes) {
        for (int node = port; node < port + nodes; node++) {
            int each = node;
            running.add(Thread.ofVirtual().start(() -> look(each)));
        }
        running.add(Thread.ofVirtual().start(this::write));
    }

    private void look(int node) {
        while (!ended) {
            if (client.get(node, "/readyz").status() == 200) {
                ready.add(node);
            } else {
                ready.remove(node);
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private void write() {
        while (!ended) {
            BusyMachine.paced(this::writeToEachNode);
        }
    }

    private void writeToEachNode() {
        for (int node : ready) {
            int number = written.get();
            KvClient.Answer answer = client.put(node, "balanced/" + number + "?timeout=20s", "x");
            if (answer.status() == 201) {
                written.incrementAndGet();
            } else {
                refused.add(node + ": " + answer);
            }
        }
    }

    int written() {
        return written.get();
    }

    /** Ends the writes. @return the answers of those that failed, each with its node */
    List<String> refused() {
        ended = true;
        for (Thread each : running) {
            try {
                each.join();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
        return refused;
    }

    @Override
    public void close() {
        refused();
        client.close();
    }
}
