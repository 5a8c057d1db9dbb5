package dev.parley.client;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out why the JVM ends, without changing how it ends. The code of {@code System.exit} is not visible to a library. */
final class ExitObserver {
    /** The JVM runs the handler of a signal on a new thread, which waits there for the shutdown hooks. */
    private static final Set<String> SIGNAL_THREADS = Set.of("SIGTERM handler", "SIGINT handler");

    private static final AtomicBoolean IS_INSTALLED = new AtomicBoolean();
    private static volatile @Nullable Throwable uncaught;

    private ExitObserver() {}

    /** Begins to observe the main thread. Its previous handler still gets every uncaught exception. */
    static void install() {
        if (!IS_INSTALLED.getAndSet(true)) {
            threads().filter(thread -> thread.getName().equals("main")).forEach(ExitObserver::observe);
        }
    }

    private static void observe(Thread main) {
        Thread.UncaughtExceptionHandler previous = main.getUncaughtExceptionHandler();
        main.setUncaughtExceptionHandler((thread, thrown) -> {
            uncaught = thrown;
            previous.uncaughtException(thread, thrown);
        });
    }

    /** The exception that has ended the main thread. */
    static Optional<Throwable> failure() {
        return Optional.ofNullable(uncaught);
    }

    /** Whether the JVM is handling SIGTERM or SIGINT. */
    static boolean isStopRequested() {
        return threads().anyMatch(thread -> SIGNAL_THREADS.contains(thread.getName()));
    }

    private static Stream<Thread> threads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount() + 1];
        return Arrays.stream(threads, 0, root.enumerate(threads));
    }
}
