package dev.parley.released;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Clients that write and read through all nodes, one after the other, and check each answer. A register is a key that one
 * client sets to 1, 2, 3 and so on. A linearizable read shows at least what was acknowledged or read before it began, and at
 * most what was sent before it ended.
 */
final class ReleasedDataLoad implements AutoCloseable {
    private static final int REGISTERS = 3;
    private static final long PAUSE_NANOS = 150_000_000;

    private final List<ReleasedDataClient> nodes;
    private final AtomicLongArray writesThrough;
    private final AtomicLongArray readsThrough;
    private final List<Register> registers =
            IntStream.range(0, REGISTERS).mapToObj(Register::new).toList();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final List<Thread> clients = new ArrayList<>();
    private volatile boolean stopping;
    private volatile boolean abandoned;

    private record Register(String path, AtomicLong sent, AtomicLong known) {
        Register(int number) {
            this("/v1/kv/load/" + number, new AtomicLong(), new AtomicLong());
        }

        void isAtLeast(long value) {
            known.accumulateAndGet(value, Math::max);
        }
    }

    ReleasedDataLoad(List<ReleasedDataClient> nodes) {
        this.nodes = nodes;
        writesThrough = new AtomicLongArray(nodes.size());
        readsThrough = new AtomicLongArray(nodes.size());
        for (Register register : registers) {
            clients.add(Thread.ofVirtual().start(() -> write(register)));
            clients.add(Thread.ofVirtual().start(() -> read(register)));
        }
    }

    private void write(Register register) {
        int node = 0;
        for (long value = 1; !stopping; value++) {
            register.sent.set(value);
            while (!isWritten(register, value, node)) {
                if (abandoned) {
                    return;
                }
                node = (node + 1) % nodes.size();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            register.isAtLeast(value);
            writesThrough.incrementAndGet(node);
            node = (node + 1) % nodes.size();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** The same request until it is acknowledged; it has an Idempotency-Key, so that it is done once. */
    private boolean isWritten(Register register, long value, int node) {
        try {
            ReleasedDataClient.Answer answer = nodes.get(node)
                    .sendJson("PUT", register.path, Long.toString(value), "Idempotency-Key", register.path + value);
            return switch (answer.status()) {
                case 200, 201 -> {
                    JsonNode version = answer.json().path("version");
                    if (version.asLong() != value) {
                        violations.add("write " + value + " of " + register.path + " became version " + version);
                    }
                    yield true;
                }
                case 503, 504 -> false;
                default -> {
                    violations.add("a write was answered " + answer);
                    yield true;
                }
            };
        } catch (UncheckedIOException unanswered) {
            return false;
        }
    }

    private void read(Register register) {
        for (int node = 0; !stopping; node = (node + 1) % nodes.size()) {
            long least = register.known.get();
            try {
                ReleasedDataClient.Answer answer = nodes.get(node).send("GET", register.path);
                long most = register.sent.get();
                if (answer.status() == 200 || answer.status() == 404) {
                    long value = answer.status() == 404 ? 0 : answer.json().asLong();
                    if (value < least || value > most) {
                        violations.add("a read of " + register.path + " through node " + (node + 1) + " showed " + value
                                + ", not " + least + " to " + most);
                    }
                    register.isAtLeast(value);
                    readsThrough.incrementAndGet(node);
                } else if (answer.status() != 503) {
                    violations.add("a read was answered " + answer);
                }
            } catch (UncheckedIOException unanswered) {
                // The node is being replaced. The next one is asked.
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Waits until every node has taken some more writes and reads. */
    void awaitProgress() {
        for (AtomicLongArray through : List.of(writesThrough, readsThrough)) {
            for (int node = 0; node < nodes.size(); node++) {
                int each = node;
                long enough = through.get(each) + 5;
                ReleasedDataNode.await("progress through node " + (each + 1), () -> through.get(each) >= enough);
            }
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Ends the load and has every node show the last acknowledged writes. */
    void finish() {
        stop();
        for (Register register : registers) {
            for (ReleasedDataClient node : nodes) {
                String value = node.send("GET", register.path).body();
                if (!value.equals(Long.toString(register.sent.get()))) {
                    violations.add("at the end " + register.path + " was " + value + " instead of " + register.sent
                            + " on port " + node.port());
                }
            }
        }
    }

    /** Ends the load also when the nodes acknowledge nothing any more. */
    @Override
    public void close() {
        abandoned = true;
        stop();
    }

    private void stop() {
        stopping = true;
        for (Thread client : clients) {
            try {
                client.join();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
    }
}
