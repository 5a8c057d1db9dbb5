package dev.parley.http.api.poll;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FanOutTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Runnable> timers = new CopyOnWriteArrayList<>();
    private final FanOut fanOut = new FanOut(timers::add);

    private List<Thread> holdPolls() {
        List<Thread> polls = Stream.generate(() -> Thread.startVirtualThread(fanOut::awaitEnd))
                .limit(100)
                .toList();
        await().until(() -> polls.stream().allMatch(poll -> poll.getState() == Thread.State.WAITING));
        return polls;
    }

    private static void awaitRelease(List<Thread> polls) {
        await().until(() -> polls.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void aSmallFanOutHoldsNoPoll() {
        IntStream.range(0, 10).forEach(i -> fanOut.begin());

        assertTimeoutPreemptively(PATIENCE, fanOut::awaitEnd);
    }

    @Test
    void aLargeFanOutHoldsPollsUntilItsLastResponse() {
        IntStream.range(0, 1_000).forEach(i -> fanOut.begin());
        IntStream.range(1, 1_000).forEach(i -> fanOut.end());
        List<Thread> polls = holdPolls();

        fanOut.end();

        awaitRelease(polls);
        assertTimeoutPreemptively(PATIENCE, fanOut::awaitEnd);
    }

    @Test
    void theHeldPollsShareOneTimerAndLaterPollsGetTheNext() {
        IntStream.range(0, 1_000).forEach(i -> fanOut.begin());

        for (int hold = 1; hold <= 2; hold++) {
            List<Thread> polls = holdPolls();
            assertEquals(hold, timers.size());
            timers.getLast().run();
            awaitRelease(polls);
        }
    }

    @Test
    void theDefaultTimerEndsAHold() {
        var stuck = new FanOut();
        IntStream.range(0, 1_000).forEach(i -> stuck.begin());

        assertTimeoutPreemptively(PATIENCE, stuck::awaitEnd);
    }
}
