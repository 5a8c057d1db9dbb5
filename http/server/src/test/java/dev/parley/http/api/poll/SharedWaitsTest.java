package dev.parley.http.api.poll;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.poll.SharedWaits.Reason;
import dev.parley.http.api.poll.SharedWaits.Subject;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SharedWaitsTest {
    private static final Subject LAYERS = new Subject(Keyspace.CONFIG, List.of(KeyRange.ALL), true);

    private final SharedWaits waits = new SharedWaits();
    private final CompletableFuture<Boolean> change = new CompletableFuture<>();
    private final CompletableFuture<Boolean> endOfTest = new CompletableFuture<>();
    private final CompletableFuture<BooleanSupplier> periodicCheck = new CompletableFuture<>();

    private static final class TestPoll implements SharedWaits.Poll {
        private final List<Reason> resumed = new CopyOnWriteArrayList<>();
        private final AtomicInteger connectionChecks = new AtomicInteger();
        private volatile Duration left = Duration.ofHours(1);
        private volatile BooleanSupplier isGone = () -> false;

        @Override
        public long nanosLeft() {
            return left.toNanos();
        }

        @Override
        public boolean isClientGone() {
            connectionChecks.incrementAndGet();
            return isGone.getAsBoolean();
        }

        @Override
        public void resume(Reason reason) {
            resumed.add(reason);
        }

        void awaitResumed(Reason reason) {
            await().atMost(Duration.ofMinutes(1)).until(() -> !resumed.isEmpty());
            assertEquals(List.of(reason), resumed);
        }
    }

    /** Starts the group that {@link #change} ends. */
    private TestPoll start(long seen) {
        SharedWaits.Observer observer = goesOn -> {
            periodicCheck.complete(goesOn);
            change.join();
        };
        var poll = new TestPoll();
        waits.join(LAYERS, seen, observer, poll);
        return poll;
    }

    private TestPoll join(Subject subject, long seen) {
        return join(subject, seen, new TestPoll());
    }

    private TestPoll join(Subject subject, long seen, TestPoll poll) {
        waits.join(subject, seen, goesOn -> endOfTest.join(), poll);
        return poll;
    }

    private boolean checkMembers() {
        return periodicCheck.join().getAsBoolean();
    }

    @AfterEach
    void endObservers() {
        change.complete(true);
        endOfTest.complete(true);
    }

    @Test
    void aPollJoinsOnlyAGroupThatNoticesEveryChangeItHasNotSeen() {
        TestPoll first = start(5);
        TestPoll unnamed = join(new Subject(Keyspace.CONFIG, LAYERS.ranges(), false), 5);
        TestPoll newer = join(LAYERS, 6);
        TestPoll older = join(LAYERS, 4);
        assertEquals(List.of(), first.resumed);

        change.complete(true);

        first.awaitResumed(Reason.GROUP_ENDED);
        newer.awaitResumed(Reason.GROUP_ENDED);
        assertEquals(List.of(), unnamed.resumed);
        assertEquals(List.of(), older.resumed);
    }

    @Test
    void everyConnectionOfALargeGroupGetsItsTurnToBeChecked() {
        List<TestPoll> connected = Stream.concat(Stream.of(start(5)), Stream.generate(() -> join(LAYERS, 5)))
                .limit(1_500)
                .toList();
        TestPoll gone = join(LAYERS, 5);
        gone.isGone = () -> true;

        assertTrue(checkMembers());
        assertTrue(checkMembers());

        assertEquals(List.of(Reason.CLIENT_GONE), gone.resumed);
        assertTrue(connected.stream().allMatch(poll -> poll.resumed.isEmpty()));
    }

    @Test
    void aShortPollTimesOutWithoutACheckOfTheGroup() {
        start(5);
        var brief = new TestPoll();
        brief.left = Duration.ofMillis(10);

        join(LAYERS, 5, brief).awaitResumed(Reason.TIMED_OUT);
    }

    @Test
    void oneCheckFindsEveryDeadlineThatHasComeNear() {
        TestPoll first = start(5);
        List<TestPoll> others =
                Stream.generate(() -> join(LAYERS, 5)).limit(1_500).toList();
        others.getLast().left = Duration.ofMillis(10);

        assertTrue(checkMembers());

        others.getLast().awaitResumed(Reason.TIMED_OUT);
        assertEquals(List.of(), first.resumed);
    }

    @Test
    void aPollThatTimesOutDuringACheckResumesOnceAndItsConnectionIsLeftAlone() {
        TestPoll first = start(5);
        TestPoll second = join(LAYERS, 5);
        second.left = Duration.ZERO;
        first.isGone = () -> {
            second.awaitResumed(Reason.TIMED_OUT);
            return false;
        };
        TestPoll last = join(LAYERS, 5);

        assertTrue(checkMembers());
        change.complete(true);
        last.awaitResumed(Reason.GROUP_ENDED);

        assertEquals(0, second.connectionChecks.get());
        assertEquals(List.of(Reason.TIMED_OUT), second.resumed);
    }

    @Test
    void aTimerThatFiresAfterAChangeDoesNotResumeThePollAgain() {
        start(5);
        var woken = new TestPoll();
        woken.left = Duration.ofMillis(500);
        join(LAYERS, 5, woken);
        change.complete(true);
        await().atMost(Duration.ofMinutes(1)).until(() -> !woken.resumed.isEmpty());

        // Timers fire in the order of their deadlines.
        var later = new TestPoll();
        later.left = Duration.ofMillis(500);
        join(LAYERS, 4, later).awaitResumed(Reason.TIMED_OUT);

        assertEquals(1, woken.resumed.size());
    }

    @Test
    void aGroupEndsWithoutMembers() {
        start(5).isGone = () -> true;
        checkMembers();

        assertFalse(checkMembers());
    }
}
