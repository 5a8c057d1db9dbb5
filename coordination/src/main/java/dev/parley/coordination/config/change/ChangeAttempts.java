package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.queue.ChangeTurn;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.MalformedJson;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.RememberedAnswers;
import java.time.Duration;
import java.util.List;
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
    private final ChangeContext context;
    private final long deadline;
    private final long latestStart;
    private boolean isCurrent;
    private long chargedBytes;

    /** The request's timeout begins now. */
    public ChangeAttempts(ConfigChanges changes, ChangeContext context) {
        Duration timeout = context.timeout();
        this.proposer = changes.proposer().on(context.replica());
        this.queue = changes.queue();
        this.nanos = changes.nanos();
        this.context = context;
        this.deadline = nanos.getAsLong() + timeout.toNanos();
        this.latestStart = deadline - Math.min(VOTE_ALLOWANCE_NANOS, timeout.toNanos() / 4);
    }

    ChangeContext context() {
        return context;
    }

    long deadline() {
        return deadline;
    }

    boolean hasIdempotencyKey() {
        return context.envelope().idempotency(0).isPresent();
    }

    /** Waits until this node has applied everything that was acknowledged before the request, and makes later reads linearizable. */
    public void catchUp() {
        context.readNewest(left()).close();
        isCurrent = true;
    }

    /** Opens this node's newest state. */
    public StateSnapshot read() {
        return context.replica().view().map(StateSnapshot::new).orElseGet(() -> context.readNewest(left()));
    }

    /** An ended proposal keeps only its paths. */
    List<ConfigChange> proposedBefore(ConfigProposal ended) {
        try (StateSnapshot read = read()) {
            return ConfigProposals.asProposed(read.view(), ended.id())
                    .orElse(ended)
                    .changes();
        }
    }

    private Duration left() {
        return Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
    }

    /**
     * Returns the result of the first attempt that was not overtaken, or empty if the computation had nothing to submit.
     *
     * @throws RefusedChange if the computation refuses the change, or if the change gets no turn
     */
    public Optional<ConfigProposer.Proposed> run(ChangeComputation computation) {
        try (ChangeTurn turn = queue.newTurn(
                context.requester().claimant(), computation.paths(), latestStart, () -> charge(computation))) {
            for (long attempt = 0; ; attempt++) {
                Optional<Result> result = remembered(attempt);
                if (result.isEmpty()) {
                    awaitTurn(turn, computation);
                    result = submit(turn, computation, attempt);
                }
                Optional<ConfigProposer.Proposed> proposed =
                        result.map(known -> proposer.awaitVotes(known, deadline, turn::stillPending));
                Optional<Outcome> refusal = proposed.flatMap(ConfigProposer.Proposed::refusal);
                if (refusal.filter(computation::isOvertakenBy).isPresent()) {
                    turn.forgetReservation();
                } else if (refusal.filter(CommitGuard::isOvertaken).isEmpty()) {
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
        try (StateSnapshot read = read()) {
            footprint = computation.footprint(read.view());
        }
        turn.await(footprint).ifPresent(why -> {
            throw new RefusedChange(new ChangeRefusal.NoTurn(why, turn.shortage()));
        });
    }

    private Optional<Result> submit(ChangeTurn turn, ChangeComputation computation, long attempt) {
        Optional<Command> command;
        try {
            command = compute(computation);
        } catch (RefusedChange | MalformedJson refusal) {
            // Another copy of this request may have succeeded meanwhile, and its result counts.
            return Optional.of(remembered(attempt).orElseThrow(() -> refusal));
        }
        return command.map(computed ->
                        proposer.submit(context.envelope().enclose(turn.enclose(computed), attempt), deadline))
                .or(() -> remembered(attempt));
    }

    /** The state machine guards an acceptance that rests on an old state, but nothing would correct such a refusal. */
    private Optional<Command> compute(ChangeComputation computation) {
        try {
            return computation.compute();
        } catch (RefusedChange | MalformedJson refusal) {
            if (isCurrent) {
                throw refusal;
            }
            catchUp();
            return computation.compute();
        }
    }

    private Optional<Result> remembered(long attempt) {
        return context.envelope().idempotency(attempt).flatMap(sent -> {
            try (StateSnapshot read = read()) {
                Optional<Outcome> outcome = RememberedAnswers.find(read.view(), sent);
                if (outcome.isPresent()) {
                    Turns.commit(); // an earlier copy of the request may have had an effect
                    context.audit().repeats(read.revision());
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
            context.reserve(bytes - chargedBytes);
            chargedBytes = bytes;
        }
    }
}
