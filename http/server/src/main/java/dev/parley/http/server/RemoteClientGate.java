package dev.parley.http.server;

import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.server.grpc.GrpcWriter;
import dev.parley.store.replica.Replica;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses clients on other machines unless their connection uses TLS and access control is enforced. Probes, other nodes and whoever has the
 * cluster's secret always pass, and so does a scrape of metrics that the operator has opened.
 *
 * <p>The status is 503, because the fault lies in this node's settings. After a 403, a client would not try the other nodes, and would delete
 * its cached configuration.
 */
final class RemoteClientGate extends Handler.Abstract.NonBlocking {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteClientGate.class);

    private static final String GRPC_PROBES = "/grpc.health.v1.Health/";
    private static final String OPT_OUT =
            " If the network is trusted, set http.allow-plaintext to true on every node instead.";
    private static final String NEEDS_TLS = "This node serves clients on other machines only over TLS. Give the nodes"
            + " certificates from parley cert create, and connect with https://." + OPT_OUT;
    private static final String NEEDS_ENFORCEMENT =
            "This node serves clients on other machines only while access control is enforced. On a node's machine, run"
                    + " parley admin and then parley access enforce." + OPT_OUT;

    /** The attribute of a connection that holds whether it comes from this machine. */
    private static final String IS_LOCAL = RemoteClientGate.class.getName();

    private final Predicate<InetAddress> localClients;
    private final boolean opensMetrics;
    private final AccessControl access;
    private final NodeServices node;
    private final ServerErrors errors;
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    RemoteClientGate(
            Predicate<InetAddress> localClients,
            boolean opensMetrics,
            AccessControl access,
            NodeServices node,
            ServerErrors errors) {
        this.localClients = localClients;
        this.opensMetrics = opensMetrics;
        this.access = access;
        this.node = node;
        this.errors = errors;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        ConnectionMetaData connection = request.getConnectionMetaData();
        boolean isTls = connection.getConnection().getEndPoint().getSslSessionData() != null;
        if ((isTls && access.enforces()) || isAlwaysServed(request) || isLocal(connection)) {
            return false;
        }
        Problem refusal = refusal(request, isTls);
        if (connection.getHttpVersion() == HttpVersion.HTTP_2) {
            new GrpcWriter(request, response, node.environment().nanos(), status -> {}, () -> {})
                    .finish(EtcdFailure.of(EtcdFailure.Code.UNAVAILABLE, refusal.detail()), callback);
        } else {
            errors.answer(request, response, callback, refusal);
        }
        return true;
    }

    /** The routes for nodes check the secret themselves, and tell a node with a wrong one what is amiss. */
    private boolean isAlwaysServed(Request request) {
        String path = ApiHandler.pathOf(request);
        return CertifiedOnly.isProbe(path)
                || (opensMetrics && path.equals("/metrics"))
                || path.startsWith(GRPC_PROBES)
                || path.startsWith(NodesOnly.INTERNAL)
                || node.internal()
                        .admits(Optional.ofNullable(request.getHeaders().get(InternalAnswers.SECRET_HEADER)));
    }

    private boolean isLocal(ConnectionMetaData connection) {
        if (connection.getAttribute(IS_LOCAL) instanceof Boolean known) {
            return known;
        }
        boolean isLocal = connection.getRemoteSocketAddress() instanceof InetSocketAddress client
                && localClients.test(client.getAddress());
        connection.setAttribute(IS_LOCAL, isLocal);
        return isLocal;
    }

    private Problem refusal(Request request, boolean isTls) {
        if (isTls && !node.replica().isCaughtUp()) { // The cluster may well enforce access control.
            return Outcomes.refusal(Replica.Refusal.NOT_READY);
        }
        String detail = isTls ? NEEDS_ENFORCEMENT : NEEDS_TLS;
        if (hasLogged.compareAndSet(false, true)) {
            LOG.atWarn()
                    .addKeyValue("client", Request.getRemoteAddr(request))
                    .log("Refused a client, and will not log further ones. " + detail);
        }
        return Problem.of(ProblemType.NOT_SECURED, detail);
    }
}
