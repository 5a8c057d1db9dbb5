package dev.parley.http.server;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.websocket.core.WebSocketConnection;

/**
 * Sends the clients of a stopping server away without refusing a request, because many clients do not repeat a write after any error.
 *
 * <ol>
 *   <li>The ports stop accepting. Each HTTP/1.1 response gets {@code Connection: close}, and each gRPC client gets a GOAWAY.
 *   <li>During a notice period, everything is still served, so that calls that were already on their way finish normally.
 *   <li>Streams and long waits end. Their clients already know that they have to continue at another node.
 *   <li>The remaining requests may finish until the timeout.
 * </ol>
 *
 * <p>Jetty's own graceful stop is no substitute: it refuses requests that arrive on open connections, and resets gRPC calls that are silent
 * for a second.
 */
final class ConnectionDrain {
    static final Duration NOTICE_PERIOD = Duration.ofSeconds(1);

    /** A client that has used its connection this recently may be sending its next request right now. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final List<ServerConnector> ports;
    private final LongSupplier nanos;

    ConnectionDrain(Server server, LongSupplier nanos) {
        this.ports = Stream.of(server.getConnectors())
                .map(ServerConnector.class::cast)
                .toList();
        this.nanos = nanos;
    }

    /**
     * Returns when all connections have closed, or after the timeout.
     *
     * @return the unused part of the timeout
     */
    Duration run(Duration timeout, Runnable endStreams) {
        long began = nanos.getAsLong();
        for (ServerConnector port : ports) {
            port.setShutdownIdleTimeout(-1);
            var unused = port.shutdown();
        }
        long noticeEnds = began + Math.min(NOTICE_PERIOD.toNanos(), timeout.toNanos() / 2);
        drainUntil(noticeEnds, false);
        // Ending the streams can take a while, which must not be lost for the last calls that are accepted.
        clients().filter(client -> !isWebSocket(client)).forEach(client -> sendAway(client, true));
        endStreams.run();
        long deadline = began + timeout.toNanos();
        drainUntil(deadline, true);
        return Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
    }

    /** Visits the connections repeatedly, because a new connection reveals its protocol only after its handshake. */
    private void drainUntil(long deadline, boolean isNoticeOver) {
        while (nanos.getAsLong() - deadline < 0) {
            List<ClientEndPoint> remaining = clients()
                    .filter(client -> isNoticeOver || !isWebSocket(client))
                    .toList();
            if (remaining.isEmpty()) {
                return;
            }
            remaining.forEach(client -> sendAway(client, isNoticeOver));
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Stream<ClientEndPoint> clients() {
        return ports.stream()
                .flatMap(port -> port.getConnectedEndPoints().stream())
                .map(ClientEndPoint.class::cast);
    }

    private static boolean isWebSocket(ClientEndPoint client) {
        return ClientEndPoint.within(client.getConnection()) instanceof WebSocketConnection;
    }

    private static void sendAway(ClientEndPoint client, boolean isNoticeOver) {
        Connection connection = ClientEndPoint.within(client.getConnection());
        if (!(connection instanceof GrpcConnection grpc)) {
            client.setIdleTimeout(IDLE_TIMEOUT.toMillis());
            return;
        }
        // Jetty's idle timeout would also end the calls that are in progress.
        client.setIdleTimeout(0);
        GrpcServerSession session = grpc.getSession();
        if (!isNoticeOver) {
            session.askToLeave();
        } else if (!session.isClosed()) {
            session.refuseNewCalls();
        } else if (!client.isBusy() && client.getIdleFor() >= IDLE_TIMEOUT.toMillis()) {
            client.close();
        }
    }
}
