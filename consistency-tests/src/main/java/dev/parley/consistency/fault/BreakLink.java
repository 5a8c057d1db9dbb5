package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.ThreadPause;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Breaks the connection of one node to ZooKeeper again and again, each time after it has come back.
 *
 * @param interruption breaks the link once and restores it
 * @param breaks how often, at least 1
 * @param pause how long the node stays connected between two breaks; half to one and a half of it, at random
 */
public record BreakLink(Link link, Consumer<Link> interruption, int breaks, Duration pause, AtomicInteger restored)
        implements Fault {
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(10);

    /** The link is cut for a while, and both sides see their connections reset. */
    public static BreakLink cutting(Link link, Duration away, int breaks, Duration pause) {
        Consumer<Link> cut = broken -> {
            broken.cut(Link.Side.RESET, Link.Side.RESET);
            LockSupport.parkNanos(away.toNanos());
            broken.mend();
        };
        return new BreakLink(link, cut, breaks, pause, new AtomicInteger());
    }

    /**
     * The connection is reset while the thread that would notify the node gets no processor time. What the node sends in these 300 ms overtakes what was lost
     * with the connection.
     *
     * @param debuggerPort of the node's JVM
     */
    public static BreakLink unnoticed(Link link, int debuggerPort, int breaks, Duration pause) {
        Consumer<Link> reset = broken -> {
            ThreadPause paused = ThreadPause.begin(debuggerPort, "-EventThread");
            try {
                broken.reset();
                LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
            } finally {
                paused.close();
            }
        };
        return new BreakLink(link, reset, breaks, pause, new AtomicInteger());
    }

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        restored.set(0);
        for (int i = 0; i < breaks; i++) {
            long made = link.made();
            interruption.accept(link);
            if (Polling.await(() -> link.made() > made, CONNECTED_WITHIN)) {
                restored.incrementAndGet();
            }
            LockSupport.parkNanos((long) (pause.toNanos() * (0.5 + random.nextDouble())));
        }
        return breaks + " times";
    }

    @Override
    public String evidence(Cluster cluster) {
        return restored.get() == 0 ? "" : "reconnected " + restored + " times";
    }

    @Override
    public void end(Cluster cluster) {
        link.mend();
    }
}
