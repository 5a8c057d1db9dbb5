package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LogWriters;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A log entry that is being applied, for the last message of a node that cannot get past it. Any thread. */
public final class EntryInProgress {
    /** Like the heap that an entry can exhaust, this belongs to the process, which runs one node. */
    private static volatile @Nullable EntryInProgress current;

    private final long index;
    private final LogEntry entry;
    private final StateStore store;

    private EntryInProgress(long index, LogEntry entry, StateStore store) {
        this.index = index;
        this.entry = entry;
        this.store = store;
    }

    static EntryInProgress begin(long index, LogEntry entry, StateStore store) {
        var begun = new EntryInProgress(index, entry, store);
        current = begun;
        return begun;
    }

    static void end() {
        current = null;
    }

    /** The entry that this process is applying, if any. */
    public static Optional<EntryInProgress> current() {
        return Optional.ofNullable(current);
    }

    public long index() {
        return index;
    }

    /** Names the entry, its writer, its time and the kinds of its commands, but nothing that a client has sent. */
    public String describe() {
        String details =
                switch (entry) {
                    case LogEntry.Open open -> "the first entry of a session of node " + open.node();
                    case LogEntry.Batch batch ->
                        "written by " + writerOf(batch) + " at " + Instant.ofEpochMilli(batch.atMillis()) + ", with "
                                + kindsOf(batch.submissions());
                };
        return "log entry " + index + " (" + details + ")";
    }

    private String writerOf(LogEntry.Batch batch) {
        String unnamed = "the node that wrote entry " + batch.writer();
        try (StateView published = store.view()) {
            return LogWriters.find(published, batch.writer())
                    .map(writer -> "node " + writer.node())
                    .orElse(unnamed);
        } catch (RuntimeException unreadable) {
            // The same state may be the reason why the entry has failed.
            return unnamed;
        }
    }

    private static String kindsOf(List<Submission> submissions) {
        Map<String, Long> counts = submissions.stream()
                .collect(Collectors.groupingBy(
                        submission -> kindOf(submission.command()), LinkedHashMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? "no commands"
                : counts.entrySet().stream()
                        .map(kind -> kind.getValue() + " " + kind.getKey())
                        .collect(Collectors.joining(", "));
    }

    private static String kindOf(Command command) {
        return switch (command) {
            case Command.WhenMatches wrapper -> kindOf(wrapper.command());
            case ComputedChange wrapper -> kindOf(wrapper.command());
            case EmergencyOverride wrapper -> kindOf(wrapper.command());
            case WithCensus wrapper -> kindOf(wrapper.command());
            default -> command.getClass().getSimpleName();
        };
    }
}
