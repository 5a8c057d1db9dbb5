package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.apache.zookeeper.server.quorum.Leader.XidRolloverException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuorumLinesTest {
    private static final String SERVERS = "org.apache.zookeeper.server.quorum.";

    private static boolean isRoutine(String logger, Level level, @Nullable Throwable thrown) {
        var event = new LoggingEvent("", new LoggerContext().getLogger(logger), level, "text", thrown, new Object[0]);
        return QuorumLines.isRoutine(event);
    }

    @Test
    void aServerThatStartsOrStopsIsNoError() {
        assertTrue(isRoutine(SERVERS + "LearnerHandler", Level.ERROR, new EOFException()));
        assertTrue(isRoutine(SERVERS + "QuorumCnxManager", Level.WARN, new ConnectException()));
    }

    @Test
    void theRolloverOfTheTransactionCounterIsNoError() {
        String logger = "org.apache.zookeeper.server.ZooKeeperCriticalThread";
        var rollover = new Exception(new XidRolloverException("rolled over"));
        assertTrue(isRoutine(logger, Level.ERROR, rollover));
        assertFalse(isRoutine(logger, Level.ERROR, new Exception(new IOException("no space"))));
    }

    @ParameterizedTest
    @CsvSource({
        "DataTree, First digest mismatch on txn: {}",
        "NettyServerCnxnFactory, channelRead() on a closed or closing NettyServerCnxn",
        "quorum.QuorumPeer, PeerState set to LOOKING"
    })
    void falseAlarmsAreRoutineButOtherErrorsOfTheirLoggersStay(String source, String message) {
        String logger = "org.apache.zookeeper.server." + source;
        var alarm =
                new LoggingEvent("", new LoggerContext().getLogger(logger), Level.ERROR, message, null, new Object[0]);
        assertTrue(QuorumLines.isRoutine(alarm));
        assertFalse(isRoutine(logger, Level.ERROR, new IOException("no space")));
    }

    @Test
    void aClientThatMustConnectAgainIsNoErrorUnlessTlsHasFailed() {
        String logger = "org.apache.zookeeper.ClientCnxnSocketNetty";
        assertTrue(isRoutine(logger, Level.ERROR, new EOFException()));
        assertFalse(isRoutine(logger, Level.ERROR, new SSLHandshakeException("unknown CA")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"recvAddress(..) failed with error(-104): Connection reset by peer", "Broken pipe"})
    void aKilledServerIsNoErrorOfItsClients(String message) {
        assertTrue(isRoutine("org.apache.zookeeper.ClientCnxnSocketNetty", Level.ERROR, new IOException(message)));
    }

    @Test
    void aConnectionThatAStoppedElectionRejectsIsNoErrorButOneThatFindsNoThreadIs() {
        String logger = SERVERS + "QuorumCnxManager";
        var release = new Semaphore(0);
        var connections = new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
        try (connections) {
            try {
                connections.execute(release::acquireUninterruptibly);
                assertFalse(isRoutine(logger, Level.ERROR, rejectionBy(connections)));
                connections.shutdown();
                assertTrue(isRoutine(logger, Level.ERROR, rejectionBy(connections)));
            } finally {
                release.release();
            }
        }
        assertTrue(isRoutine(logger, Level.ERROR, rejectionBy(connections)));
    }

    private static RejectedExecutionException rejectionBy(Executor executor) {
        return assertThrows(RejectedExecutionException.class, () -> executor.execute(() -> {}));
    }

    @Test
    void whatKeepsServersFromEachOtherIsLogged() {
        assertFalse(isRoutine(SERVERS + "QuorumCnxManager", Level.WARN, new UnknownHostException("n2")));
        assertFalse(isRoutine(SERVERS + "Learner", Level.ERROR, new IOException("no space")));
        assertFalse(isRoutine(SERVERS + "Leader", Level.WARN, null));
        assertFalse(isRoutine("dev.parley.http.node.Node", Level.WARN, new EOFException()));
    }
}
