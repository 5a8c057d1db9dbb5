package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;

class HeaderTimeoutTest {
    @Test
    void aHeadThatNeverEndsEndsTheConnectionAndAnIdleOneIsLeftAlone() throws Exception {
        Server server = new Server();
        KeepAliveConnector connector = new KeepAliveConnector(
                server, new Strangers(System::nanoTime, () -> false), 50, new HttpConnectionFactory());
        server.addConnector(connector);
        server.start();
        try (Socket idle = new Socket("127.0.0.1", connector.getLocalPort());
                Socket slow = new Socket("127.0.0.1", connector.getLocalPort())) {
            slow.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\nX: ".getBytes(StandardCharsets.US_ASCII));
            slow.setSoTimeout(20);
            while (!isEnded(slow)) {
                // each byte begins the time anew that a silent connection has
            }
            idle.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEquals('H', idle.getInputStream().read());
        } finally {
            server.stop();
        }
    }

    /** Load balancers send the next request on a connection that was idle for up to ten minutes. */
    @Test
    void aConnectionMayBeIdleLongerBetweenRequestsThanWithinOne() throws Exception {
        Server server = new Server();
        KeepAliveConnector connector = new KeepAliveConnector(
                server, new Strangers(System::nanoTime, () -> false), new Http1Connections(new HttpConfiguration()));
        server.addConnector(connector);
        server.start();
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            while (connector.getConnectedEndPoints().isEmpty()) {
                Thread.onSpinWait();
            }
            EndPoint client = connector.getConnectedEndPoints().iterator().next();
            long usual = client.getIdleTimeout();
            assertFalse(client.getConnection().onIdleExpired(new TimeoutException()));
            assertTrue(client.getIdleTimeout() >= 600_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            while (client.getIdleTimeout() != usual) {
                Thread.onSpinWait();
            }
            assertTrue(client.getConnection().onIdleExpired(new TimeoutException()), "a request has begun");
        } finally {
            server.stop();
        }
    }

    @Test
    void anIdleConnectionDoesNotDelayTheEndOfTheServer() throws Exception {
        Server server = new Server();
        KeepAliveConnector connector = new KeepAliveConnector(
                server, new Strangers(System::nanoTime, () -> false), new Http1Connections(new HttpConfiguration()));
        connector.setShutdownIdleTimeout(10);
        server.addConnector(connector);
        server.start();
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            while (connector.getConnectedEndPoints().isEmpty()) {
                Thread.onSpinWait();
            }
            connector.shutdown().get(1, TimeUnit.MINUTES);
            assertEquals(-1, socket.getInputStream().read());
        } finally {
            server.stop();
        }
    }

    private static boolean isEnded(Socket slow) throws IOException {
        try {
            slow.getOutputStream().write('x');
            return slow.getInputStream().read() < 0;
        } catch (java.net.SocketTimeoutException alive) {
            return false;
        } catch (SocketException ended) {
            return true;
        }
    }
}
