package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Submission;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class EntryFailureTest {
    private static final String ENTRY =
            "log entry 2 (written by node n7 at 2024-01-01T00:00:00Z, with 2 Put, 1 Compact)";

    @Test
    void aFailureNamesTheEntryAndTheRemedyButNothingThatAClientSent() {
        EntryFailure failure = assertThrows(
                EntryFailure.class,
                () -> applyBatch(() -> {
                    throw new IllegalStateException("bad hunter2", new NumberFormatException("hunter2"));
                }));

        assertEquals(ENTRY + " cannot be applied: java.lang.IllegalStateException", failure.getMessage());
        assertTrue(failure.remedy().contains("parley recover --new-log --before-entry 2 "), failure.remedy());
        var logged = new StringWriter();
        failure.printStackTrace(new PrintWriter(logged));
        assertFalse(logged.toString().contains("hunter2"), logged::toString);
        assertTrue(logged.toString().contains("NumberFormatException"), logged::toString);
        assertTrue(logged.toString().contains("lambda$aFailureNames"), logged::toString);
    }

    @Test
    void theFirstRemedyForALackOfMemoryIsALargerHeap() {
        EntryFailure failure = assertThrows(
                EntryFailure.class,
                () -> applyBatch(() -> {
                    throw new OutOfMemoryError("Java heap space");
                }));

        assertEquals(ENTRY + " cannot be applied: java.lang.OutOfMemoryError", failure.getMessage());
        assertTrue(failure.remedy().startsWith("start the node with a larger heap"), failure.remedy());
    }

    @Test
    void failuresOfTheDiskAreNotBlamedOnTheEntry() {
        for (RuntimeException ofDisk : List.of(
                new DamagedTables("a page"),
                new StoreFailure("a write"),
                new UncheckedIOException(new IOException()))) {
            assertSame(
                    ofDisk,
                    assertThrows(
                            RuntimeException.class,
                            () -> applyBatch(() -> {
                                throw ofDisk;
                            })));
        }
    }

    private static void applyBatch(Runnable duringApply) {
        try (StateStore store = MemoryStateStore.empty(UUID.randomUUID())) {
            new Applier(store, Applier.Machine.real()).apply(stored(1, new LogEntry.Open(UUID.randomUUID(), "n7")));
            List<Submission> submissions = List.of(
                    HandDriven.put("hunter2", "hunter2"),
                    Submission.of(new Command.Compact(1)),
                    HandDriven.put("b", "hunter2"));
            new Applier(store, (map, index, bytes, entry) -> {
                        duringApply.run();
                        throw new AssertionError("the test's action did not throw");
                    })
                    .apply(stored(2, new LogEntry.Batch(1, 1, 1_704_067_200_000L, submissions)));
        }
    }

    private static StoredEntry stored(long index, LogEntry entry) {
        return new StoredEntry(new LogIndex(index), index, EntryCodec.encode(entry));
    }
}
