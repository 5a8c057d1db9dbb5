package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.coordination.zookeeper.voters.ChangeStep;
import dev.parley.coordination.zookeeper.voters.EnsembleRegistry;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.http.api.cluster.Voters;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does this node's part in a change of the voters, and keeps its view of the ensemble current.
 *
 * <p>The node that was asked for a change posts it as an ephemeral znode. Every agent sees it there: a standalone server restarts as an
 * ensemble of one, the promoted node starts a server that follows without voting, and the node whose server leads submits ZooKeeper's
 * {@code reconfig} when {@link ChangeStep} allows it. That transaction is the only step that changes the voters, so a node may be killed
 * at any point. Each round starts from what ZooKeeper holds.
 */
public final class EnsembleAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleAgent.class);
    private static final Duration IDLE_INTERVAL = Duration.ofMillis(500);
    private static final Duration CHANGE_INTERVAL = Duration.ofMillis(100);
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);

    private final EnsembleConnection connection;
    private final Supplier<Set<String>> liveNodes;
    private final EnsembleRegistry registry;
    private final ServerKeeper keeper;
    private final AtomicBoolean stale = new AtomicBoolean(true);
    private final Semaphore wakeups = new Semaphore(0);

    /** Held while a request of this node owns the posted change. */
    private final Lock requesting = new ReentrantLock();

    private final Thread thread = Thread.ofVirtual().name("ensemble").unstarted(this::run);
    private volatile Optional<EnsembleView> view = Optional.empty();
    private volatile boolean closed;

    /** Whether a change of this node may still be posted. */
    private volatile boolean mayHavePosted;

    EnsembleAgent(String node, OwnServer server, EnsembleConnection connection, Supplier<Set<String>> liveNodes) {
        this.connection = connection;
        this.liveNodes = liveNodes;
        this.registry = new EnsembleRegistry(connection, () -> {
            stale.set(true);
            wakeups.release();
        });
        this.keeper = new ServerKeeper(node, server, connection, registry);
    }

    void start() {
        thread.start();
    }

    Optional<EnsembleView> view() {
        return view;
    }

    private void run() {
        while (!closed) {
            try {
                round();
            } catch (IOException unavailable) {
                stale.set(true);
                LOG.atDebug().setCause(unavailable).log("could not read or update the ZooKeeper ensemble's membership");
            } catch (RuntimeException failure) {
                stale.set(true);
                LOG.atError().setCause(failure).log("maintenance of the ZooKeeper ensemble failed; retrying");
            }
            Duration interval = view.flatMap(EnsembleView::change).isPresent() ? CHANGE_INTERVAL : IDLE_INTERVAL;
            try {
                if (wakeups.tryAcquire(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeups.drainPermits();
                }
            } catch (InterruptedException interrupted) {
                return;
            }
        }
    }

    private void round() throws IOException {
        Optional<EnsembleView> current = stale.getAndSet(false) ? registry.read() : view;
        // A view without this node's own record would count this node as a missing voter.
        if (keeper.updateRecords(current)) {
            current = registry.read();
        }
        view = current;
        if (current.isEmpty() || closed) {
            return;
        }
        keeper.updateServer(current.get());
        Optional<VoterChange> change = current.get().change();
        if (change.isPresent()) {
            withdrawAbandonedChange();
            carryOut(change.get(), current.get());
        }
    }

    /** A request cannot withdraw its change while the connection is down, and the session may outlive that. */
    private void withdrawAbandonedChange() throws IOException {
        if (mayHavePosted && requesting.tryLock()) {
            try {
                registry.withdrawOwnChange();
                mayHavePosted = false;
            } finally {
                requesting.unlock();
            }
        }
    }

    private void carryOut(VoterChange change, EnsembleView current) throws IOException {
        Optional<ServingMember> leader = connection.serving().filter(ServingMember::isLeader);
        if (leader.isEmpty()) {
            return;
        }
        // The leader notices a lost follower seconds before that node's session expires.
        Set<Integer> connected = leader.get().connectedServers();
        Set<String> live = new HashSet<>(liveNodes.get());
        current.servers().stream()
                .filter(server -> !connected.contains(server.id()))
                .forEach(server -> live.remove(server.node()));
        if (ChangeStep.next(change, current, live) instanceof ChangeStep.Reconfigure(var voters)) {
            LOG.atInfo()
                    .addKeyValue("change", change)
                    .addKeyValue("voters", voters)
                    .log("changing the voters");
            registry.reconfigure(leader.get(), current, voters);
        }
    }

    /** Posts the change, and waits until it is committed or {@code expired} says so. */
    ChangeResult request(VoterChange change, BooleanSupplier expired) {
        if (!requesting.tryLock()) {
            return busy("another voter change");
        }
        try {
            return requestAlone(change, expired);
        } finally {
            requesting.unlock();
        }
    }

    private ChangeResult requestAlone(VoterChange change, BooleanSupplier expired) {
        Optional<EnsembleView> before;
        try {
            registry.withdrawOwnChange();
            before = registry.readLatest();
        } catch (IOException unavailable) {
            return new ChangeResult.Unavailable();
        }
        if (before.isEmpty()) {
            return Voters.NONE.change(change, Duration.ZERO);
        }
        if (before.get().change().isPresent()) {
            return busy(before.get().change().get().toString());
        }
        return switch (ChangeStep.next(change, before.get(), liveNodes.get())) {
            case ChangeStep.Done done -> new ChangeResult.Committed();
            case ChangeStep.Refuse(String reason) -> new ChangeResult.Refused(reason);
            default -> postAndAwait(change, before.get().membership().version(), expired);
        };
    }

    private ChangeResult postAndAwait(VoterChange change, long versionBefore, BooleanSupplier expired) {
        mayHavePosted = true;
        try {
            if (!registry.postChange(change)) {
                return busy("another voter change");
            }
        } catch (IOException lost) {
            return new ChangeResult.Unknown("the connection to ZooKeeper was lost");
        }
        // From here on no refusal is certain, because the leader may already have submitted the change.
        String reason = "ZooKeeper's leader has not committed the change";
        while (!closed && !expired.getAsBoolean() && pause()) {
            Optional<EnsembleView> current =
                    view.filter(seen -> seen.membership().version() >= versionBefore);
            if (current.isEmpty()) {
                continue;
            }
            switch (ChangeStep.next(change, current.get(), liveNodes.get())) {
                case ChangeStep.Done done -> {
                    withdraw(expired);
                    return new ChangeResult.Committed();
                }
                case ChangeStep.Refuse refuse -> reason = refuse.reason();
                case ChangeStep.Wait wait -> reason = wait.reason();
                case ChangeStep.Reconfigure ready -> reason = "ZooKeeper's leader has not committed the change";
            }
        }
        withdraw(expired);
        return new ChangeResult.Unknown(reason);
    }

    /** Retries through a change of the leader, so that the caller's next change does not find this one still posted. */
    private void withdraw(BooleanSupplier expired) {
        do {
            try {
                registry.withdrawOwnChange();
                mayHavePosted = false;
                return;
            } catch (IOException unavailable) {
                LOG.atDebug().setCause(unavailable).log("could not withdraw a voter change");
            }
        } while (!closed && !expired.getAsBoolean() && pause());
    }

    private static boolean pause() {
        LockSupport.parkNanos(CHANGE_INTERVAL.toNanos() / 4);
        return !Thread.currentThread().isInterrupted();
    }

    private static ChangeResult busy(String change) {
        return new ChangeResult.Refused(change + " is in progress");
    }

    /** Does not interrupt the thread, which may be starting the ZooKeeper server. */
    @Override
    public void close() {
        closed = true;
        wakeups.release();
        try {
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
