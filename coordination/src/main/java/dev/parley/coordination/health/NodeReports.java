package dev.parley.coordination.health;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the other nodes report about themselves, once or twice a second. A report expires, because the thread that sends it can hang while its node
 * still answers probes. Thread-safe.
 */
public final class NodeReports implements PeerService {
    /** Its number on the links. */
    public static final int SERVICE = 200;

    /** A round lasts half a second. */
    public static final int ROUNDS_PER_UNCHANGED_REPORT = 2;

    /** Longer than an election, so that a node counts as recently ready during one. */
    static final Duration LIFETIME = Duration.ofSeconds(5);

    private final Map<String, Reported> newest = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private final DiskReports disks;

    /** @param nanos a monotonic clock */
    public NodeReports(LongSupplier nanos) {
        this.nanos = nanos;
        this.disks = new DiskReports(nanos);
    }

    /**
     * @param ready linearizable reads and writes are served
     * @param leaving it takes no new work
     * @param revision it has applied
     */
    public record Report(boolean ready, boolean leaving, long revision) {
        public Bytes encode() {
            return new BinaryWriter(16).flag(ready).flag(leaving).i64(revision).toBytes();
        }

        static Report decode(Bytes message) {
            BinaryReader in = new BinaryReader(message);
            Report report = new Report(in.flag(), in.flag(), in.i64());
            in.expectEnd();
            return report;
        }
    }

    /** @param readyAtNanos when the node last reported that it was ready */
    private record Reported(PeerIdentity from, Report report, long atNanos, OptionalLong readyAtNanos) {}

    static boolean hasExpired(long receivedNanos, long nowNanos) {
        return nowNanos - receivedNanos > LIFETIME.toNanos();
    }

    public DiskReports disks() {
        return disks;
    }

    /** Empty if this process of the node has not reported yet, or if its report has expired. */
    public Optional<Report> of(PeerIdentity node) {
        return last(node)
                .filter(reported -> !hasExpired(reported.atNanos(), nanos.getAsLong()))
                .map(Reported::report);
    }

    /** A process that has begun to leave never takes new work again, so this part of its report does not expire. */
    public boolean isLeaving(PeerIdentity node) {
        return last(node).filter(reported -> reported.report().leaving()).isPresent();
    }

    private Optional<Reported> last(PeerIdentity node) {
        return Optional.ofNullable(newest.get(node.node()))
                .filter(reported -> reported.from().equals(node));
    }

    /** The nodes whose last report has expired. */
    public Set<String> expired() {
        long now = nanos.getAsLong();
        return nodesWhere(reported -> hasExpired(reported.atNanos(), now));
    }

    /**
     * The nodes that do not count toward the failures that the cluster tolerates, although they may still have a session.
     *
     * @param suspected the nodes that do not answer probes
     */
    public Set<String> unavailable(Set<String> suspected) {
        Set<String> nodes = new HashSet<>(suspected);
        nodes.addAll(expired());
        disks.current().forEach((node, disk) -> {
            if (disk.state().isStalled()) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /** The nodes that have reported within the lifetime of a report that they were ready. */
    public Set<String> recentlyReady() {
        long now = nanos.getAsLong();
        return nodesWhere(reported -> reported.readyAtNanos().stream().anyMatch(at -> !hasExpired(at, now)));
    }

    private Set<String> nodesWhere(Predicate<Reported> condition) {
        return newest.values().stream()
                .filter(condition)
                .map(reported -> reported.from().node())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        Report report = Report.decode(message);
        long now = nanos.getAsLong();
        OptionalLong readyAt = report.ready()
                ? OptionalLong.of(now)
                : last(from).map(Reported::readyAtNanos).orElseGet(OptionalLong::empty);
        newest.put(from.node(), new Reported(from, report, now, readyAt));
    }

    /** What an earlier process of the node reported says nothing about the new process. */
    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        newest.computeIfPresent(peer.node(), (node, reported) -> reported.from().equals(peer) ? reported : null);
    }

    @Override
    public void removed(String node) {
        newest.remove(node);
    }
}
