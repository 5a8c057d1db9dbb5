package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.storage.StateStore;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies single entries of small commands, as version 1.5 wrote them, whose answers or changes together exceed the heap. */
final class LargeEntryTest {
    private static final KeyRange CATALOG = KeyRange.prefix(Bytes.utf8("catalog/"));
    private static final TableConfig TABLES =
            TableConfig.DEFAULT.withFlushBytes(1 << 20).withMemtableBytesMax(2 << 20);

    @Test
    @Tag("slow")
    void anEntryNeedsNoMoreHeapThanOneOfItsCommands(@TempDir Path directory) throws Exception {
        // Only the optimizing compiler uses the processor's instructions for hashes.
        FreshJvm.run(directory, List.of("-Xmx36m", "-XX:TieredStopAtLevel=4"), LargeEntryTest.class);
    }

    public static void main(String[] arguments) {
        try (TableStore store = open(Path.of("tables"), TABLES)) {
            Log log = new Log(store);
            log.readTogether(3_000, 20);
            log.restoreTogether(15);
            log.revokeTogether(36, 1_000);
        }
    }

    @Test
    void spillingChangesNeitherOutcomesNorHashes(@TempDir Path directory) {
        TableConfig tiny = TABLES.withFlushBytes(64 << 10).withMemtableBytesMax(128 << 10);
        try (TableStore spilling = open(directory, tiny);
                StateStore inMemory = MemoryStateStore.empty(new UUID(1, 1))) {
            List<List<Object>> results = new ArrayList<>();
            for (StateStore store : List.of(spilling, inMemory)) {
                Log log = new Log(store);
                results.add(List.of(
                        log.readTogether(200, 3),
                        log.restoreTogether(3),
                        log.revokeTogether(4, 600),
                        store.map().cell(SystemKeys.PROVEN).orElseThrow()));
            }
            assertEquals(results.getLast(), results.getFirst());
            assertEquals(spilling.position(), spilling.durable(), "the last entry has spilled");
        }
    }

    private static TableStore open(Path directory, TableConfig config) {
        return TableStore.open(directory, config, Runnable::run, () -> new UUID(1, 1));
    }

    private static final class Log {
        private final StateStore store;
        private final Applier applier;
        private long batches;

        Log(StateStore store) {
            this.store = store;
            this.applier = new Applier(store, Applier.Machine.real());
            SystemKeys.putNumber(store.map(), SystemKeys.FORMAT_LEVEL, EntryCodec.LEVEL_OF_SHARES);
            apply(new LogEntry.Open(new UUID(2, 2), "n1"));
        }

        List<Answer> readTogether(int valueBytes, int transactions) {
            load("catalog/", 1_000, valueBytes, new LeaseChoice.None());
            List<Command> commands = new ArrayList<>();
            for (int i = 0; i < transactions; i++) {
                var put = new Operation.Put(Key.of("joined/" + i), Bytes.utf8("x"), "", new LeaseChoice.None());
                commands.add(new Command.Transaction(
                        List.of(), List.of(put, new Operation.Range(CATALOG, 1_000)), List.of()));
            }
            List<Answer> answers = batch(commands).answers();
            assertEquals(transactions, count("joined/"));
            return answers;
        }

        List<Answer> restoreTogether(int times) {
            var restore = new Command.Restore(CATALOG, store.position().revision());
            List<Command> commands = new ArrayList<>();
            for (int i = 0; i < times; i++) {
                commands.addAll(List.of(new Command.DeleteRange(CATALOG, false), restore));
            }
            List<Answer> answers = batch(commands).answers();
            long revision = restore.revision() + 2L * times;
            assertEquals(revision, answers.getLast().revision());
            assertEquals(1_000, ((Outcome.Restored) answers.getLast().outcome()).restored());
            assertEquals(1_000, count("catalog/"));
            return answers;
        }

        List<Answer> revokeTogether(int leases, int keys) {
            List<Command> commands = new ArrayList<>();
            for (int i = 0; i < leases; i++) {
                var grant = batch(List.of(new LeaseCommand.GrantLease(Duration.ofHours(1))));
                long lease = ((Outcome.LeaseGranted) grant.answers().getFirst().outcome()).lease();
                load("claimed/" + i + "/" + "u".repeat(1_000), keys, 1, new LeaseChoice.Existing(lease));
                commands.add(new LeaseCommand.RevokeLease(lease));
            }
            Applied.Batch ended = batch(commands);
            assertEquals(leases, ended.revisions().size());
            long revision = ended.answers().getFirst().revision();
            for (RevisionRecord record : ended.revisions()) {
                assertEquals(revision++, record.revision());
                assertEquals(keys + 1, record.changes().size());
            }
            assertEquals(0, count("claimed/"));
            return ended.answers();
        }

        private void load(String prefix, int keys, int valueBytes, LeaseChoice lease) {
            for (int from = 0; from < keys; from += 100) {
                List<Operation> puts = IntStream.range(from, from + 100)
                        .<Operation>mapToObj(
                                i -> new Operation.Put(Key.of(prefix + i), Bytes.wrap(new byte[valueBytes]), "", lease))
                        .toList();
                var done = batch(List.of(new Command.Transaction(List.of(), puts, List.of())));
                assertTrue(done.answers().getFirst().outcome() instanceof Outcome.Done);
            }
        }

        private long count(String prefix) {
            KeyRange range = KeyRange.prefix(Bytes.utf8(prefix));
            return store.map().count(Keyspace.KV, range, store.position().revision());
        }

        private Applied.Batch batch(List<Command> commands) {
            List<Submission> submissions = commands.stream().map(Submission::of).toList();
            return (Applied.Batch) apply(new LogEntry.Batch(1, ++batches, 1_000_000, submissions));
        }

        private Applied apply(LogEntry entry) {
            store.maintain(batches);
            var stored = new StoredEntry(store.position().applied().next(), 1, EntryCodec.encode(entry));
            return OfflineTables.apply(applier, stored).applied();
        }
    }
}
