package dev.parley.store.replica;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.log.FakeLog;
import dev.parley.store.log.SchedulerThread;
import dev.parley.store.log.Weather;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Several nodes in this process that follow one log in memory. As {@link SingleNode}, for what takes more than one. */
public final class MemoryCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final SchedulerThread scheduler = new SchedulerThread();
    private final FakeLog log = new FakeLog(UUID.randomUUID(), scheduler, Weather.FAIR, 1_100_000);
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    private final Map<String, MemoryStateStore> stores = new TreeMap<>();
    private final Map<String, LocalReplica> replicas = new TreeMap<>();

    /** Started and ready. */
    public MemoryCluster(String... nodes) {
        for (String node : nodes) {
            MemoryStateStore store = MemoryStateStore.atLevel(EntryCodec.LOWEST_SERVED_LEVEL);
            stores.put(node, store);
            replicas.put(
                    node,
                    LocalReplica.start(new LocalReplica.Parts(
                            ReplicaConfig.of(node, "http://" + node),
                            store,
                            log::open,
                            SnapshotSource.none(),
                            System::nanoTime,
                            System::currentTimeMillis,
                            UUID::randomUUID,
                            (invariant, cause) -> fault.compareAndSet(null, cause))));
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!replicas.values().stream().allMatch(replica -> replica.status().ready())) {
            if (fault.get() != null || System.nanoTime() - deadline > 0) {
                throw new AssertionError("not ready", fault.get());
            }
            LockSupport.parkNanos(200_000);
        }
    }

    public LocalReplica replica(String node) {
        return replicas.get(node);
    }

    @Override
    public void close() {
        replicas.values().forEach(LocalReplica::close);
        stores.values().forEach(MemoryStateStore::close);
        scheduler.close();
        if (fault.get() != null) {
            throw new AssertionError("a replica failed", fault.get());
        }
    }
}
