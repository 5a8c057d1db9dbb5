package dev.parley.coordination.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.coordination.failure.FailedConnection.Port;
import java.net.ConnectException;
import java.net.SocketException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ConnectionFailuresTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ConnectionFailures failures = new ConnectionFailures(nanos::get);

    private List<FailureCause> causes() {
        return failures.current().stream().map(FailedConnection::cause).toList();
    }

    @Test
    void aRefusalIsReportedOnceItLastsAndUntilItEnds() {
        failures.failed(Port.ELECTION, "n2:3888", new ConnectException());
        assertEquals(List.of(), causes());
        nanos.addAndGet(ConnectionFailures.GRACE.toNanos());
        failures.failed(Port.ELECTION, "n2:3888", new ConnectException());
        failures.succeeded(Port.ELECTION, "n3:3888");
        assertEquals(List.of(FailureCause.REFUSED), causes());
        failures.succeeded(Port.ELECTION, "n2:3888");
        assertEquals(List.of(), causes());
    }

    @Test
    void aResetNeitherHidesNorProlongsTheRealCause() {
        failures.failed(Port.HTTP, "n2", new SSLException(new CertificateExpiredException("NotAfter: yesterday")));
        nanos.addAndGet(ConnectionFailures.LIFETIME.toNanos());
        failures.failed(Port.HTTP, "n2", new SocketException("Connection reset"));
        assertEquals(List.of(FailureCause.CERTIFICATE_EXPIRED), causes());
        nanos.incrementAndGet();
        assertEquals(List.of(), causes());
    }

    @Test
    void aFailureIsLoggedOnceAMinuteEvenIfSomeAttemptsSucceed() {
        var lines = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(ConnectionFailures.class);
        lines.start();
        logger.addAppender(lines);
        try {
            for (int second = 0; second < 180; second++) {
                failures.failed(Port.HTTP, "n2", FailureCause.WRONG_SECRET, "");
                failures.succeeded(Port.HTTP, "n2");
                nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            }
        } finally {
            logger.detachAppender(lines);
        }
        assertEquals(3, lines.list.size());
    }
}
