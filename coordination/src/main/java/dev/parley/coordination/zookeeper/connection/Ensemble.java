package dev.parley.coordination.zookeeper.connection;

import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.ServingMember;
import java.util.Optional;

/** Which ZooKeeper a node uses. */
public sealed interface Ensemble {
    /** {@code host:port[,host:port…]}, without a chroot: the namespace is {@link ConnectionConfig#namespace}. */
    String connectString();

    /** The server that this node is connected to, if it is in this process and serves. */
    Optional<ServingMember> serving();

    /** Whether somebody serves clients there, as far as this process knows without trying. */
    boolean maybeServes();

    /**
     * The server in this process, and no other: it forwards to the ensemble's leader, and a node whose own server has no
     * quorum would rather wait for it than lean on a connection that the next fault of another host cuts.
     */
    record Embedded(EmbeddedZooKeeper server, String connectString) implements Ensemble {

        public Embedded(EmbeddedZooKeeper server) {
            this(server, server.connectString());
        }

        @Override
        public Optional<ServingMember> serving() {
            return server.serving();
        }

        @Override
        public boolean maybeServes() {
            return server.serving().filter(ServingMember::acceptsSessions).isPresent();
        }
    }

    /** Somebody else's. Its largest packet is found out by {@code EntrySizeProbe}. */
    record External(String connectString) implements Ensemble {
        public External {
            if (connectString.isBlank() || connectString.contains("/")) {
                throw new IllegalArgumentException(
                        "the connect string must have the form host:port[,host:port] without a path, was \""
                                + connectString + "\"");
            }
        }

        @Override
        public Optional<ServingMember> serving() {
            return Optional.empty();
        }

        @Override
        public boolean maybeServes() {
            return true;
        }
    }
}
