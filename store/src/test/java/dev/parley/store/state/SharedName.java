package dev.parley.store.state;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.LockName.Kind;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A cluster of two nodes in which locks of all kinds and a process use one name. It begins at the level before they exclude each other. */
final class SharedName {
    static final String NAME = "nightly";
    static final List<String> NODES = List.of(StateScript.NODE, "n2");
    static final int LIMIT = 2;

    final StateScript script = new StateScript();
    final long epoch = script.leadUpgraded();

    SharedName() {
        script.run(new MemberCommand.RegisterMember("n2", new UUID(3, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
        NODES.forEach(this::enter);
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_ONE_HOLDER - 1));
    }

    void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
    }

    /** If the node was there before, its instances are orphaned. */
    void enter(String node) {
        script.run(new LivenessCommand.Enter(
                node, new UUID(5, script.index), "1", List.of(), 1, LivenessCommand.Origin.NONE));
    }

    static LockName as(Kind kind) {
        return new LockName(kind, NAME);
    }

    /** A semaphore admits two owners, and the other kinds one. */
    static LockCommand.Acquire request(Kind kind, String owner, boolean queue) {
        var lease = new LeaseChoice.Own(Duration.ofHours(1));
        return new LockCommand.Acquire(
                as(kind), owner, lease, kind == Kind.SEMAPHORE ? 1 : LIMIT, LIMIT, Bytes.EMPTY, queue);
    }

    Outcome run(LockCommand command, Fence... fences) {
        return script.run(new Submission(command, "", Optional.empty(), List.of(fences)));
    }

    Outcome ask(Kind kind, String owner, Fence... fences) {
        return run(request(kind, owner, true), fences);
    }

    Outcome tryFor(Kind kind, String owner, Fence... fences) {
        return run(request(kind, owner, false), fences);
    }

    void release(String owner) {
        for (Kind kind : Kind.values()) {
            lock(kind).holders().stream()
                    .filter(holder -> holder.claim().owner().equals(owner))
                    .forEach(holder -> script.run(new LockCommand.Release(as(kind), holder.token())));
        }
    }

    Lock lock(Kind kind) {
        return Locks.find(script.map, as(kind)).orElseGet(() -> Lock.unused(LIMIT));
    }

    List<String> holders() {
        return Stream.of(Kind.values())
                .flatMap(kind -> lock(kind).holders().stream())
                .map(holder -> holder.claim().owner())
                .toList();
    }

    void register(int instances) {
        script.run(new ProcessCommand.PutProcess(NAME, ProcessHandlerTest.specification(instances)));
    }

    void steer(Wish wish) {
        script.run(new ProcessCommand.SteerProcess(NAME, wish, ""));
    }

    List<Placement> placements() {
        return Processes.placements(script.map, NAME);
    }

    PlacementCommand.PlaceInstance placing(String node) {
        long revision = Processes.find(script.map, NAME)
                .map(Processes.Process::revision)
                .orElse(0L);
        long memberEpoch = LiveMembers.find(script.map, node).orElseThrow().memberEpoch();
        return new PlacementCommand.PlaceInstance(epoch, NAME, revision, node, memberEpoch, node);
    }

    boolean place(String node) {
        return script.run(placing(node)) instanceof Outcome.Acknowledged;
    }

    void report(Placement placement, ReportInstance.Report report) {
        script.open(placement.node());
        script.run(new ReportInstance(NAME, placement.node(), placement.token(), report));
    }

    void forget(Placement placement) {
        script.run(new PlacementCommand.ForgetInstance(epoch, NAME, placement.node(), placement.token()));
    }

    static Fence fenceOf(Placement placement) {
        return new Fence(Processes.FENCE, NAME, placement.fencingToken());
    }
}
