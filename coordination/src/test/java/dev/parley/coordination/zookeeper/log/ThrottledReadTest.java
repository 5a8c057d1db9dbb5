package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.ReplicaFault;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request that an overloaded server drops says nothing about the log. */
final class ThrottledReadTest {
    private static final LogConfig CONFIG = LogConfig.of(100_000).withSegmentEntriesMax(2);
    private static final int ENTRIES = 5;

    private ScriptedServer server;
    private String address;
    private RecordedLog writer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        var storage = ScriptedServer.Storage.in(directory);
        server = new ScriptedServer(storage);
        address = server.listen();
        writer = new RecordedLog(address, CONFIG);
        writer.next(LogEvent.Connected.class);
        for (int ticket = 1; ticket <= ENTRIES; ticket++) {
            writer.append(ticket, "entry");
        }
    }

    @AfterEach
    void stop() throws Exception {
        writer.close();
        server.close();
    }

    @Test
    void throttledSegmentsAreNotMissing() {
        long stamp = writer.readAll(1).getFirst().stamp();
        try (var reader = new RecordedLog(address, CONFIG)) {
            reader.next(LogEvent.Connected.class);
            for (int type : new int[] {OpCode.getChildren, OpCode.getData}) {
                server.throttle(
                        request -> ScriptedServer.is(request, type, type == OpCode.getData ? "/0000000000" : ""));
                assertInstanceOf(LogEvent.ReadFailed.class, reader.read(1));
                assertInstanceOf(LogEvent.ReadFailed.class, reader.verify(1, stamp));
            }
            server.throttle(request -> false);
            assertEquals(ENTRIES, reader.readAll(1).size());
        }
    }

    @Test
    void onlyAnAnsweredReadProvesThatAnEntryIsMissing() throws Exception {
        var paths = new LogPaths(writer.connection().path("/log"), writer.log().id());
        String entry = paths.entry(0, 0);
        writer.connection().curator().delete().forPath(entry);
        var reads = new AtomicInteger();
        // The reader asks twice before it concludes that an entry is lost.
        server.throttle(request -> ScriptedServer.is(request, OpCode.getData, entry) && reads.incrementAndGet() == 2);
        assertInstanceOf(LogEvent.ReadFailed.class, writer.read(1));
        assertEquals(
                ReplicaFault.ENTRY_MISSING,
                assertInstanceOf(LogEvent.Broken.class, writer.read(1)).problem());
    }

    @Test
    void aNodeThatConnectsOutlastsThrottling() {
        var left = new AtomicInteger(150);
        String root = writer.log().id().toString();
        server.throttle(request -> ScriptedServer.is(request, OpCode.getData, root) && left.getAndDecrement() > 0);
        try (var node = new RecordedLog(address, CONFIG)) {
            node.next(LogEvent.Connected.class);
            assertEquals(new LogIndex(ENTRIES + 1), node.append(1, "entry"));
        }
    }
}
