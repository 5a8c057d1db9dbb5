package dev.parley.coordination.gossip.group;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Waits until this node and its peers have received the control messages that they sent to each other before the wait began. Control
 * messages arrive in order, so one round trip to each peer is enough.
 *
 * <p>Older releases ignore this service. A node therefore announces it on each new connection, and nobody waits for a peer that has not
 * announced it. Thread-safe.
 */
final class PeerBarrier implements PeerService {
    static final int SERVICE = 4;

    /** Longer than it takes to suspect a silent peer, which normally ends the wait for that peer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final long RESEND_MILLIS = 100;
    private static final long ANNOUNCEMENT = 0;

    private final Mesh mesh;
    private final LongSupplier nanos;
    private final AtomicLong lastId = new AtomicLong(ANNOUNCEMENT);
    private final Set<String> participants = ConcurrentHashMap.newKeySet();
    private final Map<Long, Round> rounds = new ConcurrentHashMap<>();

    private record Round(Set<String> pending, CountDownLatch complete) {}

    PeerBarrier(Mesh mesh, LongSupplier nanos) {
        this.mesh = mesh;
        this.nanos = nanos;
    }

    /** Returns when every reachable peer has replied, or after a timeout. */
    void await() {
        await(TIMEOUT);
    }

    void await(Duration timeout) {
        long id = lastId.incrementAndGet();
        long deadline = nanos.getAsLong() + timeout.toNanos();
        var round = new Round(ConcurrentHashMap.newKeySet(), new CountDownLatch(1));
        round.pending().addAll(participants);
        rounds.put(id, round);
        try {
            do {
                round.pending().retainAll(mesh.reachable());
                round.pending().forEach(node -> send(node, true, id));
            } while (!round.pending().isEmpty()
                    && !round.complete().await(RESEND_MILLIS, TimeUnit.MILLISECONDS)
                    && nanos.getAsLong() - deadline < 0);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            rounds.remove(id);
        }
    }

    private void send(String node, boolean isRequest, long id) {
        mesh.send(
                node,
                SERVICE,
                Priority.CONTROL,
                new BinaryWriter(9).flag(isRequest).i64(id).toBytes());
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        var in = new BinaryReader(message);
        boolean isRequest = in.flag();
        long id = in.i64();
        participants.add(from.node());
        if (isRequest) {
            send(from.node(), false, id);
            return;
        }
        Round round = rounds.get(id);
        if (round != null
                && round.pending().remove(from.node())
                && round.pending().isEmpty()) {
            round.complete().countDown();
        }
    }

    /** Call this before sending members, so that a peer that knows this node's members also waits for this node. */
    void announce(String node) {
        send(node, false, ANNOUNCEMENT);
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {}

    @Override
    public void removed(String node) {
        participants.remove(node);
    }
}
