package dev.parley.http.server.grpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Builds and sends the small responses of one connection on a single thread. The replica answers many calls at once, and their responses
 * then share a write to the socket, which costs more than everything else in a small call. Thread-safe.
 */
public final class GrpcBatches {
    private static final int BATCH_MAX = 32;

    /** The time that Jetty takes to assemble a write grows with the square of its frames. */
    private static final int RESPONSES_PER_WRITE_MAX = 16;

    /** Builds one response. It does not throw, and never waits for the client. */
    @FunctionalInterface
    public interface Task {
        /** @return empty if the call was ended in another way */
        Optional<GrpcWriter.LastWrite> prepare();
    }

    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    public void add(Task task) {
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            Thread.ofVirtual().name("parley-grpc-responses").start(this::drain);
        }
    }

    private void drain() {
        int taken;
        do {
            List<GrpcWriter.LastWrite> batch = new ArrayList<>();
            for (taken = 0; taken < Math.min(waiting.get(), BATCH_MAX); taken++) {
                tasks.remove().prepare().ifPresent(batch::add);
            }
            if (!batch.isEmpty()) {
                send(batch);
            }
        } while (waiting.addAndGet(-taken) > 0);
    }

    private static void send(List<GrpcWriter.LastWrite> batch) {
        start(batch, 1);
        if (!batch.stream().allMatch(GrpcWriter.LastWrite::isDone)) {
            // This thread must not wait, because the tasks in the queue hold views of the state.
            Thread.ofVirtual().name("parley-grpc-slow-client").start(() -> batch.forEach(GrpcWriter.LastWrite::await));
        }
    }

    /** Jetty writes at once if it is idle, but while it reports the end of a write, it gathers new frames for the next one. */
    private static void start(List<GrpcWriter.LastWrite> writes, int count) {
        if (writes.isEmpty()) {
            return;
        }
        int last = Math.min(count, writes.size()) - 1;
        writes.subList(0, last).forEach(write -> write.start(() -> {}));
        writes.get(last).start(() -> start(writes.subList(last + 1, writes.size()), RESPONSES_PER_WRITE_MAX));
    }
}
