package dev.parley.http.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.EncoderBase;
import dev.parley.store.disk.DiskCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.event.KeyValuePair;

/** Connects Logback to a {@link LogQueue}. The thread that logs encodes the line, so the queue holds only bytes. */
public final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Several thousand ordinary lines. */
    private static final long BYTES_MAX = 1 << 20;

    /** A process that ends must not wait long for a stalled log, because other nodes may be about to take over its work. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);

    /** The appender that was started last. Logging is configured for the whole process. */
    private static volatile Optional<QueuedAppender> current = Optional.empty();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(QueuedAppender::flush, "log-flush"));
        } catch (IllegalStateException exiting) {
            // The process is already ending, so there are no earlier lines to save.
        }
    }

    private final LogLines lines;
    private final LogQueue queue;

    /** @param target writes to the file or to standard error; it must be started with {@link #passThrough} as its encoder */
    public QueuedAppender(LogLines lines, OutputStreamAppender<ILoggingEvent> target, DiskCalls calls) {
        this.lines = lines;
        this.queue = LogQueue.start(
                BYTES_MAX, line -> write(line, target, calls), count -> lines.encode(gap(count)), target::stop);
    }

    /** Writes the lines that are still queued. Code that halts the process must call this first. */
    public static void flush() {
        current.ifPresent(appender -> appender.queue.flush(FLUSH_TIMEOUT));
    }

    public static long droppedLines() {
        return current.map(appender -> appender.queue.dropped()).orElse(0L);
    }

    @Override
    public void start() {
        super.start();
        current = Optional.of(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        queue.add(lines.encode(event));
    }

    @Override
    public void stop() {
        super.stop();
        queue.close();
        queue.flush(FLUSH_TIMEOUT);
    }

    private void write(byte[] line, OutputStreamAppender<ILoggingEvent> target, DiskCalls calls) {
        try {
            calls.write(() -> target.doAppend(new EncodedLine(line)));
        } catch (IOException failure) {
            addError("could not write a log line", failure);
        }
    }

    private static ILoggingEvent gap(long count) {
        var event = new LoggingEvent();
        event.setTimeStamp(System.currentTimeMillis());
        event.setLevel(Level.WARN);
        event.setLoggerName(LogQueue.class.getName());
        event.setMessage("log lines were dropped because the log could not be written fast enough");
        event.addKeyValuePair(new KeyValuePair("dropped", count));
        return event;
    }

    /** Carries a finished line through Logback's appenders, which rotate the files. */
    private static final class EncodedLine extends LoggingEvent {
        private final byte[] bytes;

        EncodedLine(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void prepareForDeferredProcessing() {}
    }

    /** The encoder for the target, which receives lines that are already encoded. */
    public static EncoderBase<ILoggingEvent> passThrough() {
        return new EncoderBase<>() {
            @Override
            public byte[] encode(ILoggingEvent event) {
                return ((EncodedLine) event).bytes;
            }

            @Override
            public byte[] headerBytes() {
                return new byte[0];
            }

            @Override
            public byte[] footerBytes() {
                return new byte[0];
            }
        };
    }
}
