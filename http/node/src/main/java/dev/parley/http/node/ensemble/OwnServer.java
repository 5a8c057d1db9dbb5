package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import java.util.List;
import java.util.Optional;

/** The ZooKeeper server in this process. A node that has joined starts one when it is first promoted, and keeps it from then on. */
public interface OwnServer {

    Optional<Running> running();

    /** @param otherListed the other servers in the founders' list; empty for a node that began alone or has joined */
    record Running(Ensemble.Embedded ensemble, ServerRecord description, List<Peer> otherListed) {}

    /** The server that {@link #start} would start for these voters. */
    ServerRecord describe(int serverId, Membership voters);

    /**
     * Starts an empty server that copies the data of these voters.
     *
     * @throws dev.parley.http.node.runtime.StartFailure if it cannot; the call may be repeated
     */
    void start(int serverId, Membership voters);

    /** Notes where a node without a server finds the voters at its next start. */
    void rememberVoters(String connectString);
}
