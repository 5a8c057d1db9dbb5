package dev.parley.http.server;

import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.api.cluster.peer.LinkResource;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.security.cert.X509Certificate;
import java.util.List;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Keeps what nodes ask each other from everybody whose connection did not show the certificate of a node. */
final class NodesOnly extends Handler.Abstract.NonBlocking {
    static final String INTERNAL = "/internal/";

    private final NodeTls tls;
    private final ServerErrors errors;

    NodesOnly(NodeTls tls, ServerErrors errors) {
        this.tls = tls;
        this.errors = errors;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        String path = ApiHandler.pathOf(request);
        if (!path.startsWith(INTERNAL)) {
            return false;
        }
        X509Certificate[] chain = shown(request);
        boolean isNode = tls.isNode(chain);
        if (isNode && path.equals(LinkResource.PATH)) {
            ClientEndPoint.of(request)
                    .ifPresent(link -> tls.links().add(link, List.of(chain), link.address(), link::isOpen));
        }
        if (isNode || tls.mode().takesPlainText()) {
            return false;
        }
        errors.answer(
                request,
                response,
                callback,
                Problem.of(
                        ProblemType.WRONG_SECRET,
                        "This endpoint is reserved for nodes, and the client did not present a node certificate."));
        return true;
    }

    /** The certificates of the other side of the connection, its own first; empty when it has shown none. */
    static X509Certificate[] shown(Request request) {
        EndPoint.SslSessionData session =
                request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
        return session == null || session.peerCertificates() == null
                ? new X509Certificate[0]
                : session.peerCertificates();
    }
}
