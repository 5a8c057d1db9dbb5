package dev.parley.http.server;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.message.ClientCertificate;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Records the common name of a client's certificate on its connection, where later handlers find it. It answers no request itself, and
 * is installed only with {@code tls.common-name-as-user}.
 */
final class CertificateUsers extends Handler.Abstract.NonBlocking {
    private static final String ATTRIBUTE = CertificateUsers.class.getName();

    /** @param basis the node's certificates at the time of the check, which is repeated when they change */
    private record Checked(NodeCertificates basis, Optional<ClientCertificate> certificate) {}

    private final NodeTls tls;
    private final CertifiedConnections connections;

    CertificateUsers(NodeTls tls) {
        this.tls = tls;
        this.connections =
                new CertifiedConnections(tls, chain -> tls.clientName(chain).isPresent());
    }

    /** Empty when the setting is off, or the connection has no certificate from a CA for clients. */
    static Optional<ClientCertificate> of(Request request) {
        return request.getConnectionMetaData().getAttribute(ATTRIBUTE) instanceof Checked checked
                ? checked.certificate()
                : Optional.empty();
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        NodeCertificates basis = tls.certificates();
        ConnectionMetaData connection = request.getConnectionMetaData();
        if (!(connection.getAttribute(ATTRIBUTE) instanceof Checked checked
                && checked.basis().equals(basis))) {
            X509Certificate[] chain = NodesOnly.shown(request);
            Optional<ClientCertificate> certificate = tls.clientName(chain)
                    .filter(name -> connections.admit(request))
                    .map(name ->
                            new ClientCertificate(name, chain[0].getNotAfter().getTime()));
            connection.setAttribute(ATTRIBUTE, new Checked(basis, certificate));
        }
        return false;
    }
}
