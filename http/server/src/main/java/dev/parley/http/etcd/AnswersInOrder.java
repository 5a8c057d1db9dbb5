package dev.parley.http.etcd;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Sends the answers of a stream in the order of its requests, of which many may be under way. One thread adds. */
final class AnswersInOrder {
    private static final int UNDER_WAY_MAX = 1_000;

    private static final Executor SENDING =
            send -> Thread.ofVirtual().name("parley-etcd-answer").start(send);

    private final EtcdExchange exchange;
    private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
    private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);

    AnswersInOrder(EtcdExchange exchange) {
        this.exchange = exchange;
    }

    /** Waits while too many are under way. One that fails ends the stream. */
    void add(CompletableFuture<? extends Message> answer) {
        room.acquireUninterruptibly();
        sent = sent.thenCombineAsync(answer, this::send, SENDING).whenComplete((done, failure) -> {
            room.release();
            if (failure != null) {
                exchange.end(failure.getCause() instanceof EtcdFailure why ? why : EtcdFailure.stopped());
            }
        });
    }

    private Void send(Void before, Message answer) {
        exchange.send(answer);
        return before;
    }

    /** Waits until all are sent. @throws RuntimeException that of the first that was not */
    void await() {
        try {
            sent.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException why ? why : failure;
        }
    }
}
