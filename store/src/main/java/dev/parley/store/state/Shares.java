package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.StateMap;
import dev.parley.store.view.RememberedAnswers;
import dev.parley.store.view.ShareAccounts;
import dev.parley.store.view.ShareQueue;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** What a node keeps in memory about the limits that evict, from one batch to the next. A new instance decides like an old one. */
final class Shares {
    private final Map<ShareQueue.Kind, ShareAccounts> accounts = new EnumMap<>(ShareQueue.Kind.class);
    private Optional<Bytes> evictedReport = Optional.empty();
    private Optional<Boolean> mayHaveOldAnswers = Optional.empty();

    /**
     * Whether a full limit takes from its largest holder. Format level 23 does so only while access control is enforced. Otherwise it
     * drops the oldest item, as the earlier levels do, and gives a hook no backlog.
     */
    static boolean evictsByHolder(BatchContext run) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK || run.hasShares();
    }

    /** The queue must not be changed below format level 23. */
    ShareQueue queue(BatchContext run, ShareQueue.Kind kind) {
        return new ShareQueue(
                run.map(), accounts.computeIfAbsent(kind, missing -> ShareAccounts.load(run.unkept(), missing)));
    }

    /** The cell of the last of the {@link FormerReports} that was evicted, if this node remembers it. No other precedes that one. */
    Optional<Bytes> evictedReport() {
        return evictedReport;
    }

    void reportEvicted(Bytes cell) {
        evictedReport = Optional.of(cell);
    }

    /** Read once for the batch, because every write with an Idempotency-Key asks. */
    boolean mayHaveOldAnswers(StateMap map) {
        if (mayHaveOldAnswers.isEmpty()) {
            mayHaveOldAnswers = Optional.of(RememberedAnswers.mayHaveOld(map));
        }
        return mayHaveOldAnswers.get();
    }

    /** Stores the accounts at the end of a batch. */
    void end(StateMap map) {
        accounts.values().forEach(changed -> changed.writeTo(map));
        mayHaveOldAnswers = Optional.empty();
    }
}
