package dev.parley.coordination.health;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.store.data.Bytes;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The newest {@link DiskStatus} of each node. It travels separately from {@link NodeReports}, whose format earlier releases do not let
 * grow. Those releases ignore this service and send no status. Thread-safe.
 */
public final class DiskReports implements PeerService {
    /** The number of this service on the links. */
    public static final int SERVICE = 202;

    private record Received(DiskStatus status, long atNanos) {}

    private final Map<String, Received> newest = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    DiskReports(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void put(String node, DiskStatus status) {
        newest.put(node, new Received(status, nanos.getAsLong()));
    }

    /** The reports that have not expired, by node. */
    public Map<String, DiskStatus> current() {
        long now = nanos.getAsLong();
        Map<String, DiskStatus> current = new TreeMap<>();
        newest.forEach((node, received) -> {
            if (!NodeReports.hasExpired(received.atNanos(), now)) {
                current.put(node, received.status());
            }
        });
        return current;
    }

    @Override
    public void received(PeerIdentity from, Bytes message) {
        put(from.node(), DiskStatus.decode(message));
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {}

    @Override
    public void removed(String node) {
        newest.remove(node);
    }
}
