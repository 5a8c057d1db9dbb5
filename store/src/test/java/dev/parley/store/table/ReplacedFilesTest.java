package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDisk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a table that a merge has replaced can contain purged text, so a closed store must not leave them behind. */
final class ReplacedFilesTest {
    private static final TableConfig MERGING =
            TableConfig.DEFAULT.withFlushLogEntries(1).withMerging(2, 2);

    @TempDir
    Path directory;

    private final CompletableFuture<Void> deletionHasBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> deletionMayGoOn = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(strings = {"1.table", "1.values"})
    void aCloseWaitsForTheDeletionThatTheBackgroundHasBegun(String slowFile) throws InterruptedException {
        Disk disk = FileDisk.open(directory);
        var background = new AtomicReference<Executor>(Runnable::run);
        TableStore store = TableStore.open(
                slowToDelete(slowFile, disk), MERGING, task -> background.get().execute(task), UUID::randomUUID);
        put(store, 1);
        Checkpoint lastHolder = store.checkpoint();
        for (long entry = 2; entry <= 9; entry++) {
            put(store, entry);
        }
        try (ExecutorService deleter = Executors.newSingleThreadExecutor()) {
            background.set(deleter);
            lastHolder.close();
            Awaitility.await().until(deletionHasBegun::isDone);

            Thread closer = Thread.ofPlatform().start(store::close);
            Awaitility.await().until(closer::getState, Set.of(Thread.State.WAITING, Thread.State.TERMINATED)::contains);
            deletionMayGoOn.complete(null);
            closer.join();
        }
        assertEquals(
                List.of(),
                disk.list().stream().filter(file -> file.startsWith("1.")).toList());
    }

    private Disk slowToDelete(String file, Disk disk) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("delete") && arguments[0].equals(file)) {
                        deletionHasBegun.complete(null);
                        deletionMayGoOn.join();
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }

    /** The value is long enough for a value file. */
    private static void put(TableStore store, long entry) {
        Bytes value = Bytes.utf8("x".repeat(4_000));
        store.map().put(Keyspace.KV, Key.of("k" + entry), new Version.Live(entry, entry, 1, 0, "", value));
        store.publish(new Position(new LogIndex(entry), entry, entry));
        store.maintain(0);
        store.maintain(0);
    }
}
