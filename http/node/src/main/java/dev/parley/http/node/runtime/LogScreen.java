package dev.parley.http.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.RepeatLimit;
import dev.parley.http.node.config.LogLevels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.event.KeyValuePair;

/**
 * Decides which lines reach the log, and at which level. The lines of Parley and its plug-ins only have to reach the configured level. A
 * library's line is demoted to debug if it is information, is known to be routine, or repeats a recent line. Thread-safe.
 */
public final class LogScreen extends UnsynchronizedAppenderBase<ILoggingEvent> {
    public static final List<String> LIBRARIES =
            List.of("org.apache.zookeeper", "org.apache.curator", "org.eclipse.jetty", "io.javalin", "io.netty");

    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(30);
    private static final Pattern NUMBER = Pattern.compile("0x\\p{XDigit}+|\\d+");

    private final Appender<ILoggingEvent> target;
    private final LogLevels levels;
    private final Optional<ConnectionFailures> failures;
    private final RepeatLimit repeats;

    /** @param failures learns of ZooKeeper's failed attempts to connect; empty in a process that runs no node */
    public LogScreen(
            Appender<ILoggingEvent> target,
            LogLevels levels,
            Optional<ConnectionFailures> failures,
            LongSupplier nanos) {
        this.target = target;
        this.levels = levels;
        this.failures = failures;
        this.repeats = new RepeatLimit(REPEAT_INTERVAL, nanos);
    }

    /** Recording a failure may log a line, which Logback would drop as a recursion inside {@link #append}. */
    @Override
    public void doAppend(ILoggingEvent event) {
        failures.ifPresent(record -> QuorumLines.failedAttempt(event)
                .ifPresent(attempt -> record.failed(attempt.port(), attempt.address(), attempt.thrown())));
        super.doAppend(event);
    }

    @Override
    protected void append(ILoggingEvent event) {
        String logger = event.getLoggerName();
        Level threshold = Level.convertAnSLF4JLevel(levels.of(logger));
        if (LIBRARIES.stream().anyMatch(logger::startsWith)) {
            appendOfLibrary(event, threshold);
        } else if (event.getLevel().isGreaterOrEqual(threshold)) {
            target.doAppend(event);
        }
    }

    private void appendOfLibrary(ILoggingEvent event, Level threshold) {
        boolean isRoutine = !event.getLevel().isGreaterOrEqual(Level.WARN)
                || QuorumLines.isRoutine(event)
                || CuratorLines.isRoutine(event);
        OptionalLong repeated = isRoutine ? OptionalLong.empty() : repeats.admit(kindOf(event));
        Level level = repeated.isPresent() ? event.getLevel() : Level.DEBUG;
        // ZooKeeper logs many routine lines on the threads of an election, which should not wait for their formatting.
        if (!level.isGreaterOrEqual(threshold)) {
            return;
        }
        var line = new LoggingEvent();
        line.setTimeStamp(event.getTimeStamp());
        line.setLoggerName(event.getLoggerName());
        line.setLevel(level);
        line.setMessage(QuotedData.messageOf(event));
        line.setMDCPropertyMap(Map.of());
        if (repeated.orElse(0) > 0) {
            line.addKeyValuePair(new KeyValuePair("repeated", repeated.getAsLong()));
        }
        if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
            line.setThrowableProxy(thrown);
        }
        target.doAppend(line);
    }

    private static String kindOf(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        String text = event.getMessage() + (thrown == null ? "" : thrown.getClassName() + thrown.getMessage());
        // The hash bounds the memory that long messages take.
        return event.getLoggerName()
                + event.getLevel()
                + NUMBER.matcher(QuotedData.removeFrom(text)).replaceAll("").hashCode();
    }

    @Override
    public void stop() {
        super.stop();
        target.stop();
    }
}
