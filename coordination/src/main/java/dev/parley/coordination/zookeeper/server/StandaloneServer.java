package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.DigestWatcher;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.metrics.impl.NullMetricsProvider;
import org.apache.zookeeper.server.ExitCode;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * An ensemble of one. It needs no election and no port for others, and so starts in a tenth of the time a quorum peer
 * takes to elect itself; the data it keeps is the same.
 */
final class StandaloneServer implements Server {
    private final FileTxnSnapLog storage;
    private final ZooKeeperServer server;
    private final ServerCnxnFactory connections;
    private volatile Optional<ServingMember> serving = Optional.empty();

    private StandaloneServer(FileTxnSnapLog storage, ZooKeeperServer server, ServerCnxnFactory connections) {
        this.storage = storage;
        this.server = server;
        this.connections = connections;
    }

    /** Takes over {@code storage}. */
    static StandaloneServer start(EmbeddedConfig config, FileTxnSnapLog storage, DigestWatcher digestWatcher) {
        try {
            ProviderRegistry.initialize();
            ServerMetrics.metricsProviderInitialized(NullMetricsProvider.INSTANCE);
            var database = new ObservedDatabase(storage, digestWatcher);
            ZooKeeperServer server =
                    new ZooKeeperServer(
                            null,
                            storage,
                            config.tickTimeMillis(),
                            config.sessionTimeoutMinMillis(),
                            config.sessionTimeoutMaxMillis(),
                            -1,
                            database,
                            "") {
                        // Where ZooKeeper's own main class, which is not there, would leave the process.
                        @Override
                        protected void setState(State state) {
                            super.setState(state);
                            if (state == State.ERROR) {
                                ServiceUtils.requestSystemExit(ExitCode.UNEXPECTED_ERROR.getValue());
                            }
                        }
                    };
            storage.setServerStats(server.serverStats());
            ServerCnxnFactory connections = ServerCnxnFactory.createFactory();
            StandaloneServer started = new StandaloneServer(storage, server, connections);
            try {
                InetAddress host = InetAddress.getByName(config.clientHost());
                connections.configure(
                        new InetSocketAddress(host, config.clientPort()),
                        QuorumMember.CLIENTS_MAX,
                        -1,
                        config.isSecure());
                connections.startup(server);
                // Nodes read the voters here. A standalone server would leave the znode empty, or as a former ensemble
                // wrote it.
                String voters = new Membership(Membership.FOUNDING, config.peers()).text();
                database.getDataTree().setData(ZooDefs.CONFIG_NODE, voters.getBytes(StandardCharsets.UTF_8), -1, 0, 0);
                Set<Integer> voterIds = Set.of(config.myId());
                // It acknowledges what it has applied, and nobody else can lead.
                started.serving = Optional.of(new ServingMember(
                        config.myId(), () -> voterIds, server, database, () -> 0, Optional.of(() -> 0)));
            } catch (IOException | RuntimeException failure) {
                started.close();
                throw failure;
            } catch (KeeperException.NoNodeException impossible) {
                started.close();
                throw new IllegalStateException("ZooKeeper has no configuration znode", impossible);
            }
            return started;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while ZooKeeper was starting", interrupted);
        }
    }

    @Override
    public int clientPort() {
        return connections.getLocalPort();
    }

    @Override
    public EmbeddedZooKeeper.Mode mode() {
        return EmbeddedZooKeeper.Mode.STANDALONE;
    }

    @Override
    public Optional<ServingMember> serving() {
        return serving;
    }

    @Override
    public void close() {
        serving.ifPresent(ServingMember::end);
        serving = Optional.empty();
        connections.shutdown();
        try {
            connections.join();
            server.shutdown(true);
            storage.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
