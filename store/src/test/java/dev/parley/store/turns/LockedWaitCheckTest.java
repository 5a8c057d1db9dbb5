package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

final class LockedWaitCheckTest {
    private final ReentrantLock lock = new ReentrantLock();

    private static boolean isReported(Runnable request) {
        var check = new LockedWaitCheck();
        var turns = new Turns(1, 0, () -> 0);
        PacedWork.waitObserver = check::inspectStack;
        try {
            CompletableFuture.runAsync(
                            () -> turns.run(() -> Party.ofUser("ann"), () -> false, () -> Turns.NO_TIMEOUT, request),
                            Thread::startVirtualThread)
                    .join();
        } finally {
            PacedWork.waitObserver = null;
        }
        return !check.lockedPlaces().isEmpty();
    }

    private static boolean read() {
        Turns.step(0);
        return true;
    }

    private synchronized void inMonitor(Runnable task) {
        task.run();
    }

    private void inLock(Runnable inside, Runnable after) {
        lock.lock();
        try {
            inside.run();
        } finally {
            lock.unlock();
        }
        after.run();
    }

    @Test
    void aPossibleWaitUnderAnyKindOfLockIsReported() {
        assertTrue(isReported(() -> inMonitor(Turns::take)));
        assertTrue(isReported(() -> inLock(Turns::pause, () -> {})));
        assertTrue(isReported(() -> new ConcurrentHashMap<String, Boolean>().computeIfAbsent("a", key -> read())));
    }

    @Test
    void anExemptReadAndAWaitAfterTheLockAreNot() {
        assertFalse(isReported(() -> inMonitor(() -> Turns.exempt(LockedWaitCheckTest::read))));
        assertFalse(isReported(() -> inLock(() -> {}, Turns::take)));
    }
}
