package dev.parley.http.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.http.audit.AuditCheck.Told;
import dev.parley.http.audit.AuditLine.Frame;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.GrowingFrontier;
import dev.parley.store.merkle.Hasher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one file of the log holds.
 *
 * @param after what the file before it held, as this one says
 * @param from the time of its first line; empty when that is damaged
 * @param until the time of the last line before the finding, or of all
 * @param proven how many lines, from the first on, the ledger vouches for
 * @param finding what is wrong first; empty when nothing is
 */
record CheckedFile(
        String name,
        AuditRoot root,
        Optional<AuditRoot> after,
        String from,
        String until,
        long proven,
        Optional<String> finding) {
    /** @param told what the ledger has of each file, by count of lines */
    static CheckedFile read(Path path, Map<String, TreeMap<Long, Told>> told) throws IOException {
        Reader reader = new Reader(told);
        byte[] rest = AuditLine.visit(path, (line, end) -> reader.line(line));
        if (AuditLine.frame(rest).isPresent()) {
            reader.line(rest); // an editor left out the last line end
        }
        return reader.end(path.getFileName().toString());
    }

    /** Reads the lines in their order. */
    private static final class Reader {
        private final Map<String, TreeMap<Long, Told>> toldOfAll;
        private final Hasher hasher = new Hasher();
        private final GrowingFrontier tree = new GrowingFrontier(Frontier.EMPTY);
        private final LineOrder order = new LineOrder();
        private TreeMap<Long, Told> told = new TreeMap<>();
        private String id = "";
        private Optional<AuditRoot> after = Optional.empty();
        private Optional<String> finding = Optional.empty();
        private String from = "";
        private String until = "";
        private long proven;

        Reader(Map<String, TreeMap<Long, Told>> told) {
            this.toldOfAll = told;
        }

        void line(byte[] line) {
            if (tree.count() == 0) {
                id = AuditLine.idIn(line).orElse("");
                after = AuditRoot.in(new String(line, UTF_8));
                told = toldOfAll.getOrDefault(id, told);
            }
            tree.append(hasher, hasher.leaf(line));
            if (finding.isPresent()) {
                return;
            }
            Optional<Frame> frame = AuditLine.frame(line);
            finding = order.next(frame.map(Frame::number)).or(this::difference);
            if (finding.isEmpty() && frame.isPresent()) {
                from = from.isEmpty() ? frame.get().time() : from;
                until = frame.get().time();
            }
        }

        /** Finds what was written anew with fitting numbers and checksums. */
        private Optional<String> difference() {
            Told then = told.get(tree.count());
            if (then == null || order.isStrange()) {
                return Optional.empty();
            }
            if (tree.frontier().root(hasher).equals(then.root().root())) {
                proven = tree.count();
                return Optional.empty();
            }
            return Optional.of(
                    "lines " + (proven + 1) + " to " + tree.count() + " have been modified since " + then.at());
        }

        CheckedFile end(String name) {
            AuditRoot root = new AuditRoot(id, tree.count(), tree.frontier().root(hasher));
            return new CheckedFile(
                    name,
                    root,
                    after,
                    from,
                    until,
                    proven,
                    finding.or(order::end).or(this::missingEnd));
        }

        private Optional<String> missingEnd() {
            return Optional.ofNullable(told.higherEntry(tree.count()))
                    .map(more -> told.lastEntry().getValue())
                    .map(last -> "the file is truncated; on " + last.at() + " it had "
                            + last.root().lines() + " lines, and now it has " + tree.count());
        }
    }
}
