package dev.parley.http.api.access;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.audit.Trail;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogTail;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.CommandNeeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The replica as one request sees it: whatever is submitted is signed by the {@link Caller}, so that no resource has to think of
 * it, and what this node knows to be forbidden is refused before it takes room in the log.
 *
 * @param memory for the answers to the request's commands
 */
public record CallersReplica(Replica replica, AccessControl access, Caller caller, AnswerMemory memory)
        implements Replica {
    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> asking) {
        if (submission.command() instanceof LockCommand.Abandon) {
            cleanUp(submission, timeout, asking);
        } else if (caller != Caller.ANYBODY
                && !Thread.currentThread().isVirtual()
                && CommandNeeds.dependsOnLease(submission.command())) {
            // The owner of a lease is read from the tables, and this thread may serve many connections.
            Thread.ofVirtual().name("parley-lease-check").start(() -> submitAsCaller(submission, timeout, asking));
        } else {
            submitAsCaller(submission, timeout, asking);
        }
    }

    /**
     * Submits a command with which the node undoes what this very request has set up, such as a place in a queue. That needs no permission:
     * if the caller has lost it, the node acts in its own name.
     */
    public void cleanUp(Submission submission, Duration timeout, Consumer<Result> answered) {
        replica.submit(caller.sign(submission), timeout, memory, result -> {
            if (result instanceof Result.Decided decided && decided.outcome() instanceof Outcome.Denied) {
                replica.submit(submission.by(Submission.OPERATOR), timeout, answered);
            } else {
                tell(caller.trail(), submission.command(), result);
                answered.accept(result);
            }
        });
    }

    private void submitAsCaller(Submission submission, Duration timeout, Consumer<Result> asking) {
        boolean changesRights = changesRights(submission.command());
        if (!changesRights && access.isOff()) {
            replica.submit(submission, timeout, memory, withoutUser(asking));
            return;
        }
        Consumer<Result> answered = changesRights ? access.beforeNext(asking) : asking;

        if (caller == Caller.ANYBODY) {
            replica.submit(submission, timeout, memory, changesRights ? answered : withoutUser(answered));
            return;
        }
        Optional<Result> refusal =
                switch (submission.command()) {
                    case LeaseCommand.KeepLeaseAlive renewal -> Turns.exempt(() -> refusal(renewal));
                    case ClientCommand command -> refusal(command);
                    default -> Optional.empty();
                };
        Trail trail = caller.trail();
        Submission signed = caller.sign(submission);
        Submission located = changesRights ? signed.from(trail.origin()) : signed;
        Consumer<Result> told = result -> {
            tell(trail, submission.command(), result);
            answered.accept(result);
        };
        if (refusal.isPresent()) {
            told.accept(refusal.get());
        } else {
            replica.submit(located, timeout, memory, told);
        }
    }

    /**
     * A command without a user is denied when enforcement overtakes it. That says nothing about the rights of its client, whose token may
     * not have been looked at.
     */
    private Consumer<Result> withoutUser(Consumer<Result> asking) {
        return result -> {
            if (result instanceof Result.Decided decided && decided.outcome() instanceof Outcome.Denied) {
                access.beforeNext(asking).accept(new Result.NotApplied(Refusal.ENFORCEMENT_BEGAN));
            } else {
                asking.accept(result);
            }
        };
    }

    private static void tell(Trail trail, Command command, Result result) {
        if (result instanceof Result.Decided(Outcome outcome, long revision)) {
            trail.reached(revision);
            if (outcome instanceof Outcome.Denied) {
                trail.refused();
            } else if (outcome instanceof Outcome.Done && isStep(command)) {
                trail.progressed();
            }
        } else if (result instanceof Result.Unknown) {
            trail.undecided();
        }
    }

    /** Whether a request may consist of several such commands, so that it can fail after one has been applied. */
    private static boolean isStep(Command command) {
        return command instanceof Command.Restore
                || command instanceof Command.DeleteRange
                || command instanceof LedgerCommand.LoadEntries;
    }

    private static boolean isConfig(Need need, Verb verb) {
        return need.verb() == verb && need.kind() == AccessKind.CONFIG;
    }

    private static boolean changesRights(Command command) {
        return command instanceof AccessCommand
                || command instanceof Command.WhenMatches when && changesRights(when.command());
    }

    private Optional<Result> refusal(ClientCommand command) {
        if (command instanceof Command.Put put
                && put.lease() instanceof Command.LeaseChoice.None
                && caller.hasRequired(Need.of(Verb.WRITE, AccessKind.KEY, put.key()))) {
            return Optional.empty(); // the usual write, for which its route has asked already
        }
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return Optional.empty(); // the replica says why
        }
        try (StateView view = newest.get()) {
            boolean isCurrent = access.denial() == Refusal.NO_RIGHT;
            List<Need> needs = new CommandNeeds(view, view.position().revision(), caller.user()).of(command);
            boolean writesConfig = needs.stream().anyMatch(need -> isConfig(need, Verb.WRITE));
            for (Need need : needs) {
                Optional<Permission> missing = access.missing(caller.user(), need, true);
                // The node makes a change conditional on paths that the caller has neither named nor read.
                boolean isCondition = writesConfig && isConfig(need, Verb.READ);
                if (missing.isPresent() || !isCondition) {
                    caller.trail().about(need);
                }
                if (missing.isPresent() && !isCurrent) {
                    return Optional.of(new Result.NotApplied(Refusal.NOT_READY));
                }
                if (missing.isPresent()) {
                    var denied = new Outcome.Denied(missing.get().toString());
                    return Optional.of(
                            new Result.Decided(denied, view.position().revision()));
                }
            }
            return Optional.empty();
        } catch (DamagedTables reported) {
            return Optional.of(new Result.NotApplied(Refusal.NOT_READY));
        }
    }

    /** Rights may have changed while the read waited; those that the state shows count. */
    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {

        replica.read(stale, revisionMin, timeout, reading -> {
            Optional<Refusal> refusal = refusalToRead();
            if (refusal.isEmpty()) {
                answered.accept(reading);
            } else {
                reading.close();
                answered.accept(new Reading.Unavailable(refusal.get()));
            }
        });
    }

    private Optional<Refusal> refusalToRead() {
        try {
            return caller == Caller.ANYBODY ? Optional.empty() : access.lateRefusal(caller);
        } catch (DamagedTables reported) {
            return Optional.of(Refusal.NOT_READY);
        }
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        return replica.awaitFirstChange(keyspace, range, since, timeout, answered);
    }

    @Override
    public Optional<StateView> view() {
        return replica.view();
    }

    @Override
    public Optional<LogTail> logTail() {
        return replica.logTail();
    }

    @Override
    public Optional<UUID> log() {
        return replica.log();
    }

    @Override
    public Status status() {
        return replica.status();
    }
}
