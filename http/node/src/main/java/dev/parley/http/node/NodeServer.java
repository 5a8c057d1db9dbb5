package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.MembershipStore;
import dev.parley.coordination.zookeeper.server.QuorumCheck;
import dev.parley.coordination.zookeeper.server.ServerStartException;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.ensemble.OwnServer;
import dev.parley.http.node.ensemble.StoredVoters;
import dev.parley.http.node.network.LocalAddress;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.replica.FaultHandler;
import dev.parley.store.turns.Mutex;
import java.util.List;
import java.util.Optional;

/** The {@link OwnServer} of a node, whether the node started with it or gets it later. Thread-safe. */
final class NodeServer implements OwnServer, AutoCloseable {

    private final Mutex lock = new Mutex();
    private final NodeSetup setup;
    private final FaultHandler faults;
    private volatile Optional<Running> running = Optional.empty();
    private volatile QuorumCheck quorumCheck = QuorumCheck.NONE;
    private boolean closed;

    NodeServer(NodeSetup setup, FaultHandler faults) {
        this.setup = setup;
        this.faults = faults;
    }

    /** Starts the server that the node's configuration or its stored ensemble describes. */
    Ensemble.Embedded open(ZooKeeperSettings.Embedded settings, boolean firstFormation) {
        return lock.get(() -> {
            EmbeddedZooKeeper server = serve(setup.cluster(), firstFormation, guard().membershipStore(settings));
            var ensemble = new Ensemble.Embedded(server);
            running = Optional.of(new Running(
                    ensemble,
                    describe(setup.cluster()),
                    settings.others().stream().map(ZooKeeperPeer::server).toList()));
            return ensemble;
        });
    }

    /** Applies to the servers that start later. */
    void beforeJoiningQuorum(QuorumCheck check) {
        quorumCheck = check;
    }

    @Override
    public Optional<Running> running() {
        return running;
    }

    @Override
    public ServerRecord describe(int serverId, Membership voters) {
        return describe(setup.cluster().with(EnsembleGuard.settingsOfJoined(setup.config(), serverId, voters)));
    }

    private ServerRecord describe(ClusterAccess access) {
        return access.serverRecord(setup.self().node()).orElseThrow();
    }

    @Override
    public void start(int serverId, Membership voters) {
        lock.run(() -> {
            ZooKeeperSettings.Embedded settings = EnsembleGuard.settingsOfJoined(setup.config(), serverId, voters);
            ZooKeeperPeer self = settings.self();
            LocalAddress.problem(self.host()).ifPresent(problem -> {
                throw new StartFailure(problem + "; the ZooKeeper server listens on the host in http.advertise-url");
            });
            ClusterAccess access = setup.cluster().with(settings);
            EmbeddedZooKeeper.setAsideData(setup.directory().zookeeper());
            StoredVoters store = guard().unsavedMembershipStore(serverId, voters);
            EmbeddedZooKeeper server = serve(access, false, store);
            // The client checks the host in the server's certificate, because it was set up for the servers of other
            // nodes.
            var ensemble = new Ensemble.Embedded(server, self.host() + ":" + self.clientPort());
            try {
                // Only a server that did start is started again with the node.
                store.flush();
            } catch (RuntimeException failure) {
                server.close();
                throw failure;
            }
            running = Optional.of(new Running(ensemble, describe(access), List.of()));
        });
    }

    @Override
    public void rememberVoters(String connectString) {
        setup.directory().identity().rememberZooKeeper(connectString + ClusterAccess.ROOT);
    }

    private EnsembleGuard guard() {
        return new EnsembleGuard(setup.config().dataDirectory());
    }

    private EmbeddedZooKeeper serve(ClusterAccess access, boolean firstFormation, MembershipStore store) {
        if (closed) {
            throw new StartFailure("the node is stopping");
        }
        try {
            var opening = EmbeddedZooKeeper.open(
                    access.embedded(setup.directory().zookeeper()).orElseThrow(),
                    store,
                    quorumCheck,
                    firstFormation,
                    setup.config().backups(),
                    why -> faults.fault(why, new IllegalStateException(why)));
            return switch (opening) {
                case EmbeddedZooKeeper.Opening.Started started -> started.server();
                case EmbeddedZooKeeper.Opening.Refused refused -> throw new StartFailure(refused.message());
            };
        } catch (ServerStartException failure) {
            throw new StartFailure(failure.getMessage() + "; " + JoinMessages.remedy(failure.obstacle()), failure);
        }
    }

    @Override
    public void close() {
        lock.run(() -> {
            closed = true;
            running.ifPresent(own -> own.ensemble().server().close());
        });
    }
}
