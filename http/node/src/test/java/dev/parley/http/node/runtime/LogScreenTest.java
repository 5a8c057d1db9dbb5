package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.LogLevels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;

final class LogScreenTest {
    private static final String LEARNER = "org.apache.zookeeper.server.quorum.Learner";

    private final AtomicLong nanos = new AtomicLong();
    private final ConnectionFailures failures = new ConnectionFailures(nanos::get);
    private final ListAppender<ILoggingEvent> target = new ListAppender<>();

    private Logger logger(String name, String... levels) {
        var screen = new LogScreen(target, LogLevels.parse(List.of(levels)), Optional.of(failures), nanos::get);
        target.start();
        screen.start();
        var logger = new LoggerContext().getLogger(name);
        logger.addAppender(screen);
        return logger;
    }

    private List<Level> levels() {
        return target.list.stream().map(ILoggingEvent::getLevel).toList();
    }

    private String text() {
        return target.list.stream()
                .map(event -> new String(new LogLines("n1", false).encode(event), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    @Test
    void aRoutineLineIsDemotedAndAnUnknownWarningPasses() {
        logger(LEARNER).warn("PeerState set to LOOKING");
        logger(LEARNER).warn("Truncating log to get in sync with the leader 0x{}", "7");
        logger(LEARNER, "debug").warn("PeerState set to LOOKING");
        assertEquals(List.of(Level.WARN, Level.DEBUG), levels());
    }

    @ParameterizedTest
    @CsvSource({
        "info, 0",
        "DEBUG, 1",
        "error Node=debug, 1",
        "dev.parley=debug, 1",
        "dev.par=debug, 0",
        "dev=debug dev.parley.Node=warn, 0"
    })
    void theMostSpecificLevelApplies(String setting, int lines) {
        logger("dev.parley.Node", setting.split(" ")).debug("text");
        assertEquals(lines, target.list.size());
    }

    @ParameterizedTest
    @CsvSource({
        "dev.parley.http.node.DigestWatch=debug, 1",
        "dev.parley.http.node=debug, 1",
        "dev.parley.http.node=debug dev.parley.http.node.DigestWatch=warn, 0",
        "dev.parley.http.node.DigestWatch=debug dev.parley.http.node.integrity.DigestWatch=warn, 0",
        "dev.parley.http.node.Node=debug, 0",
        "dev.parley.http.server.DigestWatch=debug, 0"
    })
    void aLevelFollowsItsClassIntoASubpackage(String setting, int lines) {
        logger("dev.parley.http.node.integrity.DigestWatch", setting.split(" ")).debug("text");
        assertEquals(lines, target.list.size());
    }

    @Test
    void anUnknownLevelIsRefusedWithTheValidOnes() {
        var refusal =
                assertThrows(ConfigException.class, () -> new ConfigSources().flag("logging.level", "info,Node=loud"));
        assertTrue(refusal.getMessage().contains("error, warn, info, debug or trace"), refusal.getMessage());
    }

    @Test
    void aLastingErrorIsLoggedTwiceAMinuteWithItsCount() {
        Logger curator = logger("org.apache.curator.ConnectionState");
        for (int second = 0; second < 60; second++) {
            curator.error("Authentication failed in attempt " + second);
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        assertEquals(List.of(Level.ERROR, Level.ERROR), levels());
        assertTrue(text().contains("repeated=29"), text());
    }

    @ParameterizedTest
    @CsvSource({"/10.0.0.2:3888, 10.0.0.2:3888", "n2/<unresolved>:3888, n2:3888", "/[::1]:3888, [::1]:3888"})
    void aFailedAttemptIsRecordedAtEveryLevel(String printed, String address) {
        logger(LEARNER, "error")
                .warn("Cannot open channel to {} at election address {}", 2, printed, new SSLException("bad"));
        assertEquals(address, failures.current().getFirst().address());
    }

    @Test
    void quotedDataIsWithheld() {
        Logger library = logger(LEARNER, "trace");
        library.error("Dumping request buffer for request type {}: 0x{}", "create", "5ec2e7");
        library.error("First digest mismatch on txn: {}, {}", "header", "'/log,#5ec2e7");
        library.warn("Exception caught", new IOException(new SSLException("not an SSL/TLS record: 5ec2e7")));
        library.warn("Closing", new IOException("Xid out of order. header:: 1,1 request:: '/log,#5ec2e7"));
        library.warn("Illegal {}", "HeapByteBuffer@1[p=7]={5ec2e7{<<<5ec2e7>>>5ec2e7}");
        assertEquals(5, target.list.size());
        assertFalse(text().contains("5ec2e7"), text());
    }
}
