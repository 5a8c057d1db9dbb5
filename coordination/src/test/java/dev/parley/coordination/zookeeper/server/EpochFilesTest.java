package dev.parley.coordination.zookeeper.server;

import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.peerOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Opening;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parley reads, writes and forces the files in which a server of ZooKeeper keeps its epochs. */
@Tag("extended")
final class EpochFilesTest {
    private static final long FORMER = 41;

    private record Epochs(long accepted, long current) {}

    @TempDir
    Path directory;

    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();
    private final List<Epochs> forcedByFirstServer = new CopyOnWriteArrayList<>();
    private ZooKeeperDirectory firstDirectory;

    @BeforeEach
    void electALeaderAfterAFormerEpoch() {
        List<EmbeddedConfig> configs = TestServers.ensemble(directory, 3).subList(0, 2).stream()
                .map(config -> config.withElectionTimeout(Duration.ofMinutes(1)))
                .toList();
        configs.forEach(config -> new ZooKeeperDirectory(config.dataDir()).startAfterEpoch(FORMER));
        firstDirectory = new ZooKeeperDirectory(configs.getFirst().dataDir());
        var first =
                EmbeddedZooKeeper.open(configs.getFirst(), true, Optional.empty(), fault -> {}, new RecordingDisk());
        servers.add(((Opening.Started) first).server());
        servers.add(TestServers.start(configs.getLast(), true));
        await().until(() -> servers.stream()
                .allMatch(server ->
                        server.serving().filter(ServingMember::acceptsSessions).isPresent()));
    }

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedZooKeeper::close);
    }

    @Test
    void zooKeeperContinuesFromTheWrittenEpochAndParleyReadsTheNewOne() throws IOException {
        long epoch = peerOf(servers.getFirst()).getCurrentEpoch();

        assertTrue(epoch > FORMER, "epoch " + epoch);
        assertEquals(epoch, firstDirectory.acceptedEpoch());
    }

    /** ZooKeeper replaces each file by a rename, which a power cut undoes until the directory has been forced. */
    @Test
    void eachNewEpochIsDurableBeforeTheServerServes() throws IOException {
        long epoch = peerOf(servers.getFirst()).getCurrentEpoch();

        assertTrue(
                forcedByFirstServer.stream().anyMatch(forced -> forced.accepted() == epoch && forced.current() < epoch),
                "the promise to the leader is missing from " + forcedByFirstServer);
        assertEquals(new Epochs(epoch, epoch), forcedByFirstServer.getLast());
    }

    private final class RecordingDisk implements LocalDisk {
        @Override
        public void force(Path file) {}

        @Override
        public void forceDirectory(Path forced) throws IOException {
            Path accepted = forced.resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME);
            if (Files.exists(accepted)) {
                forcedByFirstServer.add(
                        new Epochs(epochIn(accepted), epochIn(forced.resolve(QuorumPeer.CURRENT_EPOCH_FILENAME))));
            }
        }

        @Override
        public long freeBytes(Path directory) {
            return Long.MAX_VALUE;
        }

        private static long epochIn(Path file) throws IOException {
            return Long.parseLong(Files.readString(file).strip());
        }
    }
}
