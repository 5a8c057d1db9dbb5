package dev.parley.http.server;

import com.google.protobuf.Message;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.audit.Trail;
import dev.parley.http.etcd.EtcdApi;
import dev.parley.http.etcd.EtcdCall;
import dev.parley.http.etcd.EtcdCall.Serving;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.PendingReply;
import dev.parley.http.etcd.UnaryReply;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request.ClientGone;
import dev.parley.http.message.TurnFailures;
import dev.parley.http.server.grpc.GrpcBatches;
import dev.parley.http.server.grpc.GrpcConnection;
import dev.parley.http.server.grpc.GrpcExchange;
import dev.parley.http.server.grpc.GrpcWriter;
import dev.parley.store.data.Claimant;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.TurnDenied;
import dev.parley.store.turns.Turns;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves gRPC, which is what a client wants that begins with HTTP/2. Stands behind {@link ApiHandler}, which leaves these requests to it because
 * it writes and reads in ways that only HTTP/1.1 allows.
 *
 * <p>A small request for keys or leases begins on the thread that reads from the client, and {@link GrpcBatches} sends its response. Every
 * other call gets a virtual thread.
 *
 * <p>The authority of a call is not checked, see {@code AuthorityMask}. DNS rebinding needs a browser, and browsers get HTTP/1.1 here.
 */
final class GrpcHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcHandler.class);

    private final AccessControl access;
    private final EtcdApi api;
    private final HeapShare heap;
    private final UserAdmission admission;
    private final Turns turns;
    private final Meters meters;

    GrpcHandler(
            AccessControl access, EtcdApi api, HeapShare heap, UserAdmission admission, Turns turns, Meters meters) {
        super(InvocationType.NON_BLOCKING);
        this.access = access;
        this.api = api;
        this.heap = heap;
        this.admission = admission;
        this.turns = turns;
        this.meters = meters;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
        if (type == null || !type.startsWith("application/grpc")) {
            Response.writeError(
                    request, response, callback, HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505, "HTTP/2 is for gRPC only");
            return true;
        }
        request.addIdleTimeoutListener(timeout -> false); // a watch may be silent for long
        Call call = new Call(request, response, callback);
        if (api.isPrompt(call.rpc)
                && !access.isAuditWaitedFor()
                && !access.mayBlockOn(tokenOf(request), () -> CertificateUsers.of(request))
                && call.exchange.hasArrived()) {
            call.attempt(call::serve);
        } else {
            call.onOwnThread(call::serve);
        }
        return true;
    }

    /** One call until it is answered. Its steps may run on different threads, one after the other. */
    private final class Call {
        private final Request request;
        private final Response response;
        private final HeapShare.Part part;
        private final String rpc;
        private final Party connection;
        private final GrpcExchange exchange;
        private final Callback end;
        private final LongSupplier nanos = api.node().environment().nanos();
        private final long began = nanos.getAsLong();
        private String route = "";
        private Trail trail = Trail.NONE;

        Call(Request request, Response response, Callback callback) {
            this.request = request;
            this.response = response;
            this.rpc = rpcOf(request);
            this.connection = ClientEndPoint.partyOf(request);
            GrpcProgress progress = new GrpcProgress(request);
            this.part = heap.part(progress);
            this.exchange = new GrpcExchange(
                    progress.observedRequest(), progress.observed(response), part, api.node(), this::answered);
            this.end = Callback.from(abortingOnFailure(callback), part::close);
        }

        private void answered(int status, long waitedNanos) {
            Turns.beginResponse();
            boolean isWritten = trail.answered(status);
            meters.answered(request.getMethod(), route, status, nanos.getAsLong() - began - waitedNanos);
            if (!isWritten && status == HttpStatus.OK_200) {
                throw EtcdFailure.of(
                        Code.UNKNOWN, "the audit log cannot be written; the request may have been applied");
            }
        }

        void onOwnThread(Runnable step) {
            Thread.ofVirtual()
                    .name("parley-grpc-request")
                    .start(() -> turns.run(
                            () -> connection.as(exchange.user()),
                            exchange::isClientGone,
                            exchange::turnTimeout,
                            () -> attempt(step)));
        }

        /** Runs a step, and ends the call if the step fails. */
        void attempt(Runnable step) {
            try {
                step.run();
            } catch (RuntimeException | Error failure) {
                fail(failure);
            }
        }

        private void fail(Throwable failure) {
            exchange.discardInput();
            switch (failure) {
                case ClientGone gone -> end.failed(gone);
                case EtcdFailure refusal -> exchange.finish(refusal, end);
                case Problem problem -> exchange.finish(EtcdFailure.of(problem), end);
                case TurnDenied denied -> fail(TurnFailures.of(denied));
                case DamagedTables damage -> exchange.finish(EtcdFailure.stopped(), end);
                default -> {
                    LOG.atError()
                            .addKeyValue("path", ApiHandler.pathOf(request))
                            .setCause(failure)
                            .log("A request failed because of an internal error.");
                    exchange.finish(
                            EtcdFailure.of(Code.INTERNAL, "internal error; see the node's log for details"), end);
                }
            }
        }

        void serve() {
            Optional<EtcdCall> known = api.byRpc(rpc);
            route = known.isPresent() ? ApiHandler.pathOf(request) : "";
            trail = access.trail(
                    route,
                    EtcdCall.auditClass(rpc),
                    true,
                    () -> new Trail.From(
                            Request.getRemoteAddr(request),
                            request.getMethod(),
                            api.node().environment().requestIds().get()));
            EtcdCall call = known.orElseThrow(() -> EtcdFailure.of(Code.UNIMPLEMENTED, "unknown method " + rpc));
            exchange.authenticated(identify());
            if (request.getHeaders().contains(WriteHeaders.FENCE)) {
                throw WriteHeaders.fenceRefused();
            }
            switch (call.serving()) {
                case Serving.Single single ->
                    serve(single, exchange.next(call.request()).orElse(call.request()));
                case Serving.Stream stream -> serve(stream);
            }
        }

        private Caller identify() {
            Optional<ClientEndPoint> client = ClientEndPoint.of(request);
            Caller caller = access.identify(
                    tokenOf(request),
                    CertificateUsers.of(request),
                    client.map(ClientEndPoint::address).orElse(""),
                    trail);
            if (!caller.user().isEmpty()) {
                client.ifPresent(connection -> connection.belongTo(() -> caller.take(UserLimit.CONNECTIONS)));
                Claimant claimant = caller.claimant();
                part.belongTo(claimant);
                admission.claim(request, response, claimant);
            }
            return caller;
        }

        private void serve(Serving.Single single, Message sent) {
            exchange.scope().caller().requireCredentialAfterBody();
            if (single.deferred().isEmpty()) {
                exchange.finish(single.answer().apply(sent, exchange.scope()), end);
                return;
            }
            GrpcBatches batches = GrpcConnection.of(request).batches();
            single.deferred().get().begin().apply(sent, exchange.scope()).thenAccept(pending -> {
                if (pending.isBrief() && !access.isAuditWaitedFor()) {
                    batches.add(() -> prepare(pending));
                } else {
                    onOwnThread(() -> exchange.finish(pending.make().get(), end));
                }
            });
        }

        private Optional<GrpcWriter.LastWrite> prepare(PendingReply pending) {
            try {
                UnaryReply reply = pending.make().get();
                Optional<GrpcWriter.LastWrite> write = exchange.reserve(reply, end);
                if (write.isEmpty()) {
                    onOwnThread(() -> exchange.finish(reply, end));
                }
                return write;
            } catch (RuntimeException | Error failure) {
                fail(failure);
                return Optional.empty();
            }
        }

        private void serve(Serving.Stream stream) {
            Runnable atEnd = api.node().watches().whenStopping(() -> exchange.end(EtcdFailure.leaving()));
            Runnable forget =
                    access.whileAllowed(exchange.scope().caller(), () -> exchange.end(EtcdFailure.of(access.denial())));
            try {
                if (stream.lasting()) {
                    Turns.beginResponse();
                    exchange.keepOpen();
                }
                stream.serve().accept(exchange);
            } finally {
                forget.run();
                atEnd.run();
            }
            exchange.finish(end);
        }
    }

    /**
     * A call fails only if its client has gone, so it needs no error response. Reporting success instead would leak the call's memory,
     * because Jetty then waits forever for a last write that the client has cancelled.
     */
    private static Callback abortingOnFailure(Callback callback) {
        return Callback.from(
                callback.getInvocationType(),
                callback::succeeded,
                gone -> callback.failed(new Request.Handler.AbortException(gone)));
    }

    /** Clients of etcd have sent it by either name. */
    private static Optional<String> tokenOf(Request request) {
        return Optional.ofNullable(request.getHeaders().get("token"))
                .or(() -> Optional.ofNullable(request.getHeaders().get("authorization")));
    }

    private static String rpcOf(Request request) {
        String path = ApiHandler.pathOf(request);
        return path.startsWith("/") ? path.substring(1) : path;
    }
}
