package dev.parley.http.audit;

import dev.parley.http.audit.AuditLine.Frame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds out whether the files of a node's audit log are as the node wrote them, by what the ledger knows of them. */
public final class AuditCheck {
    private AuditCheck() {}

    /** What the ledger has of a file. @param at when the cluster was told */
    public record Told(AuditRoot root, String at) {}

    /** What the ledger has of one node, oldest first. */
    public interface Ledger {
        void forEach(Consumer<Told> visitor) throws IOException;
    }

    /**
     * What was found.
     *
     * @param findings the first one of each file, which it begins with; empty when the log is whole
     * @param from the time of the first line
     * @param until the time up to which nothing was found
     * @param proven how many of the lines the ledger vouches for
     */
    public record Result(List<String> findings, String from, String until, long lines, long proven) {}

    /** The files in a directory, oldest first. */
    public static List<Path> files(Path directory) throws IOException {
        return AuditDirectory.files(directory);
    }

    /** Whose log a file is; empty when no line says so. */
    public static Optional<String> node(Path file) throws IOException {
        List<String> nodes = new ArrayList<>(1);
        AuditLine.visit(file, (line, end) -> {
            if (nodes.isEmpty()) {
                AuditLine.frame(line).map(Frame::node).ifPresent(nodes::add);
            }
        });
        return nodes.stream().findFirst();
    }

    /**
     * Checks the log of one node.
     *
     * @param paths all files there are, at least one, oldest first
     */
    public static Result run(List<Path> paths, Ledger ledger) throws IOException {
        var comparison = new RootComparison(paths);
        try {
            ledger.forEach(comparison::add);
            return judge(comparison.finish(), comparison.oldestAndNewest());
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private static Result judge(List<CheckedFile> files, List<Told> told) {
        List<String> findings = new ArrayList<>();
        missingBefore(files, told).ifPresent(findings::add);
        String until = "";
        for (int i = 0; i < files.size(); i++) {
            CheckedFile file = files.get(i);
            if (i > 0) {
                gap(files.get(i - 1), file).ifPresent(findings::add);
            }
            until = findings.isEmpty() && !file.until().isEmpty() ? file.until() : until;
            file.finding().ifPresent(what -> findings.add(file.name() + ": " + what));
        }
        missingAfter(files, told).ifPresent(findings::add);
        long lines = files.stream().mapToLong(file -> file.root().lines()).sum();
        return new Result(List.copyOf(findings), files.getFirst().from(), until, lines, proven(files));
    }

    /** A node deletes its oldest file only when it has as many as it keeps. */
    private static Optional<String> missingBefore(List<CheckedFile> files, List<Told> told) {
        CheckedFile first = files.getFirst();
        if (first.after().isPresent()) {
            return files.size() < AuditDirectory.COUNT_MAX
                    ? Optional.of(first.name() + ": the previous file is missing")
                    : Optional.empty();
        }
        return told.stream()
                .findFirst()
                .filter(oldest -> first.finding().isEmpty() && !isThere(oldest, files))
                .map(oldest -> first.name() + ": the audit log was restarted; files that existed on " + oldest.at()
                        + " are missing");
    }

    private static boolean isThere(Told told, List<CheckedFile> files) {
        return files.stream()
                .anyMatch(file -> file.root().file().equals(told.root().file()));
    }

    private static Optional<String> gap(CheckedFile former, CheckedFile next) {
        if (next.after().equals(Optional.of(former.root())) || next.finding().isPresent()) {
            return Optional.empty();
        }
        String then = next.after().map(AuditRoot::file).orElse("");
        if (!then.equals(former.root().file())) {
            return Optional.of(next.name() + ": the previous file is missing");
        }
        return former.finding().isPresent()
                ? Optional.empty()
                : Optional.of(former.name() + ": the file was modified after " + next.name() + " was started");
    }

    private static Optional<String> missingAfter(List<CheckedFile> files, List<Told> told) {
        CheckedFile newest = files.getLast();
        return told.isEmpty()
                        || isThere(told.getLast(), files)
                        || newest.finding().isPresent()
                ? Optional.empty()
                : Optional.of(newest.name() + ": the next file is missing; on "
                        + told.getLast().at() + " it had "
                        + told.getLast().root().lines() + " lines");
    }

    /** A file that the ledger vouches for vouches for the one before it. */
    private static long proven(List<CheckedFile> files) {
        long proven = 0;
        Optional<AuditRoot> vouched = Optional.empty();
        for (CheckedFile file : files.reversed()) {
            boolean isWhole = vouched.equals(Optional.of(file.root()));
            proven += isWhole ? file.root().lines() : file.proven();
            vouched = isWhole || file.proven() > 0 ? file.after() : Optional.empty();
        }
        return proven;
    }
}
