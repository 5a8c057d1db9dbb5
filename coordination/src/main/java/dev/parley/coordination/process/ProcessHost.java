package dev.parley.coordination.process;

import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Runs instances on this node: starts them, starts them again as their assignment says, stops them. What one instance does
 * never touches another. Any thread; nothing here blocks but {@link #stopAll}.
 */
public interface ProcessHost extends AutoCloseable {
    /** Largest state an instance may hand over. */
    int HANDOVER_BYTES_MAX = 256 * 1024;

    /** An instance that has run for this long has recovered from earlier failures. */
    Duration STABLE_AFTER = Duration.ofSeconds(10);

    /** What this node can run, as {@link Requirements} names it. */
    List<String> abilities();

    /**
     * Runs an instance; what becomes of it goes to the listener. The same name and token once more: nothing happens. A name
     * that still runs with an earlier token must have been stopped before.
     *
     * @param earlierRestarts how long ago its predecessors restarted, oldest first; these restarts count toward its limit
     */
    void start(Assignment assignment, Effects effects, List<Duration> earlierRestarts);

    default void start(Assignment assignment, Effects effects) {
        start(assignment, effects, List.of());
    }

    /** As {@link #start}, for the successor of a failed instance. It gets no restart before it has run for {@link #STABLE_AFTER}. */
    void retry(Assignment assignment, Effects effects);

    /**
     * Stops an instance, also one that waits to be started again: asks, waits as long as its assignment says, kills. Of an
     * instance that is not here: {@link Stopped#nothing}. Never completes exceptionally. Asked again while it stops: the same
     * answer.
     */
    default CompletionStage<Stop> stop(String name, long token) {
        return stop(name, token, Duration.ofMillis(Limits.PROCESS_MILLIS_MAX));
    }

    /** The same with a limit on the assignment's timeout, which also shortens a stop that is under way. */
    CompletionStage<Stop> stop(String name, long token, Duration atMost);

    /** Calls {@link RunningProcess#quiesce}. Returns true if no instance of this process is running here. */
    boolean quiesce(String name);

    /** What runs here, or waits to be started again. */
    List<Held> held();

    /** Whether {@link #held} is empty. */
    default boolean isEmpty() {
        return held().isEmpty();
    }

    /** The newest lines of a process's output here, oldest first, and then each new one. Close it to end that. */
    AutoCloseable follow(String name, int newest, LogListener listener);

    /**
     * Stops everything, side by side, what is being stopped already in less time, too; returns when nothing runs or the time
     * is over. Kills are sent within that time; the wait for them to take effect counts only time in which this node was running.
     *
     * @return those of the stopped instances that still {@linkplain Kind#runsInNode run inside the node}
     */
    List<Held> stopAll(Duration within);

    /** {@link #stopAll} at once, by force. May be called twice. */
    @Override
    void close();

    /** An instance of this node. */
    record Held(String name, long token) {}

    /** How a stop ended. */
    sealed interface Stop {}

    /** Nothing of it runs. @param handedOver its state, when it gave one */
    record Stopped(Optional<byte[]> handedOver) implements Stop {
        public static Stopped nothing() {
            return new Stopped(Optional.empty());
        }
    }

    /** It did not end in time and was killed; nothing of it runs. */
    record Killed() implements Stop {}

    /** It was killed, and still something of it runs: only the end of this node's program can help. */
    record Hanging() implements Stop {}

    /** What becomes of an instance. */
    sealed interface Change {}

    /** It is being started, the first time or again. @param restarts before this start */
    record Starting(int restarts) implements Change {}

    /** It runs. @param restarts before this start */
    record Running(int restarts) implements Change {}

    /** It ended by itself and is started again after a pause. */
    record Ended(int restarts, String reason) implements Change {}

    /** It ended well and, by its policy, is not started again. The host forgets it after telling this. */
    record Finished(int restarts) implements Change {}

    /** It ended or did not start, and is not started again: its policy, or its limit. The host forgets it after telling this. */
    record Failed(int restarts, String reason) implements Change {}

    /** Handed in when the host is made. Is told of each change, in order for one instance; must not block. */
    @FunctionalInterface
    interface Listener {
        void changed(String name, long token, Change change);
    }

    /** Is told of output, in order; must not block. */
    @FunctionalInterface
    interface LogListener {
        void line(LogLine line);

        /** Called once, after the recent lines and before any newer line. */
        default void caughtUp() {}
    }

    /**
     * @param number counts the lines of a process on this node from 1; a gap is what was dropped
     * @param atMillis Unix ms, for people
     * @param stream as {@link Kind.LogSink}
     */
    record LogLine(long number, long atMillis, String stream, String text) {}
}
