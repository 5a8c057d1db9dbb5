package dev.parley.http.audit;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Some entries of a node's audit log.
 *
 * @param lines the entries as JSON, newest first
 * @param damaged how many lines were skipped because their checksum is wrong
 * @param next where the search continues; empty when it has reached the oldest entry
 */
public record AuditPage(List<String> lines, int damaged, Optional<Cursor> next) {
    static final AuditPage EMPTY = new AuditPage(List.of(), 0, Optional.empty());

    /**
     * A position between two lines. It stays valid when the log is rotated.
     *
     * @param file the number that the file has in its name, or will get once it is full
     */
    public record Cursor(int file, long offset) {
        private static final Pattern TEXT = Pattern.compile("(\\d{1,9})-(\\d{1,18})");

        public static Optional<Cursor> parse(String text) {
            Matcher parts = TEXT.matcher(text);
            return parts.matches()
                    ? Optional.of(new Cursor(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return file + "-" + offset;
        }
    }
}
