package dev.parley.client.failover;

import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Distinguishes a slow request from a silent node.
 *
 * <p>A timeout alone cannot: a large upload or a change of the voters may take a minute on a healthy node. So while a response is overdue,
 * the detector probes the node's {@code /readyz}. If the node does not report that it is ready within a second, the other nodes are probed
 * too, and the request moves only if one of them is in a better state. A slow network or a busy client affects all probes alike, and
 * therefore moves nothing.
 */
final class SilenceDetector implements AutoCloseable {
    /** How late a response or a probe may be before the node is under suspicion. */
    static final Duration SUSPECT_AFTER = Duration.ofSeconds(1);

    static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration GIVE_UP_AFTER = Duration.ofSeconds(15);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    enum Verdict {
        WAIT,
        MOVE,
        GIVE_UP
    }

    /** From worst to best. A node that is not ready can still serve stale reads and its status. */
    private enum Health {
        UNRESPONSIVE,
        NOT_READY,
        READY
    }

    private final Failover failover;
    private final int node;
    private final boolean mayMove;
    private final Map<Integer, Probe> probes = new HashMap<>();

    /** When the current round of probes began, or when the next one begins. */
    private long roundNanos;

    /** @param quiet how long the node may stay quiet before the first probe */
    SilenceDetector(Failover failover, int node, boolean mayMove, Duration quiet) {
        this.failover = failover;
        this.node = node;
        this.mayMove = mayMove;
        this.roundNanos = System.nanoTime() + quiet.toNanos();
    }

    long nanosUntilCheck() {
        return Math.max(roundNanos - System.nanoTime(), CHECK_INTERVAL.toNanos());
    }

    /** Does not block. Before it returns {@link Verdict#MOVE}, it directs later requests to the healthier node. */
    Verdict check() {
        long now = System.nanoTime();
        if (probes.isEmpty()) {
            roundNanos = now;
        }
        long elapsed = now - roundNanos;
        Probe own = probe(node);
        if (own.health == Health.READY || (own.task.isDone() && elapsed > PROBE_INTERVAL.toNanos())) {
            close();
            roundNanos += PROBE_INTERVAL.toNanos();
            return Verdict.WAIT;
        }
        if (mayMove && elapsed > SUSPECT_AFTER.toNanos()) {
            int best = healthiestNode();
            if (best != node) {
                failover.move(node, best);
                return Verdict.MOVE;
            }
        }
        return elapsed > GIVE_UP_AFTER.toNanos() ? Verdict.GIVE_UP : Verdict.WAIT;
    }

    private int healthiestNode() {
        int best = node;
        for (int other = 0; other < failover.nodes().size(); other++) {
            if (probe(other).health.compareTo(probe(best).health) > 0) {
                best = other;
            }
        }
        return best;
    }

    private Probe probe(int index) {
        return probes.computeIfAbsent(
                index, absent -> new Probe(failover.nodes().get(index)));
    }

    @Override
    public void close() {
        for (Probe probe : probes.values()) {
            probe.task.cancel(true);
        }
        probes.clear();
    }

    private final class Probe {
        private volatile Health health = Health.UNRESPONSIVE;
        private final Future<?> task;

        Probe(URI target) {
            task = failover.transport().threads().submit(() -> {
                var exchange = failover.transport()
                        .prepare(target, ClientRequest.get("/readyz"), GIVE_UP_AFTER.plus(PROBE_INTERVAL));
                try {
                    NodeTransport.Head head = exchange.send();
                    // Other server errors come from a proxy that cannot reach the node.
                    health = head.status() < 500
                            ? Health.READY
                            : head.status() == 503 ? Health.NOT_READY : Health.UNRESPONSIVE;
                    return head.body().transferTo(OutputStream.nullOutputStream());
                } finally {
                    exchange.close();
                }
            });
        }
    }
}
