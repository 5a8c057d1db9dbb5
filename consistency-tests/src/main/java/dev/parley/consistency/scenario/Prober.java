package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.StallChecker.Probe;
import dev.parley.consistency.client.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Repeats one request in the background, and records when and how each attempt ended. */
final class Prober {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final List<Probe> probes = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    private Prober(Supplier<Reply> request) {
        thread = Thread.ofVirtual().name("prober").unstarted(() -> repeat(request));
    }

    static Prober start(Supplier<Reply> request) {
        Prober prober = new Prober(request);
        prober.thread.start();
        return prober;
    }

    /** Returns the current time on the clock of the probes. */
    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void repeat(Supplier<Reply> request) {
        while (!stopped) {
            long sent = nowMillis();
            int status = request.get().status();
            probes.add(new Probe(sent, nowMillis(), status));
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    boolean hasSucceededSince(long millis) {
        return probes.stream().anyMatch(probe -> probe.sentMillis() >= millis && probe.succeeded());
    }

    /** Waits for the request that is in flight, and returns all probes. This may be called more than once. */
    List<Probe> stop() throws InterruptedException {
        stopped = true;
        LockSupport.unpark(thread);
        thread.join();
        return List.copyOf(probes);
    }
}
