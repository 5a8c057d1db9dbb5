package dev.parley.coordination.gossip;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** What is urgent does not wait behind what is large. */
class OutboxTest {
    private final Outbox outbox = new Outbox(4, 100);

    private static byte[] message(int size) {
        return new byte[size];
    }

    @Test
    void theMostUrgentGoesFirstAndWithinOnePriorityTheOldest() throws InterruptedException {
        outbox.open();
        outbox.offer(Priority.DATA, message(1));
        outbox.offer(Priority.DATA, message(2));
        outbox.offer(Priority.CONTROL, message(3));
        outbox.offer(Priority.PROBE, message(4));
        assertEquals(4, outbox.take().orElseThrow().length);
        assertEquals(3, outbox.take().orElseThrow().length);
        assertEquals(1, outbox.take().orElseThrow().length);
        assertEquals(2, outbox.take().orElseThrow().length);
    }

    @Test
    void nothingIsTakenWithoutAConnectionNorBeyondTheBounds() throws InterruptedException {
        assertFalse(outbox.offer(Priority.DATA, message(1)), "there is no connection");
        outbox.open();
        assertTrue(outbox.offer(Priority.DATA, message(500)), "a single message always may wait");
        assertFalse(outbox.offer(Priority.DATA, message(1)));
        outbox.take();
        for (int i = 0; i < 4; i++) {
            assertTrue(outbox.offer(Priority.DATA, message(1)));
        }
        assertFalse(outbox.offer(Priority.PROBE, message(1)));
    }

    @Test
    void aBrokenConnectionForgetsWhatWaitsAndWakesWhoTakes() throws InterruptedException {
        outbox.open();
        outbox.offer(Priority.DATA, message(1));
        outbox.shut();
        assertEquals(Optional.empty(), outbox.take());
        outbox.open();
        Thread taker = Thread.ofVirtual().start(() -> {
            try {
                outbox.take();
            } catch (InterruptedException impossible) {
                throw new IllegalStateException(impossible);
            }
        });
        while (taker.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        outbox.shut();
        taker.join();
    }

    @Test
    void theOutboxesOfTwoPeersTogetherStayWithinTheBudget() {
        byte[] large = message(64 << 10);
        long bytesForOnePeer = 0;
        for (LinkType link : LinkType.values()) {
            Outbox stalled = new Outbox(link);
            stalled.open();
            while (stalled.offer(Priority.DATA, large)) {
                bytesForOnePeer += large.length;
            }
        }
        assertEquals(MemoryBudget.PEER_OUTBOXES.bytes(), 2 * bytesForOnePeer);
    }

    /** A connection takes one message at a time, and messages of one priority keep their order. */
    @Test
    void theWireIsLentOnlyWhileNothingElseIsSentOrWaiting() throws Exception {
        Outbox lending = new Outbox(10, 100);
        lending.open();
        assertFalse(lending.borrowWire(), "the link's thread is still busy");

        FutureTask<Optional<byte[]>> taken = new FutureTask<>(lending::take);
        Thread.ofVirtual().start(taken);
        await().atMost(Duration.ofMinutes(1)).until(lending::borrowWire);
        assertFalse(lending.borrowWire(), "it is lent already");

        assertTrue(lending.offer(Priority.CONTROL, new byte[] {7}));
        assertThrows(TimeoutException.class, () -> taken.get(100, TimeUnit.MILLISECONDS));
        lending.returnWire();
        assertFalse(lending.borrowWire(), "a message is waiting, or being sent");
        assertEquals(7, taken.get(1, TimeUnit.MINUTES).orElseThrow()[0]);
    }

    @Test
    void aSeriesLargerThanTheOutboxLeavesWholeAndBeforeLaterMessages() throws InterruptedException {
        outbox.open();
        assertTrue(outbox.offer(
                Priority.CONTROL, List.of(message(90), message(89), message(88)).iterator(), 90));
        assertTrue(outbox.offer(Priority.CONTROL, message(1)));
        assertEquals(90, outbox.take().orElseThrow().length);
        assertTrue(outbox.offer(Priority.PROBE, message(2)));
        for (int size : List.of(2, 89, 88, 1)) {
            assertEquals(size, outbox.take().orElseThrow().length);
        }
        assertTrue(outbox.offer(Priority.DATA, message(1)));
        assertTrue(outbox.offer(Priority.DATA, message(99)), "the series has given its room back");
    }
}
