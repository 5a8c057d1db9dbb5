package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.Turns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecordRunTest {
    private static RevisionRecord record(long revision) {
        var change = new RevisionRecord.Change(Keyspace.KV, Key.of("k" + revision));
        return new RevisionRecord(revision, 10 * revision, "n1", "", List.of(change));
    }

    @Test
    void everyRecordIsFoundAndVisitedInOrderOverManyChunks() {
        RecordRun run = new RecordRun();
        long first = 7;
        int count = 20_000; // more chunks than there is room for at first
        for (long revision = first; revision < first + count; revision++) {
            run.append(record(revision));
        }
        for (long revision : List.of(7L, 8L, 1_030L, 1_031L, 8_198L, 8_199L, 20_006L)) {
            assertEquals(Optional.of(record(revision)), run.at(revision));
        }
        List<Long> visited = new ArrayList<>();
        run.forEach((key, chunk, from, length) -> {
            long revision = EncodedKeys.recordedRevision(key);
            byte[] encoded = Arrays.copyOfRange(chunk, from, from + length);
            assertEquals(record(revision), RevisionRecord.decode(revision, Bytes.wrap(encoded)));
            visited.add(revision);
        });
        assertEquals(count, visited.size());
        assertEquals(first, visited.getFirst());
        assertEquals(visited.stream().sorted().toList(), visited);
    }

    @Test
    void thereIsNothingOutsideOfIt() {
        RecordRun run = new RecordRun();
        assertEquals(Optional.empty(), run.at(0));
        run.append(record(5));
        assertEquals(Optional.empty(), run.at(4));
        assertEquals(Optional.empty(), run.at(6));
    }

    @Test
    void onlyTheNextRevisionCanFollow() {
        RecordRun run = new RecordRun();
        run.append(record(5));
        assertThrows(IllegalArgumentException.class, () -> run.append(record(5)));
        assertThrows(IllegalArgumentException.class, () -> run.append(record(7)));
        assertEquals(Optional.of(record(5)), run.at(5));
        run.append(record(6));
        assertEquals(Optional.of(record(6)), run.at(6));
    }

    @Test
    void onlyALargeRecordWaitsForATurnToBeDecoded() {
        for (int changes : new int[] {10, 10_000}) {
            var records = new RecordRun();
            var change = new RevisionRecord.Change(Keyspace.KV, Key.of("key"));
            records.append(new RevisionRecord(1, 0, "n1", "", Collections.nCopies(changes, change)));
            var turns = new Turns(1, 0, () -> 0);
            Runnable read = () -> records.at(1);
            CompletableFuture.runAsync(
                            () -> turns.run(() -> Party.ofUser("ann"), () -> false, () -> Turns.NO_TIMEOUT, read),
                            Thread::startVirtualThread)
                    .join();
            assertEquals(changes > 10, turns.usage().recent().isPresent());
        }
    }
}
