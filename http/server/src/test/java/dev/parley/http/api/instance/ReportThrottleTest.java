package dev.parley.http.api.instance;

import static dev.parley.http.api.instance.ReportThrottle.RUNNING_MAX;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReportThrottleTest {
    private static final Duration FOREVER = Duration.ofHours(1);

    private final List<Integer> begun = new CopyOnWriteArrayList<>();
    private final Semaphore commits = new Semaphore(0);

    @AfterEach
    void endReports() {
        commits.release(10 * RUNNING_MAX);
    }

    private Thread report(ReportThrottle throttle, int number) {
        return Thread.startVirtualThread(() -> throttle.run(() -> {
            begun.add(number);
            commits.acquireUninterruptibly();
        }));
    }

    private void fill(ReportThrottle throttle) {
        IntStream.range(0, RUNNING_MAX).forEach(number -> report(throttle, number));
        await().until(() -> begun.size() == RUNNING_MAX);
        begun.clear();
    }

    @Test
    void eachReportThatEndsAdmitsTheOldestWaiter() {
        var throttle = new ReportThrottle(FOREVER);
        fill(throttle);
        for (int number = 1; number <= 3; number++) {
            Thread waiter = report(throttle, number);
            await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);
        }
        assertEquals(List.of(), begun);

        for (int ended = 1; ended <= 3; ended++) {
            commits.release();
            await().until(begun::size, Integer.valueOf(ended)::equals);
        }

        assertEquals(List.of(1, 2, 3), begun);
    }

    @Test
    void reportsThatHangDoNotHoldTheOthersForever() {
        var throttle = new ReportThrottle(Duration.ofMillis(10));
        fill(throttle);

        IntStream.range(0, 3 * RUNNING_MAX).forEach(number -> report(throttle, number));

        await().until(() -> begun.size() == 3 * RUNNING_MAX);
    }

    @Test
    void aReportThatFailsLeavesItsPlace() {
        var throttle = new ReportThrottle(FOREVER);
        Runnable failing = () -> {
            throw new IllegalStateException("no quorum");
        };

        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            for (int i = 0; i <= RUNNING_MAX; i++) {
                assertThrows(IllegalStateException.class, () -> throttle.run(failing));
            }
        });
    }
}
