package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.parley.store.data.StateMap;
import dev.parley.store.log.FakeLog;
import dev.parley.store.log.SchedulerThread;
import dev.parley.store.log.Weather;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

final class FaultTest {
    private static final StoreFailure DISK_FAILED = new StoreFailure("the disk failed");

    /** Fails at the first entry. */
    private record FailingStore(MemoryStateStore store) implements StateStore {
        @Override
        public void requestFlush() {
            store.requestFlush();
        }

        @Override
        public Room room() {
            return store.room();
        }

        @Override
        public UUID id() {
            return store.id();
        }

        @Override
        public Optional<UUID> log() {
            return store.log();
        }

        @Override
        public void bind(UUID log) {
            store.bind(log);
        }

        @Override
        public StateMap map() {
            return store.map();
        }

        @Override
        public void publish(Position position) {
            throw DISK_FAILED;
        }

        @Override
        public Position position() {
            return store.position();
        }

        @Override
        public Position durable() {
            return store.durable();
        }

        @Override
        public void maintain(long nowNanos) {
            store.maintain(nowNanos);
        }

        @Override
        public StateView view() {
            return store.view();
        }

        @Override
        public void install(Incoming incoming, Replaced former) {
            store.install(incoming, former);
        }

        @Override
        public void onDamage(BiConsumer<UUID, String> listener) {
            store.onDamage(listener);
        }

        @Override
        public void close() {
            store.close();
        }
    }

    @Test
    void aFailureOfTheStoreIsHandedToTheFaultHandlerAndTheReplicaServesNothing() throws Exception {
        CompletableFuture<Throwable> fault = new CompletableFuture<>();
        try (SchedulerThread scheduler = new SchedulerThread()) {
            FakeLog log = new FakeLog(UUID.randomUUID(), scheduler, Weather.FAIR, 10_000);
            LocalReplica replica = LocalReplica.start(new LocalReplica.Parts(
                    ReplicaConfig.of("n1", "http://n1"),
                    new FailingStore(MemoryStateStore.empty(UUID.randomUUID())),
                    log::open,
                    SnapshotSource.none(),
                    System::nanoTime,
                    System::currentTimeMillis,
                    UUID::randomUUID,
                    (invariant, cause) -> fault.complete(cause)));

            assertSame(DISK_FAILED, fault.get(1, TimeUnit.MINUTES));

            assertEquals(
                    new Replica.Result.NotApplied(Replica.Refusal.BROKEN),
                    replica.submit(HandDriven.put("a", "1"), Duration.ofMinutes(1)));
            replica.close();
        }
    }
}
