package dev.parley.http.message;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedMessagesTest {
    private final HeapShare share = new HeapShare(1_000);
    private final SharedMessages<Object> messages = new SharedMessages<>();

    private StreamMemory stream() {
        return new StreamMemory(share.part(), () -> 0, () -> false);
    }

    private Optional<SharedMessages.Use<Object>> use(String key, StreamMemory stream) {
        return messages.use(key, 450, 10, Object::new, stream);
    }

    @Test
    void aMessageCountsOnceUntilItsLastStreamHasFinished() {
        var first = use("a", stream()).orElseThrow();
        var second = use("a", stream()).orElseThrow();
        assertSame(first.message(), second.message());
        assertTrue(share.isFree(530));
        first.release().run();
        assertFalse(share.isFree(541));
        second.release().run();
        assertTrue(share.isFree(1_000));
        assertEquals(Optional.empty(), messages.find("a"));
    }

    @Test
    void aStreamWaitsRatherThanTakeTheLastMemory() throws Exception {
        var first = use("a", stream()).orElseThrow();
        StreamMemory late = stream();
        assertEquals(Optional.empty(), use("b", late));
        var waited = CompletableFuture.supplyAsync(late::await, Thread::startVirtualThread);
        await().forever().until(() -> waited.isDone() || !share.waitingStreams.isEmpty());
        assertFalse(waited.isDone());
        first.release().run();
        assertTrue(waited.get(1, TimeUnit.MINUTES));
        assertEquals(Optional.empty(), use("c", stream()));
        use("b", late).orElseThrow().release().run();
        assertTrue(share.isFree(1_000));
    }

    @Test
    void aWaitContinuesWhileOtherStreamsAreServed() {
        share.part().require(1_000);
        var polls = new AtomicLong();
        var stream = new StreamMemory(share.part(), () -> polls.get() * StreamMemory.WAIT_MAX.toNanos() / 2, () -> {
            share.servedStreams.incrementAndGet();
            return polls.incrementAndGet() == 5;
        });
        assertFalse(stream.take(1));
        assertFalse(stream.await());
        assertEquals(5, polls.get());
    }

    @Test
    void aWaitEndsWithItsStreamOrItsTime() {
        share.part().require(1_000);
        var clock = new AtomicLong();
        for (StreamMemory stream : List.of(
                new StreamMemory(share.part(), () -> 0, () -> true),
                new StreamMemory(
                        share.part(), () -> clock.addAndGet(StreamMemory.WAIT_MAX.toNanos() / 2), () -> false))) {
            assertFalse(stream.take(1));
            assertFalse(stream.await());
        }
        assertTrue(share.waitingStreams.isEmpty());
    }
}
