package dev.parley.coordination.zookeeper.voters;

import static dev.parley.coordination.zookeeper.voters.EnsembleViewTest.server;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.LogFormation;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnsembleRegistryTest {

    @Test
    void aReservationAddsRecordsOnlyForListedServersThatNeitherVoteNorHaveOne(@TempDir Path directory)
            throws IOException {
        Set<ServerRecord> expected =
                Set.of(server(2), ServerRecord.placeholder(server(3).peer()));
        try (EmbeddedZooKeeper onlyVoter = TestServers.startSingle(directory);
                EnsembleConnection connection = TestConnections.open(onlyVoter.connectString())) {
            LogFormation.form(connection, Optional.empty(), () -> true, UUID::randomUUID);
            var registry = new EnsembleRegistry(connection, () -> {});
            registry.publish(server(2));

            registry.reserve(
                    List.of(server(1).peer(), server(2).peer(), server(3).peer()));

            EnsembleView view = registry.read().orElseThrow();
            assertEquals(expected, Set.copyOf(view.servers()));
            assertEquals(Optional.of(4), view.nextServerId());
        }
        assertEquals(expected, Set.copyOf(EnsembleRegistry.storedIn(directory, TestConnections.CONFIG.namespace())));
    }
}
