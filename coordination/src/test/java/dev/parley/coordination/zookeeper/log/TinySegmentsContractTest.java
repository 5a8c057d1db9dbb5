package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import org.junit.jupiter.api.Tag;

/** Every test of the contract crosses from segment to segment, and entries are read from the memory of the server. */
@Tag("slow")
final class TinySegmentsContractTest extends OnZooKeeper {
    @Override
    LogConfig config() {
        return CONFIG.withSegmentEntriesMax(7);
    }

    @Override
    Ensemble ensemble(EmbeddedZooKeeper server) {
        return new Ensemble.Embedded(server);
    }
}
