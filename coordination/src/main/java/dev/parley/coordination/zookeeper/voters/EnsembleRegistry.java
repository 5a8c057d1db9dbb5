package dev.parley.coordination.zookeeper.voters;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.Membership;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Reads and writes the znodes that describe the embedded ensemble. Nothing is retried: callers work in rounds. Thread-safe. */
public final class EnsembleRegistry {

    private static final int ANY_VERSION = -1;

    private final EnsembleConnection connection;
    private final Watcher watcher;
    private final String root;
    private final String servers;

    /** @param onChange runs when the result of an earlier {@link #read} may be out of date; it must not block */
    public EnsembleRegistry(EnsembleConnection connection, Runnable onChange) {
        this.connection = connection;
        this.watcher = event -> onChange.run();
        this.root = connection.path("/ensemble");
        this.servers = root + "/servers";
    }

    /** Returns empty if no node has registered a server, which means that the ensemble is external. */
    public Optional<EnsembleView> read() throws IOException {
        return call(zooKeeper -> {
            if (zooKeeper.exists(servers, watcher) == null) {
                return Optional.empty();
            }
            String configuration = new String(zooKeeper.getData(ZooDefs.CONFIG_NODE, watcher, null), UTF_8);
            List<ServerRecord> records = new ArrayList<>();
            for (String id : zooKeeper.getChildren(servers, watcher)) {
                ServerRecord.decode(id, zooKeeper.getData(servers + "/" + id, watcher, null))
                        .ifPresent(records::add);
            }
            return Membership.parse(configuration).map(voters -> new EnsembleView(voters, List.copyOf(records)));
        });
    }

    /** Creates or replaces the record of a server. */
    public void publish(ServerRecord server) throws IOException {
        if (!register(server)) {
            call(zooKeeper -> zooKeeper.setData(servers + "/" + server.id(), server.encode(), ANY_VERSION));
        }
    }

    /** Creates the record of a server, and returns false if its id already has one. */
    public boolean register(ServerRecord server) throws IOException {
        return call(zooKeeper -> {
            if (zooKeeper.exists(servers, false) == null) {
                create(zooKeeper, root, new byte[0], CreateMode.PERSISTENT);
                create(zooKeeper, servers, new byte[0], CreateMode.PERSISTENT);
            }
            return create(zooKeeper, servers + "/" + server.id(), server.encode(), CreateMode.PERSISTENT);
        });
    }

    private boolean create(ZooKeeper zooKeeper, String path, byte[] content, CreateMode mode)
            throws KeeperException, InterruptedException {
        try {
            zooKeeper.create(path, content, connection.acl(), mode);
            return true;
        } catch (KeeperException.NodeExistsException exists) {
            return false;
        }
    }

    private interface Call<T> {
        T with(ZooKeeper zooKeeper) throws KeeperException, InterruptedException;
    }

    private <T> T call(Call<T> call) throws IOException {
        if (!connection.isConnected()) {
            throw new IOException("ZooKeeper is not connected");
        }
        try {
            return call.with(connection.curator().getZookeeperClient().getZooKeeper());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        } catch (Exception failure) { // Curator declares no narrower type
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
