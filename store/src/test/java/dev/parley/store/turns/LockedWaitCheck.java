package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class if a request holds a lock at a place where it might wait for a turn, even if it did not have to wait this time.
 *
 * <p>The JVM does not reveal the locks of a virtual thread. So this check looks up each frame of the stack in the formatted source, and
 * follows the indentation to an enclosing {@code synchronized}, or to a {@code finally} that unlocks.
 */
public final class LockedWaitCheck implements BeforeAllCallback, AfterAllCallback {
    /** Classes whose locks are no monitors, and hold up no unrelated request. */
    private static final Set<String> ALLOWED = Set.of(
            // These locks belong to one call or connection, whose messages must stay in order anyway.
            "GatewayExchange.java",
            "GrpcWriter.java",
            "PinnedView.java",
            "WatchSession.java",
            "WatchSocket.java",
            // This lock is the queue of one address's password checks, each of which needs a turn.
            "FailedLogins.java",
            // This lock is only ever tried.
            "FailingJobCounter.java");

    private static final Pattern LOCKING_LIBRARY = Pattern.compile(
            "ConcurrentHashMap\\.(compute|merge)|MemoizingSupplier\\.get|LocalCache\\$Segment\\.|Collections\\$Synchronized");
    private static final Pattern SYNCHRONIZED = Pattern.compile("^[\\w ]*\\bsynchronized\\b");

    /** Later steps mostly repeat the same loop, and walking their stacks would slow the tests down. */
    private static final int STEPS_PER_THREAD = 40;

    private static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(directory -> Files.exists(directory.resolve("mvnw")))
            .findFirst()
            .orElseThrow();
    private static final List<String> SOURCES =
            List.of("store/src/main", "coordination/src/main", "http/server/src/main", "store/src/test");

    private final ThreadLocal<AtomicInteger> steps = ThreadLocal.withInitial(AtomicInteger::new);
    private final Map<StackTraceElement, Boolean> lockedByPlace = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        PacedWork.waitObserver = this::inspectStack;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        PacedWork.waitObserver = null;
        assertEquals(
                List.of(), lockedPlaces(), "This code may wait for a turn while it holds a lock; see Turns.exempt");
    }

    /** Lets the in-memory store report a read, at which real tables might wait for a turn. */
    public static void onRead() {
        Runnable observer = PacedWork.waitObserver;
        if (observer != null && Turns.party().isPresent()) {
            observer.run();
        }
    }

    List<String> lockedPlaces() {
        return lockedByPlace.keySet().stream()
                .filter(lockedByPlace::get)
                .map(String::valueOf)
                .sorted()
                .toList();
    }

    void inspectStack() {
        if (steps.get().incrementAndGet() <= STEPS_PER_THREAD) {
            for (StackTraceElement frame : Thread.currentThread().getStackTrace()) {
                lockedByPlace.computeIfAbsent(frame, LockedWaitCheck::holdsLock);
            }
        }
    }

    private static boolean holdsLock(StackTraceElement frame) {
        String name = frame.getClassName();
        if (!name.startsWith("dev.parley.")) {
            return LOCKING_LIBRARY.matcher(frame.toString()).find();
        }
        String file = name.substring(0, name.lastIndexOf('.') + 1).replace('.', '/') + frame.getFileName();
        return SOURCES.stream()
                .map(sources -> ROOT.resolve(sources + "/java/" + file))
                .filter(Files::exists)
                .anyMatch(source -> holdsLock(frame, read(source)));
    }

    private static boolean holdsLock(StackTraceElement frame, List<String> lines) {
        boolean isLambda = frame.getMethodName().startsWith("lambda$");
        int depth = Integer.MAX_VALUE;
        for (int at = frame.getLineNumber() - 1; at >= 0; at--) {
            String line = lines.get(at);
            if (indentation(line) >= depth) {
                continue;
            }
            depth = indentation(line);
            if (SYNCHRONIZED.matcher(line).find()
                    || (unlocksFinally(lines, at) && !ALLOWED.contains(frame.getFileName()))) {
                return true;
            }
            if (isLambda && line.contains("->")) {
                return false; // a lambda may run elsewhere, and otherwise its caller is on the stack too
            }
        }
        return false;
    }

    private static boolean unlocksFinally(List<String> lines, int start) {
        int depth = indentation(lines.get(start));
        String indent = " ".repeat(depth);
        return lines.get(start).startsWith("try ", depth)
                && lines.stream()
                        .skip(start)
                        .takeWhile(line -> !line.equals(indent + "}"))
                        .dropWhile(line -> !line.equals(indent + "} finally {"))
                        .anyMatch(line -> line.contains(".unlock"));
    }

    private static int indentation(String line) {
        return line.isBlank()
                ? Integer.MAX_VALUE
                : line.length() - line.stripLeading().length();
    }

    private static List<String> read(Path source) {
        try {
            return Files.readAllLines(source);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
