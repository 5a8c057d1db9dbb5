package dev.parley.http.server;

import dev.parley.http.server.grpc.AuthorityMask;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Makes the connections of clients that speak TLS: Jetty's, which do not try to decrypt while no input is expected. */
final class TlsConnections extends SslConnectionFactory {
    TlsConnections(SslContextFactory.Server context, String nextProtocol) {
        super(context, nextProtocol);
    }

    @Override
    protected SslConnection newSslConnection(Connector connector, EndPoint client, SSLEngine engine) {
        return new SslConnection(
                connector.getByteBufferPool(), connector.getExecutor(), getSslContextFactory(), client, engine) {
            @Override
            protected SslEndPoint newSslEndPoint() {
                return new SslEndPoint() {
                    private final AuthorityMask authority = new AuthorityMask();

                    /** What was received before, and is not decrypted yet, is found when Jetty begins to wait for input. */
                    @Override
                    public int fill(ByteBuffer buffer) throws IOException {
                        if (client instanceof ClientEndPoint socket && socket.skipsRead()) {
                            return 0;
                        }
                        int filled = super.fill(buffer);
                        authority.apply(buffer, filled);
                        return filled;
                    }
                };
            }
        };
    }
}
