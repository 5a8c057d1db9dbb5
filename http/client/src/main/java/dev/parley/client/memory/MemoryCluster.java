package dev.parley.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.client.failover.ClientRequest;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Routes requests to the parts of the in-memory cluster, under one lock. A request that waits releases the lock. */
public final class MemoryCluster {
    private static final int REPLAYS_MAX = 1_000;
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(30);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AtomicLong revision = new AtomicLong();
    private final MemoryKeyspace keyItems = new MemoryKeyspace("key", revision);
    private final MemoryKeyspace configItems = new MemoryKeyspace("path", revision);
    private final MemoryLeases leases = new MemoryLeases(keyItems, revision);
    private final MemoryLocks locks = new MemoryLocks(leases);
    private final MemoryKeys keys = new MemoryKeys(keyItems, leases, revision);
    private final MemoryConfig config = new MemoryConfig(configItems, revision);
    private final MemoryApplications applications = new MemoryApplications(configItems);
    private final MemoryRegistry registry = new MemoryRegistry();
    private final Map<String, MemoryResponse> replays = new LinkedHashMap<>();
    private final Clock clock;
    private Duration clockOffset = Duration.ZERO;
    private boolean isAvailable = true;

    public MemoryCluster(Clock clock) {
        this.clock = clock;
    }

    public Instant now() {
        lock.lock();
        try {
            return clock.instant().plus(clockOffset);
        } finally {
            lock.unlock();
        }
    }

    public void advance(Duration time) {
        lock.lock();
        try {
            clockOffset = clockOffset.plus(time);
        } finally {
            lock.unlock();
        }
    }

    public void declarePlugInKinds(List<String> kinds) {
        lock.lock();
        try {
            registry.declarePlugInKinds(kinds);
        } finally {
            lock.unlock();
        }
    }

    public void declareDoubtful(String path, String kind) {
        lock.lock();
        try {
            config.declareDoubtful(path, kind);
        } finally {
            lock.unlock();
        }
    }

    public void expireLeases() {
        lock.lock();
        try {
            leases.expireAll();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public void setAvailable(boolean available) {
        lock.lock();
        try {
            isAvailable = available;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the bindings of an application have tried the newest values, and returns their reasons for rejecting them. */
    public List<String> awaitRejections(String application) throws InterruptedException {
        lock.lock();
        try {
            if (!await(() -> applications.haveAllReported(application), VERDICT_TIMEOUT)) {
                throw new IllegalStateException("a binding of " + application + " has not taken the values after "
                        + VERDICT_TIMEOUT.toSeconds() + " s");
            }
            return applications.rejections(application);
        } finally {
            lock.unlock();
        }
    }

    MemoryResponse serve(MemoryRequest request) throws InterruptedException {
        lock.lock();
        try {
            try {
                if (!isAvailable) {
                    throw new MemoryRefusal(503, "no-quorum");
                }
                leases.expireOverdue();
                return serveOnce(request)
                        .with("Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(now().atZone(ZoneOffset.UTC)));
            } catch (MemoryRefusal refusal) {
                return refusal.response;
            } finally {
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private MemoryResponse serveOnce(MemoryRequest request) throws InterruptedException {
        String key = request.header(ClientRequest.IDEMPOTENCY_KEY);
        MemoryResponse replay = replays.get(key);
        if (replay != null) {
            return replay;
        }
        locks.checkFences(request.header("Parley-Fence"));
        MemoryResponse response = route(request).with("Parley-Revision", revision.get());
        if (!key.isEmpty()) {
            replays.put(key, response);
        }
        if (replays.size() > REPLAYS_MAX) {
            replays.remove(replays.keySet().iterator().next());
        }
        return response;
    }

    private MemoryResponse route(MemoryRequest request) throws InterruptedException {
        return switch (request.resource()) {
            case "kv" -> keys.serve(request);
            case "txn" -> keys.commit(request.json());
            case "watch" -> stream(keyItems.watch(request.parameters()));
            case "leases" -> leases.serveLease(request);
            case "locks", "semaphores", "elections" -> locks.serve(request, this);
            case "config" -> config.serveEntry(request);
            case "config-releases" -> config.serveRelease(request);
            case "config-watch" -> stream(config.watch(request.parameters()));
            case "config-apps" -> applications.serve(request, this);
            case "groups" -> registry.serveGroup(request);
            case "singletons", "processes" -> registry.serveSingleton(request);
            // There are no roll-outs to list or to report on.
            case "config-trials", "config-acks", "readyz" -> MemoryResponse.ok(MemoryResponse.object());
            default -> throw new MemoryRefusal(404, "no-such-route");
        };
    }

    /** Returns false after the timeout. */
    boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long began = System.nanoTime();
            boolean holds = condition.getAsBoolean();
            for (long left = timeout.toNanos();
                    !holds && left > 0;
                    left = timeout.toNanos() - (System.nanoTime() - began)) {
                changed.awaitNanos(left);
                holds = condition.getAsBoolean();
            }
            return holds;
        } finally {
            lock.unlock();
        }
    }

    /** @param events returns the events since its previous call */
    MemoryResponse stream(Supplier<String> events) {
        Enumeration<InputStream> chunks = new Enumeration<>() {
            @Override
            public boolean hasMoreElements() {
                return !Thread.currentThread().isInterrupted();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(awaitEvents(events).getBytes(UTF_8));
            }
        };
        return new MemoryResponse(200, Map.of(), () -> new SequenceInputStream(chunks));
    }

    /** Ends with an empty line, which keeps a quiet stream alive. */
    private String awaitEvents(Supplier<String> events) {
        StringBuilder text = new StringBuilder();
        try {
            await(() -> isAvailable && !text.append(events.get()).isEmpty(), KEEP_ALIVE_INTERVAL);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        return text + "\n";
    }
}
