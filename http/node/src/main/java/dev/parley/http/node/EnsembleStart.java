package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.network.LocalAddress;
import dev.parley.http.node.runtime.StartFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The first step of {@link ClusterJoin}: finds the node's ZooKeeper ensemble, and starts the embedded server if the node has one. */
final class EnsembleStart {
    private static final Duration AGAIN_SOON = Duration.ofMillis(100);

    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final OpenTables tables;
    private final JoinProgress progress;
    private final NodeServer server;
    private final JoinMessages messages;

    EnsembleStart(NodeSetup setup, NodeRuntime runtime, OpenTables tables, JoinProgress progress, NodeServer server) {
        this.setup = setup;
        this.runtime = runtime;
        this.tables = tables;
        this.progress = progress;
        this.server = server;
        this.messages = setup.joinMessages();
    }

    /** @return empty if the node stops first, or must not use ZooKeeper */
    Optional<Ensemble> ensemble() {
        if (!tables.history().admit()) {
            return Optional.empty();
        }
        var guard = new EnsembleGuard(setup.config().dataDirectory());
        return switch (setup.config().zookeeper()) {
            case ZooKeeperSettings.External external -> {
                if (tables.newLog().isPresent()) {
                    guard.forgetMembership();
                }
                yield Optional.of(new Ensemble.External(external.hosts()));
            }
            case ZooKeeperSettings.Embedded embedded when tables.newLog().isPresent() -> beginAlone(embedded, guard);
            case ZooKeeperSettings.Embedded embedded -> {
                runtime.replica().shut("peers");
                progress.waitsFor("all peers must be running at the first start, but at least one of "
                        + messages.urls(embedded.others()) + " has not accepted this node yet");
                yield tables.bootstrap()
                        .isFirstFormation(runtime.stop())
                        .filter(first ->
                                embedded.others().isEmpty() && !guard.hasMembership() || canListen(embedded.self()))
                        .map(first -> {
                            tables.adoption().requireClusterOf(tables.bootstrap());
                            guard.admit(
                                    embedded,
                                    setup.cluster().connection().namespace(),
                                    () -> requireSameEnsembleAsPeers(embedded));
                            return server.open(embedded, first);
                        });
            }
        };
    }

    /** After a restore or a recovery, the node is the only voter until others have copied its data. */
    private Optional<Ensemble> beginAlone(ZooKeeperSettings.Embedded embedded, EnsembleGuard guard) {
        if (!embedded.others().isEmpty() && !canListen(embedded.self())) {
            return Optional.empty();
        }
        guard.beginAlone(embedded);
        return Optional.of(server.open(embedded, true));
    }

    private void requireSameEnsembleAsPeers(ZooKeeperSettings.Embedded embedded) {
        tables.bootstrap().peerOfAnotherEnsemble(embedded.serverId()).ifPresent(peer -> {
            throw new StartFailure(messages.otherEnsemble(peer));
        });
        if (tables.bootstrap().isTaken(embedded.serverId())) {
            throw new StartFailure(
                    "server id " + embedded.serverId() + " belongs to a node that was promoted after a restore"
                            + " or a recovery; start this node with --join in place of zookeeper.embedded.peers and server-id");
        }
    }

    /**
     * ZooKeeper ends when it cannot listen to its peers. But the name service may not know a container yet that has
     * just started, and an outgoing connection may have the port for a while.
     *
     * @return false when the node stops
     */
    private boolean canListen(ZooKeeperPeer self) {
        do {
            String problem = problemOf(self);
            if (problem.isEmpty()) {
                return true;
            }
            progress.waitsFor(problem);
        } while (runtime.stop().of(AGAIN_SOON));
        return false;
    }

    private static String problemOf(ZooKeeperPeer self) {
        Optional<String> address = LocalAddress.problem(self.host());
        if (address.isPresent()) {
            return address.get() + "; check the entry for server " + self.serverId() + " in zookeeper.embedded.peers";
        }
        for (int port : List.of(self.quorumPort(), self.electionPort())) {
            if (LocalAddress.isTaken(self.host(), port)) {
                return "port " + port + " on " + self.host() + ", which this node's ZooKeeper needs, is already in use";
            }
        }
        return "";
    }
}
