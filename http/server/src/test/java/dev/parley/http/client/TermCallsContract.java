package dev.parley.http.client;

import static dev.parley.http.client.ClientCallsContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.HeldLock;
import dev.parley.client.ParleyClient;
import dev.parley.client.Registration;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the term of a singleton ends, both on a real node and in the stand-in. */
interface TermCallsContract {
    ParleyClient client();

    void expireLeases();

    @Test
    default void aTaskThatReturnsKeepsItsTermUntilItIsLost() throws Exception {
        BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();
        BlockingQueue<HeldLock> stopped = new LinkedBlockingQueue<>();
        ParleyClient parley = client();
        parley.singleton("indexer", term -> {
            term.onStop(() -> stopped.add(term));
            terms.add(term);
            Thread.currentThread().interrupt();
        });
        HeldLock first = next(terms);

        assertNull(stopped.poll(1, TimeUnit.SECONDS));
        parley.keys().fencedBy(first).put("k", "still the leader");
        expireLeases();
        assertTrue(next(terms).token() > first.token());
        assertEquals(List.of(first), List.copyOf(stopped));
    }

    @ParameterizedTest
    @ValueSource(strings = {"close the task", "close the client", "resign", "resign within", "fail"})
    default void theStopCallbacksRunLastFirstAndBeforeTheResignation(String ending) throws Exception {
        ParleyClient parley = client();
        BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        Registration task = parley.singleton("indexer", term -> {
            term.onStop(() -> {
                // Gives an early resignation the time to show.
                Thread.sleep(100);
                parley.keys().fencedBy(term).put("checkpoint", "saved");
                calls.add("first");
            });
            term.onStop(() -> {
                calls.add("second");
                term.close();
                throw new IOException("the index cannot be closed");
            });
            terms.add(term);
            if (ending.equals("fail")) {
                throw new IOException("the index is locked");
            }
            if (ending.equals("resign within")) {
                term.close();
            }
        });
        HeldLock term = next(terms);
        switch (ending) {
            case "close the task" -> task.close();
            case "close the client" -> parley.close();
            case "resign" -> term.close();
            default -> {}
        }

        assertEquals(List.of("second", "first"), List.of(next(calls), next(calls)));
        var late = new CountDownLatch(1);
        term.onStop(late::countDown);
        assertEquals(0, late.getCount());
        if (ending.startsWith("close")) {
            assertEquals(Optional.empty(), client().leader("indexer"));
            assertEquals(List.of(), List.copyOf(calls));
        } else {
            assertTrue(next(terms).token() > term.token());
        }
    }

    @Test
    default void aStopCallbackFreesATaskThatIgnoresInterrupts() throws Exception {
        BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();
        BlockingQueue<Boolean> wasHeldAtTheEnd = new LinkedBlockingQueue<>();
        Registration task = client().singleton("server", term -> {
            var shutdown = new Semaphore(0);
            term.onStop(shutdown::release);
            terms.add(term);
            shutdown.acquireUninterruptibly();
            wasHeldAtTheEnd.add(term.isHeld());
        });
        next(terms);
        expireLeases();
        assertFalse(next(wasHeldAtTheEnd));
        next(terms);
        task.close();
        assertTrue(next(wasHeldAtTheEnd));
    }

    @Test
    default void resigningFromAnotherThreadInterruptsTheTask() throws Exception {
        BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();
        client().singleton("indexer", term -> {
            terms.add(term);
            new CountDownLatch(1).await();
        });
        HeldLock first = next(terms);
        first.close();

        assertTrue(next(terms).token() > first.token());
    }
}
