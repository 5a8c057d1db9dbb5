package dev.parley.http.etcd;

import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the answers of a stream in the order of its requests, of which many may be under way. Answers that are ready together share a write.
 * One thread adds, and another one exists while there is something to send.
 */
final class AnswersInOrder {
    private static final int UNDER_WAY_MAX = 1_000;

    private final EtcdExchange exchange;
    private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
    private final Queue<CompletableFuture<? extends Message>> unsent = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unnoticed = new AtomicInteger();
    private volatile Optional<RuntimeException> failure = Optional.empty();

    AnswersInOrder(EtcdExchange exchange) {
        this.exchange = exchange;
    }

    /** Waits while too many are under way. One that fails ends the stream. */
    void add(CompletableFuture<? extends Message> answer) {
        room.acquireUninterruptibly();
        unsent.add(answer);
        answer.whenComplete((message, thrown) -> {
            if (unnoticed.getAndIncrement() == 0) {
                Thread.ofVirtual().name("parley-etcd-answer").start(this::drain);
            }
        });
    }

    private void drain() {
        int noticed;
        do {
            noticed = unnoticed.get();
            List<CompletableFuture<? extends Message>> ready = new ArrayList<>();
            while (!unsent.isEmpty() && unsent.element().isDone()) {
                ready.add(unsent.remove());
            }
            if (failure.isEmpty()) {
                sendUpToFirstFailure(ready);
            }
            room.release(ready.size());
        } while (unnoticed.addAndGet(-noticed) > 0);
    }

    private void sendUpToFirstFailure(List<CompletableFuture<? extends Message>> ready) {
        List<Message> messages = ready.stream()
                .takeWhile(answer -> !answer.isCompletedExceptionally())
                .<Message>map(CompletableFuture::resultNow)
                .toList();
        try {
            if (!messages.isEmpty()) {
                exchange.sendAll(messages);
            }
            if (messages.size() < ready.size()) {
                fail(ready.get(messages.size()).exceptionNow());
            }
        } catch (RuntimeException | Error thrown) {
            fail(thrown);
        }
    }

    private void fail(Throwable cause) {
        failure = Optional.of(cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause));
        exchange.end(cause instanceof EtcdFailure why ? why : EtcdFailure.stopped());
    }

    /** Waits until all are sent, after the last one was added. @throws RuntimeException that of the first that was not */
    void await() {
        room.acquireUninterruptibly(UNDER_WAY_MAX);
        failure.ifPresent(first -> {
            throw first;
        });
    }
}
