package dev.parley.http.server;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * Closes connections whose request line and headers take too long. Jetty's idle timeout does not: each byte begins it anew. Checks at
 * regular times, and closes a connection whose same head is unfinished at several checks in a row. Runs on the scheduler's thread.
 */
final class HeaderTimeout implements Runnable {
    private static final int CHECKS_MAX = 3;

    private final ServerConnector connector;
    private final long checkEveryMillis;
    private Map<EndPoint, Head> unfinished = Map.of();

    /**
     * An unfinished head.
     *
     * @param request its number on the connection, from 0
     * @param checks that found it unfinished
     */
    private record Head(long request, int checks) {}

    /** @param checkEveryMillis a head may take three to four times this */
    HeaderTimeout(ServerConnector connector, long checkEveryMillis) {
        this.connector = connector;
        this.checkEveryMillis = checkEveryMillis;
    }

    void start() {
        connector.getScheduler().schedule(this, checkEveryMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void run() {
        if (!connector.isRunning()) {
            return;
        }
        Map<EndPoint, Head> found = new HashMap<>();
        for (EndPoint client : connector.getConnectedEndPoints()) {
            if (ClientEndPoint.within(client.getConnection()) instanceof HttpConnection connection
                    && !connection.getParser().isStart()
                    && connection.getParser().inHeaderState()) {
                check(client, connection.getMessagesIn(), found);
            }
        }
        unfinished = found;
        start();
    }

    private void check(EndPoint client, long request, Map<EndPoint, Head> found) {
        Head before = unfinished.get(client);
        int checks = before != null && before.request() == request ? before.checks() + 1 : 1;
        if (checks > CHECKS_MAX) {
            client.close();
        } else {
            found.put(client, new Head(request, checks));
        }
    }
}
