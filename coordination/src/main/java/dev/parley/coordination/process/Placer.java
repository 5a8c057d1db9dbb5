package dev.parley.coordination.process;

import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.NoteRedistribution;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places processes while this node leads. Each command is checked when it is applied, so one that is late or comes from a
 * node that leads no more does nothing. A thread of its own.
 */
public final class Placer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Placer.class);

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** A node that leaves changes no key, so the time until its processes heal includes this interval. */
    private static final Duration CHECK_MEMBERS_EVERY = Duration.ofMillis(100);

    private static final Duration PLAN_AT_LEAST_EVERY = Duration.ofSeconds(3);

    /** The release of a lock changes no process, so a plan that waits for one is made again this often. */
    private static final Duration CHECK_NAMES_EVERY = Duration.ofMillis(500);

    private static final Duration NAP = Duration.ofMillis(10);
    private static final Duration ASKED_WITHIN = Duration.ofSeconds(5);
    private static final int COMMANDS_MAX = 128;
    private static final long REST_MILLIS_MAX = 250;

    private final Replica replica;
    private final Function<List<LiveMember>, Set<String>> draining;
    private final LongSupplier nanos;
    private final RetrySchedule retries = new RetrySchedule();
    private final ProcessWorklist worklist = new ProcessWorklist();
    private final Thread thread = Thread.ofPlatform().daemon().name("placer").unstarted(this::run);
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicBoolean missed = new AtomicBoolean();
    private Optional<Looked> looked = Optional.empty();
    private CompletableFuture<Replica.Change> change = CompletableFuture.completedFuture(new Replica.Change(true, 0));
    private List<LiveMember> members = List.of();
    private long membersIndex = -1;
    private long nextPlanNanos;
    private OptionalLong checkNamesAtNanos = OptionalLong.empty();
    private boolean redistributing;
    private volatile boolean closed;

    /** What the last plan was made from; the same again needs no other. */
    private record Looked(long epoch, List<LiveMember> members, Set<String> draining) {}

    /**
     * @param draining selects the members that are to get nothing new
     * @param nanos monotonic
     */
    public Placer(Replica replica, Function<List<LiveMember>, Set<String>> draining, LongSupplier nanos) {
        this.nanos = nanos;
        this.nextPlanNanos = nanos.getAsLong();
        this.replica = replica;
        this.draining = draining;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            try {
                look();
            } catch (RuntimeException fault) {
                looked = Optional.empty();
                LOG.atError().setCause(fault).log("could not assign processes to nodes; retrying");
                LockSupport.parkNanos(this, LOOK_EVERY.toNanos());
            }
        }
    }

    private void look() {
        var status = replica.status();
        Optional<StateView> newest = status.leader() && status.ready() ? replica.view() : Optional.empty();
        if (newest.isEmpty()) {
            looked = Optional.empty();
            redistributing = false;
            worklist.clear();
            LockSupport.parkNanos(this, LOOK_EVERY.toNanos());
            return;
        }
        try (StateView view = newest.get()) {
            place(view, status.epoch());
        }
        awaitChange();
        // Changes that arrive close together share one plan.
        LockSupport.parkNanos(this, Math.max(NAP.toNanos(), nextPlanNanos - nanos.getAsLong()));
    }

    private void awaitChange() {
        try {
            change.get(CHECK_MEMBERS_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException unchanged) {
            // The members may have changed, or a retry may be due.
        }
    }

    private void place(StateView view, long epoch) {
        if (change.isDone()) {
            // One wait spans many rounds, because a new wait treats writes that the replica has forgotten as changes.
            looked = Optional.empty();
            change = new CompletableFuture<>();
            replica.awaitFirstChange(
                    Keyspace.PROCESS, KeyRange.ALL, view.position().revision(), PLAN_AT_LEAST_EVERY, change::complete);
        }
        if (underWay.get() > 0) {
            looked = Optional.empty();
            return;
        }
        if (membersIndex != view.position().applied().value()) {
            members = LiveMembers.all(view);
            membersIndex = view.position().applied().value();
        }
        Set<String> drained = draining.apply(members);
        var now = new Looked(epoch, members, drained);
        if (looked.equals(Optional.of(now)) && !missed.getAndSet(false) && !isPlanDue()) {
            return;
        }
        PlacementPlanner.Plan plan = PlacementPlanner.decide(view, worklist, epoch, drained, COMMANDS_MAX);
        checkNamesAtNanos = plan.awaitsNames()
                ? OptionalLong.of(nanos.getAsLong() + CHECK_NAMES_EVERY.toNanos())
                : OptionalLong.empty();
        List<PlacementCommand> commands = new ArrayList<>(plan.commands());
        commands.addAll(retries.due(plan.candidates(), nanos.getAsLong()));
        if (plan.commands().isEmpty() && plan.moves() == 0) {
            // Every plan includes all failing processes, so a crowd of them could otherwise keep a processor busy.
            long restMillis = Math.min(plan.candidates().size() / 4, REST_MILLIS_MAX);
            nextPlanNanos = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(restMillis);
        }
        // It has ended when nothing moves and everything has its place again.
        boolean moves = plan.moves() > 0 || redistributing && !plan.commands().isEmpty();
        if (moves != redistributing) {
            redistributing = moves;
            commands.addFirst(new NoteRedistribution(epoch, redistributing, plan.moves()));
        }
        looked = plan.complete() ? Optional.of(now) : Optional.empty();
        underWay.set(commands.size());
        for (PlacementCommand command : commands) {
            replica.submit(Submission.of(command), ASKED_WITHIN, result -> {
                if (!(result instanceof Result.Decided)) {
                    missed.set(true);
                }
                underWay.decrementAndGet();
            });
        }
    }

    private boolean isPlanDue() {
        long now = nanos.getAsLong();
        return retries.isRoundDue(now) || checkNamesAtNanos.stream().anyMatch(due -> now - due >= 0);
    }

    /** Returns when it places nothing any more. May be called twice. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt(); // it may wait for a change
        try {
            thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
