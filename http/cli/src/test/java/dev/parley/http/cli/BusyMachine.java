package dev.parley.http.cli;

import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Adapts the nodes and clients of tests to a machine whose processors are shared by several clusters.
 */
public final class BusyMachine {
    /**
     * A healthy leader can be kept waiting for longer than the default election timeout, while the tests expect elections only where they
     * cause them. The consistency suite runs with the default.
     */
    public static final Map<String, String> ENVIRONMENT = Map.of("PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT", "2s");

    private static final long PAUSE_NANOS_MIN = 20_000_000;
    private static final long PAUSE_NANOS_MAX = 300_000_000;

    private BusyMachine() {}

    /**
     * Sends the requests of a background client, and then pauses for three times as long as they took. With a fixed pause, such a client
     * would use all processors of a slow machine and starve the node whose start the test is waiting for.
     */
    public static void paced(Runnable requests) {
        long start = System.nanoTime();
        requests.run();
        LockSupport.parkNanos(Math.clamp(3 * (System.nanoTime() - start), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
    }
}
