package dev.parley.http.server;

import com.google.protobuf.Message;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.cluster.Meters;
import dev.parley.http.api.resource.Caller;
import dev.parley.http.api.resource.Trail;
import dev.parley.http.api.resource.UserLimit;
import dev.parley.http.etcd.CallScope;
import dev.parley.http.etcd.EtcdApi;
import dev.parley.http.etcd.EtcdCall;
import dev.parley.http.etcd.EtcdCall.Serving;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Problem;
import dev.parley.store.storage.DamagedTables;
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
 * <p>The authority of a call is not checked, see {@link AuthorityMask}. DNS rebinding needs a browser, and browsers get HTTP/1.1 here.
 */
final class GrpcHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcHandler.class);

    private final AccessControl access;
    private final EtcdApi api;
    private final HeapShare heap;
    private final Meters meters;

    GrpcHandler(AccessControl access, EtcdApi api, HeapShare heap, Meters meters) {
        super(InvocationType.NON_BLOCKING);
        this.access = access;
        this.api = api;
        this.heap = heap;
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
        Thread.ofVirtual().name("parley-grpc-request").start(() -> serve(request, response, callback));
        return true;
    }

    private void serve(Request request, Response response, Callback callback) {
        GrpcProgress progress = new GrpcProgress(request);
        HeapShare.Part part = heap.part(progress);
        Optional<EtcdCall> call = api.byRpc(rpcOf(request));
        LongSupplier nanos = api.node().environment().nanos();
        long began = nanos.getAsLong();
        String route = call.map(known -> "/" + known.rpc()).orElse("");
        Trail trail = access.trail(
                route,
                EtcdCall.auditClass(rpcOf(request)),
                true,
                () -> new Trail.From(
                        Request.getRemoteAddr(request),
                        request.getMethod(),
                        api.node().environment().requestIds().get()));
        GrpcExchange exchange = new GrpcExchange(
                progress.observedRequest(), progress.observed(response), part, api.node(), (status, waited) -> {
                    boolean isWritten = trail.answered(status);
                    meters.answered(request.getMethod(), route, status, nanos.getAsLong() - began - waited);
                    if (!isWritten && status == HttpStatus.OK_200) {
                        throw EtcdFailure.of(
                                Code.UNKNOWN, "the audit log cannot be written; the call may have been done");
                    }
                });
        Callback end = Callback.from(callback, part::close);
        try {
            EtcdCall known =
                    call.orElseThrow(() -> EtcdFailure.of(Code.UNIMPLEMENTED, "unknown method " + rpcOf(request)));
            Optional<ClientEndPoint> client = ClientEndPoint.of(request);
            Caller caller = access.identify(
                    tokenOf(request),
                    CertificateUsers.of(request),
                    client.map(ClientEndPoint::address).orElse(""),
                    trail);
            if (!caller.user().isEmpty()) {
                client.ifPresent(connection -> connection.belongTo(() -> caller.take(UserLimit.CONNECTIONS)));
            }
            exchange.authenticated(caller);
            serve(known, exchange, end);
        } catch (dev.parley.http.message.Request.ClientGone gone) {
            end.succeeded(); // a failure would be answered with an error, and reported
        } catch (EtcdFailure failure) {
            exchange.finish(failure, end);
        } catch (Problem problem) {
            exchange.finish(EtcdFailure.of(problem), end);
        } catch (DamagedTables damage) {
            exchange.finish(EtcdFailure.stopped(), end);
        } catch (RuntimeException fault) {
            LOG.atError()
                    .addKeyValue("path", ApiHandler.pathOf(request))
                    .setCause(fault)
                    .log("A request failed because of a bug.");
            exchange.finish(EtcdFailure.of(Code.INTERNAL, "the fault is in the node's log"), end);
        }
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

    private void serve(EtcdCall call, GrpcExchange exchange, Callback end) {
        switch (call.serving()) {
            case Serving.Single single -> {
                Message sent = exchange.next(call.request()).orElse(call.request());
                CallScope scope = exchange.scope();
                exchange.finish(single.answer().apply(sent, scope), end);
            }
            case Serving.Stream stream -> {
                Runnable atEnd = api.node().watches().whenStopping(() -> exchange.end(EtcdFailure.stopped()));
                Runnable forget =
                        access.whileAllowed(exchange.scope().caller(), () -> exchange.end(EtcdFailure.denied()));
                try {
                    if (stream.lasting()) {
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
    }
}
