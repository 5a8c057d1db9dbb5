package dev.parley.coordination.zookeeper.voters;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.coordination.zookeeper.server.StoredTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the znodes that describe the embedded ensemble. Nothing is retried: callers work in rounds. Thread-safe. */
public final class EnsembleRegistry {

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleRegistry.class);
    private static final String ROOT = "/ensemble";
    private static final String SERVERS = ROOT + "/servers";
    private static final int ANY_VERSION = -1;
    private static final long RECONFIGURE_TIMEOUT_SECONDS = 2;

    private final EnsembleConnection connection;
    private final Watcher watcher;
    private final String root;
    private final String servers;
    private final String change;

    /** @param onChange runs when the result of an earlier {@link #read} may be out of date; it must not block */
    public EnsembleRegistry(EnsembleConnection connection, Runnable onChange) {
        this.connection = connection;
        this.watcher = event -> onChange.run();
        this.root = connection.path(ROOT);
        this.servers = connection.path(SERVERS);
        this.change = root + "/change";
    }

    /**
     * Reads the records in the directory of a stopped server.
     *
     * @throws IOException if the directory is damaged
     */
    public static List<ServerRecord> storedIn(Path dataDir, String namespace) throws IOException {
        StoredTree tree = StoredTree.load(dataDir);
        String servers = namespace + SERVERS;
        return tree.children(servers).stream()
                .flatMap(id ->
                        tree.get(servers + "/" + id).flatMap(znode -> ServerRecord.decode(id, znode.data())).stream())
                .toList();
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
            // The change is read after the membership, so a change that was withdrawn is never applied to later voters.
            Optional<VoterChange> posted =
                    zooKeeper.exists(change, watcher) == null ? Optional.empty() : readChange(zooKeeper);
            return Membership.parse(configuration)
                    .map(voters -> new EnsembleView(voters, List.copyOf(records), posted));
        });
    }

    private Optional<VoterChange> readChange(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        try {
            return Optional.of(VoterChange.decode(zooKeeper.getData(change, watcher, null)));
        } catch (KeeperException.NoNodeException withdrawn) {
            // The watch that was set before has fired.
            return Optional.empty();
        }
    }

    /** As {@link #read}, after the server has caught up with its leader. */
    public Optional<EnsembleView> readLatest() throws IOException {
        call(zooKeeper -> {
            zooKeeper.sync(root);
            return true;
        });
        return read();
    }

    /** Posts a change until it is withdrawn or the session ends. Returns false if another one is posted. */
    public boolean postChange(VoterChange wanted) throws IOException {
        return call(zooKeeper -> create(zooKeeper, change, wanted.encode(), CreateMode.EPHEMERAL));
    }

    /** Withdraws the posted change if this session posted it. */
    public void withdrawOwnChange() throws IOException {
        call(zooKeeper -> {
            Stat posted = zooKeeper.exists(change, false);
            boolean isOwn = posted != null && posted.getEphemeralOwner() == zooKeeper.getSessionId();
            if (isOwn) {
                zooKeeper.delete(change, ANY_VERSION);
            }
            return isOwn;
        });
    }

    /** Submits other voters to the server in this process, unless the membership has changed since the view was read. */
    public void reconfigure(ServingMember leader, EnsembleView view, List<Peer> voters) throws IOException {
        for (Peer voter : view.membership().voters()) {
            if (view.server(voter.id()).isEmpty()) {
                // The record keeps the id from being given to another node.
                register(ServerRecord.placeholder(voter));
            }
        }
        long session = call(ZooKeeper::getSessionId);
        Code result = leader.reconfigure(session, view.membership().version(), voters)
                .completeOnTimeout(Code.OPERATIONTIMEOUT, RECONFIGURE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        if (result != Code.OK) {
            LOG.atInfo().addKeyValue("result", result).log("ZooKeeper has not confirmed the voter change");
        }
    }

    /**
     * Keeps the ids of the founders' list from being given to other nodes. After a restore or a recovery, only one of the listed servers
     * votes, and the others may start much later or never.
     */
    public void reserve(List<Peer> listed) throws IOException {
        String configuration =
                call(zooKeeper -> new String(zooKeeper.getData(ZooDefs.CONFIG_NODE, false, null), UTF_8));
        Set<Integer> voting =
                Membership.parse(configuration).map(Membership::ids).orElse(Set.of());
        // A promoted node takes the id above the highest one, so the first record already protects the whole list.
        for (Peer server : listed.stream()
                .sorted(Comparator.comparingInt(Peer::id).reversed())
                .toList()) {
            // A voter's id is protected by the configuration, and the voter publishes its own record.
            if (!voting.contains(server.id())) {
                register(ServerRecord.placeholder(server));
            }
        }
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
            throw new IOException("this node is not connected to ZooKeeper");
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
