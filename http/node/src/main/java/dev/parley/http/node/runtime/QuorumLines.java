package dev.parley.http.node.runtime;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.failure.FailureCause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the warnings and errors that ZooKeeper logs whenever a server starts or stops, and those that report a failed attempt to
 * connect. A line that is not listed here keeps its level.
 */
final class QuorumLines {
    private static final String ZOOKEEPER = "org.apache.zookeeper.";
    private static final String SERVERS = ZOOKEEPER + "server.quorum.";

    /** The beginnings of routine messages. */
    private static final List<String> ROUTINE = List.of(
            "******* GOODBYE",
            "Interrupting SendWorker",
            "Send worker leaving thread",
            "PeerState set to LOOKING",
            "QuorumPeer main thread exited",
            "Restarting Leader Election",
            "Suggested leader",
            "maxCnxns is not configured",
            // Parley stores the voters itself.
            "configFilename is null",
            // A follower expects 0x1 for the first proposal after each synchronization.
            "Got zxid 0x{} expected 0x{}",
            // Healthy servers log this while they catch up. DigestMismatchCounter reports real cases.
            "First digest mismatch",
            // A request may arrive while the server closes its connections for an election.
            "channelRead() on a closed",
            "CancelledKeyException causing close");

    /** ZooKeeper reports these failures only to its log. The address is the last argument of each line. */
    private static final Map<String, Port> ATTEMPTS = Map.of(
            "Cannot open channel to", Port.ELECTION,
            "Cannot open secure channel to", Port.ELECTION,
            "Failed connect to", Port.QUORUM,
            "Session 0x{} for server {}", Port.CLIENT);

    record FailedAttempt(Port port, String address, Throwable thrown) {}

    private QuorumLines() {}

    static Optional<FailedAttempt> failedAttempt(ILoggingEvent event) {
        Object[] arguments = event.getArgumentArray();
        if (!event.getLoggerName().startsWith(ZOOKEEPER)
                || arguments == null
                || arguments.length == 0
                || !(event.getThrowableProxy() instanceof ThrowableProxy thrown)) {
            return Optional.empty();
        }
        // Java prints an address as name/ip:port, where the name may be empty.
        String address = String.valueOf(arguments[arguments.length - 1]).replaceFirst("^/|/.*(?=:\\d+$)", "");
        return ATTEMPTS.entrySet().stream()
                .filter(attempt -> String.valueOf(event.getMessage()).startsWith(attempt.getKey()))
                .findFirst()
                .map(attempt -> new FailedAttempt(attempt.getValue(), address, thrown.getThrowable()));
    }

    static boolean isRoutine(ILoggingEvent event) {
        String logger = event.getLoggerName();
        if (!logger.startsWith(ZOOKEEPER)) {
            return false;
        }
        // A follower's sending thread reports the end of its connection as a severe error, through another logger.
        boolean isAboutConnections = logger.startsWith(SERVERS)
                || logger.contains("Cnxn")
                || event.getThreadName().startsWith("LearnerSender");
        return ROUTINE.stream().anyMatch(String.valueOf(event.getMessage())::startsWith)
                || isCounterRollover(event.getThrowableProxy())
                || (isAboutConnections
                        && event.getThrowableProxy() instanceof ThrowableProxy thrown
                        && isEndOfConnection(thrown.getThrowable()));
    }

    private static boolean isEndOfConnection(Throwable thrown) {
        FailureCause cause = FailureCause.of(thrown);
        return cause == FailureCause.REFUSED
                || cause == FailureCause.CLOSED
                || thrown instanceof InterruptedException
                || isStoppedExecutor(thrown)
                || "ZooKeeperServer not running".equals(thrown.getMessage());
    }

    /** A change of the voters restarts the election, whose old threads may still ask for a connection. */
    private static boolean isStoppedExecutor(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        return thrown instanceof RejectedExecutionException
                && (message.contains("[Shutting down,") || message.contains("[Terminated,"));
    }

    /** ZooKeeper calls this routine event a severe error. {@code ServingMember} logs an accurate line instead. */
    private static boolean isCounterRollover(@Nullable IThrowableProxy thrown) {
        return thrown != null
                && (thrown.getClassName().equals(SERVERS + "Leader$XidRolloverException")
                        || isCounterRollover(thrown.getCause()));
    }
}
