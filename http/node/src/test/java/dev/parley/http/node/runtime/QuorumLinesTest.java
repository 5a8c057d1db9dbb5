package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.zookeeper.server.quorum.Leader.XidRolloverException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuorumLinesTest {
    private static final String SERVERS = "org.apache.zookeeper.server.quorum.";

    private static FilterReply reply(String logger, Level level, @Nullable Throwable thrown) {
        var event = new LoggingEvent("", new LoggerContext().getLogger(logger), level, "text", thrown, new Object[0]);
        return new QuorumLines().decide(event);
    }

    @Test
    void aServerThatStartsOrStopsIsNoError() {
        assertEquals(FilterReply.DENY, reply(SERVERS + "LearnerHandler", Level.ERROR, new EOFException()));
        assertEquals(FilterReply.DENY, reply(SERVERS + "QuorumCnxManager", Level.WARN, new ConnectException()));
        assertEquals(FilterReply.DENY, reply(SERVERS + "QuorumPeer", Level.WARN, null));
    }

    @Test
    void theRolloverOfTheTransactionCounterIsNoError() {
        String logger = "org.apache.zookeeper.server.ZooKeeperCriticalThread";
        var rollover = new Exception(new XidRolloverException("rolled over"));
        assertEquals(FilterReply.DENY, reply(logger, Level.ERROR, rollover));
        assertEquals(FilterReply.NEUTRAL, reply(logger, Level.ERROR, new Exception(new IOException("no space"))));
    }

    @ParameterizedTest
    @CsvSource({
        "DataTree, First digest mismatch on txn: {}",
        "NettyServerCnxnFactory, Unsuccessful handshake with session 0x{}",
        "NettyServerCnxnFactory, channelRead() on a closed or closing NettyServerCnxn",
        "quorum.LearnerHandler, Unhandled scenario for peer sid: {} fall back to use snapshot"
    })
    void falseAlarmsAreDroppedButOtherErrorsOfTheirLoggersStay(String source, String message) {
        String logger = "org.apache.zookeeper.server." + source;
        var alarm =
                new LoggingEvent("", new LoggerContext().getLogger(logger), Level.ERROR, message, null, new Object[0]);
        assertEquals(FilterReply.DENY, new QuorumLines().decide(alarm));
        assertEquals(FilterReply.NEUTRAL, reply(logger, Level.ERROR, new IOException("no space")));
    }

    @Test
    void aClientThatMustConnectAgainIsNoErrorUnlessTlsHasFailed() {
        String logger = "org.apache.zookeeper.ClientCnxnSocketNetty";
        assertEquals(FilterReply.DENY, reply(logger, Level.ERROR, new EOFException()));
        assertEquals(FilterReply.NEUTRAL, reply(logger, Level.ERROR, new SSLHandshakeException("unknown CA")));
    }

    @Test
    void whatKeepsServersFromEachOtherIsLogged() {
        assertEquals(
                FilterReply.NEUTRAL, reply(SERVERS + "QuorumCnxManager", Level.WARN, new UnknownHostException("n2")));
        assertEquals(FilterReply.NEUTRAL, reply(SERVERS + "Learner", Level.ERROR, new IOException("no space")));
        assertEquals(FilterReply.NEUTRAL, reply(SERVERS + "Leader", Level.WARN, null));
        assertEquals(FilterReply.NEUTRAL, reply("dev.parley.http.node.Node", Level.WARN, new EOFException()));
    }
}
