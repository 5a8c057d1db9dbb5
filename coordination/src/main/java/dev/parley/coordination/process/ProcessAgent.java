package dev.parley.coordination.process;

import dev.parley.coordination.process.ProcessHost.Change;
import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.coordination.process.ProcessReconciler.Errand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Texts;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has this node run what is placed on it: follows the agreed state, drives the host, says what became of each instance.
 * Two threads of its own: one that does so, and one that only watches that the cluster still answers, and stops everything
 * when it does not.
 */
public final class ProcessAgent implements AutoCloseable, ProcessHost.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessAgent.class);

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration NAP = Duration.ofMillis(20);
    private static final Duration ASKED_WITHIN = Duration.ofSeconds(5);
    private static final Duration HANDED_ON_WITHIN = Duration.ofSeconds(2);
    private static final Duration CALL_STOPPED_WITHIN = Duration.ofSeconds(2);
    private static final Duration REPORTED_WITHIN = Duration.ofSeconds(1);
    private static final Duration ANNOUNCE_EVERY = Duration.ofMillis(100);

    private final String node;
    private final Replica replica;
    private final LongSupplier nanos;
    private final SessionWatchdog lifeline;
    private final Consumer<String> halt;
    private final AbilityAnnouncer announcer;
    private final Thread thread = Thread.ofPlatform().daemon().name("processes").unstarted(this::run);
    private final Thread watch =
            Thread.ofPlatform().daemon().name("processes-watch").unstarted(this::watch);
    private final Map<Held, Report> reports = new ConcurrentHashMap<>();
    private final Set<Held> underWay = ConcurrentHashMap.newKeySet();
    private final Set<Held> over = ConcurrentHashMap.newKeySet();
    private final Set<Held> stopping = ConcurrentHashMap.newKeySet();
    // Of the first thread alone.
    private final ProcessReconciler reconciler;
    private long askedNanos;
    private long seen;
    private boolean due = true;

    private volatile Optional<ProcessHost> host = Optional.empty();
    private volatile boolean taking = true;
    private volatile boolean shuttingDown;
    private volatile boolean closed;

    /**
     * @param session after which silence of this node the others may take over what it runs
     * @param nanos monotonic
     * @param halt ends this program at once, because an instance cannot be stopped; takes the reason
     */
    public ProcessAgent(
            String node, Replica replica, Supplier<Duration> session, LongSupplier nanos, Consumer<String> halt) {
        this.node = node;
        this.replica = replica;
        this.nanos = nanos;
        this.halt = halt;
        this.announcer = new AbilityAnnouncer(node, replica);
        this.reconciler = new ProcessReconciler(node);
        this.lifeline = new SessionWatchdog(() -> session.get().toNanos(), nanos.getAsLong());
    }

    /** Begins. @param runs what runs the instances, and tells this agent of their changes */
    public void start(ProcessHost runs) {
        host = Optional.of(runs);
        thread.start();
        watch.start();
    }

    /** How long this node's programs may keep running if the cluster does not answer again. */
    public Duration untilDeadline() {
        return Duration.ofNanos(lifeline.untilDeadlineNanos(nanos.getAsLong()));
    }

    /** Halts the node for an instance that ignores its kill, unless the node is about to exit anyway. */
    public void hangs(String why) {
        if (!shuttingDown) {
            halt.accept(why);
        }
    }

    @Override
    public void changed(String name, long token, Change change) {
        Held instance = new Held(name, token);
        if (change instanceof ProcessHost.Finished || change instanceof ProcessHost.Failed) {
            over.add(instance);
        }
        report(change).ifPresent(report -> reports.put(instance, report));
        sendReports();
    }

    private static Optional<Report> report(Change change) {
        return switch (change) {
            case ProcessHost.Starting starting -> Optional.empty();
            case ProcessHost.Running(int restarts) -> Optional.of(new Report.Running(restarts));
            case ProcessHost.Ended(int restarts, String reason) ->
                Optional.of(new Report.Ended(restarts, bounded(reason)));
            case ProcessHost.Finished(int restarts) -> Optional.of(new Report.Finished(restarts));
            case ProcessHost.Failed(int restarts, String reason) ->
                Optional.of(new Report.Failed(restarts, bounded(reason)));
        };
    }

    private static String bounded(String reason) {
        return Texts.beginning(Texts.wellFormed(reason), Processes.FAILURE_CHARS_MAX);
    }

    // -- what runs and what should ----------------------------------------------------------------------------------

    private void run() {
        while (!closed) {
            try {
                look(host.orElseThrow());
            } catch (RuntimeException fault) {
                LOG.atError().setCause(fault).log("could not reconcile the processes on this node; retrying");
                LockSupport.parkNanos(this, LOOK_EVERY.toNanos());
            }
        }
    }

    private void look(ProcessHost runs) {
        if (!replica.status().staleReady()) {
            LockSupport.parkNanos(this, ANNOUNCE_EVERY.toNanos()); // the node has not joined yet
            return;
        }
        boolean announced = announcer.announce(runs);
        boolean concerned = isConcerned(runs);
        if (concerned && (due || !taking || nanos.getAsLong() - askedNanos >= lifeline.periodNanos())) {
            due = false;
            ask(runs);
        }
        sendReports();
        if (!concerned) {
            rest((announced ? LOOK_EVERY : ANNOUNCE_EVERY).toNanos());
        } else if (!due) {
            // The time that a slow answer took counts against the watchdog, so it is not added to the period.
            rest(Math.max(NAP.toNanos(), askedNanos + lifeline.periodNanos() - nanos.getAsLong()));
        }
    }

    private void ask(ProcessHost runs) {
        askedNanos = nanos.getAsLong();
        Reading reading = replica.readLinearizable(0, lifeline.requestTimeout());
        if (reading instanceof Reading.Ready(StateView view, long age)) {
            try (view) {
                lifeline.answered(askedNanos);
                seen = view.position().revision();
                attend(runs, view);
            }
        } else {
            due = true;
            LockSupport.parkNanos(this, NAP.toNanos());
        }
    }

    private void rest(long nanosMax) {
        // A report that is under way needs no polling, because applying it ends the wait below.
        if (!underWay.containsAll(reports.keySet())) {
            due = true;
            LockSupport.parkNanos(this, NAP.toNanos());
            return;
        }
        long start = nanos.getAsLong();
        Duration slice = Duration.ofNanos(Math.min(nanosMax, LOOK_EVERY.toNanos()));
        due |= replica.awaitChange(Keyspace.PROCESS, KeyRange.ALL, seen, slice);
        long left = NAP.toNanos() - (nanos.getAsLong() - start);
        if (left > 0) {
            LockSupport.parkNanos(this, left); // what comes together is looked at together
        }
    }

    /** A node that runs nothing asks the cluster nothing. */
    private boolean isConcerned(ProcessHost runs) {
        if (!runs.isEmpty() || !reports.isEmpty()) {
            return true;
        }
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return false;
        }
        try (StateView view = newest.get()) {
            if (!reconciler.decide(view, List.of(), over, taking).isEmpty()) {
                return true; // what brought it here is seen only when it is attended to
            }
            seen = Math.max(seen, view.position().revision());
            return false;
        }
    }

    private void attend(ProcessHost runs, StateView view) {
        boolean mayStart = !shuttingDown && lifeline.mayStart(nanos.getAsLong());
        int starts = 0;
        for (Errand errand : reconciler.decide(view, runs.held(), over, taking)) {
            switch (errand) {
                case ProcessReconciler.Start start -> {
                    if (mayStart) {
                        launch(runs, start);
                        starts++;
                    }
                }
                case ProcessReconciler.Stop stop -> stop(runs, stop);
                case ProcessReconciler.Move(Held held) -> {
                    if (runs.quiesce(held.name())) {
                        stop(runs, new ProcessReconciler.Stop(held, true));
                    }
                }
                case ProcessReconciler.Release(Held held) -> {
                    over.add(held);
                    reports.put(held, new Report.Released(Optional.empty()));
                }
            }
        }
        due |= starts == ProcessReconciler.STARTS_MAX;
    }

    private void launch(ProcessHost runs, ProcessReconciler.Start start) {
        Assignment assignment = start.assignment();
        var effects = new ReplicaEffects(replica, assignment.name(), assignment.token());
        if (start.isRetry()) {
            runs.retry(assignment, effects);
        } else {
            runs.start(assignment, effects, start.earlierRestarts());
        }
        LockSupport.unpark(watch);
    }

    private void stop(ProcessHost runs, ProcessReconciler.Stop stop) {
        stop(runs, stop, Duration.ofMillis(Limits.PROCESS_MILLIS_MAX));
    }

    private void stop(ProcessHost runs, ProcessReconciler.Stop stop, Duration atMost) {
        Held held = stop.held();
        // An instance that has already ended has its own report, which a second one must not replace.
        boolean first = over.add(held) && stopping.add(held);
        CompletionStage<ProcessHost.Stop> stopped = runs.stop(held.name(), held.token(), atMost);
        if (!first) {
            return;
        }
        stopped.thenAccept(ended -> {
            switch (ended) {
                case ProcessHost.Stopped(Optional<byte[]> state) -> released(held, stop.told(), state);
                case ProcessHost.Killed killed -> released(held, stop.told(), Optional.empty());
                case ProcessHost.Hanging hanging -> hangs("process " + held.name() + " cannot be stopped");
            }
            stopping.remove(held);
            sendReports();
        });
    }

    private void released(Held held, boolean told, Optional<byte[]> state) {
        if (told) {
            reports.put(held, new Report.Released(state.map(Bytes::copyOf)));
        }
    }

    // -- what became of them ----------------------------------------------------------------------------------------

    private void sendReports() {
        for (Map.Entry<Held, Report> each : reports.entrySet()) {
            Held held = each.getKey();
            if (underWay.add(held)) {
                var command = new ReportInstance(held.name(), node, held.token(), each.getValue());
                replica.submit(Submission.of(command), ASKED_WITHIN, result -> {
                    underWay.remove(held);
                    // What was not decided is sent again by the next look; what came meanwhile at once.
                    if (result instanceof Result.Decided && !reports.remove(held, each.getValue())) {
                        sendReports();
                    }
                });
            }
        }
    }

    // -- the watch --------------------------------------------------------------------------------------------------

    private void watch() {
        ProcessHost runs = host.orElseThrow();
        while (!closed) {
            LockSupport.parkNanos(this, runs.isEmpty() ? LOOK_EVERY.toNanos() : watchEveryNanos());
            long now = nanos.getAsLong();
            if (lifeline.isOver(now) && !runs.isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("instances", runs.held().size())
                        .log("lost contact with the cluster; stopping all processes before another node"
                                + " takes them over");
                lifeline.stopped(now);
                List<Held> left = runs.stopAll(Duration.ofNanos(lifeline.leftNanos(now)));
                lifeline.stopped(nanos.getAsLong());
                if (!left.isEmpty()) {
                    halt.accept("processes cannot be stopped: " + left);
                }
            }
        }
    }

    private long watchEveryNanos() {
        return Math.min(lifeline.periodNanos() / 4, Duration.ofMillis(50).toNanos());
    }

    // -- the end ----------------------------------------------------------------------------------------------------

    @Override
    public void close() {
        shutDown(Duration.ZERO);
    }

    /**
     * Starts nothing new, and gives each instance its stop timeout, but no more than {@code timeout} from now. Returns as soon as the cluster
     * knows that all have stopped. May be called twice.
     */
    public void shutDown(Duration timeout) {
        if (closed || host.isEmpty()) {
            closed = true;
            return;
        }
        ProcessHost runs = host.get();
        long begun = nanos.getAsLong();
        long deadline = begun + timeout.toNanos();
        shuttingDown = true;
        if (hasOthers() && timeout.compareTo(HANDED_ON_WITHIN) > 0) {
            // The leader moves a few instances at a time. Those that may need all the time cannot wait for their turn.
            long affordable = timeout.minus(HANDED_ON_WITHIN).toMillis();
            stopBy(
                    runs,
                    deadline,
                    heldWith(runs, wanted -> !isCron(wanted) && wanted.stopTimeoutMillis() > affordable));
            await(() -> runs.isEmpty() && reports.isEmpty(), begun + HANDED_ON_WITHIN.toNanos());
        }
        stopBy(runs, nanos.getAsLong() + CALL_STOPPED_WITHIN.toNanos(), heldWith(runs, ProcessAgent::isCronCall));
        stopBy(runs, deadline, runs.held());
        taking = false;
        LockSupport.unpark(thread);
        long last = deadline + REPORTED_WITHIN.toNanos();
        await(stopping::isEmpty, last);
        await(() -> reports.isEmpty() || nanos.getAsLong() - last >= 0, nanos.getAsLong() + HANDED_ON_WITHIN.toNanos());
        closed = true;
        thread.interrupt(); // it may wait for a change
        join(thread);
        join(watch);
        runs.close();
    }

    private boolean hasOthers() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty() || !replica.status().ready()) {
            return false;
        }
        try (StateView view = newest.get()) {
            return LiveMembers.all(view).size() > 1;
        }
    }

    private static boolean isCron(ProcessSpecification specification) {
        return specification.kind().equals(Kinds.CRON);
    }

    /** Unlike a program, a called service cannot be asked to end its run, so a shutdown does not wait long for it. */
    private static boolean isCronCall(ProcessSpecification specification) {
        return isCron(specification) && Requirements.of(specification).command().isEmpty();
    }

    private List<Held> heldWith(ProcessHost runs, Predicate<ProcessSpecification> condition) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return List.of();
        }
        try (StateView view = newest.get()) {
            return runs.held().stream()
                    .filter(held -> Processes.find(view, held.name())
                            .map(Processes.Process::specification)
                            .filter(condition)
                            .isPresent())
                    .toList();
        }
    }

    private void stopBy(ProcessHost runs, long deadline, List<Held> instances) {
        Duration left = Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
        instances.forEach(held -> stop(runs, new ProcessReconciler.Stop(held, true), left));
    }

    private void await(BooleanSupplier condition, long deadline) {
        while (!condition.getAsBoolean() && nanos.getAsLong() - deadline < 0) {
            LockSupport.parkNanos(this, NAP.toNanos());
        }
    }

    private static void join(Thread thread) {
        LockSupport.unpark(thread);
        try {
            thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
