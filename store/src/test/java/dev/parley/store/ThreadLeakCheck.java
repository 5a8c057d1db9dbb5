package dev.parley.store;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class that leaves threads behind, because they would slow down all later classes in the same JVM.
 *
 * <p>A platform thread counts for as long as it executes code of this project. That covers the loops of a server, replica or node that
 * was not closed, and leaves out the idle threads of shared pools, which end at unpredictable times. Extended tests are not checked,
 * because some of their threads end only when another program closes its output.
 */
public final class ThreadLeakCheck implements BeforeAllCallback, BeforeEachCallback {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The beginnings of the names of threads that belong to the whole JVM, although they start on demand. */
    private static final List<String> SHARED = List.of("junit-", "log-writer");

    private int runningClasses;
    private boolean ranExtendedTest;
    private Set<Thread> earlierThreads = Set.of();

    @Override
    public void beforeAll(ExtensionContext context) {
        classStarted();
        // JUnit closes the store after all other cleanup, including that of @AutoClose fields.
        AutoCloseable check = () -> classEnded(TIMEOUT);
        context.getStore(ExtensionContext.Namespace.GLOBAL).put(ThreadLeakCheck.class, check);
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        ranExtendedTest |= context.getTags().contains("extended");
    }

    synchronized void classStarted() {
        if (runningClasses++ == 0) {
            ranExtendedTest = false;
            earlierThreads = Thread.getAllStackTraces().keySet();
        }
    }

    /** The threads of nested or concurrent classes cannot be told apart, so the last of these classes checks for all of them. */
    synchronized void classEnded(Duration timeout) throws InterruptedException {
        if (--runningClasses > 0 || ranExtendedTest) {
            return;
        }
        Set<Thread> left = new HashSet<>(Thread.getAllStackTraces().keySet());
        left.removeAll(earlierThreads);
        left.removeIf(thread -> SHARED.stream().anyMatch(thread.getName()::startsWith));
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            left.removeIf(thread -> !runsOurCode(thread));
            if (left.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new AssertionError(
                        "The tests did not close everything that they started. These threads are still running:"
                                + left.stream()
                                        .map(ThreadLeakCheck::describe)
                                        .sorted()
                                        .collect(Collectors.joining()));
            }
            Thread.sleep(10);
        }
    }

    private static boolean runsOurCode(Thread thread) {
        return Arrays.stream(thread.getStackTrace()).anyMatch(ThreadLeakCheck::isOurs);
    }

    private static String describe(Thread thread) {
        return "\n  " + thread.getName() + " in "
                + Arrays.stream(thread.getStackTrace())
                        .filter(ThreadLeakCheck::isOurs)
                        .toList();
    }

    private static boolean isOurs(StackTraceElement frame) {
        return frame.getClassName().startsWith("dev.parley.");
    }
}
