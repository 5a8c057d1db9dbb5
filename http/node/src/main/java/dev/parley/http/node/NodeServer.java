package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.MembershipStore;
import dev.parley.coordination.zookeeper.server.ServerStartException;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.ensemble.OwnServer;
import dev.parley.http.node.ensemble.StoredVoters;
import dev.parley.http.node.runtime.StartFailure;
import java.util.Optional;

/** The {@link OwnServer} of a node, whether the node started with it or gets it later. Thread-safe. */
final class NodeServer implements OwnServer, AutoCloseable {

    private final ClusterJoin.Parts parts;
    private volatile Optional<Running> running = Optional.empty();
    private boolean closed;

    NodeServer(ClusterJoin.Parts parts) {
        this.parts = parts;
    }

    /** Starts the server that the node's configuration or its stored ensemble describes. */
    synchronized Ensemble.Embedded open(ZooKeeperSettings.Embedded settings, boolean firstFormation) {
        EmbeddedZooKeeper server = serve(parts.cluster(), firstFormation, guard().membershipStore(settings));
        var ensemble = new Ensemble.Embedded(server);
        running = Optional.of(new Running(ensemble, describe(parts.cluster())));
        return ensemble;
    }

    @Override
    public Optional<Running> running() {
        return running;
    }

    @Override
    public ServerRecord describe(int serverId) {
        return describe(parts.cluster().with(EnsembleGuard.settingsOfJoined(parts.config(), serverId)));
    }

    private ServerRecord describe(ClusterAccess access) {
        return access.serverRecord(parts.self().node()).orElseThrow();
    }

    @Override
    public synchronized void start(int serverId, Membership voters) {
        ZooKeeperSettings.Embedded settings = EnsembleGuard.settingsOfJoined(parts.config(), serverId);
        ZooKeeperPeer self = settings.self();
        LocalAddress.problem(self.host()).ifPresent(problem -> {
            throw new StartFailure(problem + "; the server listens at the host of http.advertise-url");
        });
        ClusterAccess access = parts.cluster().with(settings);
        EmbeddedZooKeeper.setAsideData(parts.zookeeperDirectory());
        StoredVoters store = guard().unsavedMembershipStore(serverId, voters);
        EmbeddedZooKeeper server = serve(access, false, store);
        // The client checks the host in the server's certificate, because it was set up for the servers of other nodes.
        var ensemble = new Ensemble.Embedded(server, self.host() + ":" + self.clientPort());
        try {
            // Only a server that did start is started again with the node.
            store.flush();
        } catch (RuntimeException failure) {
            server.close();
            throw failure;
        }
        running = Optional.of(new Running(ensemble, describe(access)));
        parts.surroundings().runsServer();
    }

    @Override
    public void rememberVoters(String connectString) {
        parts.identity().rememberZooKeeper(connectString + ClusterAccess.ROOT);
    }

    private EnsembleGuard guard() {
        return new EnsembleGuard(parts.config().dataDirectory());
    }

    private EmbeddedZooKeeper serve(ClusterAccess access, boolean firstFormation, MembershipStore store) {
        if (closed) {
            throw new StartFailure("the node is stopping");
        }
        try {
            var opening = EmbeddedZooKeeper.open(
                    access.embedded(parts.zookeeperDirectory()).orElseThrow(),
                    store,
                    firstFormation,
                    parts.config().backups(),
                    why -> parts.faults().fault(why, new IllegalStateException(why)));
            return switch (opening) {
                case EmbeddedZooKeeper.Opening.Started started -> started.server();
                case EmbeddedZooKeeper.Opening.Refused refused -> throw new StartFailure(refused.message());
            };
        } catch (ServerStartException failure) {
            throw new StartFailure(failure.getMessage() + "; " + JoinMessages.remedy(failure.obstacle()), failure);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        running.ifPresent(own -> own.ensemble().server().close());
    }
}
