package dev.parley.http.server;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.eclipse.jetty.server.Request;

/**
 * The client connections whose certificates have passed a check. When a CA is removed, the check is repeated, and connections that fail it
 * are closed. That ends every kind of open request, whether or not access control is on. An idle connection stays open, so that the
 * refusal of its next request can give the reason. Thread-safe.
 */
final class CertifiedConnections {
    private final NodeTls tls;
    private final Predicate<X509Certificate[]> isTrusted;
    private final Map<ClientEndPoint, X509Certificate[]> chains = new WeakHashMap<>();

    CertifiedConnections(NodeTls tls, Predicate<X509Certificate[]> isTrusted) {
        this.tls = tls;
        this.isTrusted = isTrusted;
        tls.addConnectionCheck(this::closeUntrusted);
    }

    /** Returns whether the request's certificate passes the check, and if so, keeps track of its connection. */
    boolean admit(Request request) {
        NodeCertificates basis = tls.certificates();
        X509Certificate[] chain = NodesOnly.shown(request);
        if (!isTrusted.test(chain)) {
            return false;
        }
        // The links between nodes keep the certificates that they began with, and must outlive the replacement of a CA.
        if (!(ApiHandler.pathOf(request).startsWith(NodesOnly.INTERNAL) && tls.isNode(chain))) {
            ClientEndPoint.of(request).ifPresent(connection -> track(connection, chain));
        }
        // A CA may have been removed before the connection was tracked.
        return basis.equals(tls.certificates()) || isTrusted.test(chain);
    }

    private synchronized void track(ClientEndPoint connection, X509Certificate[] chain) {
        chains.put(connection, chain);
    }

    private synchronized Map<ClientEndPoint, X509Certificate[]> tracked() {
        return new HashMap<>(chains);
    }

    private void closeUntrusted() {
        tracked().forEach((connection, chain) -> {
            if (connection.isOpen() && connection.isInUse() && !isTrusted.test(chain)) {
                connection.close(new CertificateException("the client's certificate is no longer trusted"));
            }
        });
    }
}
