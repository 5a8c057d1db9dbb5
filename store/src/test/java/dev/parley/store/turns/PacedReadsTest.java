package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PacedReadsTest {
    private static final int KEYS = 2_000;

    private static boolean takesTurn(Runnable read) {
        Turns turns = new Turns(1, 0, () -> 0);
        CompletableFuture.runAsync(
                        () -> turns.run(() -> Party.ofUser("ann"), () -> false, () -> Turns.NO_TIMEOUT, read),
                        Thread::startVirtualThread)
                .join();
        return turns.usage().recent().isPresent();
    }

    private static KeyRange below(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }

    @Test
    void everyKindOfLargeReadTakesATurnAndASmallOneDoesNot(@TempDir Path directory) {
        try (TableStore store = TableStore.open(directory, TableConfig.DEFAULT, Runnable::run, () -> new UUID(1, 1))) {
            store.bind(new UUID(2, 2));
            for (int i = 0; i < KEYS; i++) {
                store.map()
                        .put(
                                Keyspace.KV,
                                Key.of("live/" + i),
                                new Version.Live(1, 1, 1, 0, "", Bytes.wrap(new byte[256])));
                store.map().put(Keyspace.KV, Key.of("deleted/" + i), new Version.Tombstone(1));
                store.map().putCell(Bytes.utf8("cell/" + i), Bytes.utf8("x"));
            }
            store.publish(new Position(new LogIndex(1), 1, 1));
            try (StateView view = store.view()) {
                assertFalse(takesTurn(() -> view.scan(Keyspace.KV, below("live/2"), 1, false, (key, live) -> true)));
                assertTrue(takesTurn(() -> view.scan(Keyspace.KV, below("live/"), 1, true, (key, live) -> true)));
                assertTrue(takesTurn(() -> view.scan(Keyspace.KV, below("deleted/"), 1, false, (key, live) -> true)));
                assertTrue(takesTurn(() -> view.count(Keyspace.KV, below("live/"), 1)));
                assertTrue(takesTurn(() -> view.cells(Bytes.utf8("cell/"), (name, content) -> true)));
                assertTrue(takesTurn(
                        () -> IntStream.range(0, KEYS).forEach(i -> view.at(Keyspace.KV, Key.of("live/" + i), 1))));
            }
        }
    }

    @Test
    void aWatchThatResumesFarBehindTakesATurnHoweverLittleItReads(@TempDir Path directory) {
        try (TableStore store = TableStore.open(directory, TableConfig.DEFAULT, Runnable::run, () -> new UUID(1, 1));
                StateView view = store.view()) {
            var watch = new Watch(below("quiet/"), Watch.Filter.ALL);
            assertFalse(takesTurn(() -> new WatchCursor(watch, 99_990).step(view, 100_000)));
            assertTrue(takesTurn(() -> new WatchCursor(watch, 1).step(view, 100_000)));
        }
    }
}
