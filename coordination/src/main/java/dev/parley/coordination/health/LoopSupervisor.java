package dev.parley.coordination.health;

import dev.parley.coordination.process.Assignment.Intensity;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.host.Restarts;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.storage.DamagedTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node whose work is a loop that looks at everything anew in each round. One that crashes is started again, alone,
 * while the others go on; one that crashes too often stays down, and says so. What holds the store or the log is not among
 * them: after a crash its memory would be in doubt, and the process ends. Any thread.
 */
public final class LoopSupervisor implements AutoCloseable {
    /** One crash more within that time, and the part stays down. */
    public static final Intensity LIMIT = new Intensity(5, Duration.ofMinutes(1));

    private static final Logger LOG = LoggerFactory.getLogger(LoopSupervisor.class);
    private static final int CRASHES_KEPT = 100;
    private static final Duration REPAIR_POLL_INTERVAL = Duration.ofMillis(500);

    private final LongSupplier nanos;
    private final CountDownLatch closing = new CountDownLatch(1);

    // Guarded by this.
    private final Map<String, Boolean> working = new TreeMap<>();
    private final List<Crash> crashes = new ArrayList<>();

    /** @param reason for people */
    public record Crash(String part, String reason) {}

    /**
     * @param working whether each part works at the moment
     * @param crashes since the last look, oldest first, also of parts that work again
     */
    public record Seen(Map<String, Boolean> working, List<Crash> crashes) {}

    /** @param nanos a monotonic clock */
    public LoopSupervisor(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Adds a part, at any time.
     *
     * @param name of its own
     * @return takes the part's one loop, which returns when the part is closed, and runs it on a thread of that name
     */
    public Executor part(String name) {
        return loop -> {
            begins(name);
            startUnlisted(name, loop);
        };
    }

    /** Runs a loop that {@link #look} lists only after its first crash, because the API fixes the subsystems of a healthy node. */
    public void startUnlisted(String name, Runnable loop) {
        Thread.ofPlatform().daemon().name(name).start(() -> run(name, loop));
    }

    private void run(String name, Runnable loop) {
        Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, LIMIT);
        while (true) {
            try {
                loop.run();
                return;
            } catch (DamagedTables damage) {
                // The replica reports the damage and replaces the tables, which can take longer than LIMIT allows.
                if (!isOpenAfter(REPAIR_POLL_INTERVAL)) {
                    return;
                }
            } catch (Throwable crash) {
                LOG.atError().addKeyValue("subsystem", name).setCause(crash).log("a subsystem crashed");
                crashed(new Crash(name, String.valueOf(crash)));
                switch (restarts.ended(new InstanceExit.Failed(String.valueOf(crash)), nanos.getAsLong())) {
                    case Restarts.Next.Again(Duration pause, Restarts then) -> {
                        restarts = then;
                        if (!isOpenAfter(pause)) {
                            return;
                        }
                        begins(name);
                    }
                    case Restarts.Next.Finished finished ->
                        throw new IllegalStateException("a permanent subsystem must not finish");
                    case Restarts.Next.Failed(String reason) -> {
                        LOG.atError()
                                .addKeyValue("subsystem", name)
                                .addKeyValue("reason", reason)
                                .log("a subsystem crashed too often and will not be restarted; the other"
                                        + " subsystems keep running");
                        return;
                    }
                }
            }
        }
    }

    private boolean isOpenAfter(Duration pause) {
        try {
            return !closing.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            return false;
        }
    }

    private synchronized void begins(String name) {
        working.put(name, true);
    }

    private synchronized void crashed(Crash crash) {
        working.put(crash.part(), false);
        if (crashes.size() < CRASHES_KEPT) {
            crashes.add(crash);
        }
    }

    /** How the parts are, and what happened to them since the last call. */
    public synchronized Seen look() {
        Seen seen = new Seen(Map.copyOf(working), List.copyOf(crashes));
        crashes.clear();
        return seen;
    }

    /** Nothing is started again. The parts themselves are closed by whoever made them. */
    @Override
    public void close() {
        closing.countDown();
    }
}
