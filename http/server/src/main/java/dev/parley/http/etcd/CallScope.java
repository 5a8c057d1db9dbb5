package dev.parley.http.etcd;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.WaitTime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What one call may take.
 *
 * @param caller who makes the call
 * @param deadline how long the client waits for the answer; empty when it did not say
 * @param heap the call's part of the memory for large requests and answers
 * @param over whether nobody waits for the answer any more, or the node stops; asked by the thread that serves the call
 * @param waits what the call waits for on purpose goes through it
 * @param whenPossiblyGone takes a listener that runs when the client may have gone, in place of any earlier listener
 */
public record CallScope(
        Caller caller,
        Optional<Duration> deadline,
        HeapShare.Part heap,
        BooleanSupplier over,
        WaitTime waits,
        Consumer<Runnable> whenPossiblyGone) {
    private static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(5);

    /** Clients that want to wait for ever name the longest time that they know, which is no number of nanoseconds. */
    private static final Duration TIMEOUT_MAX = Duration.ofHours(1);

    /** For a call whose latency is not measured. */
    public CallScope(Caller caller, Optional<Duration> deadline, HeapShare.Part heap, BooleanSupplier over) {
        this(caller, deadline, heap, over, new WaitTime(() -> 0), listener -> {});
    }

    /** How long the store may take for one step of the call. */
    Duration timeout() {
        return deadline.map(asked -> asked.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : asked)
                .orElse(TIMEOUT_DEFAULT);
    }
}
