package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.recipe.LeaderHint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

final class CuratorLinesTest {
    private static final String LOGGER = "org.apache.curator.framework.imps.CuratorFrameworkImpl";

    private static boolean isRoutine(String logger, Throwable thrown) {
        return isRoutine(logger, "text", thrown);
    }

    private static boolean isRoutine(String logger, String message, Throwable thrown) {
        var event = new LoggingEvent(
                "", new LoggerContext().getLogger(logger), Level.ERROR, message, thrown, new Object[0]);
        return CuratorLines.isRoutine(event);
    }

    @ParameterizedTest
    @CsvSource({
        "CONNECTIONLOSS, true",
        "SESSIONEXPIRED, true",
        "SESSIONMOVED, true",
        "NOAUTH, false",
        "AUTHFAILED, false"
    })
    void aFailedRequestIsAnErrorUnlessAReconnectionRepairsIt(Code code, boolean expected) {
        assertEquals(expected, isRoutine(LOGGER, KeeperException.create(code, "/election")));
        assertEquals(expected, isRoutine(LOGGER, "getChildren() failed (rc = " + code.intValue() + ")", null));
    }

    @Test
    void anInterruptedRecipeIsNoError() {
        assertTrue(isRoutine(LOGGER, new InterruptedException()));
        assertFalse(isRoutine(LOGGER, new IOException("no space")));
    }

    @Test
    void aRecipeThatOutlivesCuratorIsNoError() throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var curator = CuratorFrameworkFactory.newClient(
                    "127.0.0.1:" + server.getLocalPort(), 200, 200, new RetryOneTime(1));
            var client = curator.getZookeeperClient();
            curator.start();
            curator.close();
            // The exceptions are real, so that this test fails if Curator rewords them.
            var underWay = assertThrows(IllegalStateException.class, client::getZooKeeper);
            var begunLater = assertThrows(IllegalStateException.class, curator::delete);

            assertTrue(isRoutine(LOGGER, underWay));
            assertTrue(isRoutine(LOGGER, begunLater));
            assertFalse(isRoutine("dev.parley.http.node.Node", underWay));
            assertFalse(isRoutine(LOGGER, new IllegalStateException()));
        }
    }

    @Test
    void aLatchWithoutItsZnodeLeadsAgainAndLogsNoError(@TempDir Path directory) throws Exception {
        var errors = new LinkedBlockingQueue<ILoggingEvent>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getLevel() == Level.ERROR) {
                    errors.add(event);
                }
            }
        };
        appender.start();
        var logger = (Logger) LoggerFactory.getLogger(LeaderLatch.class);
        logger.setLevel(Level.ERROR);
        logger.addAppender(appender);
        var hints = new LinkedBlockingQueue<Boolean>();
        try (var server = TestServers.startSingle(directory);
                var connection = TestConnections.open(server.connectString());
                var hint = LeaderHint.open(connection, "n1", hints::add)) {
            hint.stand();
            assertEquals(true, hints.poll(1, TimeUnit.MINUTES));

            // The injected expiry does not reach the server, so the test deletes the znode itself.
            String election = connection.path("/election/leader");
            String znode = connection.curator().getChildren().forPath(election).getFirst();
            connection.curator().delete().forPath(election + "/" + znode);
            TestConnections.expire(connection);

            assertEquals(false, hints.poll(1, TimeUnit.MINUTES));
            assertEquals(true, hints.poll(1, TimeUnit.MINUTES));
            assertNotNull(errors.peek(), "Curator no longer logs the reset as an error");
            errors.forEach(error -> assertTrue(CuratorLines.isRoutine(error), error.toString()));
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }
}
