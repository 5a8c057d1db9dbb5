package dev.parley.store.chat;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the text of deleted and expired messages out of the journal, the tables, and the tables that were set aside, whenever the
 * {@link PurgeSchedule} says so. A purge that fails is repeated later. Confined to the history's owner.
 *
 * <p>The tables are rewritten only if a message has been removed since their last rewrite, which the file {@code PURGED} records. Losing
 * that file costs one needless rewrite.
 */
final class ChatPurge {
    private static final Logger LOG = LoggerFactory.getLogger(ChatPurge.class);

    /** The history's side of a purge. */
    interface Removals {
        /** A number that grows with each removal from the tables, also across restarts. It is 0 if there has been none. */
        long mark();

        /** Allows merges to drop everything that was removed, and returns the revision of that compaction. */
        long compact();
    }

    private record Rewrite(String state, CompletableFuture<Boolean> result) {}

    private final Path directory;
    private final Path purgedFile;
    private final TableStore tables;
    private final ChatJournal journal;
    private final Removals removals;
    private final boolean wasSalvaged;
    private final PurgeSchedule schedule = new PurgeSchedule();
    private Optional<Rewrite> rewrite = Optional.empty();
    private boolean isFirst = true;
    private boolean hasAttemptFailed;
    private volatile boolean isOverdue;

    /** @param wasSalvaged whether this start has set tables aside; they outlast the first purge, so that an operator can save them */
    ChatPurge(Path directory, TableStore tables, ChatJournal journal, Removals removals, boolean wasSalvaged) {
        this.directory = directory;
        this.purgedFile = directory.resolve("PURGED");
        this.tables = tables;
        this.journal = journal;
        this.removals = removals;
        this.wasSalvaged = wasSalvaged;
    }

    void roomDeleted(long nowNanos) {
        try (Checkpoint files = tables.checkpoint()) {
            schedule.roomDeleted(nowNanos, files.sizeBytes());
        }
    }

    void tablesRepaired(long nowNanos) {
        schedule.repaired(nowNanos);
    }

    void maintain(long nowNanos) {
        if (rewrite.isPresent() && rewrite.get().result().isDone()) {
            finish(rewrite.get(), nowNanos);
            rewrite = Optional.empty();
            endAttempt(nowNanos);
        }
        if (rewrite.isEmpty() && schedule.isDue(nowNanos)) {
            schedule.began(nowNanos);
            begin(nowNanos);
        }
        isOverdue = schedule.isOverdue(nowNanos);
    }

    /** Any thread. */
    boolean isOverdue() {
        return isOverdue;
    }

    boolean isRewriting() {
        return rewrite.isPresent();
    }

    private void begin(long nowNanos) {
        hasAttemptFailed = false;
        try {
            // The journal also has messages that arrived after their deletion or expiry, and never reached the tables.
            // The start has just begun a new file.
            if (!isFirst) {
                journal.rotate().ifPresent(failure -> postpone(failure.toString(), nowNanos));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        try {
            if (!(isFirst && wasSalvaged)) {
                TableStore.deleteSetAside(ChatHistory.tablesIn(directory), ChatHistory.SALVAGED);
            }
        } catch (StoreFailure failure) {
            postpone(String.valueOf(failure.getMessage()), nowNanos);
        }
        isFirst = false;
        if (removals.mark() > 0 && !isPurged()) {
            CompletableFuture<Boolean> result = tables.rewrite(removals.compact());
            rewrite = Optional.of(new Rewrite(state(), result));
        } else {
            endAttempt(nowNanos);
        }
    }

    private void endAttempt(long nowNanos) {
        journal.trimFailure().ifPresent(failure -> postpone(failure.toString(), nowNanos));
        if (!hasAttemptFailed) {
            schedule.finished();
        }
    }

    private String state() {
        return tables.id() + " " + removals.mark() + "\n";
    }

    private boolean isPurged() {
        try {
            return Files.readString(purgedFile).equals(state());
        } catch (IOException missingOrDamaged) {
            return false;
        }
    }

    private void finish(Rewrite finished, long nowNanos) {
        if (!finished.result().join()) {
            postpone("the chat tables are damaged, or their second copy cannot be written to the disk", nowNanos);
            return;
        }
        try {
            Files.writeString(purgedFile, finished.state());
        } catch (IOException failure) {
            postpone(failure.toString(), nowNanos);
        }
    }

    private void postpone(String reason, long nowNanos) {
        hasAttemptFailed = true;
        schedule.failed(nowNanos);
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .log("could not finish purging removed chat messages from the disk; retrying within an hour");
    }
}
