package dev.parley.http.node.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** A step of a node's start that runs beside the others, on a thread of its own. */
public final class StartTask {
    private StartTask() {}

    /** @param end gets the result of the work, or its failure */
    public static <T> void run(String thread, CompletableFuture<T> end, Supplier<T> work) {
        Thread.ofPlatform().daemon().name(thread).start(() -> {
            try {
                end.complete(work.get());
            } catch (Throwable failure) {
                end.completeExceptionally(failure);
            }
        });
    }

    /** Waits for the end, and throws the failure itself, not wrapped. */
    public static <T> T result(CompletableFuture<T> end) {
        try {
            return end.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }
}
