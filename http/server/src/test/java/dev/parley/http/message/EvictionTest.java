package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.MemoryBudget;
import dev.parley.store.memory.MemoryAccount;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which clients lose their memory or their download slot, and when. */
class EvictionTest {
    private static final class Client implements ClientProgress {
        Duration stalledFor = Duration.ZERO;
        Runnable onDisconnect = () -> {};
        boolean disconnected;

        @Override
        public Duration stalledFor() {
            return stalledFor;
        }

        @Override
        public void restartClock() {
            stalledFor = Duration.ZERO;
        }

        @Override
        public void disconnect() {
            disconnected = true;
            onDisconnect.run();
        }
    }

    @Test
    void onlyStalledClientsAreEvictedAndOnlyAsManyAsNecessary() {
        HeapShare heap = new HeapShare(300);
        List<Client> clients = List.of(new Client(), new Client(), new Client());
        clients.forEach(client -> heap.part(client).require(100));
        assertFalse(heap.part().take(100));

        clients.get(1).stalledFor = HeapShare.STALLED_AFTER;
        clients.get(2).stalledFor = HeapShare.STALLED_AFTER;

        assertTrue(heap.part().take(100));
        assertEquals(1, clients.stream().filter(client -> client.disconnected).count());
        assertFalse(heap.part().take(200));
        assertFalse(clients.getFirst().disconnected);
    }

    @Test
    void aBufferThatOutlivesItsRequestHoldsNoMemory() {
        HeapShare heap = new HeapShare(100);
        HeapShare.Part part = heap.part();
        MemoryAccount buffer = part.account();
        part.close();

        assertFalse(buffer.take(100));
        assertTrue(heap.part().take(100));
    }

    @Test
    void aStalledDownloadLosesItsSlot() {
        DownloadSlots slots = new DownloadSlots(1);
        Client first = new Client();
        first.onDisconnect = slots.tryAcquire(first).orElseThrow()::close;
        assertTrue(slots.tryAcquire(new Client()).isEmpty());

        first.stalledFor = DownloadSlots.STALLED_AFTER;

        assertTrue(slots.tryAcquire(new Client()).isPresent());
        assertTrue(slots.tryAcquire(new Client()).isEmpty());
    }

    /** The manual promises room for 5,000 streams within the limits of the default heap. */
    @Test
    void idleStreamsAndLargeRequestsShareOneLimit() {
        long limit = MemoryBudget.REQUESTS.bytes(368 << 20);
        long connections = MemoryBudget.CONNECTIONS.bytes(368 << 20);
        HeapShare heap = new HeapShare(limit, connections);
        HeapShare.Part large = heap.part();
        List<Runnable> streams = Stream.generate(() -> heap.tryReserve(10_000).orElseThrow())
                .limit(5_000)
                .toList();
        long left = limit + connections - streams.size() * 10_000L;

        assertFalse(large.hasRoom(left + 1));
        assertTrue(large.hasRoom(limit / 2));

        streams.forEach(Runnable::run);
        assertTrue(large.hasRoom(limit));
    }

    @Test
    void connectionsBorrowOnlyMemoryThatRequestsAreNotUsing() {
        HeapShare heap = new HeapShare(64 << 20, 0);
        Client uploader = new Client();
        assertTrue(heap.part(uploader).take(64 << 20));
        assertTrue(heap.tryReserve(1).isEmpty());

        uploader.stalledFor = HeapShare.STALLED_AFTER;

        assertTrue(heap.tryReserve(48 << 20).isPresent());
        assertTrue(heap.tryReserve(1).isEmpty());
        assertTrue(heap.part().take(16 << 20));
    }
}
