package dev.parley.http.api.poll;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FanOutTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int FLEET = 1_000;

    private final Queue<Runnable> runnable = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> nextSlice = new ConcurrentLinkedQueue<>();
    private final FanOut fanOut = new FanOut(runnable::add, nextSlice::add);
    private final List<Integer> resumed = new ArrayList<>();

    private void wake(int polls) {
        IntStream.range(0, polls).forEach(poll -> fanOut.resume(() -> resumed.add(poll)));
    }

    private void runSlice() {
        assertTrue(runnable.size() <= FanOut.SLICE, runnable.size() + " polls are runnable");
        while (!runnable.isEmpty()) {
            assertEquals(0, nextSlice.size(), "the next slice must wait for the last poll of this slice");
            runnable.remove().run();
        }
        nextSlice.remove().run();
    }

    @Test
    void aSinglePollRunsAtOnce() {
        for (int change = 1; change <= 2; change++) {
            wake(1);
            assertEquals(1, runnable.size());
            runSlice();
            assertEquals(change, resumed.size());
        }
    }

    @Test
    void aFleetRunsInSlicesAndInOrder() {
        wake(FLEET);

        while (!runnable.isEmpty()) {
            runSlice();
        }

        assertEquals(IntStream.range(0, FLEET).boxed().toList(), resumed);
    }

    @Test
    void aSmallFanOutHoldsNoPoll() {
        wake(10);

        assertTimeoutPreemptively(PATIENCE, fanOut::awaitBacklog);
    }

    @Test
    void aNewPollWaitsForTheEarlierResponsesButNotForLaterOnes() {
        wake(FLEET);
        Thread poll = Thread.startVirtualThread(fanOut::awaitBacklog);
        await().until(() -> poll.getState() == Thread.State.WAITING);
        wake(FLEET);

        while (resumed.size() + runnable.size() < FLEET) {
            assertEquals(Thread.State.WAITING, poll.getState());
            runSlice();
        }

        await().until(() -> !poll.isAlive());
        while (!runnable.isEmpty()) {
            runSlice();
        }
        assertEquals(2 * FLEET, resumed.size());
        assertTimeoutPreemptively(PATIENCE, fanOut::awaitBacklog);
    }

    @Test
    void pollsThatBlockHoldUpNoOtherPoll() {
        var onThreads = new FanOut();
        var begun = new CountDownLatch(FLEET);

        IntStream.range(0, FLEET)
                .forEach(poll -> onThreads.resume(() -> {
                    begun.countDown();
                    var unused = Uninterruptibles.awaitUninterruptibly(begun, PATIENCE.multipliedBy(2));
                }));

        assertTrue(Uninterruptibles.awaitUninterruptibly(begun, PATIENCE));
    }
}
