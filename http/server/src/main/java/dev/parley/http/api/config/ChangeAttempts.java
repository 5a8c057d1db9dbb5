package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.queue.ChangeTurn;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.RememberedAnswers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Takes one request's change of the configuration through the log: waits for its turn, computes it, and starts again if another change has
 * overtaken it. Values, roll-outs, rollbacks, schemas and approvals all take this path.
 *
 * <p>The refusal of an overtaken attempt is final, so no change applies twice. Each attempt has its own idempotency key, and a repeated
 * request follows the remembered attempts without computing anything.
 */
public final class ChangeAttempts {
    /** A change that began just before its deadline would end with an unknown outcome, so the wait for a turn ends this much earlier. */
    private static final long VOTE_ALLOWANCE_NANOS = Duration.ofMillis(500).toNanos();

    private static final long STACK_BYTES = 16 << 10;
    private static final long ENTRY_OVERHEAD_BYTES = 128;

    private final ConfigProposer proposer;
    private final ChangeQueue queue;
    private final LongSupplier nanos;
    private final ApiRequest request;
    private final WriteHeaders headers;
    private final Bytes content;
    private final long deadline;
    private final long latestStart;
    private boolean isCurrent;
    private long chargedBytes;

    /** The request's timeout begins now. */
    public ChangeAttempts(
            ConfigChanges changes, ApiRequest request, WriteHeaders headers, Bytes content, Duration timeout) {
        this.proposer = changes.proposer().on(request.replica());
        this.queue = changes.queue();
        this.nanos = changes.nanos();
        this.request = request;
        this.headers = headers;
        this.content = content;
        this.deadline = nanos.getAsLong() + timeout.toNanos();
        this.latestStart = deadline - Math.min(VOTE_ALLOWANCE_NANOS, timeout.toNanos() / 4);
    }

    ApiRequest request() {
        return request;
    }

    long deadline() {
        return deadline;
    }

    boolean hasIdempotencyKey() {
        return headers.idempotencyKey().isPresent();
    }

    /** Waits until this node has applied everything that was acknowledged before the request, and makes later reads linearizable. */
    public void catchUp() {
        linearizable().open(request.replica()).close();
        isCurrent = true;
    }

    /** Opens this node's newest state. */
    public OpenRead read() {
        return linearizable().reopen(request.replica());
    }

    private ReadLevel linearizable() {
        return new ReadLevel(false, 0, Optional.empty(), Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong())));
    }

    /**
     * Returns the result of the first attempt that was not overtaken, or empty if the computation had nothing to submit.
     *
     * @throws Problem if the computation refuses the change, or if the change gets no turn
     */
    public Optional<ConfigProposer.Proposed> run(ChangeComputation computation) {
        try (ChangeTurn turn = queue.newTurn(
                request.caller().claimant(), computation.paths(), latestStart, () -> charge(computation))) {
            for (long attempt = 0; ; attempt++) {
                Optional<Result> result = remembered(attempt);
                if (result.isEmpty()) {
                    awaitTurn(turn, computation);
                    result = submit(turn, computation, attempt);
                }
                Optional<ConfigProposer.Proposed> proposed =
                        result.map(known -> proposer.awaitVotes(known, deadline, turn::stillPending));
                if (proposed.filter(ConfigProposer.Proposed::isOvertaken).isEmpty()) {
                    return proposed;
                }
            }
        }
    }

    /** As {@link #run}, for a command that never makes a proposal. */
    Result runWithoutVote(ChangeComputation computation) {
        return ((ConfigProposer.Agreement.NotProposed)
                        run(computation).orElseThrow().agreement())
                .result();
    }

    private void awaitTurn(ChangeTurn turn, ChangeComputation computation) {
        ChangeFootprint footprint;
        try (OpenRead read = read()) {
            footprint = computation.footprint(read.view());
        }
        turn.await(footprint).ifPresent(why -> {
            throw turn.shortage().map(ChangeAttempts::withoutRoom).orElseGet(() -> withoutTurn(why));
        });
    }

    private Optional<Result> submit(ChangeTurn turn, ChangeComputation computation, long attempt) {
        Optional<Command> command;
        try {
            command = compute(computation);
        } catch (Problem refusal) {
            // Another copy of this request may have succeeded meanwhile, and its result counts.
            return Optional.of(remembered(attempt).orElseThrow(() -> refusal));
        }
        return command.map(computed ->
                        proposer.submit(headers.part(turn.enclose(computed), request, content, attempt), deadline))
                .or(() -> remembered(attempt));
    }

    /** The state machine guards an acceptance that rests on an old state, but nothing would correct such a refusal. */
    private Optional<Command> compute(ChangeComputation computation) {
        try {
            return computation.compute();
        } catch (Problem refusal) {
            if (isCurrent) {
                throw refusal;
            }
            catchUp();
            return computation.compute();
        }
    }

    private Optional<Result> remembered(long attempt) {
        return headers.idempotency(request, content, attempt).flatMap(sent -> {
            var scoped = new Submission.Idempotency(request.caller().scoped(sent.key()), sent.fingerprint());
            try (OpenRead read = read()) {
                Optional<Outcome> outcome = RememberedAnswers.find(read.view(), scoped);
                if (outcome.isPresent()) {
                    Turns.commit(); // an earlier copy of the request may have had an effect
                    request.trail().reached(read.revision());
                }
                return outcome.map(found -> new Result.Decided(found, read.revision()));
            }
        });
    }

    private void charge(ChangeComputation computation) {
        long bytes = STACK_BYTES
                + computation.retained().stream()
                        .mapToLong(change -> ENTRY_OVERHEAD_BYTES
                                + change.path().bytes().size()
                                + change.json().map(Bytes::size).orElse(0))
                        .sum();
        if (bytes > chargedBytes) {
            request.heap().require(bytes - chargedBytes);
            chargedBytes = bytes;
        }
    }

    private static Problem withoutRoom(Shortage shortage) {
        return shortage.isOwnShare()
                ? LimitProblems.of(ProblemType.QUEUE_FULL, shortage)
                : LimitProblems.naming(withoutTurn(Refusal.QUEUE_FULL), shortage.limit(), false);
    }

    private static Problem withoutTurn(Refusal why) {
        return switch (why) {
            case TIMED_OUT ->
                Problem.of(
                        ProblemType.TIMED_OUT,
                        "The change timed out while it waited for other changes of the same configuration, and nothing was changed."
                                + " Try again with a longer timeout, or combine the changes into one release.");
            case QUEUE_FULL ->
                Problem.of(
                        ProblemType.QUEUE_FULL,
                        "Too many changes of the configuration are waiting on this node, and nothing was changed."
                                + " Try again later, or combine the changes into one release.");
            default -> Outcomes.refusal(why);
        };
    }
}
