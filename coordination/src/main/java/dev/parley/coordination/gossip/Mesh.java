package dev.parley.coordination.gossip;

import dev.parley.coordination.gossip.FailureDetector.Change;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.turns.Mutex;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of this node to all others, and who of them answers. Needs no ZooKeeper: whom to connect to is what
 * {@link #members} was told last.
 *
 * <p>Any thread. Services are registered before {@link #start}.
 */
public final class Mesh implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mesh.class);
    private static final int LATE_TICKS = 3;

    /** Probes on the data lane only keep its connection from timing out, so they can be rare. */
    private static final int TICKS_PER_DATA_PROBE = 10;

    private final Mutex membership = new Mutex();
    private final Mutex reporting = new Mutex();
    private final MeshConfig config;
    private final Transport transport;
    private final Map<Integer, PeerService> services = new ConcurrentHashMap<>();
    private final Map<String, Map<LinkType, PeerLink>> links = new ConcurrentHashMap<>();
    private final Map<Seat, Inbound> seats = new ConcurrentHashMap<>();
    private final FailureDetector detector;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Where a peer's connection is served. */
    private record Seat(String node, LinkType lane) {}

    public Mesh(MeshConfig config, Transport transport) {
        this.config = config;
        this.transport = transport;
        long tickNanos = config.probeEvery().toNanos();
        detector = new FailureDetector(config.suspectAfter().toNanos(), LATE_TICKS * tickNanos);
    }

    public PeerIdentity self() {
        return config.self();
    }

    /** @param service its number on the wire, 0 to 255 */
    public void register(int service, PeerService handler) {
        if (services.putIfAbsent(service, handler) != null) {
            throw new IllegalArgumentException("service " + service + " is already registered");
        }
    }

    /** @param loops runs what goes on until {@link #close}, and again when it crashed */
    public void start(Executor loops) {
        loops.execute(this::probe);
    }

    // -- who there is -----------------------------------------------------------------------------------------------

    /** Links go to these nodes, and no others; this node among them is passed over. */
    public void members(Collection<PeerAddress> members) {
        membership.run(() -> {
            if (closed.get()) {
                return;
            }
            Map<String, PeerAddress> wanted = members.stream()
                    .filter(member -> !member.node().equals(config.self().node()))
                    .collect(Collectors.toMap(PeerAddress::node, Function.identity(), (first, second) -> second));
            List.copyOf(links.keySet()).stream()
                    .filter(node -> !wanted.containsKey(node))
                    .forEach(this::remove);
            wanted.values().forEach(this::add);
        });
    }

    private void remove(String node) {
        links.remove(node).values().forEach(PeerLink::close);
        synchronized (detector) {
            detector.forget(node);
        }
        services.values().forEach(service -> service.removed(node));
    }

    private void add(PeerAddress peer) {
        Map<LinkType, PeerLink> before = links.get(peer.node());
        if (before != null) {
            if (before.get(LinkType.CONTROL).peer().equals(peer)) {
                return;
            }
            before.values().forEach(PeerLink::close);
        }
        synchronized (detector) {
            detector.watch(peer.node(), config.nanos().getAsLong());
        }
        Map<LinkType, PeerLink> lanes = new EnumMap<>(LinkType.class);
        for (LinkType lane : LinkType.values()) {
            lanes.put(lane, link(peer, lane));
        }
        links.put(peer.node(), lanes);
        lanes.values().forEach(PeerLink::start);
    }

    private PeerLink link(PeerAddress peer, LinkType lane) {
        Backoff backoff = new Backoff(MeshConfig.RECONNECT_FIRST, MeshConfig.RECONNECT_LAST, config.random());
        return new PeerLink(
                peer, lane, new Frame.Hello(config.cluster(), config.self()), transport, backoff, new Reports());
    }

    /** Every other member, reachable or not. */
    public Set<String> peers() {
        return Set.copyOf(links.keySet());
    }

    /** A closed mesh has no peers, which does not mean that the node is alone. */
    public boolean isClosed() {
        return closed.get();
    }

    /** Peers that answer probes, in both directions. */
    public Set<String> reachable() {
        synchronized (detector) {
            return detector.reachable();
        }
    }

    /** Reachable peers that have no connection of their own to this node, and therefore cannot send it anything. */
    public List<String> oneWay() {
        return reachable().stream()
                .filter(node -> !seats.containsKey(new Seat(node, LinkType.CONTROL)))
                .sorted()
                .toList();
    }

    /** Peers that do not answer probes. They are members still. */
    public Set<String> suspected() {
        synchronized (detector) {
            return detector.suspected();
        }
    }

    // -- sending ----------------------------------------------------------------------------------------------------

    /**
     * Hands a message over to be sent. It arrives after those of the same priority that were taken before it, or is lost
     * with the connection.
     *
     * @return false when it is not sent: no connection, or too much waits for it
     */
    public boolean send(String node, int service, Priority priority, Bytes content) {
        return offer(node, priority, new Frame.Letter(service, content).encode());
    }

    /**
     * As {@link #send}, for the parts of something that can be larger than what may wait for a connection. Either all parts are queued
     * or none, and each is encoded only when it is sent.
     *
     * @param parts not empty; none may exceed {@link LinkType#MESSAGE_BYTES_MAX} when it is encoded
     * @param partBytes the size of the largest part
     */
    public <T> boolean sendInParts(
            String node, int service, Priority priority, List<T> parts, Function<T, Bytes> encode, int partBytes) {
        Map<LinkType, PeerLink> lanes = links.get(node);
        Iterator<byte[]> messages = parts.stream()
                .map(part -> new Frame.Letter(service, encode.apply(part)).encode())
                .iterator();
        return lanes != null && lanes.get(priority.lane()).offer(priority, messages, partBytes);
    }

    /**
     * As {@link #send} with {@link Priority#CONTROL}, for a small message that a client waits for. It spares the time that waking the link's
     * thread takes.
     */
    public boolean sendUrgent(String node, int service, Bytes content) {
        Map<LinkType, PeerLink> lanes = links.get(node);
        return lanes != null
                && lanes.get(LinkType.CONTROL)
                        .offerUrgent(Priority.CONTROL, new Frame.Letter(service, content).encode());
    }

    /** {@link #sendUrgent} to every peer. It suits periodic reports, for which waking a thread would cost more than sending. */
    public void sendUrgentToAll(int service, Bytes content) {
        links.keySet().forEach(node -> sendUrgent(node, service, content));
    }

    /** {@link #send} to every peer. @return to how many */
    public int sendToAll(int service, Priority priority, Bytes content) {
        byte[] message = new Frame.Letter(service, content).encode();
        return (int) links.keySet().stream()
                .filter(node -> offer(node, priority, message))
                .count();
    }

    private boolean offer(String node, Priority priority, byte[] message) {
        if (message.length > LinkType.MESSAGE_BYTES_MAX) {
            throw new IllegalArgumentException("a gossip message of " + message.length + " bytes is too large");
        }
        Map<LinkType, PeerLink> lanes = links.get(node);
        return lanes != null && lanes.get(priority.lane()).offer(priority, message);
    }

    // -- probes -----------------------------------------------------------------------------------------------------

    private void probe() {
        long sequence = 0;
        while (!closed.get()) {
            sequence++;
            byte[] ping = new Frame.Ping(sequence).encode();
            links.values().forEach(lanes -> lanes.get(LinkType.CONTROL).offerUrgent(Priority.PROBE, ping));
            if (sequence % TICKS_PER_DATA_PROBE == 0) {
                links.values().forEach(lanes -> lanes.get(LinkType.DATA).offer(Priority.DATA_PROBE, ping));
            }
            tell(detected());
            LockSupport.parkNanos(config.probeEvery().toNanos());
        }
    }

    private List<Change> detected() {
        synchronized (detector) {
            return detector.tick(config.nanos().getAsLong());
        }
    }

    private void tell(List<Change> changes) {
        for (Change change : changes) {
            LOG.atInfo()
                    .addKeyValue("peer", change.node())
                    .log(change.reachable() ? "a peer is reachable" : "a peer is unreachable");
            Map<LinkType, PeerLink> lanes = links.get(change.node());
            if (!change.reachable() && lanes != null) {
                lanes.values().forEach(PeerLink::reset); // what hangs may hang for minutes
            }
            // Two threads report changes, and the last report must match the current state.
            reporting.run(() -> {
                boolean now = reachable().contains(change.node());
                services.values().forEach(service -> service.reachable(change.node(), now));
            });
        }
    }

    /** What the links report. */
    private final class Reports implements PeerLink.Owner {
        @Override
        public void connected(PeerIdentity peer, LinkType lane) {
            services.values().forEach(service -> service.connected(peer, lane));
        }

        @Override
        public void answered(String node, LinkType lane) {
            if (lane == LinkType.CONTROL) {
                List<Change> changes;
                synchronized (detector) {
                    changes = detector.answered(node, config.nanos().getAsLong());
                }
                tell(changes);
            }
        }
    }

    // -- connections that others opened -----------------------------------------------------------------------------

    /** How to answer on a connection that a peer opened. */
    public interface Reply {
        /** Without waiting; what cannot be sent is lost. */
        void send(byte[] message);

        void close();
    }

    /** Serves a connection that a peer opened; the peer has shown the cluster's secret. */
    public Transport.Receiver accept(LinkType lane, Reply reply) {
        return new Inbound(lane, reply);
    }

    private final class Inbound implements Transport.Receiver {
        private final LinkType lane;
        private final Reply reply;
        private PeerIdentity from = new PeerIdentity("", new java.util.UUID(0, 0));
        private boolean greeted;

        Inbound(LinkType lane, Reply reply) {
            this.lane = lane;
            this.reply = reply;
        }

        @Override
        public void received(byte[] message) {
            switch (Frame.decode(message)) {
                case Frame.Hello(String cluster, PeerIdentity peer) -> greet(cluster, peer);
                case Frame.Ping(long sequence) -> reply.send(new Frame.Pong(sequence).encode());
                case Frame.Pong pong -> throw new Malformed("received an unsolicited response");
                case Frame.Letter(int service, Bytes content) -> {
                    PeerService handler = services.get(service);
                    if (!greeted) {
                        throw new Malformed("received a message before the handshake");
                    }
                    if (handler != null) { // a later version may have services we do not know
                        handler.received(from, content);
                    }
                }
            }
        }

        private void greet(String cluster, PeerIdentity peer) {
            if (greeted
                    || !cluster.equals(config.cluster())
                    || peer.node().equals(config.self().node())) {
                throw new Malformed("received a handshake that is not intended for this node");
            }
            from = peer;
            greeted = true;
            Inbound before = seats.put(new Seat(peer.node(), lane), this);
            if (before != null) {
                before.reply.close(); // of an earlier life, or half open
            }
            reply.send(new Frame.Hello(config.cluster(), config.self()).encode());
        }

        @Override
        public void closed() {
            if (greeted) {
                seats.remove(new Seat(from.node(), lane), this);
            }
        }
    }

    /** May be called twice. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            Map<String, Map<LinkType, PeerLink>> last = new HashMap<>();
            membership.run(() -> {
                last.putAll(links);
                links.clear();
            });
            last.values().forEach(lanes -> lanes.values().forEach(PeerLink::close));
            seats.values().forEach(inbound -> inbound.reply.close());
        }
    }
}
