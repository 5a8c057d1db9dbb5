package dev.parley.http.server;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.ProbeChecks;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.server.grpc.GrpcWriter;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Refuses every request whose connection did not show the certificate of a client or a node. The handshake does not demand one, because
 * the probes of Kubernetes and of load balancers have none, and because a failed handshake tells a user little.
 */
final class CertifiedOnly extends Handler.Abstract.NonBlocking {
    private static final Set<String> PROBES = Set.of("/livez", "/readyz", "/health");
    private static final String DETAIL =
            "This node requires a client certificate, because tls.client-certificates is set to required. For"
                    + " the command line, set PARLEY_CERTIFICATE_FILE.";

    /** The attribute of a connection that holds the certificates by which it was admitted. */
    private static final String ADMITTED_BY = CertifiedOnly.class.getName();

    private final NodeTls tls;
    private final CertifiedConnections connections;
    private final ServerErrors errors;
    private final LongSupplier nanos;

    CertifiedOnly(NodeTls tls, ServerErrors errors, LongSupplier nanos) {
        this.tls = tls;
        this.connections = new CertifiedConnections(tls, tls::isClientOrNode);
        this.errors = errors;
        this.nanos = nanos;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (isCertified(request) || isProbe(ApiHandler.pathOf(request))) {
            return false;
        }
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            new GrpcWriter(request, response, nanos, status -> {}, () -> {})
                    .finish(EtcdFailure.of(EtcdFailure.Code.PERMISSION_DENIED, DETAIL), callback);
        } else {
            errors.answer(request, response, callback, Problem.of(ProblemType.CERTIFICATE_REQUIRED, DETAIL));
        }
        return true;
    }

    static boolean isProbe(String path) {
        return PROBES.contains(path) || ProbeChecks.isCheck(path);
    }

    /**
     * The handshake's own check is not enough: a connection that stays open, or resumes a session, would outlast the removal of its
     * authority. So each connection is checked once, and again when the node has read new certificates.
     */
    private boolean isCertified(Request request) {
        NodeCertificates now = tls.certificates(); // first, so that a reload meanwhile has the next request checked
        ConnectionMetaData connection = request.getConnectionMetaData();
        if (now.equals(connection.getAttribute(ADMITTED_BY))) {
            return true;
        }
        boolean signed = connections.admit(request);
        if (signed) {
            connection.setAttribute(ADMITTED_BY, now);
        }
        return signed;
    }
}
