package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.http.api.cluster.NodeFacts.Rebuild;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far a node has come in joining its cluster. A node answers HTTP requests long before it has joined, so this is the part of its state
 * that cannot be known when it is built. Any thread may read it.
 */
final class JoinProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final Duration SESSION_TIMEOUT_UNTIL_CONNECTED = Duration.ofSeconds(6);

    private final Presence presence = new Presence();
    private volatile String waitsFor = "the node is still starting";
    private volatile Optional<EnsembleConnection> connection = Optional.empty();
    private volatile Optional<Rebuild> rebuild = Optional.empty();
    private volatile Optional<String> keptOut = Optional.empty();
    private volatile long logBytesMax;
    private volatile OptionalInt entryBytesMax = OptionalInt.empty();
    private String lastWarning = ""; // used by the joining thread only

    private final BooleanSupplier serves;

    /** @param logBytesMax the configured limit, which ZooKeeper's quota may lower later */
    JoinProgress(long logBytesMax, BooleanSupplier serves) {
        this.serves = serves;
        this.logBytesMax = logBytesMax;
    }

    Presence presence() {
        return presence;
    }

    /** @param sentence what keeps this node from joining, without a final period; empty once it has joined */
    void waitsFor(String sentence) {
        waitsFor = sentence;
    }

    String waitsFor() {
        return keptOut.orElse(waitsFor);
    }

    /** @param sentence why the node's server stays out of the quorum, which is then the cause of any other wait */
    void keptOutBy(Optional<String> sentence) {
        keptOut = sentence;
    }

    boolean isKeptOut() {
        return keptOut.isPresent();
    }

    /** Logs a warning unless the previous one was for the same state. */
    void warnOnce(String state, String detail) {
        if (!lastWarning.equals(state)) {
            lastWarning = state;
            LOG.atWarn()
                    .addKeyValue("state", state)
                    .addKeyValue("detail", detail)
                    .log("this node has not joined the cluster yet");
        }
    }

    void opened(EnsembleConnection opened) {
        connection = Optional.of(opened);
    }

    Optional<EnsembleConnection> connection() {
        return connection;
    }

    /** A server that requires a login accepts each connection for a moment, so after a failed login only serving proves a connection. */
    boolean isConnected() {
        return connection
                .filter(EnsembleConnection::isConnected)
                .filter(open -> open.login().reason().isEmpty() || serves.getAsBoolean())
                .isPresent();
    }

    /** How long this node may be silent before the others consider it gone. */
    Duration sessionTimeout() {
        return connection.map(EnsembleConnection::sessionTimeout).orElse(SESSION_TIMEOUT_UNTIL_CONNECTED);
    }

    void rebuild(Optional<Rebuild> current) {
        rebuild = current;
    }

    Optional<Rebuild> rebuild() {
        return rebuild;
    }

    void logBytesMax(long bytes) {
        logBytesMax = bytes;
    }

    void entryBytesMax(int bytes) {
        entryBytesMax = OptionalInt.of(bytes);
    }

    OptionalInt entryBytesMax() {
        return entryBytesMax;
    }

    long logBytesMax() {
        return logBytesMax;
    }
}
