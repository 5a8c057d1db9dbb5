package dev.parley.store.replica;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Limits;
import dev.parley.store.log.FakeLog;
import dev.parley.store.log.FakeLogClient;
import dev.parley.store.log.SchedulerThread;
import dev.parley.store.log.Weather;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A cluster of one in this process, on a log and a state in memory: starts in milliseconds, forgets everything. */
public final class SingleNode implements AutoCloseable {
    private final SchedulerThread scheduler = new SchedulerThread();
    private final AtomicReference<FakeLogClient> client = new AtomicReference<>();
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    private final MemoryStateStore store;
    private final AtomicLong clockLeadMillis = new AtomicLong();
    private final LocalReplica replica;

    private SingleNode(ReplicaConfig config, int entryBytesMax, int formatLevel) {
        store = MemoryStateStore.atLevel(formatLevel);
        FakeLog log = new FakeLog(UUID.randomUUID(), scheduler, Weather.FAIR, entryBytesMax);
        replica = LocalReplica.start(new LocalReplica.Parts(
                config,
                store,
                listener -> {
                    client.set(log.open(listener));
                    return client.get();
                },
                SnapshotSource.none(),
                System::nanoTime,
                this::clockMillis,
                UUID::randomUUID,
                (invariant, cause) -> fault.compareAndSet(null, cause)));
    }

    /** Started and ready, at the lowest format level at which a node serves. */
    public static SingleNode start() {
        return start(eagerConfig());
    }

    public static SingleNode start(ReplicaConfig config) {
        return start(config, 1_100_000, EntryCodec.LOWEST_SERVED_LEVEL);
    }

    public static SingleNode atLevel(int formatLevel) {
        return start(eagerConfig(), 1_100_000, formatLevel);
    }

    /** With a log that takes the largest values of etcd's API, and commands of the newest format level. */
    public static SingleNode forLargeValues() {
        SingleNode node = start(eagerConfig(), 2 << 20, EntryCodec.LOWEST_SERVED_LEVEL);
        node.useNewestFormat();
        return node;
    }

    /** Many tests first wait for the node to register, lead and raise the format level. Each step waits for the next poll for duties. */
    private static ReplicaConfig eagerConfig() {
        ReplicaConfig.Timing usual = ReplicaConfig.Timing.DEFAULT;
        return ReplicaConfig.of("n1", "http://127.0.0.1:7070")
                .withTiming(new ReplicaConfig.Timing(
                        usual.pollEvery(),
                        Duration.ofMillis(20),
                        usual.absenceGrace(),
                        usual.lagMax(),
                        usual.staleWithoutLogAfter()));
    }

    private static SingleNode start(ReplicaConfig config, int entryBytesMax, int formatLevel) {
        SingleNode node = new SingleNode(config, entryBytesMax, formatLevel);
        node.awaitReady(Duration.ofMinutes(1));
        return node;
    }

    public LocalReplica replica() {
        return replica;
    }

    /** Lets the node lead, and returns when the log takes commands of the newest format level. */
    public void useNewestFormat() {
        replica.seekLeadership(true);
        await(this::hasNewestFormat, Duration.ofSeconds(10));
    }

    private long clockMillis() {
        return System.currentTimeMillis() + clockLeadMillis.get();
    }

    /** Advances the clock of a node that leads, in steps of which each counts in full toward the cluster's age. */
    public void advanceClock(Duration time) {
        long stepMillis = Limits.AGE_PER_TICK_MAX.toMillis();
        for (long passed = 0; passed < time.toMillis(); passed += stepMillis) {
            clockLeadMillis.addAndGet(stepMillis);
            var tick = new LeaderCommand.Tick(replica.status().epoch(), clockMillis());
            replica.submit(Submission.of(tick), Duration.ofMinutes(1));
        }
    }

    private boolean hasNewestFormat() {
        try (StateView view = replica.view().orElseThrow()) {
            return ClusterState.formatLevel(view) == EntryCodec.FORMAT_LEVEL;
        }
    }

    /** How much room the disk has, from now on. */
    public void room(StateStore.Room room) {
        store.room(room);
    }

    /** Cuts the connection to the log; {@link #reconnect} mends it. */
    public void disconnect() {
        client.get().disconnect();
    }

    public void reconnect() {
        client.get().reconnect();
    }

    /** The next connection begins a new session. */
    public void expireSession() {
        client.get().expire();
    }

    public void awaitReady(Duration patience) {
        await(() -> replica.status().ready(), patience);
    }

    public void awaitNotReady(Duration patience) {
        await(() -> !replica.status().ready(), patience);
    }

    private void await(BooleanSupplier condition, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!condition.getAsBoolean()) {
            if (fault.get() != null) {
                throw new AssertionError("the replica failed", fault.get());
            }
            if (System.nanoTime() > deadline) {
                throw new AssertionError("still the same: " + replica.status());
            }
            LockSupport.parkNanos(200_000);
        }
    }

    @Override
    public void close() {
        replica.close();
        store.close();
        scheduler.close();
        if (fault.get() != null) {
            throw new AssertionError("the replica failed", fault.get());
        }
    }
}
