package dev.parley.http.node.history;

import java.util.Optional;

/** An answer to a probe which shows that two nodes do not belong together. It does not show which of them is misconfigured. */
public sealed interface Estrangement {

    record SecretRejected() implements Estrangement {}

    record OtherCluster(String id) implements Estrangement {}

    /** The other node has the same cluster id and secret, as two clusters with the default id may have, but serves another log. */
    record OtherLog() implements Estrangement {}

    /** Returns empty if the two nodes can belong to one cluster. */
    static Optional<Estrangement> between(HistoryReport own, HistoryReport other) {
        String cluster = other.sender().cluster();
        if (!cluster.isEmpty() && !cluster.equals(own.sender().cluster())) {
            return Optional.of(new OtherCluster(cluster));
        }
        boolean servesOtherLog = other.phase() == HistoryReport.Phase.JOINED
                && !own.log().isEmpty()
                && !other.log().isEmpty()
                && !own.log().equals(other.log());
        return servesOtherLog ? Optional.of(new OtherLog()) : Optional.empty();
    }

    /** Completes a sentence whose subject is the other node. */
    default String cause() {
        return switch (this) {
            case SecretRejected() -> "rejects this node's cluster secret";
            case OtherCluster(String id) -> "belongs to the cluster " + id;
            case OtherLog() -> "serves another cluster with the same id";
        };
    }

    default String remedy() {
        String peers = "check that zookeeper.embedded.peers lists only nodes of this cluster, and that ";
        return switch (this) {
            case SecretRejected() -> peers + "all nodes have the same cluster.secret-file";
            case OtherCluster other -> peers + "all nodes have the same cluster.id";
            case OtherLog() -> peers + "each node has the right data directory";
        };
    }
}
