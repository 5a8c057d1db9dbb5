package dev.parley.coordination.process;

import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The processes that may need a decision, so that the cost of a decision does not grow with the number of idle processes. Not thread-safe.
 *
 * <p>A decision about a process depends on its {@link ProcessEntry} and on some <em>premises</em> that all processes share, such as the
 * live members. A process that needed nothing is <em>settled</em>, and needs nothing until its entry or the premises change. The caller
 * therefore drops the settled processes after each decision, and the next {@link #update} adds those that the revisions in between have
 * changed. Deciding on this list gives the same result as deciding on all processes.
 *
 * <p>The list starts again from all processes if the premises change, or if the revisions are compacted or too many to read.
 */
final class ProcessWorklist {
    /** Reading this many revisions is cheap in any cluster. With more processes, the limit is one revision for each of them. */
    private static final int REVISIONS_ALWAYS_READ = 64;

    private record Basis(UUID store, long revision, Record premises) {}

    private final Predicate<ProcessEntry> isRelevant;
    private final SortedMap<String, ProcessEntry> entries = new TreeMap<>();
    private Optional<Basis> basis = Optional.empty();

    ProcessWorklist() {
        this(entry -> true);
    }

    /** @param isRelevant selects the entries that a read of all processes keeps */
    ProcessWorklist(Predicate<ProcessEntry> isRelevant) {
        this.isRelevant = isRelevant;
    }

    /** Brings the list up to date with the view, and returns whether it had to start again from all processes. */
    boolean update(StateView view, Record premises) {
        Optional<Set<String>> changed = basis.filter(last ->
                        last.store().equals(view.store()) && last.premises().equals(premises))
                .flatMap(last -> changedNames(view, last.revision()));
        basis = Optional.empty(); // A read that fails leaves the entries incomplete.
        if (changed.isPresent()) {
            changed.get().forEach(name -> entries.put(name, ProcessEntry.read(view, name)));
        } else {
            entries.clear();
            ProcessEntry.forEach(view, entry -> {
                if (isRelevant.test(entry)) {
                    entries.put(entry.name(), entry);
                }
            });
        }
        basis = Optional.of(new Basis(view.store(), view.position().revision(), premises));
        return changed.isEmpty();
    }

    /** Returns nothing if the revisions cannot tell, or if reading all processes is cheaper. */
    private static Optional<Set<String>> changedNames(StateView view, long since) {
        long last = view.processesUnchangedSince();
        long limit = Math.max(REVISIONS_ALWAYS_READ, SystemKeys.number(view, SystemKeys.PROCESS_COUNT, 0));
        if (view.position().revision() < since || last - since > limit) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>();
        for (long revision = since + 1; revision <= last; revision++) {
            Optional<RevisionRecord> record = view.revision(revision);
            if (record.isEmpty()) {
                return Optional.empty();
            }
            for (RevisionRecord.Change change : record.get().changes()) {
                if (change.keyspace() == Keyspace.PROCESS) {
                    names.add(Processes.nameOf(change.key()));
                }
            }
        }
        return Optional.of(names);
    }

    /** Adds a process for a reason that the state does not show. The view must be that of the last update. */
    void add(MapView view, String name) {
        entries.computeIfAbsent(name, absent -> ProcessEntry.read(view, name));
    }

    /** In the order of their names. */
    Collection<ProcessEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    void retain(Set<String> unsettled) {
        entries.keySet().retainAll(unsettled);
    }

    /** Frees the entries. The next update reads all processes. */
    void clear() {
        entries.clear();
        basis = Optional.empty();
    }
}
