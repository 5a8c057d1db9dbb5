package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.IncompleteMark;
import dev.parley.store.data.Bytes;
import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's {@link ChatStatus} up to date, and exchanges it with the peers, so that an operator may ask any node. The reports have
 * a service of their own, which nodes of earlier releases ignore. Thread-safe.
 */
public final class ChatHealth implements PeerService {
    private static final Logger LOG = LoggerFactory.getLogger(ChatHealth.class);

    static final int SERVICE = 20;

    private static final Duration COPY_POLL = Duration.ofMillis(10);

    private record Report(PeerIdentity from, ChatStatus status) {}

    private final Mutex lock = new Mutex();
    private final Mesh mesh;
    private final ClusterKnowledge cluster;
    private final IncompleteMark mark;
    private final ChatHistory history;
    private final HistoryWriter writer;
    private final MajorityTime time;
    private final CopyProgress progress;
    private final Map<String, Report> reports = new ConcurrentHashMap<>();

    // Probes read these fields without the lock, whose holder may wait for a room on a stalled disk.
    private volatile ChatStatus own;
    private volatile boolean isComplete;
    private volatile boolean coversReachable;
    private volatile boolean wasReady;
    private volatile boolean hasJudged;

    /** Confined to the thread that calls {@link #countRound}. */
    private boolean isMarked;

    ChatHealth(
            Mesh mesh,
            ClusterKnowledge cluster,
            Rooms rooms,
            IncompleteMark mark,
            ChatHistory history,
            HistoryWriter writer,
            MajorityTime time) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.mark = mark;
        this.history = history;
        this.writer = writer;
        this.time = time;
        this.isMarked = mark.isSet();
        this.isComplete = !isMarked;
        this.own = isMarked ? new ChatStatus(ChatStatus.State.COPYING, 0, List.of()) : ChatStatus.CURRENT;
        this.progress = new CopyProgress(
                isComplete, (room, theirs) -> rooms.roomToRead(room).lacking(theirs));
    }

    /** Reports {@code CURRENT} for a member that is unreachable or runs an earlier release. */
    public ChatStatus of(String node) {
        if (node.equals(mesh.self().node())) {
            return own();
        }
        Report report = reports.get(node);
        return report == null || mesh.suspected().contains(node) ? ChatStatus.CURRENT : report.status();
    }

    public ChatStatus own() {
        // A node that turns out to be alone should not wait for the next round.
        if (!isComplete && !hasJudged && cluster.knowsMembers()) {
            judge();
        }
        return own;
    }

    /** Whether this node refuses all messages until it restarts. */
    public boolean isBroken() {
        return writer.isBroken();
    }

    /** See {@link ChatHistory#isDamaged}. */
    public boolean isDamaged() {
        return history.isDamaged();
    }

    /** See {@link ChatHistory#isPurgeOverdue}. */
    public boolean isPurgeOverdue() {
        return history.isPurgeOverdue();
    }

    /** See {@link MajorityTime#behind}. */
    public Duration clockBehind() {
        return time.behind();
    }

    /** Whether the node has finished its first copy. */
    boolean isComplete() {
        return own().equals(ChatStatus.CURRENT) || isComplete;
    }

    /** Waits until the first copy {@linkplain CopyProgress#coversReachable covers the reachable members}, and returns whether it does. */
    boolean awaitCopy(Duration timeout, LongSupplier nanos) {
        long deadline = nanos.getAsLong() + timeout.toNanos();
        while (!isComplete() && !coversReachable) {
            if (nanos.getAsLong() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(COPY_POLL.toNanos());
        }
        return true;
    }

    /** Call this only while the rest of the node is ready. Once true, it stays true, even if a member returns with more to copy. */
    public boolean isReady() {
        if (own().state() != ChatStatus.State.COPYING) {
            wasReady = true;
        }
        return wasReady;
    }

    /** Applies news from a peer, and returns {@link Backlog#completeUpTo}. */
    OptionalLong update(String peer, Consumer<Backlog> news) {
        boolean knowsMembers = cluster.knowsMembers();
        return lock.get(() -> {
            news.accept(progress.of(peer));
            if (knowsMembers) {
                judge();
            }
            return progress.of(peer).completeUpTo();
        });
    }

    void countRound() {
        if (cluster.knowsMembers()) {
            lock.run(() -> {
                progress.countRound(mesh.peers(), mesh.suspected());
                judge();
            });
        }
        if (isMarked && isComplete) {
            isMarked = false;
            mark.clear();
        }
    }

    private void judge() {
        lock.run(() -> {
            Set<String> peers = mesh.peers();
            if (mesh.isClosed()) {
                return;
            }
            ChatStatus copy = progress.judge(peers, mesh.suspected());
            ChatStatus before = own;
            isComplete = progress.isComplete();
            coversReachable = progress.coversReachable(peers, mesh.suspected());
            if (isBroken() || isDamaged()) {
                own = new ChatStatus(ChatStatus.State.FAILED, 0, List.of());
            } else {
                own = copy.equals(ChatStatus.CURRENT) && isPurgeOverdue() ? ChatStatus.UNPURGED : copy;
            }
            hasJudged = true;
            if (own.state() == ChatStatus.State.STALLED && before.state() != own.state()) {
                LOG.atWarn()
                        .addKeyValue("peers", own.waitingFor())
                        .addKeyValue("missing", own.missing())
                        .log("the chat has stopped replicating to this node");
            }
            if (!own.equals(before)) {
                report();
            }
        });
    }

    /** A report can be lost or overtaken, so it is repeated with each digest. */
    void report() {
        mesh.sendToAll(SERVICE, Priority.CONTROL, own.encode());
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        reports.put(from.node(), new Report(from, ChatStatus.decode(message)));
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        reports.computeIfPresent(peer.node(), (node, report) -> report.from().equals(peer) ? report : null);
        if (lane == LinkType.CONTROL) {
            mesh.send(peer.node(), SERVICE, Priority.CONTROL, own.encode());
        }
    }

    @Override
    public void removed(String node) {
        lock.run(() -> {
            reports.remove(node);
            progress.remove(node);
        });
    }
}
