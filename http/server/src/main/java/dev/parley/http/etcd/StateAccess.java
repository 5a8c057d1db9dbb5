package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.CallersReplica;
import dev.parley.http.message.HeapForAnswer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.command.Command;
import dev.parley.store.command.EtcdFirstRevision;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The replicated state, with its refusals as failures of this API. Any thread. */
final class StateAccess {
    private final Replica replica;
    private final RequestLimits limits;
    private final AccessControl access;
    private volatile boolean hasRevision;

    StateAccess(Replica replica, RequestLimits limits, AccessControl access) {
        this.access = access;
        this.replica = replica;
        this.limits = limits;
    }

    /** The replica as the caller of one call may use it. */
    CallersReplica replica(CallScope scope) {
        return new CallersReplica(replica, access, scope.caller(), new HeapForAnswer(scope.heap()));
    }

    /** See {@link CallersReplica#cleanUp}. Waits for the result. */
    Result cleanUp(Command command, CallScope scope, Duration timeout) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        replica(scope).cleanUp(Submission.of(command), timeout, result::complete);
        return result.join();
    }

    /** @param revision of the state after the command */
    record Done(Outcome.Done outcome, long revision) {}

    Done submit(Command command, CallScope scope) {
        requireWithinLimits(command);
        makeFirstRevision(scope);
        return done(replica(scope).submit(Submission.of(command), scope.timeout()));
    }

    /**
     * As {@link #submit}, but does not wait for the result.
     *
     * @param timeout when the result comes at the latest; it is unknown then
     */
    CompletableFuture<Result> begin(Command command, CallScope scope, Duration timeout) {
        requireWithinLimits(command);
        makeFirstRevision(scope);
        CompletableFuture<Result> result = new CompletableFuture<>();
        replica(scope).submit(Submission.of(command), timeout, result::complete);
        return result;
    }

    /** Begins the only command of a {@linkplain EtcdCall.Deferred deferred} call. */
    CompletableFuture<PendingReply> write(Command command, CallScope scope, Function<Done, Message> response) {
        return begin(command, scope, scope.timeout())
                .thenApply(result -> new PendingReply(() -> new UnaryReply.Whole(response.apply(done(result))), true));
    }

    /** @throws EtcdFailure when the command exceeds what is configured */
    void requireWithinLimits(Command command) {
        try {
            limits.check(command);
        } catch (Problem exceeded) {
            throw EtcdFailure.ofLimit(exceeded);
        }
    }

    static Done done(Result result) {
        return switch (result) {
            case Result.Decided(Outcome.Done outcome, long revision) -> new Done(outcome, revision);
            case Result.Decided(Outcome.Refused why, long revision) -> throw EtcdFailure.of(why);
            case Result.NotApplied(Replica.Refusal why) -> throw EtcdFailure.of(why);
            case Result.Unknown unknown -> throw EtcdFailure.timedOut();
        };
    }

    /** The newest state. The caller closes it. @param stale whether that of this node will do */
    StateView open(boolean stale, CallScope scope) {
        return viewOf(beginRead(stale, scope).join());
    }

    /** As {@link #open}, but does not wait. The result must be passed to {@link #viewOf}. */
    CompletableFuture<Reading> beginRead(boolean stale, CallScope scope) {
        makeFirstRevision(scope);
        CompletableFuture<Reading> reading = new CompletableFuture<>();
        replica(scope).read(stale, 0, scope.timeout(), reading::complete);
        return reading;
    }

    static StateView viewOf(Reading reading) {
        return switch (reading) {
            case Reading.Ready ready -> ready.view();
            case Reading.Unavailable(Replica.Refusal why) -> throw EtcdFailure.of(why);
        };
    }

    /** Whether {@link #begin} and {@link #beginRead} return without waiting. */
    boolean hasRevision() {
        return hasRevision;
    }

    /** To clients of etcd, revision 0 is none. Where it cannot be avoided yet, the next call tries again. */
    void makeFirstRevision(CallScope scope) {
        if (!hasRevision) {
            hasRevision = newestRevision() > 0
                    || replica(scope).submit(Submission.of(new EtcdFirstRevision()), scope.timeout())
                            instanceof Result.Decided;
        }
    }

    /** That of the newest state here; 0 when there is none. */
    private long newestRevision() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return 0;
        }
        try (StateView view = newest.get()) {
            return view.position().revision();
        }
    }

    static IllegalStateException unexpected(Outcome outcome) {
        return new IllegalStateException("unexpected outcome for this command: " + outcome);
    }
}
