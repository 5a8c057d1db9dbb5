package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Waits until this node has every message that the reachable members had when the wait began. It asks each of them for its
 * {@linkplain ChatClock#promised promised} stamp, and waits for the comparisons to get that far. Nodes of version 1.5 do not reply.
 * Thread-safe.
 */
final class ClockSurvey implements PeerService {
    static final int SERVICE = 21;

    private static final Duration POLL = Duration.ofMillis(10);
    private static final int POLLS_PER_REQUEST = 20;

    private final Mesh mesh;
    private final ChatClock clock;
    private final ToLongFunction<String> completeUpTo;
    private final LongSupplier nanos;
    private final AtomicLong lastId;
    private final Map<Long, Map<String, Long>> surveys = new ConcurrentHashMap<>();

    /** @param completeUpTo the stamp up to which this node has what a peer has */
    ClockSurvey(Mesh mesh, ChatClock clock, ToLongFunction<String> completeUpTo, LongSupplier nanos) {
        this.mesh = mesh;
        this.clock = clock;
        this.completeUpTo = completeUpTo;
        this.nanos = nanos;
        // A late reply to this node's previous process must not match a new survey.
        this.lastId = new AtomicLong(mesh.self().incarnation().getLeastSignificantBits());
    }

    /** Returns the peers whose messages this node has now, or nothing if a peer that is not suspected is missing at the timeout. */
    Optional<Set<String>> await(Duration timeout) {
        long id = lastId.incrementAndGet();
        long deadline = nanos.getAsLong() + timeout.toNanos();
        Map<String, Long> stamps = new ConcurrentHashMap<>();
        surveys.put(id, stamps);
        try {
            for (int poll = 0;
                    nanos.getAsLong() - deadline < 0 && !Thread.currentThread().isInterrupted();
                    poll++) {
                Set<String> peers = new HashSet<>(mesh.peers());
                peers.removeAll(mesh.suspected());
                if (peers.stream()
                        .allMatch(
                                peer -> completeUpTo.applyAsLong(peer) >= stamps.getOrDefault(peer, Long.MAX_VALUE))) {
                    return Optional.of(peers);
                }
                if (poll % POLLS_PER_REQUEST == 0) {
                    peers.stream().filter(peer -> !stamps.containsKey(peer)).forEach(peer -> send(peer, true, id));
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
            return Optional.empty();
        } finally {
            surveys.remove(id);
        }
    }

    private void send(String node, boolean isRequest, long id) {
        mesh.send(
                node,
                SERVICE,
                Priority.CONTROL,
                new BinaryWriter(17)
                        .flag(isRequest)
                        .i64(id)
                        .i64(clock.promised())
                        .toBytes());
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        var in = new BinaryReader(message);
        boolean isRequest = in.flag();
        long id = in.i64();
        if (isRequest) {
            send(from.node(), false, id);
        } else {
            Optional.ofNullable(surveys.get(id)).ifPresent(stamps -> stamps.putIfAbsent(from.node(), in.i64()));
        }
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {}
}
