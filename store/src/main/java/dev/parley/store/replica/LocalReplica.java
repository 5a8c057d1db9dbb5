package dev.parley.store.replica;

import dev.parley.store.command.EncodedSubmission;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogTail;
import dev.parley.store.log.ReplicaFault;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The replica of this node. Each request is handed to the thread that owns the state, and the caller waits for its answer
 * when it asked to.
 */
public final class LocalReplica implements Replica, AutoCloseable {
    /** When the wait for a change cannot be remembered, the caller is asked to poll after so long. */
    private static final long POLL_MILLIS = 100;

    /** Runs each look at the agreed format level, a moment after the one before it. */
    private static final Executor LEVEL_LOOKS = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    /**
     * What a replica is made of.
     *
     * @param openLog opens the log with the listener for its events; the replica closes it
     * @param nanos monotonic clock, of any origin
     * @param wallMillis wall clock, Unix
     * @param ids makes identifiers that nobody else has
     */
    public record Parts(
            ReplicaConfig config,
            StateStore store,
            Function<Consumer<LogEvent>, ReplicatedLog> openLog,
            SnapshotSource snapshots,
            LongSupplier nanos,
            LongSupplier wallMillis,
            Supplier<UUID> ids,
            FaultHandler faults) {}

    private final StateStore store;
    private final Inbox inbox;
    private final ReplicaThread owner;
    private final AnswerDeadlines deadlines;

    /** Of larger commands a few fill a batch, so each wakes the owner. */
    private final int groupedBytesMax;

    private LocalReplica(Parts parts) {
        store = parts.store();
        ReplicaConfig.Waiting bounds = parts.config().waiting();
        inbox = new Inbox(bounds.submissionsMax() + bounds.readsMax());
        groupedBytesMax = parts.config().pipeline().batchBytesMax() / BatchSender.COMMANDS_AWAITED_MAX;
        owner = new ReplicaThread(parts, inbox);
        deadlines = new AnswerDeadlines(owner::now);
    }

    /**
     * Opens the log, which {@link #close} closes, and begins to follow it. The store stays the caller's, and must
     * outlive the replica.
     */
    public static LocalReplica start(Parts parts) {
        LocalReplica replica = new LocalReplica(parts);
        replica.owner.start();
        return replica;
    }

    private long deadline(Duration timeout) {
        return owner.now() + timeout.toNanos();
    }

    // -- writes ---------------------------------------------------------------------------------------------------

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        submit(submission, timeout, AnswerMemory.UNLIMITED, answered);
    }

    @Override
    public void submit(Submission submission, Duration timeout, AnswerMemory memory, Consumer<Result> answered) {
        Turns.commit();
        long deadline = deadline(timeout);
        var expected = deadlines.expect(deadline, (Result) new Result.Unknown(), answered);
        propose(submission, deadline, memory, result -> expected.answer(() -> result));
    }

    private void propose(Submission submission, long deadline, AnswerMemory memory, Consumer<Result> answered) {
        EncodedSubmission encoded = EntryCodec.encodeSubmission(submission);
        int level = encoded.level();
        PendingRequest request = new PendingRequest(submission, encoded, deadline, memory, result -> {
            if (result.equals(new Result.NotApplied(Refusal.UPGRADE_UNFINISHED))) {
                catchUp(deadline, answered, () -> awaitLevel(submission, level, deadline, memory, answered));
            } else {
                answered.accept(result);
            }
        });
        if (owner.life() != ReplicaThread.Life.RUNNING || !offer(request)) {
            request.answer(new Result.NotApplied(owner.refusal()));
            return;
        }
        // The thread may have ended since. If it took this request before that, its own answer was first and counts.
        switch (owner.life()) {
            case RUNNING -> {}
            case STOPPED -> request.answer(new Result.NotApplied(Refusal.STOPPING));
            case FAILED -> request.answer(new Result.Unknown());
        }
    }

    private boolean offer(PendingRequest request) {
        return request.encoded().size() <= groupedBytesMax
                ? inbox.offerCommand(core -> core.submit(request))
                : inbox.offer(core -> core.submit(request));
    }

    /** The state here may still lack the registration of a node that was upgraded and has said that it is ready. */
    private void catchUp(long deadline, Consumer<Result> answered, Runnable next) {
        WaitingRead.Answer current = new WaitingRead.Answer() {
            @Override
            public void ready(long ageMillis) {
                LEVEL_LOOKS.execute(next);
            }

            @Override
            public void unavailable(Refusal why) {
                answered.accept(new Result.NotApplied(why));
            }
        };
        if (!offer(core -> core.reads().readLinearizable(0, deadline, current))) {
            current.unavailable(owner.refusal());
        }
    }

    /**
     * Proposes a command of a newer format level as soon as that is agreed, or refuses it when a member does not read it. Between the
     * registration of the last member that reads it and the agreement there may be an election, in a new cluster for example.
     */
    private void awaitLevel(
            Submission submission, int level, long deadline, AnswerMemory memory, Consumer<Result> answered) {
        Optional<StateView> newest = view();
        if (newest.isEmpty()) {
            answered.accept(new Result.NotApplied(owner.refusal()));
            return;
        }
        boolean agreed;
        boolean readByAll;
        try (StateView view = newest.get()) {
            agreed = ClusterState.formatLevel(view) >= level;
            readByAll = Members.all(view).stream().allMatch(member -> member.formatLevel() >= level);
        }
        if (agreed) {
            propose(submission, deadline, memory, answered);
        } else if (!readByAll) {
            answered.accept(new Result.NotApplied(Refusal.UPGRADE_UNFINISHED));
        } else if (owner.now() >= deadline) {
            answered.accept(new Result.NotApplied(Refusal.TIMED_OUT));
        } else {
            LEVEL_LOOKS.execute(() -> awaitLevel(submission, level, deadline, memory, answered));
        }
    }

    // -- reads ----------------------------------------------------------------------------------------------------

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        long deadline = deadline(timeout);
        var expected = deadlines.expect(deadline, (Reading) new Reading.Unavailable(Refusal.TIMED_OUT), answered);
        WaitingRead.Answer answer = new WaitingRead.Answer() {
            @Override
            public void ready(long ageMillis) {
                expected.answer(() -> new Reading.Ready(store.view(), ageMillis));
            }

            @Override
            public void unavailable(Refusal why) {
                expected.answer(() -> new Reading.Unavailable(why));
            }
        };
        boolean taken = stale
                ? inbox.offer(core -> core.reads().readStale(revisionMin, deadline, answer))
                : inbox.offerLinearizableRead(core -> core.reads().readLinearizable(revisionMin, deadline, answer));
        if (!taken || owner.life() != ReplicaThread.Life.RUNNING) {
            answer.unavailable(owner.refusal());
        }
    }

    private boolean offer(Consumer<ReplicaCore> request) {
        return inbox.offer(request) && owner.life() == ReplicaThread.Life.RUNNING;
    }

    @Override
    public Optional<StateView> view() {
        return owner.life() == ReplicaThread.Life.RUNNING ? Optional.of(store.view()) : Optional.empty();
    }

    // -- changes --------------------------------------------------------------------------------------------------

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        Interest interest =
                new Interest(keyspace, range, since, deadline(timeout), notice -> answer(notice, since, answered));
        if (offer(core -> core.await(interest))) {
            return () -> inbox.withdraw(interest);
        }
        if (owner.life() == ReplicaThread.Life.RUNNING) {
            askToPoll(since, answered);
        } else {
            answered.accept(new Change(false, since));
        }
        return Registration.NONE;
    }

    private static void answer(Interest.Notice notice, long since, Consumer<Change> answered) {
        switch (notice.kind()) {
            case CHANGED -> answered.accept(new Change(true, notice.unchangedUpTo()));
            case OVER -> answered.accept(new Change(false, notice.unchangedUpTo()));
            case NO_ROOM -> askToPoll(since, answered);
        }
    }

    /** Too many callers wait for a change already, so this one is answered, after a while, as if there were one. */
    private static void askToPoll(long since, Consumer<Change> answered) {
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> answered.accept(new Change(true, since)));
    }

    // -- the node -------------------------------------------------------------------------------------------------

    @Override
    public Optional<LogTail> logTail() {
        return Optional.of(owner.logTail());
    }

    @Override
    public Status status() {
        return owner.status().status();
    }

    /** How long the thread that owns the state has made no progress. Any thread. */
    public Duration silence() {
        return owner.silence();
    }

    /** Whether this node may lead the cluster; while false, it should not be asked to. Any thread. */
    public boolean isFitToLead() {
        return owner.status().fitToLead();
    }

    /** Says whether this node should seek and hold the leadership. Any thread; the last call counts. */
    public void seekLeadership(boolean wanted) {
        owner.seekLeadership(wanted);
    }

    /**
     * Keeps the log's entries above an index, because another node is about to read them, until the log is half full.
     * Any thread; the last call counts.
     */
    public void retainLog(OptionalLong above) {
        owner.retainLog(above);
    }

    /** Permanently stops applying entries and serving requests, and flushes the state. Any thread. */
    public void stopServing(ReplicaFault problem, String detail) {
        inbox.addUnbounded(core -> core.fail(problem, detail));
    }

    /**
     * Refuses new requests, waits for those under way, and ends. Blocks at most six seconds. May be called twice, but
     * not from the owner thread.
     */
    @Override
    public void close() {
        owner.close();
        deadlines.close();
    }
}
