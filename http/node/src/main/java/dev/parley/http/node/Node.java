package dev.parley.http.node;

import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.http.audit.AuditRoots;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.process.ProcessParts;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.QueuedAppender;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.server.ParleyHttp;
import dev.parley.store.storage.DiskShortage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node. {@link NodeAssembly} opens it from the disk outwards; it stops from the network inwards. Any thread. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long CHECK_READY_EVERY_NANOS = 5_000_000;
    private static final Duration JOINING_STOPS_WITHIN = Duration.ofSeconds(3);

    /** What requests get at least that came just before the port closed. */
    private static final Duration LAST_REQUESTS = Duration.ofSeconds(2);

    private static final Duration STOP_WITHIN = Duration.ofMillis(9_500);
    private static final Duration STOP_AFTER_PROCESSES_WITHIN = Duration.ofMillis(4_500);

    private final Parts parts;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * What a node consists of, in the order in which it is opened.
     *
     * @param joined completes when the node has joined the cluster, with a {@link StartFailure} when it never will
     */
    record Parts(
            NodeRuntime runtime,
            NodeState state,
            NodeMonitor monitor,
            ProcessParts processes,
            AuditRoots auditRoots,
            ParleyHttp http,
            CompletableFuture<Void> joined) {}

    Node(Parts parts) {
        this.parts = parts;
    }

    /**
     * Starts a node. Returns when its port is open and so are its tables; the node joins the cluster in the background, see
     * {@link #awaitReady}.
     *
     * @param version shown to others
     * @throws StartFailure when the node cannot start; what was opened is closed again
     */
    public static Node open(NodeConfig config, String version, NodeEnvironment environment) {
        var guard = new EnsembleGuard(config.dataDirectory());
        if (!(config.zookeeper() instanceof ZooKeeperSettings.Embedded configured)) {
            NodeConfig effective =
                    guard.serverOfJoined(config).map(config::withZooKeeper).orElse(config);
            return new NodeAssembly(effective, version, environment).open(false);
        }
        Optional<ZooKeeperSettings.Embedded> stored = guard.override(configured);
        Node node = new NodeAssembly(stored.map(config::withZooKeeper).orElse(config), version, environment)
                .open(stored.isPresent());
        // The node's log file is open only now.
        stored.ifPresent(ensemble -> LOG.atWarn()
                .addKeyValue("server_id", ensemble.serverId())
                .addKeyValue("peers", ensemble.peers())
                .log("zookeeper.embedded.peers or server-id is missing or lists different"
                        + " servers; using the stored ensemble"));
        return node;
    }

    public String id() {
        return parts.state().setup().self().node();
    }

    /** Whether a node lived in this directory before. */
    public boolean isContinued() {
        return parts.state().setup().directory().isContinued();
    }

    /** What the node waits for; empty when it is ready. */
    public String missing() {
        return parts.runtime().replica().missing();
    }

    /** The same in words for a person, without an end mark. */
    public String waitsFor() {
        if (parts.runtime().replica().isConflicted()) {
            return missing() + "; run parley doctor for advice";
        }
        if (parts.runtime().replica().status().ready()) {
            return "the node is copying the chat from the other members";
        }
        return parts.runtime().replica().isJoined()
                ? parts.runtime()
                        .replica()
                        .levelObstacle()
                        .orElseGet(() -> "the node has joined the cluster but has not caught up yet: " + missing())
                : parts.state().progress().waitsFor();
    }

    /** Completes with one sentence for a person when the node cannot stay in the cluster. Then it is to be closed. */
    public CompletableFuture<String> end() {
        return parts.monitor().end();
    }

    /** A counter that grows with each client's request to this node, and with each log entry, whichever node wrote the entry. */
    public long activity() {
        return parts.http().clientRequests()
                + parts.runtime().replica().status().appliedIndex();
    }

    /** Whether the node refuses clients on other machines, because it lacks TLS or enforced access control. */
    public boolean isExposed() {
        return parts.state().isExposed();
    }

    /** Why the node refuses writes that take space; empty while its disk has enough. */
    public Optional<DiskShortage> diskShortage() {
        return parts.state().diskShortage();
    }

    /**
     * Waits until linearizable reads and writes are served, and the node no longer waits for its first copy of the chat.
     *
     * @return false when the time ran out or the node was closed
     * @throws StartFailure when they never will be
     */
    public boolean awaitReady(Duration timeout) {
        ChatHealth chat = parts.state().gossip().forRequests().chat().health();
        long deadline = parts.runtime().nanos() + timeout.toNanos();
        while (!closed.get() && parts.runtime().nanos() - deadline < 0) {
            if (parts.joined().isCompletedExceptionally()) {
                StartTask.result(parts.joined());
            }
            if (parts.runtime().replica().status().ready() && chat.isReady()) {
                return true;
            }
            LockSupport.parkNanos(CHECK_READY_EVERY_NANOS);
        }
        return false;
    }

    /** How long {@link #close} may take if it begins now. A node that takes longer is stuck. */
    public Duration timeToStop() {
        Duration withProcesses = parts.processes().timeToStop().plus(STOP_AFTER_PROCESSES_WITHIN);
        return withProcesses.compareTo(STOP_WITHIN) > 0 ? withProcesses : STOP_WITHIN;
    }

    /**
     * Not ready from the first moment on; the port closes after the delay that is configured; requests under way end, then everything
     * closes. Takes at most {@link #timeToStop}. May be called twice.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        LOG.atInfo().log("stopping");
        Duration stopDelay = parts.state().setup().config().http().stopDelay();
        long begun = parts.runtime().nanos();
        parts.monitor().expectStop();
        parts.state().board().drain();
        parts.runtime().loops().close();
        parts.processes().close();
        long delayed = parts.runtime().nanos() - begun;
        parts.runtime().stop().of(stopDelay.minusNanos(delayed));
        parts.monitor().close();
        // Slow processes use up the time for requests, which have been served meanwhile.
        Duration rest = ParleyHttp.STOP_PATIENCE.minusNanos(
                Math.max(stopDelay.toNanos(), delayed - STOP_AFTER_PROCESSES_WITHIN.toNanos()));
        parts.http().close(rest.compareTo(LAST_REQUESTS) > 0 ? rest : LAST_REQUESTS);
        // Any earlier, etcd's streams would end with "no leader", after which their clients give up.
        parts.runtime().replica().close();
        parts.auditRoots().end();
        parts.runtime().stop().end();
        awaitEnd(parts.joined());
        parts.runtime().opened().close();
        LOG.atInfo().log("stopped");
        QueuedAppender.flush();
    }

    /** What joining a cluster opens must not be closed while it is still being opened. */
    static void awaitEnd(CompletableFuture<Void> joining) {
        joining.completeOnTimeout(null, JOINING_STOPS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .handle((done, failure) -> done)
                .join();
    }
}
