package dev.parley.http.server;

import dev.parley.http.api.cluster.metrics.LimitMeters;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.server.ClientEndPoint.Admission;
import dev.parley.http.server.grpc.GrpcWriter;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.Shortage;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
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
 *
 * <p>The user of a connection is known only after its admission. If that user may not have the room, because it is reserved for others,
 * {@link #claim} revokes the admission, and the node is full for that user alone.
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
    private final BooleanSupplier isEnforced;
    private final HolderAccount connections = new HolderAccount();
    private final DescriptorBudget descriptors = DescriptorBudget.ofThisProcess();
    private final Semaphore overflowRequests = new Semaphore(OVERFLOW_REQUESTS_MAX);

    ConnectionAdmission(
            DirectRouter router, HeapShare heap, ServerErrors errors, LongSupplier nanos, BooleanSupplier isEnforced) {
        this.isEnforced = isEnforced;
        this.router = router;
        this.heap = heap;
        this.errors = errors;
        this.nanos = nanos;
    }

    DescriptorBudget descriptors() {
        return descriptors;
    }

    void reportTo(LimitMeters limits) {
        limits.track(CountedLimit.CONNECTIONS, descriptors::admitted, descriptors::connectionsMax)
                .heldBy(connections::largestUsers);
        limits.track(CountedLimit.CONNECTION_BYTES, heap::connectionBytes, heap::connectionBytesMax)
                .heldBy(heap::largestConnectionHolders);
        limits.track(CountedLimit.BODY_BYTES, heap::bodyBytes, heap::limit).heldBy(heap::largestBodyHolders);
        limits.track(CountedLimit.DESCRIPTORS, descriptors::open, descriptors::limit)
                .heldBy(connections::largestUsers);
    }

    /** The number of open sockets at which a port stops accepting. */
    int socketsMax() {
        long fitting = heap.connectionBytesMax() / REQUEST_BYTES;
        return (int) Reserve.within(CountedLimit.CONNECTIONS, fitting).ceiling() + OVERFLOW_CONNECTIONS_MAX;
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
            ClientEndPoint.of(request)
                    .filter(peer -> !peer.isAdmitted())
                    .ifPresent(peer -> peer.admit(new Admission(0, () -> {})));
            return false;
        }
        if (!isGrpc) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
        boolean isLongLived = isLongLived(path, request.getHeaders());
        if (CertifiedOnly.isProbe(path) || (!isLongLived && admitOverflow(request))) {
            return false;
        }
        Problem full = HeapShare.tooManyConnections(
                descriptors.admitted() >= descriptors.connectionsMax()
                        ? CountedLimit.CONNECTIONS
                        : CountedLimit.CONNECTION_BYTES);
        if (isGrpc) {
            new GrpcWriter(request, response, nanos, status -> {}, () -> {}).finish(forGrpc(path, full), callback);
        } else {
            errors.answer(request, response, callback, full);
        }
        return true;
    }

    /** etcd's clients reopen a stream only after UNAVAILABLE, which for a write would leave the outcome open. */
    private static EtcdFailure forGrpc(String path, Problem full) {
        return ETCD_STREAMS.contains(path)
                ? EtcdFailure.of(EtcdFailure.Code.UNAVAILABLE, full.detail())
                : EtcdFailure.of(full);
    }

    /**
     * Charges an authenticated request's connection to its user, and the request too if it is long-lived.
     *
     * @throws Problem if the request needs room that is reserved for others; {@link EtcdFailure} for a gRPC call
     */
    void claim(Request request, Response response, Claimant claimant) {
        String path = ApiHandler.pathOf(request);
        if (claimant.user().isEmpty() || path.startsWith(NodesOnly.INTERNAL) || CertifiedOnly.isProbe(path)) {
            return;
        }
        boolean isGrpc = request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
        boolean isLongLived = isLongLived(path, request.getHeaders());
        Optional<ClientEndPoint> client = ClientEndPoint.of(request);
        Optional<Shortage> shortage = client.flatMap(connection -> claimConnection(connection, claimant));
        if (shortage.isPresent()) {
            // A socket that stayed open would take the room of another user's connection.
            if (isGrpc) {
                client.orElseThrow().dismiss();
            } else {
                response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
            }
            if (!isLongLived && admitOverflow(request)) {
                return;
            }
        } else if (isLongLived) {
            shortage = claimRequest(request, requestBytes(request, path, isGrpc), claimant);
        }
        if (shortage.isPresent()) {
            Problem refusal = LimitProblems.of(ProblemType.NODE_FULL, shortage.get());
            throw isGrpc ? forGrpc(path, refusal) : refusal;
        }
    }

    private Optional<Shortage> claimConnection(ClientEndPoint client, Claimant claimant) {
        Admission admission = client.claim();
        if (admission == null) {
            return Optional.empty();
        }
        String user = claimant.user();
        Optional<Shortage> shortage = descriptors
                .userReserve()
                .check(claimant, connections.of(user), descriptors.admitted() - 1L, 1)
                .filter(found -> !claimant.isAdministrator())
                .or(() -> heap.tryClaim(claimant, admission.bytes()));
        if (shortage.isPresent()) {
            client.revoke(admission);
        } else {
            connections.add(user, 1);
            client.whenClosed(connections.release(user, 1));
            client.whenClosed(heap.releaseClaim(claimant, admission.bytes()));
        }
        return shortage;
    }

    private Optional<Shortage> claimRequest(Request request, long bytes, Claimant claimant) {
        if (bytes == 0) {
            return Optional.empty();
        }
        Optional<Shortage> shortage = heap.tryClaim(claimant, bytes);
        if (shortage.isEmpty()) {
            Runnable release = heap.releaseClaim(claimant, bytes);
            Request.addCompletionListener(request, failure -> release.run());
        }
        return shortage;
    }

    private boolean admitConnection(Request request) {
        ClientEndPoint client = ClientEndPoint.of(request).orElse(null);
        if (client == null || client.isAdmitted()) {
            return true;
        }
        if (client.isRevoked()
                || !(isEnforced.getAsBoolean() ? descriptors.tryAdmitWithReserve() : descriptors.tryAdmit())) {
            return false;
        }
        long bytes = heapBytes(request) + (request.getConnectionMetaData().isSecure() ? TLS_BYTES : 0);
        Optional<Runnable> memory = heap.tryReserve(bytes);
        var isReleased = new AtomicBoolean();
        memory.ifPresentOrElse(
                release -> client.admit(new Admission(bytes, () -> {
                    if (isReleased.compareAndSet(false, true)) {
                        release.run();
                        descriptors.release();
                    }
                })),
                descriptors::release);
        return memory.isPresent();
    }

    /** A connection's reservation covers one direct request. A request to Javalin takes more, and gRPC has many calls at once. */
    private long requestBytes(Request request, String path, boolean isGrpc) {
        if (isGrpc) {
            return heapBytes(request);
        }
        return router.find(path).isPresent() ? 0 : SERVLET_BYTES;
    }

    private boolean admitRequest(Request request, String path, boolean isGrpc) {
        long bytes = requestBytes(request, path, isGrpc);
        if (bytes == 0) {
            return true;
        }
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
