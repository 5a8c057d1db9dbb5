package dev.parley.http.audit;

import dev.parley.http.audit.AuditCheck.Told;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares a node's audit files with the roots in the ledger. A node adds up to three million roots a year, which are never deleted, so
 * only those of one file are in memory at a time.
 */
final class RootComparison {
    private final Map<Path, CheckedFile> files = new LinkedHashMap<>();
    private final Set<Path> refuted = new HashSet<>();
    private final TreeMap<Long, Told> pendingByLines = new TreeMap<>();
    private String pendingFile = "";
    private List<Told> oldestAndNewest = List.of();

    RootComparison(List<Path> paths) throws IOException {
        for (Path path : paths) {
            files.put(path, CheckedFile.read(path, Map.of()));
        }
    }

    /** Takes the roots in the order of the ledger. */
    void add(Told told) {
        if (!told.root().file().equals(pendingFile)) {
            comparePending();
            pendingFile = told.root().file();
        }
        pendingByLines.put(told.root().lines(), told);
        oldestAndNewest = List.of(oldestAndNewest.isEmpty() ? told : oldestAndNewest.getFirst(), told);
    }

    List<CheckedFile> finish() {
        comparePending();
        return List.copyOf(files.values());
    }

    /** Empty if the ledger has no root. */
    List<Told> oldestAndNewest() {
        return oldestAndNewest;
    }

    /** The roots of a file resume after those of another if somebody has put the file back. That must not clear a finding. */
    private void comparePending() {
        files.replaceAll((path, known) ->
                known.root().file().equals(pendingFile) && !refuted.contains(path) ? compare(path) : known);
        pendingByLines.clear();
    }

    private CheckedFile compare(Path path) {
        try {
            CheckedFile checked = CheckedFile.read(path, Map.of(pendingFile, pendingByLines));
            checked.finding().ifPresent(finding -> refuted.add(path));
            return checked;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
