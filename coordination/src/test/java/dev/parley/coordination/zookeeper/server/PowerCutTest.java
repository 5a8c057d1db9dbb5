package dev.parley.coordination.zookeeper.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZKDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real server under load, seen after a loss of power at random moments. */
@Tag("slow")
final class PowerCutTest {
    private static final long SEED = 20_260_101;
    private static final int CUTS = 200;
    private static final int STEPS_BETWEEN_CUTS_MAX = 12;
    private static final int NODES = 20;
    private static final int IN_FLIGHT = 16;
    private static final String FORCE = "zookeeper.forceSync";

    /** Where forcing takes no time. Only what the {@link PowerCutDisk} was told to force counts. */
    private static final LocalDisk QUICK = new LocalDisk() {
        @Override
        public void force(Path file) {}

        @Override
        public void forceDirectory(Path directory) {}

        @Override
        public long freeBytes(Path directory) {
            return Long.MAX_VALUE;
        }
    };

    static {
        JvmSettings.apply(); // before the first use of a class of ZooKeeper's
    }

    /** What the clients knew when the power went, and what was on the disk then. */
    private record Cut(Path root, Map<String, Integer> acknowledged) {}

    @TempDir
    Path directory;

    private final int usualSnapCount = SyncRequestProcessor.getSnapCount();
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
    private final List<Cut> cuts = new ArrayList<>();
    private int stepsUntilCut;
    private PowerCutDisk disk;

    @BeforeEach
    void makeSnapshotsOften() {
        SyncRequestProcessor.setSnapCount(30);
        System.setProperty(FORCE, "no");
    }

    @AfterEach
    void asUsual() {
        SyncRequestProcessor.setSnapCount(usualSnapCount);
        JvmSettings.apply();
    }

    /** The disk calls it, one thread at a time. */
    private void step() {
        if (cuts.size() < CUTS && --stepsUntilCut < 0) {
            stepsUntilCut = random.nextInt(STEPS_BETWEEN_CUTS_MAX);
            Path root = directory.resolve("cut-" + cuts.size());
            Map<String, Integer> known = new HashMap<>(acknowledged);
            try {
                disk.cut(root);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            cuts.add(new Cut(root, known));
        }
    }

    private boolean isDone() {
        synchronized (disk) {
            return cuts.size() == CUTS;
        }
    }

    @Test
    void whatWasAcknowledgedIsThereWheneverThePowerGoes() throws Exception {
        Path root = Files.createDirectory(directory.resolve("zookeeper"));
        disk = new PowerCutDisk(root, Files.createDirectory(directory.resolve("kept")), this::step);
        new ZooKeeperDirectory(root).allowEmptyOnce();
        var storage = new DurableSnapLog(root, disk, failure -> {}) {
            @Override
            public synchronized void commit() throws IOException {
                super.commit();
                disk.logsForced();
            }
        };
        try (Server server = StandaloneServer.start(TestServers.single(root), storage, zxid -> {});
                EnsembleConnection connection = TestConnections.open("127.0.0.1:" + server.clientPort())) {
            write(connection);
        }
        for (Cut cut : cuts) {
            assertNothingIsLost(cut);
        }
    }

    private void write(EnsembleConnection connection) throws Exception {
        ZooKeeper zooKeeper = connection.curator().getZookeeperClient().getZooKeeper();
        for (int node = 0; node < NODES; node++) {
            zooKeeper.create("/" + node, "0".getBytes(US_ASCII), connection.acl(), CreateMode.PERSISTENT);
            acknowledged.put("/" + node, 0);
        }
        var inFlight = new Semaphore(IN_FLIGHT);
        for (int value = 1; !isDone(); value++) {
            assertTrue(inFlight.tryAcquire(20, TimeUnit.SECONDS), "a write failed");
            zooKeeper.setData(
                    "/" + value % NODES,
                    (value + "-".repeat(value % 7 * 200)).getBytes(US_ASCII),
                    -1,
                    (result, path, written, stat) -> {
                        if (result == KeeperException.Code.OK.intValue()) {
                            acknowledged.put(path, (Integer) written);
                            inFlight.release();
                        }
                    },
                    value);
        }
        assertTrue(inFlight.tryAcquire(IN_FLIGHT, 20, TimeUnit.SECONDS), "a write failed");
    }

    private static void assertNothingIsLost(Cut cut) throws Exception {
        var found = new ZooKeeperDirectory(cut.root(), QUICK);
        assertEquals(Optional.empty(), found.inspect());
        if (found.isFresh()) {
            assertEquals(Map.of(), cut.acknowledged(), cut.toString());
            return;
        }
        try (var storage = new DurableSnapLog(cut.root(), QUICK, failure -> {})) {
            var database = new ZKDatabase(storage);
            database.loadDataBase();
            for (Map.Entry<String, Integer> write : cut.acknowledged().entrySet()) {
                String value = new String(database.getData(write.getKey(), new Stat(), null), US_ASCII);
                int left = Integer.parseInt(value.replace("-", ""));
                assertTrue(left >= write.getValue(), () -> write + " was acknowledged, " + left + " is left: " + cut);
            }
        }
    }
}
