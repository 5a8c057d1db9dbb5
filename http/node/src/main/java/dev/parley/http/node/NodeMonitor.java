package dev.parley.http.node;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.RepeatSchedule;
import dev.parley.coordination.health.LivenessReconciler;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.health.SuspectTracker;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.node.event.RedistributionHold;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.storage.DiskShortage;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Looks after the node as a whole: which parts work, who is there, what happened. A thread of its own, on which a look that
 * fails is told and tried again; the parts it looks at do not know of it.
 */
final class NodeMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMonitor.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    /** After so many looks that found nothing new. */
    private static final Duration LOOK_EVERY_WHEN_IDLE = Duration.ofMillis(500);

    private static final int IDLE_AFTER = 20;

    private static final Duration LAST_WORD_WITHIN = Duration.ofSeconds(1);
    private static final Duration REBUILT_WITHIN = Duration.ofMinutes(10);
    private static final Duration ASKED_WITHIN = Duration.ofSeconds(5);

    /** How often the others are told, and the parts of the node looked at though nothing was applied. */
    private static final Duration ROUND_EVERY = Duration.ofMillis(500);

    private final Parts parts;
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final StopSignal pause = new StopSignal();
    private final AtomicInteger underWay = new AtomicInteger();
    private final Thread thread = Thread.ofPlatform().daemon().name("control").unstarted(this::run);
    private final RedistributionHold redistribution;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicReference<NodeLife> life = new AtomicReference<>(NodeLife.STARTING);
    private final SuspectTracker suspicions = new SuspectTracker();
    private final RepeatSchedule reportSchedule = new RepeatSchedule(NodeReports.ROUNDS_PER_UNCHANGED_REPORT);
    private Agreed agreed = new Agreed(Position.START, List.of());
    private Optional<EventLog.Hold> rebuildHold = Optional.empty();
    private String failing = "";
    private int looksWithoutNews;
    private boolean diskShort;
    private boolean wasConnected;

    /**
     * @param working whether each part of the node works at the moment of the question
     * @param supervised further parts, which may crash and come back
     */
    record Parts(
            PeerIdentity self,
            LivenessReconciler roster,
            SwitchableReplica replica,
            Mesh mesh,
            NodeFacts facts,
            Presence presence,
            StatusBoard board,
            Map<String, BooleanSupplier> working,
            LoopSupervisor supervised,
            ConnectionFailures failures,
            FormatLevelLog formatLevels,
            NodeEnvironment ambient) {}

    /** What was read of the agreed state, and where that was. */
    private record Agreed(Position position, List<LiveMember> members) {}

    NodeMonitor(Parts parts) {
        this.parts = parts;
        this.redistribution =
                new RedistributionHold(parts.board().events(), parts.ambient().nanos());
    }

    void start() {
        parts.board().events().add(Event.SYSTEM, "initialization_started", "");
        tellOfEach("subsystem_starting");
        thread.start();
    }

    /** Completes with the reason when the node cannot stay in the cluster. */
    CompletableFuture<String> end() {
        return end.copy();
    }

    /** @param reason why the node cannot stay in the cluster */
    void mustEnd(String reason) {
        end.complete(reason);
    }

    /** From now on parts end because they are told to, which is no failure. */
    void expectStop() {
        observe(true);
    }

    private void observe(boolean stopping) {
        var seen = new NodeLife.Seen(
                parts.replica().isJoined(),
                parts.replica().status().ready(),
                parts.board().isDraining(),
                stopping);
        NodeLife before = life.getAndUpdate(now -> now.after(seen));
        if (before != life.get()) {
            LOG.atInfo()
                    .addKeyValue("from", before)
                    .addKeyValue("to", life.get())
                    .addKeyValue("missing", parts.replica().missing())
                    .log("the node's state changed");
        }
    }

    private void tellOfEach(String what) {
        parts.board().subsystems().expected().forEach(name -> parts.board()
                .events()
                .add(Event.SYSTEM, what, "", new Field("subsystem", name)));
    }

    private void run() {
        Duration sinceRound = ROUND_EVERY;
        Duration next;
        do {
            boolean round = sinceRound.compareTo(ROUND_EVERY) >= 0;
            try {
                look(round);
                failing = "";
            } catch (RuntimeException failure) {
                tellOnce(failure);
            }
            next = looksWithoutNews >= IDLE_AFTER ? LOOK_EVERY_WHEN_IDLE : LOOK_EVERY;
            sinceRound = round ? next : sinceRound.plus(next);
        } while (pause.of(next));
    }

    /** What it knows is read anew at each look, so nothing is missed by one that failed. */
    private void tellOnce(RuntimeException failure) {
        String what = String.valueOf(failure);
        if (!failing.equals(what)) {
            failing = what;
            LOG.atError().setCause(failure).log("could not check the node's health; retrying");
        }
    }

    private void tellOfDisk() {
        Optional<DiskShortage> shortage = parts.facts().diskShortage();
        if (shortage.isPresent() != diskShort) {
            diskShort = shortage.isPresent();
            shortage.ifPresentOrElse(
                    now -> LOG.atWarn()
                            .addKeyValue("detail", now.text())
                            .log("the disk is nearly full; refusing writes that need more space"),
                    () -> LOG.atInfo().log("the disk has enough space again; accepting writes"));
        }
    }

    /** ZooKeeper reports only its failed attempts, so a new connection stands for the successful ones. */
    private void updateZooKeeperFailures() {
        var zookeeper = parts.facts().zookeeper();
        parts.failures().usesOwnServer(zookeeper.mode().equals("embedded"));
        boolean isConnected = zookeeper.state().equals("connected");
        if (isConnected && !wasConnected) {
            List.of(Port.ELECTION, Port.QUORUM, Port.CLIENT).forEach(parts.failures()::succeeded);
        }
        wasConnected = isConnected;
    }

    private void look(boolean round) {
        observe(false);
        updateZooKeeperFailures();
        Position before = agreed.position();
        Optional<List<LiveMember>> members = agreedMembers();
        boolean isNews = life.get() != NodeLife.SERVING || !agreed.position().equals(before);
        looksWithoutNews = isNews ? 0 : looksWithoutNews + 1;
        if (!round && !isNews) {
            return;
        }
        members.ifPresent(this::keepRoster);
        lookAtPeers(members.stream().flatMap(List::stream).map(LiveMember::node).collect(Collectors.toSet()));
        lookAtParts();
        holdWhileRebuilding();
        tellOfDisk();
        parts.board().events().expire(parts.ambient().nanos().getAsLong());
        if (round) {
            var status = parts.replica().status();
            var report = new NodeReports.Report(status.ready(), parts.board().isDraining(), status.revision());
            if (reportSchedule.isDue(report, parts.mesh().reachable())) {
                parts.mesh().sendUrgentToAll(NodeReports.SERVICE, report.encode());
            }
        }
    }

    // -- what happened ----------------------------------------------------------------------------------------------

    /** Follows the agreed state when something was applied since the last look. @return empty when there is none */
    private Optional<List<LiveMember>> agreedMembers() {
        Optional<StateView> newest = parts.replica().view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (StateView view = newest.get()) {
            Position position = view.position();
            if (!agreed.position().equals(position)) {
                follow(view);
                agreed = new Agreed(position, LiveMembers.all(view));
            }
        }
        return Optional.of(agreed.members());
    }

    private void follow(StateView view) {
        parts.formatLevels().observe(view);
        List<Event> news = parts.board().follow(view).stream()
                .filter(parts.board().events()::isNews)
                .toList();
        redistribution.follow(news);
        for (Event event : news) {
            if (event.name().startsWith("node_") || event.name().startsWith("leader_")) {
                monitor(event, view);
            }
        }
    }

    /** One line for each change of membership, with who is left. */
    private static void monitor(Event event, StateView view) {
        boolean expired = event.field("reason").equals("expired");
        (expired ? LOG.atWarn() : LOG.atInfo())
                .addKeyValue("event", event.name())
                .addKeyValue("about", event.node())
                .addKeyValue("reason", event.field("reason"))
                .addKeyValue("event_id", event.id())
                .addKeyValue(
                        "members",
                        LiveMembers.all(view).stream().map(LiveMember::node).toList())
                .log("the cluster's membership or leader changed");
    }

    private void lookAtPeers(Set<String> attending) {
        for (SuspectTracker.Change change : suspicions.look(parts.facts().suspected(), attending)) {
            parts.board().events().add(Event.CLUSTER, change.event(), "", new Field("node", change.node()));
            LOG.atInfo()
                    .addKeyValue("event", change.event())
                    .addKeyValue("about", change.node())
                    .log("a peer's reachability changed");
        }
    }

    // -- the parts of the node --------------------------------------------------------------------------------------

    private void lookAtParts() {
        Map<String, Boolean> working = new TreeMap<>();
        parts.working().forEach((name, works) -> working.put(name, works.getAsBoolean()));
        LoopSupervisor.Seen seen = parts.supervised().look();
        working.putAll(seen.working());
        if (life.get() == NodeLife.STOPPING) {
            return; // asked after they were looked at, so that none that was told to end is taken for broken
        }
        for (LoopSupervisor.Crash crash : seen.crashes()) {
            Map<String, Boolean> then = new TreeMap<>(working);
            then.put(crash.part(), false); // though it may work again by now
            tell(parts.board().subsystems().look(then), crash.reason());
        }
        tell(parts.board().subsystems().look(working), "");
    }

    /** @param reason of what failed, where it is known */
    private void tell(Subsystems.Looked looked, String reason) {
        for (Subsystems.Change change : looked.changes()) {
            List<Field> about = new ArrayList<>();
            if (!change.part().isEmpty()) {
                about.add(new Field("subsystem", change.part()));
            }
            if (change.name().equals("subsystem_failed") && !reason.isEmpty()) {
                about.add(new Field("reason", reason));
            }
            parts.board().events().add(Event.SYSTEM, change.name(), "", about.toArray(Field[]::new));
            boolean wrong = change.name().equals("degraded") || change.name().equals("subsystem_failed");
            // That each part begins is no news of a node that starts; it is in the list of events.
            boolean starts = life.get() == NodeLife.STARTING && !change.name().equals("system_ready");
            LOG.atLevel(wrong ? Level.WARN : starts ? Level.DEBUG : Level.INFO)
                    .addKeyValue("event", change.name())
                    .addKeyValue("subsystem", change.part())
                    .addKeyValue("missing", looked.now().missing())
                    .log("the node's health changed");
        }
        parts.board().looked(looked.now(), parts.ambient().epochMillis().getAsLong());
    }

    /** While this node's tables are replaced nobody is to act on what it lists: it is behind, and will list it again in order. */
    private void holdWhileRebuilding() {
        boolean rebuilding = parts.facts().rebuild().isPresent();
        if (rebuilding && rebuildHold.isEmpty()) {
            rebuildHold = Optional.of(parts.board()
                    .events()
                    .raise(
                            "snapshot",
                            Event.PRIORITY_MAX,
                            REBUILT_WITHIN,
                            parts.ambient().nanos().getAsLong()));
        } else if (!rebuilding && parts.replica().status().staleReady()) {
            rebuildHold.ifPresent(EventLog.Hold::close);
            rebuildHold = Optional.empty();
        }
    }

    // -- who is there -----------------------------------------------------------------------------------------------

    private void keepRoster(List<LiveMember> members) {
        var status = parts.replica().status();
        if (!status.ready() || underWay.get() > 0) {
            return;
        }
        parts.roster()
                .replacedBy(members, parts.presence().everyone())
                .ifPresent(other ->
                        end.complete(NameClaim.inUse(other) + "; this node has lost the name and is shutting down"));
        List<LivenessCommand> commands = parts.roster()
                .decide(
                        members,
                        parts.presence().everyone(),
                        status.leader() ? status.epoch() : 0,
                        parts.board().events().stamp(),
                        parts.ambient().nanos().getAsLong());
        for (LivenessCommand command : commands) {
            underWay.incrementAndGet();
            parts.replica().submit(Submission.of(command), ASKED_WITHIN, result -> underWay.decrementAndGet());
        }
    }

    /**
     * Ends the looks, and tells who listens here that the parts of the node stop, and the cluster that it leaves; what the
     * cluster does not hear it finds out itself. May be called twice.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        expectStop();
        parts.board().drain();
        pause.end();
        try {
            thread.join(LAST_WORD_WITHIN);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        tellOfEach("subsystem_stopped");
        var status = parts.replica().status();
        if (status.ready()) {
            var origin = new LivenessCommand.Origin(parts.board().events().stamp(), "");
            if (status.leader()) {
                say(new LivenessCommand.Resign(status.epoch(), origin));
            }
            say(new LivenessCommand.Leave(parts.self().node(), parts.self().incarnation(), origin));
        }
        if (!thread.isAlive()) {
            followOnceMore();
        }
    }

    /** What happened since the last look, that this node left among it. */
    private void followOnceMore() {
        try {
            parts.replica().view().ifPresent(newest -> {
                try (StateView view = newest) {
                    follow(view);
                }
            });
        } catch (RuntimeException failure) {
            tellOnce(failure);
        }
    }

    private void say(LivenessCommand command) {
        parts.replica().submit(Submission.of(command), LAST_WORD_WITHIN);
    }
}
