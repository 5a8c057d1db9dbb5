package dev.parley.coordination.process.callback;

import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind.LogSink;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.callback.Calls.Reply;
import dev.parley.store.command.WorkerCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * A service that was started. There is no force for it: when it does not answer its stop, the {@link WorkerReaper} takes over.
 */
final class CalledService implements RunningProcess {
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private final String url;
    private final Duration timeout;
    private final String stopRequest;
    private final Calls calls;
    private final LongSupplier nanos;
    private final LogSink output;
    private final CompletableFuture<InstanceExit> exit = new CompletableFuture<>();

    CalledService(String url, Duration timeout, String stopRequest, Calls calls, LongSupplier nanos, LogSink output) {
        this.url = url;
        this.timeout = timeout;
        this.stopRequest = stopRequest;
        this.calls = calls;
        this.nanos = nanos;
        this.output = output;
    }

    /** Watches the lease. If the first attempt to record it fails, this keeps trying. */
    void watch(WorkerLog log, WorkerCommand.RecordWorkerLease worker, CompletableFuture<Boolean> firstAttempt) {
        long lease = worker.lease();
        Thread.ofVirtual().name("process-" + worker.name() + "-lease").start(() -> {
            CompletableFuture<Boolean> recorded = firstAttempt;
            while (!exit.isDone() && Pauses.pause(LOOK_EVERY)) {
                if (recorded.isDone() && !recorded.join()) {
                    recorded = log.write(worker);
                }
                if (!log.isLeaseLive(lease)) {
                    exit.complete(new InstanceExit.Failed("the service's lease " + lease + " expired or was revoked"));
                }
            }
        });
    }

    @Override
    public CompletionStage<InstanceExit> exit() {
        return exit.minimalCompletionStage();
    }

    @Override
    public Optional<byte[]> stop(Duration within) {
        long until = nanos.getAsLong() + within.toNanos();
        while (!exit.isDone()) {
            Duration left = Duration.ofNanos(until - nanos.getAsLong());
            if (!left.isPositive()) {
                return Optional.empty();
            }
            Reply reply = calls.post(url, stopRequest, left.compareTo(timeout) < 0 ? left : timeout);
            if (reply instanceof Reply.Answered answer && Message.confirmsStop(answer)) {
                exit.complete(new InstanceExit.Finished());
                return answer.isGood() ? Message.state(answer, output) : Optional.empty();
            }
            output.line("parley", "the stop request failed: " + told(reply));
            if (!Pauses.pause(ASK_AGAIN)) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static String told(Reply reply) {
        return switch (reply) {
            case Reply.Answered answer -> "status " + answer.status();
            case Reply.Nothing nothing -> nothing.why();
        };
    }

    @Override
    public void kill() {
        exit.complete(new InstanceExit.Failed("the service did not confirm the stop request in time"));
    }
}
