package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.ServerStartException;
import dev.parley.coordination.zookeeper.voters.EnsembleRegistry;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's ZooKeeper server, its record and the node's connection as the ensemble needs them. Used by the agent's thread. */
final class ServerKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(ServerKeeper.class);

    private final String node;
    private final OwnServer server;
    private final EnsembleConnection connection;
    private final EnsembleRegistry registry;

    /** The server that this node runs or is about to start. */
    private Optional<ServerRecord> claimed;

    /** The listed servers whose ids this node has yet to reserve. */
    private List<Peer> unreserved;

    private Optional<ServerRecord> published = Optional.empty();
    private String problem = "";
    private String voterAddresses = "";

    ServerKeeper(String node, OwnServer server, EnsembleConnection connection, EnsembleRegistry registry) {
        this.node = node;
        this.server = server;
        this.connection = connection;
        this.registry = registry;
        this.claimed = server.running().map(OwnServer.Running::description);
        this.unreserved = server.running().map(OwnServer.Running::otherListed).orElse(List.of());
    }

    /** Makes the records name this node for its own server and for no other. Returns whether any was written. */
    boolean updateRecords(Optional<EnsembleView> view) throws IOException {
        // No node can be promoted before the first record exists, so the reservation precedes this node's own record.
        if (!unreserved.isEmpty()) {
            registry.reserve(unreserved);
            unreserved = List.of();
        }
        if (claimed.isEmpty() && view.isPresent()) {
            claimed = claim(view.get());
        }
        List<ServerRecord> records = view.map(EnsembleView::servers).orElse(List.of());
        boolean written = false;
        for (ServerRecord other : records) {
            boolean isOwn = claimed.filter(own -> own.id() == other.id()).isPresent();
            if (other.node().equals(node) && !isOwn && !other.equals(other.orphaned())) {
                registry.publish(other.orphaned());
                written = true;
            }
        }
        // Only changes are written: two nodes that were given the same server id would otherwise overwrite each other
        // without end.
        Optional<ServerRecord> wanted = claimed.map(own -> own.with(!connection.isExternal(), problem));
        if (wanted.isPresent() && !wanted.equals(published)) {
            if (published.isPresent() || !records.contains(wanted.get())) {
                registry.publish(wanted.get());
                written = true;
            }
            published = wanted;
        }
        return written;
    }

    /** A voter that has lost its disk resumes its seat, if it has the same name and host. A promoted node takes a new server id. */
    private Optional<ServerRecord> claim(EnsembleView view) throws IOException {
        Optional<ServerRecord> seat = view.serverOf(node)
                .map(former -> server.describe(former.id(), view.membership()))
                .filter(own -> view.membership().hasChanged()
                        && view.membership().voters().contains(own.peer()));
        if (seat.isPresent() || !isPromoted(view)) {
            return seat;
        }
        Optional<ServerRecord> fresh = view.nextServerId().map(id -> server.describe(id, view.membership()));
        return fresh.isPresent() && registry.register(fresh.get().with(false, "")) ? fresh : Optional.empty();
    }

    private boolean isPromoted(EnsembleView view) {
        return view.change().flatMap(VoterChange::promoted).filter(node::equals).isPresent();
    }

    void updateServer(EnsembleView view) throws IOException {
        Optional<OwnServer.Running> running = server.running();
        if (running.isEmpty()) {
            followVoters(view);
            claimed.filter(own -> isPromoted(view) || view.membership().ids().contains(own.id()))
                    .filter(own -> !view.isStandalone())
                    .ifPresent(own -> attempt(() -> server.start(own.id(), view.membership())));
            return;
        }
        Ensemble.Embedded own = running.get().ensemble();
        if (view.isStandalone() && view.change().isPresent()) {
            attempt(() ->
                    own.server().leaveStandalone(running.get().description().peer()));
        }
        // A server only serves once it has the leader's data.
        if (own.maybeServes()) {
            connection.moveTo(own);
        }
    }

    /** The servers that a joined node was told of at its start may all have been replaced. */
    private void followVoters(EnsembleView view) throws IOException {
        Optional<String> addresses = view.changedConnectString().filter(now -> !now.equals(voterAddresses));
        if (addresses.isPresent()) {
            connection.moveTo(new Ensemble.External(addresses.get()));
            server.rememberVoters(addresses.get());
            voterAddresses = addresses.get();
        }
    }

    private void attempt(Runnable start) {
        try {
            start.run();
            problem = "";
        } catch (StartFailure | ServerStartException failure) {
            String reason = String.valueOf(failure.getMessage()).replace('\n', ' ');
            if (!reason.equals(problem)) {
                LOG.atWarn().addKeyValue("reason", reason).log("this node's ZooKeeper server cannot join the ensemble");
            }
            problem = reason;
        }
    }
}
