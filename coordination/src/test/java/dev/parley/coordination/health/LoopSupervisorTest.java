package dev.parley.coordination.health;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.health.LoopSupervisor.Crash;
import dev.parley.coordination.health.LoopSupervisor.Seen;
import dev.parley.store.storage.DamagedTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class LoopSupervisorTest {
    private final LoopSupervisor parts = new LoopSupervisor(System::nanoTime);
    private final List<Part> created = new ArrayList<>();

    /** A part that waits for what happens to it. */
    private final class Part implements Runnable {
        private final LinkedBlockingQueue<Throwable> happening = new LinkedBlockingQueue<>();
        private final AtomicInteger begun = new AtomicInteger();

        Part() {
            created.add(this);
        }

        @Override
        public void run() {
            begun.incrementAndGet();
            try {
                switch (happening.take()) {
                    case RuntimeException crash -> throw crash;
                    case Error crash -> throw crash;
                    case InterruptedException end -> throw end;
                    default -> throw new IllegalStateException();
                }
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @AfterEach
    void close() {
        parts.close();
        created.forEach(part -> part.happening.add(new InterruptedException()));
    }

    @Test
    @DisplayName("a part that crashes is started again alone, and the crash is told")
    void onlyWhatCrashedIsStartedAgain() {
        Part one = new Part();
        Part two = new Part();
        parts.part("one").execute(one);
        parts.part("two").execute(two);
        one.happening.add(new IllegalStateException("first"));
        await().until(() -> one.begun.get() == 2);
        one.happening.add(new StackOverflowError());
        await().until(() -> one.begun.get() == 3);
        assertEquals(1, two.begun.get());
        Seen seen = parts.look();
        assertEquals(Map.of("one", true, "two", true), seen.working());
        assertEquals(
                List.of(
                        new Crash("one", "java.lang.IllegalStateException: first"),
                        new Crash("one", "java.lang.StackOverflowError")),
                seen.crashes());
        assertEquals(List.of(), parts.look().crashes());
    }

    @Test
    @DisplayName("a part that crashes again and again stays down, while the others go on")
    void aPartThatCrashesTooOftenStaysDown() {
        AtomicInteger begun = new AtomicInteger();
        Part other = new Part();
        parts.part("other").execute(other);
        parts.part("broken").execute(() -> {
            begun.incrementAndGet();
            throw new IllegalStateException();
        });
        int runs = LoopSupervisor.LIMIT.restarts() + 1;
        await().until(() -> begun.get() == runs);
        await().during(java.time.Duration.ofMillis(200)).until(() -> begun.get() == runs);
        assertEquals(Map.of("broken", false, "other", true), parts.look().working());
    }

    @Test
    void aLoopOutlastsTheRepairOfDamagedTables() {
        Part reader = new Part();
        int failedReads = LoopSupervisor.LIMIT.restarts() + 1;
        for (int i = 0; i < failedReads; i++) {
            reader.happening.add(new DamagedTables("page 1 is damaged"));
        }

        parts.part("reader").execute(reader);

        await().until(() -> reader.begun.get() > failedReads);
        assertEquals(new Seen(Map.of("reader", true), List.of()), parts.look());
    }

    @Test
    @DisplayName("a part can be added while others run")
    void aPartIsAddedAtRunTime() {
        parts.part("early").execute(new Part());
        assertFalse(parts.look().working().containsKey("late"));
        parts.part("late").execute(new Part());
        assertTrue(parts.look().working().get("late"));
    }

    @Test
    void anUnlistedLoopIsRestartedAndListedAfterItsFirstCrash() {
        Part upkeep = new Part();
        parts.startUnlisted("upkeep", upkeep);
        await().until(() -> upkeep.begun.get() == 1);
        assertEquals(new Seen(Map.of(), List.of()), parts.look());

        upkeep.happening.add(new IllegalStateException("first"));

        await().until(() -> upkeep.begun.get() == 2);
        var crash = new Crash("upkeep", "java.lang.IllegalStateException: first");
        assertEquals(new Seen(Map.of("upkeep", true), List.of(crash)), parts.look());
    }

    @Test
    void afterTheEndNothingIsStartedAgain() throws InterruptedException {
        AtomicInteger begun = new AtomicInteger();
        CountDownLatch mayCrash = new CountDownLatch(1);
        CountDownLatch running = new CountDownLatch(1);
        parts.part("one").execute(() -> {
            begun.incrementAndGet();
            running.countDown();
            try {
                mayCrash.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException();
        });
        running.await();
        parts.close();
        mayCrash.countDown();
        await().until(() -> !parts.look().working().get("one"));
        assertEquals(1, begun.get());
    }
}
