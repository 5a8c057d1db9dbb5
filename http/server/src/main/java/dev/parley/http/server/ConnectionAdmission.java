package dev.parley.http.server;

import dev.parley.http.api.cluster.LimitMeters;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.store.data.CountedLimit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Admits only as many connections as fit into the heap and the {@link DescriptorBudget}. A connection reserves its memory with its first
 * request and keeps the reservation until it closes, so new clients cannot displace those that are already connected.
 *
 * <p>A full node still accepts some further connections, because a refusal has to be explained, and because other nodes, probes and
 * operators have to get through. Such a connection can make one short request, but cannot open a watch or a stream.
 */
final class ConnectionAdmission extends Handler.Abstract.NonBlocking {

    private static final int OVERFLOW_CONNECTIONS_MAX = 256;
    private static final int OVERFLOW_REQUESTS_MAX = 128;

    // These sizes are measured by consistency-tests/benchmarks/connection-memory.
    private static final int REQUEST_BYTES = 7_500;
    private static final int TLS_BYTES = 8_000;
    private static final int THREAD_BYTES = 4_000;
    private static final int SERVLET_BYTES = 13_000;

    private static final String EVENT_STREAM = "text/event-stream";
    private static final String ETCD_WATCH = "/etcdserverpb.Watch/Watch";
    private static final Set<String> ETCD_WAITS =
            Set.of("/v3lockpb.Lock/Lock", "/v3electionpb.Election/Campaign", "/v3/lock/lock", "/v3/election/campaign");
    private static final Set<String> ETCD_STREAMS = Set.of(
            ETCD_WATCH,
            "/etcdserverpb.Lease/LeaseKeepAlive",
            "/v3electionpb.Election/Observe",
            "/v3/watch",
            "/v3/election/observe");

    private final DirectRouter router;
    private final HeapShare heap;
    private final ServerErrors errors;
    private final LongSupplier nanos;
    private final DescriptorBudget descriptors = DescriptorBudget.ofThisProcess();
    private final Semaphore overflowRequests = new Semaphore(OVERFLOW_REQUESTS_MAX);

    ConnectionAdmission(DirectRouter router, HeapShare heap, ServerErrors errors, LongSupplier nanos) {
        this.router = router;
        this.heap = heap;
        this.errors = errors;
        this.nanos = nanos;
    }

    DescriptorBudget descriptors() {
        return descriptors;
    }

    void reportTo(LimitMeters limits) {
        limits.track(CountedLimit.CONNECTIONS, descriptors::admitted, descriptors::connectionsMax);
        limits.track(CountedLimit.CONNECTION_BYTES, heap::connectionBytes, heap::connectionBytesMax);
        limits.track(CountedLimit.DESCRIPTORS, descriptors::open, descriptors::limit);
    }

    /** The number of open sockets at which a port stops accepting. */
    int socketsMax() {
        return (int) Math.min(CountedLimit.CONNECTIONS.max(), heap.connectionBytesMax() / REQUEST_BYTES)
                + OVERFLOW_CONNECTIONS_MAX;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        String path = ApiHandler.pathOf(request);
        boolean isGrpc = request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
        if (admitConnection(request) && admitRequest(request, path, isGrpc)) {
            return false;
        }
        if (path.startsWith(NodesOnly.INTERNAL)) {
            // The links between nodes are few, and stay open whatever clients do.
            ClientEndPoint.of(request).filter(peer -> !peer.isAdmitted()).ifPresent(peer -> peer.admit(() -> {}));
            return false;
        }
        if (!isGrpc) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
        boolean isLongLived = isLongLived(path, request.getHeaders());
        if (CertifiedOnly.PROBES.contains(path) || (!isLongLived && admitOverflow(request))) {
            return false;
        }
        Problem full = HeapShare.tooManyConnections();
        if (isGrpc) {
            // etcd's clients reopen a stream only after UNAVAILABLE, which for a write would leave the outcome open.
            EtcdFailure failure = ETCD_STREAMS.contains(path)
                    ? EtcdFailure.of(EtcdFailure.Code.UNAVAILABLE, full.detail())
                    : EtcdFailure.of(full);
            new GrpcWriter(request, response, nanos, status -> {}, () -> {}).finish(failure, callback);
        } else {
            errors.answer(request, response, callback, full);
        }
        return true;
    }

    private boolean admitConnection(Request request) {
        ClientEndPoint client = ClientEndPoint.of(request).orElse(null);
        if (client == null || client.isAdmitted()) {
            return true;
        }
        if (!descriptors.tryAdmit()) {
            return false;
        }
        Optional<Runnable> memory = heap.tryReserve(
                heapBytes(request) + (request.getConnectionMetaData().isSecure() ? TLS_BYTES : 0));
        memory.ifPresentOrElse(
                release -> client.admit(() -> {
                    release.run();
                    descriptors.release();
                }),
                descriptors::release);
        return memory.isPresent();
    }

    /** A connection's reservation covers one direct request. A request to Javalin takes more, and gRPC has many calls at once. */
    private boolean admitRequest(Request request, String path, boolean isGrpc) {
        if (!isGrpc && router.find(path).isPresent()) {
            return true;
        }
        long bytes = isGrpc ? heapBytes(request) : SERVLET_BYTES;
        Optional<Runnable> memory = heap.tryReserve(bytes);
        if (memory.isEmpty() && !path.equals(ETCD_WATCH)) {
            // Connected clients must still renew leases and polls, so they may use memory meant for bodies.
            HeapShare.Part part = heap.part();
            memory = part.hasRoom(JsonObject.BODY_BYTES_MAX + bytes) && part.take(bytes)
                    ? Optional.of(part::close)
                    : Optional.empty();
        }
        memory.ifPresent(release -> Request.addCompletionListener(request, failure -> release.run()));
        return memory.isPresent();
    }

    private boolean admitOverflow(Request request) {
        if (!overflowRequests.tryAcquire()) {
            return false;
        }
        Request.addCompletionListener(request, failure -> overflowRequests.release());
        return true;
    }

    /** Headers count, because a JWT can be as large as the rest of an open request. */
    private static long heapBytes(Request request) {
        long bytes = REQUEST_BYTES
                + (isStreamWithThread(ApiHandler.pathOf(request), request.getHeaders()) ? THREAD_BYTES : 0);
        for (HttpField header : request.getHeaders()) {
            bytes += header.getValue() == null ? 0 : 2L * header.getValue().length();
        }
        return bytes;
    }

    private static boolean isStreamWithThread(String path, HttpFields headers) {
        return ETCD_STREAMS.contains(path)
                || headers.contains(HttpHeader.UPGRADE, "websocket")
                || (headers.contains(HttpHeader.ACCEPT, EVENT_STREAM) && !path.endsWith("watch"));
    }

    private boolean isLongLived(String path, HttpFields headers) {
        return isStreamWithThread(path, headers)
                || ETCD_WAITS.contains(path)
                || (path.endsWith("watch")
                        && router.find(path)
                                .filter(match -> match.route().events())
                                .isPresent())
                || headers.contains(HttpHeader.ACCEPT, EVENT_STREAM)
                || headers.getValuesList("Prefer").stream().anyMatch(preference -> preference.contains("wait"));
    }
}
