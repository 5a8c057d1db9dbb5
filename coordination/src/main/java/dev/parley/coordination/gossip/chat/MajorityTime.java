package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The latest time that the wall clocks of a majority of the members have reached. Messages age by this time, so a minority of wrong clocks
 * cannot expire them. The reports have a service of their own, which nodes of earlier releases ignore. Thread-safe.
 */
final class MajorityTime implements PeerService {
    static final int SERVICE = 7;

    /** A clock may have been corrected since its last report. */
    static final Duration REPORT_LIFETIME = Duration.ofSeconds(10);

    private record Report(long epochMillis, long receivedNanos) {}

    private final Supplier<Set<String>> peers;
    private final LongSupplier nanos;
    private final LongSupplier epochMillis;
    private final Map<String, Report> reports = new HashMap<>();

    MajorityTime(Supplier<Set<String>> peers, LongSupplier nanos, LongSupplier epochMillis) {
        this.peers = peers;
        this.nanos = nanos;
        this.epochMillis = epochMillis;
    }

    /** This node's report, which must be sent to the peers several times in each {@link #REPORT_LIFETIME}. */
    Bytes report() {
        return new BinaryWriter(8).i64(epochMillis.getAsLong()).toBytes();
    }

    /** Returns 0, at which no message is old, unless a majority has reported. */
    synchronized long millis() {
        dropOldReports(nanos.getAsLong());
        // A node with an empty disk hears from its peers before it has the list of members.
        Set<String> others = new HashSet<>(peers.get());
        others.addAll(reports.keySet());
        int majority = (others.size() + 1) / 2 + 1;

        List<Long> clocks = new ArrayList<>();
        clocks.add(epochMillis.getAsLong());
        reports.values().forEach(report -> clocks.add(report.epochMillis()));
        clocks.sort(Comparator.reverseOrder());
        return clocks.size() < majority ? 0 : clocks.get(majority - 1);
    }

    /**
     * How far this node's clock is behind that of the peer that is furthest ahead. A delayed report makes a peer's clock seem behind, and
     * never ahead, so neither a slow network nor a pause raises this value. A node whose clock is ahead shows in the values of its peers.
     */
    synchronized Duration behind() {
        long now = nanos.getAsLong();
        dropOldReports(now);
        long own = epochMillis.getAsLong();
        return Duration.ofMillis(reports.values().stream()
                .mapToLong(report -> report.epochMillis() + (now - report.receivedNanos()) / 1_000_000 - own)
                .reduce(0, Math::max));
    }

    private void dropOldReports(long nowNanos) {
        reports.values().removeIf(report -> nowNanos - report.receivedNanos() > REPORT_LIFETIME.toNanos());
    }

    @Override
    public synchronized void received(PeerIdentity from, Bytes message) {
        reports.put(from.node(), new Report(new BinaryReader(message).i64(), nanos.getAsLong()));
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        // ChatReplication sends a report with each digest, including the first of a connection.
    }
}
