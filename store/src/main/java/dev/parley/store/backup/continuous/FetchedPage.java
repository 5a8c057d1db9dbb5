package dev.parley.store.backup.continuous;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogPage.AppliedEntry;
import java.util.List;

/**
 * A page of the log, with the times at which the follower asked for it and received it. The follower runs on a machine of its own, so its
 * clock is an independent check on the clocks of the nodes.
 */
public record FetchedPage(LogPage page, long askedMillis, long receivedMillis) {

    /** Clocks that differ by no more than this are taken to agree. */
    static final long SKEW_MILLIS_MAX = 500;

    /** A page of this size may have been cut off by the node. */
    private static final long BEHIND_BYTES = 1 << 20;

    public long bytes() {
        return page.entries().stream()
                .mapToLong(entry -> entry.content().size())
                .sum();
    }

    /** Whether the node may have had more entries than fit into the page. */
    public boolean isBehind() {
        return bytes() >= BEHIND_BYTES;
    }

    /** A page that reaches the end of the log carries the node's time of the request. */
    public boolean showsClockSkew() {
        long nodeMillis = page.completeUntilMillis();
        return !isBehind()
                && nodeMillis > 0
                && (nodeMillis < askedMillis - SKEW_MILLIS_MAX || nodeMillis > receivedMillis + SKEW_MILLIS_MAX);
    }

    /**
     * The page with no time that lies in the follower's future. Each batch still contains its writer's time, so {@link TimeSearch} can see
     * where the clocks disagreed.
     */
    LogPage toStore() {
        List<AppliedEntry> entries = page.entries().stream()
                .map(entry -> new AppliedEntry(
                        entry.revision(),
                        Math.min(EntryCodec.batchMillis(entry.content()).orElse(entry.atMillis()), receivedMillis),
                        entry.content()))
                .toList();
        long knownComplete = isBehind() ? entries.getLast().atMillis() - 1 : askedMillis;
        return new LogPage(page.log(), page.after(), Math.min(page.completeUntilMillis(), knownComplete), entries);
    }
}
