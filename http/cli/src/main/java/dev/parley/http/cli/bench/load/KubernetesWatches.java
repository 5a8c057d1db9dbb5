package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * The watches of {@link KubernetesLoad}, and the check that each gets its events once, in order and with the previous value. There is one
 * watch for each namespace, one for all pods, one for the Lease objects, and the rest are for kinds that never change.
 */
final class KubernetesWatches {
    static final int COUNT = 300;

    private static final int ALL_PODS = KubernetesObjects.NAMESPACES;
    private static final int ALL_LEASES = ALL_PODS + 1;

    private final Consumer<String> failures;
    private final LongConsumer deliveries;
    private final long[] newestRevision = new long[COUNT];

    /** For each watch, the sum of the revisions that were written minus the sum of those that were delivered. */
    private final long[] balance = new long[COUNT];

    private int created;
    private long pendingEvents;

    /** @param deliveries gets, for each event, the time at which its write was sent */
    KubernetesWatches(Consumer<String> failures, LongConsumer deliveries) {
        this.failures = failures;
        this.deliveries = deliveries;
    }

    static List<WatchRequest> requests(long startRevision) {
        return IntStream.range(0, COUNT)
                .mapToObj(watch -> WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setWatchId(watch + 1) // zero would leave the choice to the server
                                .setKey(ByteString.copyFromUtf8(prefix(watch)))
                                .setRangeEnd(KubernetesObjects.endOf(prefix(watch)))
                                .setStartRevision(startRevision)
                                .setPrevKv(true))
                        .build())
                .toList();
    }

    private static String prefix(int watch) {
        return switch (watch) {
            case ALL_PODS -> KubernetesObjects.PODS;
            case ALL_LEASES -> KubernetesObjects.LEASES;
            default ->
                watch < ALL_PODS ? KubernetesObjects.namespace(watch) : KubernetesObjects.ROOT + "kind-" + watch + "/";
        };
    }

    boolean areCreated() {
        return created == COUNT;
    }

    /** The events of acknowledged writes that have not arrived. It can be negative, because an event may overtake its write's response. */
    long pendingEvents() {
        return pendingEvents;
    }

    void podWritten(int pod, long revision) {
        expect(KubernetesObjects.namespaceOf(pod), revision);
        expect(ALL_PODS, revision);
    }

    void leaseWritten(long revision) {
        expect(ALL_LEASES, revision);
    }

    private void expect(int watch, long revision) {
        balance[watch] += revision;
        pendingEvents++;
    }

    void receive(WatchResponse response) {
        long watch = response.getWatchId() - 1;
        if (response.getCanceled() || watch < 0 || watch >= COUNT) {
            failures.accept("watch cancelled");
        } else if (response.getCreated()) {
            created++;
        } else {
            response.getEventsList().forEach(event -> receive((int) watch, event));
        }
    }

    private void receive(int watch, Event event) {
        long revision = event.getKv().getModRevision();
        if (revision <= newestRevision[watch]) {
            failures.accept("event out of order");
        } else if (event.getPrevKv().getValue().isEmpty()
                || event.getPrevKv().getVersion() != event.getKv().getVersion() - 1) {
            failures.accept("event without the previous value");
        } else {
            deliveries.accept(KubernetesObjects.writtenAt(event.getKv().getValue()));
        }
        newestRevision[watch] = revision;
        balance[watch] -= revision;
        pendingEvents--;
    }

    /** Once all writes have ended: reports each watch whose events were not those of the acknowledged writes. */
    void verify() {
        for (long difference : balance) {
            if (difference != 0) {
                failures.accept("watch with missing or extra events");
            }
        }
    }
}
