package dev.parley.coordination.zookeeper.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.JvmSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * A ZooKeeper server in this JVM that behaves like one with other settings. ZooKeeper reads those settings once per JVM, so the real ones
 * would cost a process for each test.
 */
class ScriptedServer extends ZooKeeperServer implements AutoCloseable {
    private final ServerCnxnFactory connections = new NIOServerCnxnFactory();
    private volatile Predicate<Request> throttled = request -> false;

    ScriptedServer(FileTxnSnapLog storage) {
        super(storage, 20 * TestServers.TICK_MILLIS, "");
    }

    /** A class of its own, so that the JVM's settings are applied before the server's classes are initialized and read them. */
    static final class Storage {
        private Storage() {}

        static FileTxnSnapLog in(Path directory) throws IOException {
            JvmSettings.apply();
            Files.createDirectories(directory.resolve("version-2"));
            Files.createFile(directory.resolve("initialize"));
            return new FileTxnSnapLog(directory.toFile(), directory.toFile());
        }
    }

    /** @return the connect string */
    final String listen() throws IOException, InterruptedException {
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        connections.startup(this);
        return "127.0.0.1:" + connections.getLocalPort();
    }

    /** Answers the matching requests with THROTTLEDOP, as a server with {@code throttledOpWaitTime} does under load. */
    final void throttle(Predicate<Request> requests) {
        throttled = requests;
    }

    static boolean is(Request request, int type, String pathPart) {
        return request.type == type && new String(request.readRequestBytes(), ISO_8859_1).contains(pathPart);
    }

    @Override
    public void submitRequestNow(Request request) {
        request.setIsThrottled(throttled.test(request));
        super.submitRequestNow(request);
    }

    @Override
    public final void close() throws IOException {
        connections.shutdown();
        getTxnLogFactory().close();
    }
}
