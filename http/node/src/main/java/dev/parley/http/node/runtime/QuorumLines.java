package dev.parley.http.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out what ZooKeeper's servers log as warnings and errors whenever one of them starts or stops: that a connection ended, or that
 * nobody listens yet. The node's own lines tell who comes and goes. Other obstacles stay, such as a name that is not found.
 */
public final class QuorumLines extends Filter<ILoggingEvent> {
    private static final String SERVERS = "org.apache.zookeeper.server.quorum.";

    /** These warn of each of their steps. */
    private static final Set<String> TALKATIVE = Set.of(
            SERVERS + "Learner", SERVERS + "LearnerHandler", SERVERS + "QuorumCnxManager", SERVERS + "QuorumPeer");

    private static final Set<String> ENDS = Set.of(
            "java.io.EOFException",
            "java.lang.InterruptedException",
            "java.net.ConnectException",
            "java.net.SocketException");

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (isCounterRollover(event.getThrowableProxy()) || isFalseAlarm(event)) {
            return FilterReply.DENY;
        }
        // A follower's sending thread reports the end of its connection as a severe error, through another logger.
        if (!event.getLoggerName().startsWith(SERVERS) && !event.getThreadName().startsWith("LearnerSender")) {
            return FilterReply.NEUTRAL;
        }
        IThrowableProxy thrown = event.getThrowableProxy();
        boolean usual = thrown == null
                ? TALKATIVE.contains(event.getLoggerName()) && event.getLevel() != Level.ERROR
                : isEndOfConnection(event);
        return usual ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private static boolean isFalseAlarm(ILoggingEvent event) {
        String message = String.valueOf(event.getMessage());
        return switch (event.getLoggerName()) {
            // This error quotes users' data, and healthy servers log it too. DigestMismatchCounter reports real cases.
            case "org.apache.zookeeper.server.DataTree" -> message.startsWith("First digest mismatch");
            // A client may give up a slow handshake. The warning that follows has the cause.
            // A client's request may also arrive while the server closes the connection for an election.
            case "org.apache.zookeeper.server.NettyServerCnxnFactory" ->
                message.startsWith("Unsuccessful handshake") || message.startsWith("channelRead() on a closed");
            // A former leader may return with an uncommitted proposal. Across epochs, only a snapshot removes it.
            case SERVERS + "LearnerHandler" -> message.endsWith("fall back to use snapshot");
            // With TLS, ZooKeeper's client logs an error for a reset connection or an incomplete handshake reply.
            // The client then reconnects. If that fails too, NodeMonitor logs the outage.
            case "org.apache.zookeeper.ClientCnxnSocketNetty" -> isEndOfConnection(event);
            default -> false;
        };
    }

    private static boolean isEndOfConnection(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return thrown != null && ENDS.contains(thrown.getClassName());
    }

    /** ZooKeeper calls this routine event a severe error. {@code ServingMember} logs an accurate line instead. */
    private static boolean isCounterRollover(@Nullable IThrowableProxy thrown) {
        return thrown != null
                && (thrown.getClassName().equals(SERVERS + "Leader$XidRolloverException")
                        || isCounterRollover(thrown.getCause()));
    }
}
