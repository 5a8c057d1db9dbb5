package dev.parley.http.node;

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
import dev.parley.http.node.config.LogSettings;
import dev.parley.http.node.runtime.CuratorLines;
import dev.parley.http.node.runtime.LogLines;
import dev.parley.http.node.runtime.QueuedAppender;
import dev.parley.http.node.runtime.QuorumLines;
import dev.parley.store.disk.DiskCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Where log lines go: nowhere until a node opens its file, but for what is wrong, which goes to standard error. */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class Logs extends ContextAwareBase implements Configurator {
    private static final int FILES_KEPT = 3;

    /** The system property that is true when the jar runs ZooKeeper's own main class instead of a node. */
    private static final String ZOOKEEPER_ONLY = "parley.zookeeper-only";

    /** Libraries that talk much; only what is wrong is of interest. */
    private static final List<String> LOUD =
            List.of("org.apache.zookeeper", "org.apache.curator", "org.eclipse.jetty", "io.javalin", "io.netty");

    /** Say once a second, with a stack, that the server of this node has no quorum; the node's events say it once. */
    private static final List<String> REPETITIVE =
            List.of("org.apache.zookeeper.server.NIOServerCnxn", "org.apache.zookeeper.ClientCnxn");

    /** Warn at each start of settings that are as they are meant to be. */
    private static final List<String> PEDANTIC =
            List.of("org.apache.zookeeper.server.ServerCnxnFactory", "org.apache.curator.CuratorZookeeperClient");

    /** Found by the logging library when the first logger is asked for. */
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        var stderr = new ConsoleAppender<ILoggingEvent>();
        stderr.setTarget("System.err");
        start(context, stderr, new LogLines("-", false));
        attach(context, stderr, Level.WARN);
        if (Boolean.getBoolean(ZOOKEEPER_ONLY)) {
            showQuorum(context, stderr);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** A separate server has no node that reports its elections and lost connections, so the server's own lines must stay. */
    private static void showQuorum(LoggerContext context, Appender<ILoggingEvent> appender) {
        appender.clearAllFilters();
        context.getLogger("org.apache.zookeeper.server.quorum.QuorumPeer").setLevel(Level.INFO);
    }

    /** From here on, the lines of this process pass through a queue to where the node's configuration says. */
    static void open(LogSettings logging, String node, DiskCalls calls) {
        LoggerContext context = context();
        context.reset();
        OutputStreamAppender<ILoggingEvent> target = file(context, logging);
        start(context, target, QueuedAppender.passThrough());
        var queued = new QueuedAppender(new LogLines(node, logging.json()), target, calls);
        queued.setContext(context);
        queued.start();
        attach(context, queued, Level.INFO);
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

    private static void attach(LoggerContext context, Appender<ILoggingEvent> appender, Level level) {
        appender.addFilter(new QuorumLines());
        appender.addFilter(new CuratorLines());
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(level);
        root.addAppender(appender);
        LOUD.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        REPETITIVE.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
        PEDANTIC.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
    }

    private static OutputStreamAppender<ILoggingEvent> file(LoggerContext context, LogSettings logging) {
        if (logging.file().toString().equals("-")) {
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
