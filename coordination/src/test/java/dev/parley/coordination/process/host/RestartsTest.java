package dev.parley.coordination.process.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment.Intensity;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.host.Restarts.Next;
import dev.parley.store.command.RestartPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What is started again, and how often at most. */
class RestartsTest {
    private static final InstanceExit CRASH = new InstanceExit.Failed("exit status 1");
    private static final InstanceExit END = new InstanceExit.Finished();
    private static final Intensity LIMIT = new Intensity(5, Duration.ofSeconds(30));
    private static final int CASES = 200;

    @Test
    void thePolicyDecidesWhatIsStartedAgain() {
        assertInstanceOf(Next.Again.class, ended(RestartPolicy.PERMANENT, CRASH));
        assertInstanceOf(Next.Again.class, ended(RestartPolicy.PERMANENT, END));
        assertInstanceOf(Next.Again.class, ended(RestartPolicy.TRANSIENT, CRASH));
        assertInstanceOf(Next.Finished.class, ended(RestartPolicy.TRANSIENT, END));
        assertEquals(new Next.Failed("exit status 1"), ended(RestartPolicy.TEMPORARY, CRASH));
        assertInstanceOf(Next.Finished.class, ended(RestartPolicy.TEMPORARY, END));
    }

    private static Next ended(RestartPolicy policy, InstanceExit exit) {
        return Restarts.none(policy, LIMIT).ended(exit, 0);
    }

    @Test
    void thePauseDoublesAndTheFailureNamesTheLast() {
        Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, LIMIT);
        List<Long> pauses = new ArrayList<>();
        long now = -5;
        while (restarts.ended(CRASH, now) instanceof Next.Again(Duration pause, Restarts then)) {
            pauses.add(pause.toMillis());
            now += pause.toNanos();
            restarts = then;
        }
        assertEquals(List.of(100L, 200L, 400L, 800L, 1600L), pauses);
        assertEquals(
                new Next.Failed("exit status 1; reached the restart limit of 5 within 30000 ms"),
                restarts.ended(CRASH, now));
    }

    @Test
    void withoutAnyRestartAllowedTheFirstFailureIsTheLast() {
        assertEquals(
                new Next.Failed("exit status 1"),
                Restarts.none(RestartPolicy.PERMANENT, new Intensity(0, Duration.ofSeconds(1)))
                        .ended(CRASH, 0));
    }

    @Test
    void whatEndsAtOnceFailsAfterExactlyAsManyRestartsAsAreAllowed() {
        Random random = new Random(1);
        for (int each = 0; each < CASES; each++) {
            Intensity limit = limit(random);
            Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, limit);
            long now = random.nextLong();
            while (restarts.ended(CRASH, now) instanceof Next.Again(Duration pause, Restarts then)) {
                assertTrue(!pause.isNegative() && pause.compareTo(Restarts.LONGEST_PAUSE) <= 0, pause::toString);
                now += pause.toNanos();
                restarts = then;
                assertTrue(restarts.total() <= limit.restarts(), limit::toString);
            }
            assertEquals(limit.restarts(), restarts.total(), limit::toString);
        }
    }

    @Test
    void noWindowEverHoldsMoreRestartsThanAreAllowed() {
        Random random = new Random(2);
        for (int each = 0; each < CASES; each++) {
            Intensity limit = limit(random);
            Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, limit);
            List<Long> times = new ArrayList<>();
            long now = 0;
            for (int life = 0; life < 100; life++) {
                now += random.nextLong(limit.within().toNanos() / 2);
                if (!(restarts.ended(CRASH, now) instanceof Next.Again(Duration pause, Restarts then))) {
                    break;
                }
                times.add(now);
                now += pause.toNanos();
                restarts = then;
                long since = now - limit.within().toNanos();
                long window = times.stream().filter(then2 -> then2 > since).count();
                assertTrue(window <= limit.restarts(), () -> limit + ": " + times);
            }
        }
    }

    @Test
    void whatEndsSeldomIsStartedAgainForEverAfterTheFirstPause() {
        Random random = new Random(3);
        for (int each = 0; each < 50; each++) {
            Intensity limit = new Intensity(1 + random.nextInt(5), Duration.ofSeconds(1 + random.nextInt(60)));
            Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, limit);
            long now = 0;
            for (int life = 0; life < 50; life++) {
                Next next = restarts.ended(CRASH, now);
                Next.Again again = assertInstanceOf(Next.Again.class, next);
                assertTrue(again.pause().compareTo(Restarts.FIRST_PAUSE) <= 0, again::toString);
                restarts = again.then();
                now += again.pause().toNanos() + Math.max(limit.within().toNanos(), Restarts.STABLE_AFTER.toNanos());
            }
            assertEquals(50, restarts.total());
        }
    }

    @Test
    void crashesTooSlowForTheLimitGetEverLongerPauses() {
        for (Intensity limit :
                List.of(new Intensity(5, Duration.ofSeconds(10)), new Intensity(1, Duration.ofSeconds(1)))) {
            Restarts restarts = Restarts.none(RestartPolicy.PERMANENT, limit);
            List<Duration> pauses = new ArrayList<>();
            long now = 0;
            for (int life = 0; life < 12; life++) {
                Next.Again again = assertInstanceOf(Next.Again.class, restarts.ended(CRASH, now));
                pauses.add(again.pause());
                restarts = again.then();
                now += again.pause().plusMillis(2_500).toNanos();
            }

            assertEquals(pauses.stream().sorted().toList(), pauses);
            assertEquals(Restarts.LONGEST_PAUSE, pauses.getLast());
            Next afterAStableRun =
                    restarts.ended(CRASH, now + Duration.ofMinutes(1).toNanos());
            assertEquals(
                    Restarts.FIRST_PAUSE,
                    assertInstanceOf(Next.Again.class, afterAStableRun).pause());
        }
    }

    private static Intensity limit(Random random) {
        return new Intensity(1 + random.nextInt(100), Duration.ofMillis(1 + random.nextInt(600_000)));
    }
}
