package dev.parley.coordination.process;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.log.LogIndex;
import dev.parley.store.replica.MemoryStateStore;
import dev.parley.store.replica.Replica;
import dev.parley.store.state.StateMachine;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The real state machine, planner and reconciler of two nodes, without threads. A command is applied before its submission returns. */
public final class SteppedCluster implements Replica {
    private static final List<String> NODES = List.of("n1", "n2");

    private final MemoryStateStore store = MemoryStateStore.empty(new UUID(1, 1));
    private final LongSupplier clock;
    private final Consumer<Submission> observer;
    private long epoch;
    private long index;
    private long writer;
    private long batches;

    /** What the reconciler wants of a running instance. */
    public enum Order {
        CONTINUE,
        FINISH_RUN,
        STOP
    }

    /** @param observer sees each submission that has stored a key or a record */
    public SteppedCluster(int formatLevel, LongSupplier clock, Consumer<Submission> observer) {
        this.clock = clock;
        this.observer = observer;
        writeFrom("n1");
        NODES.forEach(node -> submit(
                new MemberCommand.RegisterMember(node, new UUID(2, index), "http://" + node, EntryCodec.FORMAT_LEVEL)));
        lead("n1");
        upgrade(formatLevel);
        NODES.forEach(this::restart);
    }

    public MapView state() {
        return store.map();
    }

    public void upgrade(int formatLevel) {
        submit(new LeaderCommand.RaiseFormatLevel(epoch, formatLevel));
        tick();
    }

    public void tick() {
        submit(new LeaderCommand.Tick(epoch, clock.getAsLong()));
    }

    public void restart(String node) {
        submit(new LivenessCommand.Enter(node, new UUID(4, index), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        submit(new PlacementCommand.AnnounceAbilities(node, index, List.of("kind:cron")));
        lead(node);
    }

    void lead(String node) {
        submit(new MemberCommand.ClaimLeadership(node, new UUID(3, index)));
        epoch = index;
    }

    /** Applies the commands of one plan of the leader. */
    void plan() {
        PlacementPlanner.decide(store.view(), new ProcessWorklist(), epoch, Set.of(), Integer.MAX_VALUE)
                .commands()
                .forEach(this::submit);
    }

    /** Lets the leader place the only process, while no instance of it is running. */
    public Optional<Assignment> place() {
        plan();
        for (String node : NODES) {
            for (ProcessReconciler.Errand errand :
                    new ProcessReconciler(node).decide(store.view(), List.of(), new HashSet<>(), true)) {
                writeFrom(node);
                if (errand instanceof ProcessReconciler.Start start) {
                    return Optional.of(start.assignment());
                }
                ProcessHost.Held held = ((ProcessReconciler.Release) errand).held();
                var released = new PlacementCommand.ReportInstance.Report.Released(Optional.empty());
                submit(new PlacementCommand.ReportInstance(held.name(), node, held.token(), released));
                return place();
            }
        }
        return Optional.empty();
    }

    public Order orderFor(Assignment instance) {
        var held = new ProcessHost.Held(instance.name(), instance.token());
        return new ProcessReconciler(instance.node())
                .decide(store.view(), List.of(held), new HashSet<>(), true).stream()
                        .map(errand -> errand instanceof ProcessReconciler.Move ? Order.FINISH_RUN : Order.STOP)
                        .findFirst()
                        .orElse(Order.CONTINUE);
    }

    public Effects effectsOf(Assignment instance) {
        return new ReplicaEffects(this, instance.name(), instance.token());
    }

    public void submit(Command command) {
        submit(Submission.of(command), Duration.ZERO);
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        var batch = new LogEntry.Batch(writer, ++batches, clock.getAsLong(), List.of(submission));
        var answer = ((StateMachine.Applied.Batch) apply(batch)).answers().getFirst();
        if (answer.outcome() instanceof Outcome.Stored) {
            observer.accept(submission);
        }
        answered.accept(new Result.Decided(answer.outcome(), answer.revision()));
    }

    void writeFrom(String node) {
        apply(new LogEntry.Open(new UUID(5, index), node));
        writer = index;
        batches = 0;
    }

    private StateMachine.Applied apply(LogEntry entry) {
        StateMachine.Applied applied = StateMachine.apply(store.map(), ++index, 100, entry);
        store.publish(new StateStore.Position(new LogIndex(index), index, ClusterState.revision(state())));
        return applied;
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        answered.accept(new Reading.Ready(store.view(), 0));
    }

    @Override
    public Optional<StateView> view() {
        return Optional.of(store.view());
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        throw new AssertionError("nothing can change while the only thread waits");
    }

    @Override
    public Status status() {
        return new Status(true, true, true, true, epoch, index, ClusterState.revision(state()), 0, List.of(), "");
    }
}
