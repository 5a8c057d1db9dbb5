package dev.parley.store.backup.continuous;

import static dev.parley.store.backup.OfflineTables.apply;
import static dev.parley.store.backup.OfflineTables.flush;
import static dev.parley.store.backup.OfflineTables.open;

import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.continuous.BackupCatalog.RestoreChain;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogPage.AppliedEntry;
import dev.parley.store.replica.Applier;
import dev.parley.store.state.StateMachine;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Brings the tables of a full backup forward to a recovery point, by applying log entries with the code that the nodes use. */
public final class LogReplay {

    private final BackupDirectory directory;
    private final RestoreChain chain;
    private final End end;
    private final List<String> bypassed;
    private final Optional<ChatReplay> chat;

    LogReplay(
            BackupDirectory directory, RestoreChain chain, End end, List<String> bypassed, Optional<ChatReplay> chat) {
        this.directory = directory;
        this.chain = chain;
        this.end = end;
        this.bypassed = bypassed;
        this.chat = chat;
    }

    /** The replay ends with this log entry or this revision, whichever comes first. */
    record End(long index, long revision) {
        boolean isReachedBy(long appliedIndex, long appliedRevision) {
            return appliedIndex >= index || appliedRevision >= revision;
        }
    }

    /** The full backup from which the replay starts. */
    public ArchiveFile base() {
        return directory.archive(chain.full());
    }

    /** Empty if the backup did not follow the chat after {@link #base}. */
    public Optional<ChatReplay> chat() {
        return chat;
    }

    /** What is wrong with the newer full backups that could not be used. */
    public List<String> bypassed() {
        return bypassed;
    }

    /**
     * @param tables the extracted files of {@link #base}
     * @param nanos a monotonic clock
     * @throws StoreFailure if the disk fails, or an entry cannot be applied as the cluster applied it
     */
    public void applyTo(Path tables, LongSupplier nanos) {
        Optional<StoredEntry> firstAfterPoint;
        try (TableStore store = open(tables)) {
            var run = new Run(store, nanos);
            directory.readUpTo(chain, end, run::apply);
            flush(store, nanos);
            firstAfterPoint = run.firstAfterPoint;
        } catch (IOException | BackupRefusal failure) {
            throw new StoreFailure("cannot replay " + directory.path() + ": " + failure.getMessage(), failure);
        }
        if (firstAfterPoint.isPresent()) {
            applyPart(tables, firstAfterPoint.get(), end.revision(), nanos);
        }
    }

    /**
     * A batch makes many revisions, and the wanted one may lie in its middle. Only applying the batch shows which command makes which
     * revision, so a trial comes first. The trial is never published, so it leaves nothing behind.
     */
    private static void applyPart(Path tables, StoredEntry entry, long wanted, LongSupplier nanos) {
        List<StateMachine.Answer> answers;
        try (TableStore trial = open(tables)) {
            if (!(EntryCodec.decode(entry.content()) instanceof EntryCodec.Decoded.Entry(LogEntry decoded))) {
                throw new StoreFailure("entry " + entry.index() + " is damaged, or of a newer version of Parley");
            }
            Applied applied = Applier.Machine.real()
                    .apply(trial.map(), entry.index().value(), entry.content().size(), decoded);
            if (!(applied instanceof Applied.Batch batch)) {
                return;
            }
            answers = batch.answers();
        }
        int commands = (int) answers.stream()
                .takeWhile(answer -> answer.revision() <= wanted)
                .count();
        Applier.Machine machine = Applier.Machine.real();
        try (TableStore store = open(tables)) {
            apply(
                    new Applier(
                            store,
                            (map, index, bytes, whole) -> machine.apply(map, index, bytes, cut(whole, commands))),
                    entry);
            flush(store, nanos);
        }
    }

    private static LogEntry cut(LogEntry entry, int commands) {
        return entry instanceof LogEntry.Batch(long writer, long number, long atMillis, var submissions)
                ? new LogEntry.Batch(writer, number, atMillis, submissions.subList(0, commands))
                : entry;
    }

    /** Applies the entries that lie wholly before the point. */
    private final class Run {
        private final TableStore store;
        private final Applier applier;
        private final LongSupplier nanos;
        private Optional<StoredEntry> firstAfterPoint = Optional.empty();

        Run(TableStore store, LongSupplier nanos) {
            this.store = store;
            this.applier = new Applier(store, Applier.Machine.real());
            this.nanos = nanos;
        }

        void apply(LogPage page) {
            long index = page.after();
            for (AppliedEntry entry : page.entries()) {
                index++;
                if (index <= chain.full().index()) {
                    continue;
                }
                // A restored cluster begins a new log, so stamps have no meaning here.
                var stored = new StoredEntry(new LogIndex(index), Position.START.stamp(), entry.content());
                if (entry.revision() > end.revision()) {
                    firstAfterPoint = Optional.of(stored);
                    return;
                }
                OfflineTables.apply(applier, stored);
                if (store.position().revision() != entry.revision()) {
                    throw new StoreFailure("entry " + index + " produced revision " + entry.revision()
                            + " in the cluster, but revision "
                            + store.position().revision() + " in the replay");
                }
                store.maintain(nanos.getAsLong());
                if (end.isReachedBy(index, entry.revision())) {
                    return;
                }
            }
        }
    }
}
