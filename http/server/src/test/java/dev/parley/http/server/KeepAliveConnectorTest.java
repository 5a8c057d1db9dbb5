package dev.parley.http.server;

import static dev.parley.store.GenerousWaits.awaitEagerly;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;

final class KeepAliveConnectorTest {
    /** The options reach the socket only if Jetty still calls the connector's method for each connection. */
    @Test
    void theOperatingSystemProbesASilentClient() throws Exception {
        var server = new Server();
        var connector = new KeepAliveConnector(
                server, new Strangers(System::nanoTime, () -> false), new HttpConnectionFactory());
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.start();
        try (var client = new Socket(connector.getHost(), connector.getLocalPort())) {
            awaitEagerly().until(() -> !connector.getConnectedEndPoints().isEmpty());
            var accepted = (SocketChannel)
                    connector.getConnectedEndPoints().iterator().next().getTransport();

            assertEquals(client.getLocalSocketAddress(), accepted.getRemoteAddress());
            assertTrue(accepted.getOption(StandardSocketOptions.SO_KEEPALIVE));
            assertEquals(8, accepted.getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
        } finally {
            server.stop();
        }
    }
}
