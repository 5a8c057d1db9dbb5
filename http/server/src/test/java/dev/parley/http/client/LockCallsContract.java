package dev.parley.http.client;

import static dev.parley.http.client.ClientCallsContract.assertRefused;
import static dev.parley.http.client.ClientCallsContract.next;
import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.HeldLock;
import dev.parley.client.LockClient;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What locks, semaphores and elections do, both on a real node and in the stand-in. */
interface LockCallsContract {
    Duration FOREVER = ChronoUnit.FOREVER.getDuration();
    Duration BRIEFLY = Duration.ofMillis(20);

    /** Each way to acquire the name {@code n}. */
    Map<String, BiFunction<LockClient, Duration, HeldLock>> WAYS = Map.of(
            "lock", (locks, wait) -> locks.exclusive("n", wait),
            "shared lock", (locks, wait) -> locks.shared("n", wait),
            "semaphore", (locks, wait) -> locks.semaphore("n", 2, wait),
            "election", (locks, wait) -> locks.lead("n", "", wait));

    ParleyClient client();

    private static boolean canShare(String outer, String inner) {
        return outer.equals(inner) && List.of("shared lock", "semaphore").contains(outer);
    }

    private static void assertNested(Executable acquisition) {
        ParleyException refusal = assertRefused("", acquisition);
        assertTrue(refusal.toString().contains("already holds"), refusal::toString);
    }

    @Test
    default void aNameIsHeldAsOneKindAndAThreadNeverWaitsForItself() {
        LockClient locks = client().locks();
        LockClient others = client().locks();
        WAYS.forEach((outer, holding) -> WAYS.forEach((inner, asking) -> {
            HeldLock held = holding.apply(locks, ZERO);
            if (canShare(outer, inner)) {
                asking.apply(locks, FOREVER).close();
            } else {
                assertNested(() -> asking.apply(locks, BRIEFLY));
                assertRefused("lock-held", () -> asking.apply(locks, ZERO));
                assertEquals(
                        Optional.of(outer.replace("shared ", "")).filter(kind -> !inner.endsWith(kind)),
                        assertRefused("lock-held", () -> asking.apply(others, BRIEFLY))
                                .heldAs());
            }
            held.close();
        }));
    }

    @Test
    default void otherThreadsWaitTheirTurnAndOwnershipEndsWithTheRelease() throws Exception {
        ParleyClient parley = client();
        HeldLock first = parley.locks().exclusive("n", FOREVER);
        var second = new FutureTask<>(() -> {
            assertEquals(Optional.empty(), parley.lock("n", BRIEFLY));
            first.close();
            return parley.lock("n", FOREVER).orElseThrow();
        });
        Thread.startVirtualThread(second);

        assertTrue(second.get(1, TimeUnit.MINUTES).token() > first.token());
        assertEquals(Optional.empty(), parley.lock("n", BRIEFLY));
        assertEquals(Optional.empty(), parley.lock("n", FOREVER.negated()));
    }

    @Test
    default void aTermBelongsToTheThreadOfItsTask() throws Exception {
        ParleyClient parley = client();
        BlockingQueue<ParleyException> refusals = new LinkedBlockingQueue<>();
        parley.singleton(
                "n", term -> refusals.add(assertThrows(ParleyException.class, () -> parley.lock("n", BRIEFLY))));

        assertTrue(next(refusals).toString().contains("already holds the election n"));
        assertEquals(Optional.empty(), parley.lead("n", "", BRIEFLY), "the thread that started the singleton may wait");
        assertTrue(parley.runOnce("job", Instant.now(), () -> assertNested(() -> parley.lock("job", BRIEFLY))));
    }

    @Test
    default void aSemaphoreCountsItsPermitsAndFencesWrites() {
        ParleyClient parley = client();
        LockClient locks = parley.locks();
        HeldLock large = locks.semaphore("pool", 3, 2, ZERO);
        assertRefused("lock-held", () -> locks.semaphore("pool", 3, 2, ZERO));
        assertRefused("name-taken", () -> locks.semaphore("pool", 4, ZERO));
        assertRefused("malformed-field", () -> locks.semaphore("swapped", 2, 3, ZERO));
        HeldLock small = locks.semaphore("pool", 3, ZERO);
        parley.keys().fencedBy(large).put("k", "in time");
        large.close();

        assertRefused("fenced", () -> parley.keys().fencedBy(large).put("k", "late"));
        parley.keys().fencedBy(small).put("k", "still in time");
    }

    @Test
    default void ordinaryNamesStayApart() {
        ParleyClient parley = client();
        List<HeldLock> held = List.of(
                        "a",
                        "a/7",
                        "a%2F7",
                        "a:7",
                        "a:1,b",
                        "election/a",
                        "a/holders/1",
                        "a//.b",
                        "b+c@d *",
                        "🔒".repeat(128))
                .stream()
                .map(name -> parley.locks().exclusive(name, ZERO))
                .toList();
        for (HeldLock lock : held) {
            parley.keys().fencedBy(lock).put("k", lock.name());
            lock.close();
            assertRefused("fenced", () -> parley.keys().fencedBy(lock).put("k", "late"));
        }
        assertTrue(parley.runOnce("eu/report:1", Instant.now(), () -> {}));
        assertTrue(parley.keys().get("once-per/eu/report:1").isPresent());
        assertEquals(
                "election/a%40b.c%2A",
                parley.locks().lead("a@b.c*", "me", ZERO).fence().replaceFirst(":\\d+$", ""));
        assertEquals(Optional.of("me"), parley.leader("a@b.c*"));
    }

    @Test
    default void malformedNamesOfLocksAreRefused() {
        ParleyClient parley = client();
        for (String name : List.of(" a", "a ", "a\nb", "a\u2028b", "a".repeat(129))) {
            assertRefused("malformed-path", () -> parley.lock(name, ZERO));
            assertRefused("malformed-path", () -> parley.singleton(name, term -> {}));
        }
        for (String name : List.of("", ".", "..")) {
            assertThrows(IllegalArgumentException.class, () -> parley.lock(name, ZERO));
            assertThrows(IllegalArgumentException.class, () -> parley.leader(name));
        }
    }

    @Test
    default void closingAClientRunsTheStopCallbacksOfALockWhileItIsHeld() {
        ParleyClient parley = client();
        HeldLock lock = parley.locks().shared("n", ZERO);
        lock.onStop(() -> parley.keys().fencedBy(lock).put("checkpoint", "saved"));

        parley.close();

        assertFalse(lock.isHeld());
        assertTrue(client().keys().get("checkpoint").isPresent());
    }
}
