package dev.parley.http.server;

import dev.parley.http.server.grpc.GrpcConnection;
import dev.parley.http.server.grpc.GrpcServerSession;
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

    /** A gRPC client that has used its connection this recently may be sending its next request right now. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(1);

    /** An idle HTTP/1.1 connection closes after 1.3 s, 1.8 s, 2.3 s and so on, because people choose round numbers for pauses. */
    private static final long FIRST_CLOSE_MILLIS = 1_300;

    private static final long CLOSE_EVERY_MILLIS = 500;

    /** How long after such a moment the connection may still be closed. */
    private static final long LATE_MILLIS_MAX = 100;

    /** How far a close stays away from the pause that the client made last. */
    private static final long MARGIN_MILLIS = 200;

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

    /**
     * The idle time at which to close a connection. HTTP/1.1 cannot warn an idle client, and a request that crosses the close fails. So the
     * connection closes when its client is least likely to send, and the client notices that before its next request.
     */
    static long closeAfterMillis(long idleMillis, long lastPauseMillis) {
        long missed = Math.max(0, Math.ceilDiv(idleMillis - LATE_MILLIS_MAX - FIRST_CLOSE_MILLIS, CLOSE_EVERY_MILLIS));
        long next = FIRST_CLOSE_MILLIS + missed * CLOSE_EVERY_MILLIS;
        return Math.abs(next - lastPauseMillis) < MARGIN_MILLIS ? next + CLOSE_EVERY_MILLIS : next;
    }

    private static void sendAway(ClientEndPoint client, boolean isNoticeOver) {
        Connection connection = ClientEndPoint.within(client.getConnection());
        if (!(connection instanceof GrpcConnection grpc)) {
            client.setIdleTimeout(
                    isWebSocket(client)
                            ? IDLE_TIMEOUT.toMillis()
                            : closeAfterMillis(client.getIdleFor(), client.lastPauseMillis()));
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
