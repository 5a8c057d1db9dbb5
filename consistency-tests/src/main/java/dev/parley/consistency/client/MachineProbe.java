package dev.parley.consistency.client;

import dev.parley.consistency.cluster.Machine;
import java.time.Duration;
import java.util.List;

/**
 * Asks a machine single questions. Each goes over a connection of its own, because a connection from before a node was killed or paused says nothing about
 * the node of now.
 */
public final class MachineProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(2);
    /** Short, because a node that was killed or paused is expected not to answer. */
    private static final Duration ALIVE_TIMEOUT = Duration.ofMillis(800);

    private MachineProbe() {}

    /** Sends one request without a body. */
    public static Reply ask(Machine machine, String method, String path) {
        return ask(machine, method, path, TIMEOUT);
    }

    private static Reply ask(Machine machine, String method, String path, Duration timeout) {
        try (NodeClient client = new NodeClient(machine, timeout)) {
            return client.send(method, path);
        }
    }

    /** Returns the status of the answer; 0 when there was none. */
    public static int status(Machine machine, String method, String path) {
        return ask(machine, method, path).status();
    }

    /** Whether the node serves linearizable reads and writes. */
    public static boolean isReady(Machine machine) {
        try (NodeClient client = new NodeClient(machine, READY_TIMEOUT)) {
            return isReady(client);
        }
    }

    /** As {@link #isReady(Machine)}, over the connections of a client. Older releases of etcd only have {@code /health}. */
    public static boolean isReady(NodeClient node) {
        int status = node.send("GET", "/readyz").status();
        return status == 200 || status == 404 && node.send("GET", "/health").status() == 200;
    }

    public static boolean areReady(List<Machine> machines) {
        return machines.stream().allMatch(MachineProbe::isReady);
    }

    /** Whether a process answers there, ready or not. */
    public static boolean isAlive(Machine machine) {
        return ask(machine, "GET", "/livez", ALIVE_TIMEOUT).status() != 0;
    }
}
