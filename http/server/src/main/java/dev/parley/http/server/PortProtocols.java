package dev.parley.http.server;

import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.server.grpc.GrpcConnections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** What a port speaks: plain text, TLS, or whichever of the two a client begins with. Inside, both speak the same protocols. */
final class PortProtocols {
    private static final String HTTP_1 = "http/1.1";
    private static final String HTTP_2 = "h2";
    private static final String ALPN = "alpn";

    private PortProtocols() {}

    /** @return the first one takes a new connection */
    static ConnectionFactory[] of(HttpConfiguration http, Optional<NodeTls> tls, CompletableFuture<?> mayServeGrpc) {
        var http1 = new Http1Connections(http);
        var upgrade = new GrpcConnections(http, "h2c", mayServeGrpc);
        return tls.map(ours -> {
                    SslConnectionFactory secure = secure(ours);
                    ConnectionFactory first =
                            ours.mode().takesPlainText() ? new DetectorConnectionFactory(secure) : secure;
                    return new ConnectionFactory[] {
                        first,
                        http1,
                        upgrade,
                        negotiation(),
                        new GrpcConnections(http, HTTP_2, mayServeGrpc),
                        forPeers(http1)
                    };
                })
                .orElseGet(() -> new ConnectionFactory[] {http1, upgrade});
    }

    private static SslConnectionFactory secure(NodeTls tls) {
        var context = new SslContextFactory.Server();
        context.setSslContext(tls.serverContext());
        // Browsers and tools have none, and their users show who they are in other ways.
        context.setWantClientAuth(true);
        var factory = new TlsConnections(context, ALPN);
        // It would refuse a Host that the certificate does not name.
        factory.setEnsureSecureRequestCustomizer(false);
        return factory;
    }

    private static ConnectionFactory forPeers(ConnectionFactory http1) {
        return new AbstractConnectionFactory(NodeTls.PEER_PROTOCOL) {
            @Override
            public Connection newConnection(Connector connector, EndPoint peer) {
                return http1.newConnection(connector, peer);
            }
        };
    }

    /** HTTP/2 serves gRPC only, whose clients offer nothing else. Browsers offer both, and get HTTP/1.1. */
    private static ALPNServerConnectionFactory negotiation() {
        var negotiation = new ALPNServerConnectionFactory(NodeTls.PEER_PROTOCOL, HTTP_1, HTTP_2);
        negotiation.setDefaultProtocol(HTTP_1);
        return negotiation;
    }
}
