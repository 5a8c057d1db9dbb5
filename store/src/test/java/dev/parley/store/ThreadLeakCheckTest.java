package dev.parley.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ThreadLeakCheckTest {
    private final ThreadLeakCheck check = new ThreadLeakCheck();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void release() {
        released.complete(null);
    }

    @Test
    void aLeakFailsItsOwnClassButNotTheNextOne() {
        check.classStarted();
        startLoop();
        assertFindsLoop();

        check.classStarted();
        assertDoesNotThrow(() -> check.classEnded(Duration.ZERO));
    }

    @Test
    void aThreadIsNoLeakWhileAnotherClassMayBeUsingIt() {
        check.classStarted();
        startLoop();
        check.classStarted();

        assertDoesNotThrow(() -> check.classEnded(Duration.ZERO));
        assertFindsLoop();
    }

    @Test
    void threadsThatAreEndingOrIdleAreNoLeaks() {
        check.classStarted();
        startLoop();
        try (var pool = Executors.newSingleThreadExecutor()) {
            pool.execute(this::release);

            assertDoesNotThrow(() -> check.classEnded(Duration.ofMinutes(1)));
        }
    }

    private void assertFindsLoop() {
        String message = assertThrows(AssertionError.class, () -> check.classEnded(Duration.ZERO))
                .getMessage();
        assertTrue(message.contains("forgotten-loop in ") && message.contains("startLoop"), message);
    }

    private void startLoop() {
        var started = new CompletableFuture<Void>();
        Thread.ofPlatform().name("forgotten-loop").start(() -> {
            started.complete(null);
            released.join();
        });
        started.join();
    }
}
