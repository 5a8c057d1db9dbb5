package dev.parley.http.node.runtime;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes the errors that Curator logs when a reconnection or a shutdown overtakes a recipe's request. These errors need no operator:
 * the recipes start over after a reconnection, and their ephemeral znodes end with the session. {@code NodeMonitor} logs the outage itself.
 */
final class CuratorLines {
    /** The names and numbers of ZooKeeper's result codes that lead to a reconnection. */
    private static final Map<String, Integer> LOST_CONNECTION =
            Map.of("ConnectionLoss", -4, "SessionExpired", -112, "SessionMoved", -118);

    private static final Set<String> CLOSED = Set.of("Client is not started", "Expected state [STARTED] was [STOPPED]");

    private CuratorLines() {}

    static boolean isRoutine(ILoggingEvent event) {
        return event.getLoggerName().startsWith("org.apache.curator.")
                && (isLostConnection(event) || isLatchReset(event) || isShutdown(event) || isShortSession(event));
    }

    /** Curator warns at each start, although the two timeouts are as intended. */
    private static boolean isShortSession(ILoggingEvent event) {
        return message(event).contains("is less than connection timeout");
    }

    /** Curator reports a failed request either with its exception or with its result code. */
    private static boolean isLostConnection(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return LOST_CONNECTION.entrySet().stream()
                .anyMatch(code -> thrown == null
                        ? message(event).endsWith("(rc = " + code.getValue() + ")")
                        : thrown.getClassName().endsWith(code.getKey() + "Exception"));
    }

    /** After a reconnection, a leader latch creates its znode again if the znode has expired or its creation is still in flight. */
    private static boolean isLatchReset(ILoggingEvent event) {
        return message(event).contains("failed to find our node; resetting");
    }

    /** Closing a recipe interrupts its wait for a connection, and a recipe may try to clean up through the closed client. */
    private static boolean isShutdown(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return thrown != null
                && (thrown.getClassName().equals(InterruptedException.class.getName())
                        || CLOSED.contains(String.valueOf(thrown.getMessage())));
    }

    private static String message(ILoggingEvent event) {
        return String.valueOf(event.getFormattedMessage());
    }
}
