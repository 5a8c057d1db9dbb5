package dev.parley.coordination.zookeeper.server;

import java.util.Optional;

/** A running ZooKeeper server of one kind or the other. */
interface Server extends AutoCloseable {
    int clientPort();

    EmbeddedZooKeeper.Mode mode();

    /** Empty while it serves no clients. */
    Optional<ServingMember> serving();

    /** See {@link EmbeddedZooKeeper#standAside}. A standalone server has no quorum to leave. */
    default void standAside(boolean aside) {}

    /** See {@link WriteBacklog}. A standalone server commits nothing before it has written it. */
    default long unwrittenBytes() {
        return 0;
    }

    /** Stops it and waits for its threads. May be called twice. */
    @Override
    void close();
}
