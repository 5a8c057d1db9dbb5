package dev.parley.http.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.util.FileSize;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.http.node.config.LogLevels;
import dev.parley.http.node.config.LogSettings;
import dev.parley.store.disk.DiskCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Where log lines go: nowhere until a node opens its file, but for what is wrong, which goes to standard error. */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class Logs extends ContextAwareBase implements Configurator {
    private static final int FILES_KEPT = 3;

    /** The system property that is true when the jar runs ZooKeeper's own main class instead of a node. */
    private static final String ZOOKEEPER_ONLY = "parley.zookeeper-only";

    /** A separate server has no node that reports its elections and lost connections, so the server's own lines must stay. */
    private static final List<String> LEVELS_OF_SEPARATE_SERVER =
            List.of("warn", "org.apache.zookeeper.server.quorum=debug");

    /** Found by the logging library when the first logger is asked for. */
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        var stderr = new ConsoleAppender<ILoggingEvent>();
        stderr.setTarget("System.err");
        start(context, stderr, new LogLines("-", false));
        boolean isSeparateServer = Boolean.getBoolean(ZOOKEEPER_ONLY);
        // Commands report a failed connection to ZooKeeper in their own words.
        List<String> levels = isSeparateServer ? LEVELS_OF_SEPARATE_SERVER : List.of("warn", "ClientCnxn=error");
        attach(context, stderr, LogLevels.parse(levels), Optional.empty());
        if (isSeparateServer) {
            context.getLogger("org.apache.zookeeper").setLevel(Level.WARN);
            context.getLogger("org.apache.zookeeper.server.quorum.QuorumPeer").setLevel(Level.INFO);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** From here on, the lines of this process pass through a queue to where the node's configuration says. */
    public static void open(LogSettings logging, String node, DiskCalls calls, ConnectionFailures failures) {
        LoggerContext context = context();
        context.reset();
        OutputStreamAppender<ILoggingEvent> target = file(context, logging);
        start(context, target, QueuedAppender.passThrough());
        var queued = new QueuedAppender(new LogLines(node, logging.json()), target, calls);
        queued.setContext(context);
        queued.start();
        attach(context, queued, logging.levels(), Optional.of(failures));
    }

    /** Another thread may be initializing the library, which holds this lock, and until then its factory is another one. */
    private static LoggerContext context() {
        synchronized (LoggerFactory.class) {
            return (LoggerContext) LoggerFactory.getILoggerFactory();
        }
    }

    private static void start(
            LoggerContext context, OutputStreamAppender<ILoggingEvent> appender, Encoder<ILoggingEvent> encoder) {
        encoder.setContext(context);
        encoder.start();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
    }

    /** Only Parley's own loggers go below info, because the debug output of libraries, including those of plug-ins, quotes data. */
    private static void attach(
            LoggerContext context,
            Appender<ILoggingEvent> appender,
            LogLevels levels,
            Optional<ConnectionFailures> failures) {
        var screen = new LogScreen(appender, levels, failures, System::nanoTime);
        screen.setContext(context);
        screen.start();
        Level lowest = Level.convertAnSLF4JLevel(levels.lowest());
        boolean isVerbose = !lowest.isGreaterOrEqual(Level.INFO);
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(isVerbose ? Level.INFO : lowest);
        root.addAppender(screen);
        context.getLogger("dev.parley").setLevel(isVerbose ? lowest : null);
        // The status needs ZooKeeper's warnings even if the log does not show them.
        LogScreen.LIBRARIES.forEach(name -> context.getLogger(name).setLevel(isVerbose ? Level.INFO : Level.WARN));
    }

    private static OutputStreamAppender<ILoggingEvent> file(LoggerContext context, LogSettings logging) {
        if (logging.isStandardError()) {
            var stderr = new ConsoleAppender<ILoggingEvent>();
            stderr.setTarget("System.err");
            return stderr;
        }
        try {
            Files.createDirectories(logging.file().toAbsolutePath().getParent());
            // The appender would go on without a file, and without a word.
            Files.newOutputStream(logging.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        var file = new RollingFileAppender<ILoggingEvent>();
        file.setFile(logging.file().toString());
        var window = new FixedWindowRollingPolicy();
        window.setContext(context);
        window.setParent(file);
        window.setFileNamePattern(logging.file() + ".%i");
        window.setMinIndex(1);
        window.setMaxIndex(FILES_KEPT);
        var size = new SizeBasedTriggeringPolicy<ILoggingEvent>();
        size.setContext(context);
        size.setMaxFileSize(new FileSize(logging.fileBytesMax()));
        file.setRollingPolicy(window);
        file.setTriggeringPolicy(size);
        window.start();
        size.start();
        return file;
    }
}
