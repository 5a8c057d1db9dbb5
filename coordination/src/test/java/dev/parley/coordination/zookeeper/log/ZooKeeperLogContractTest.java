package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;

/** Everything is read over the connection, as from a ZooKeeper of somebody else. */
final class ZooKeeperLogContractTest extends OnZooKeeper {
    @Override
    LogConfig config() {
        return CONFIG;
    }

    @Override
    Ensemble ensemble(EmbeddedZooKeeper server) {
        return new Ensemble.External(server.connectString());
    }
}
