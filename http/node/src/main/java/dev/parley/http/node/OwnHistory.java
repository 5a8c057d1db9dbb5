package dev.parley.http.node;

import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.ensemble.OwnServer;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.history.HistoryReport.Phase;
import dev.parley.http.node.history.HistoryReport.VoterList;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects this node's {@link HistoryReport} from its tables, its identity files and its ZooKeeper server. Thread-safe. */
final class OwnHistory {

    private final NodeSetup setup;
    private final NodeIdentity identity;
    private final StateStore store;
    private final SwitchableReplica replica;
    private final OwnServer server;
    private final VoterService voters;
    private final HistoryReport.Sender sender;

    /** Empty until the tables are bound to a log. */
    private volatile String log = "";

    OwnHistory(NodeSetup setup, StateStore store, SwitchableReplica replica, OwnServer server, VoterService voters) {
        this.setup = setup;
        this.identity = setup.directory().identity();
        this.store = store;
        this.replica = replica;
        this.server = server;
        this.voters = voters;
        this.sender = new HistoryReport.Sender(
                setup.cluster().id(),
                setup.self().node(),
                setup.config().http().advertiseUrl(),
                setup.directory().path().toAbsolutePath().normalize().toString());
    }

    HistoryReport report() {
        if (log.isEmpty()) {
            store.log().ifPresent(bound -> log = bound.toString());
        }
        try (StateView view = store.view()) {
            return new HistoryReport(
                    sender,
                    phase(),
                    log,
                    replacedLogs(),
                    voterList(),
                    view.position().revision(),
                    chainOf(view));
        }
    }

    /** Copies what another node of the same log knows about recoveries, so that this knowledge outlives the recovered node. */
    void learnFrom(HistoryReport other) {
        if (other.log().equals(log)
                && !other.replacedLogs().isEmpty()
                && other.replacedLogs().size() > replacedLogs().size()) {
            identity.rememberFormerLogs(other.replacedLogs());
        }
    }

    private static HistoryChain chainOf(StateView view) {
        try {
            return HistoryChain.read(view);
        } catch (DamagedTables damage) {
            // The view has reported the damage, and damaged tables prove nothing.
            return HistoryChain.EMPTY;
        }
    }

    private Phase phase() {
        if (replica.isStopped()) {
            return Phase.STOPPED;
        }
        if (replica.isJoined()) {
            return Phase.JOINED;
        }
        return identity.newLog().isPresent() ? Phase.FOUNDING : Phase.STARTING;
    }

    /** A recovery counts only once the node has followed the new log. An interrupted or abandoned recovery must not stop other nodes. */
    private List<String> replacedLogs() {
        List<String> former = identity.formerLogs();
        return former.isEmpty() || former.contains(log) || !identity.knownLog().equals(Optional.of(log))
                ? List.of()
                : former;
    }

    private VoterList voterList() {
        Optional<OwnServer.Running> running = server.running();
        boolean leads = running.map(own -> own.ensemble().server())
                .filter(own -> own.mode() == EmbeddedZooKeeper.Mode.LEADER
                        && own.serving().isPresent())
                .isPresent();
        if (setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            Set<Integer> founders =
                    embedded.peers().stream().map(ZooKeeperPeer::serverId).collect(Collectors.toSet());
            return storedVoters(embedded.serverId(), leads)
                    .orElse(new VoterList(
                            Membership.FOUNDING, Membership.FOUNDING, founders, embedded.serverId(), leads));
        }
        return running.flatMap(own -> storedVoters(own.description().id(), leads))
                .or(() -> voters.view()
                        .map(EnsembleView::membership)
                        .map(seen -> new VoterList(seen.version(), seen.version(), seen.ids(), 0, false)))
                .orElse(VoterList.NONE);
    }

    private Optional<VoterList> storedVoters(int self, boolean leads) {
        return new EnsembleGuard(setup.config().dataDirectory())
                .agreement()
                .map(stored -> new VoterList(
                        stored.committed().version(),
                        stored.proposed().orElse(stored.committed()).version(),
                        stored.committed().ids(),
                        self,
                        leads));
    }
}
