package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyWatch;
import dev.parley.client.ParleyClient;
import dev.parley.client.WatchEvent;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client while the node that it uses is killed. */
@Tag("extended")
@Tag("shift-3")
final class JavaClientProcessTest {
    private static final int PUTS = 300;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(3);

    @Test
    void everyWriteHappensOnceAndTheWatchTellsEachOnce() throws Exception {
        try (var cluster = ParleyProcess.start(directory, "cluster", "--port", Integer.toString(port))) {
            cluster.awaitLine(line -> line.equals("ready"));
            ParleyClient parley = ParleyClient.of(IntStream.range(port, port + 3)
                    .mapToObj(node -> "127.0.0.1:" + node)
                    .toArray(String[]::new));
            KeyClient keys = parley.keys();
            try (KeyWatch watch = keys.watch("counter");
                    HeldLock lock = parley.lock("writer", Duration.ZERO).orElseThrow()) {
                CompletableFuture<List<Long>> told = CompletableFuture.supplyAsync(() -> versions(watch));
                for (int i = 1; i <= PUTS; i++) {
                    if (i == PUTS / 3) {
                        cluster.kill("n1"); // of which the client asks first
                    }
                    keys.fencedBy(lock).put("counter", Integer.toString(i));
                }
                assertEquals(PUTS, keys.get("counter").orElseThrow().version());
                assertEquals(LongStream.rangeClosed(1, PUTS).boxed().toList(), told.get(30, TimeUnit.SECONDS));
                assertTrue(lock.isHeld());
            }
        }
    }

    /** Of all puts that the watch tells, up to the last. */
    private static List<Long> versions(KeyWatch watch) {
        List<Long> versions = new ArrayList<>();
        for (WatchEvent event : watch) {
            for (KeyChange change : ((WatchEvent.Changed) event).changes()) {
                versions.add(((KeyChange.Stored) change).entry().version());
            }
            if (versions.get(versions.size() - 1) == PUTS) {
                break;
            }
        }
        return versions;
    }
}
