package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.data.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** How the items of a list are printed as a table, or as a line each. Items may come in several parts. */
public final class Listing {
    /** The last column has what may be long, such as a value. */
    private static final int LAST_CHARS_MAX = 60;

    private static final int OTHER_CHARS_MAX = 256;
    /** Other columns with long texts, which are cut as short as the last column. */
    private static final Set<String> LONG_TEXTS = Set.of("previous", "reverted", "last_failure");

    /** The manual's words for the API's fields. A table in a pipe keeps its released headings. */
    private static final Map<String, String> TERMS =
            Map.of("client", "instance", "profile", "environment", "profiles", "environments");

    private static final Set<String> STATES = Set.of("state", "status", "level");

    private final Function<JsonNode, String> line;
    private final boolean isForPeople;
    private final List<String> columns;
    private final int[] widths;
    private boolean isBegun;

    private Listing(Function<JsonNode, String> line, boolean isForPeople, String... columns) {
        this.line = line;
        this.isForPeople = isForPeople;
        this.columns = List.of(columns);
        this.widths = new int[columns.length];
    }

    /**
     * A list that is a table on a terminal.
     *
     * @param line of an item where standard output is something else
     * @param columns names of fields; one inside another has dots, as in clients.read
     */
    public static Listing table(Function<JsonNode, String> line, String... columns) {
        return new Listing(line, true, columns);
    }

    /** A list whose lines are of use as they are, so that it is a table only when that is asked for. */
    public static Listing lines(Function<JsonNode, String> line, String... columns) {
        return new Listing(line, false, columns);
    }

    boolean isForPeople() {
        return isForPeople;
    }

    String line(JsonNode item) {
        return line.apply(item);
    }

    /** The next lines of the table. Columns become wider, but never narrower. */
    List<String> rows(Iterable<JsonNode> items, Terminal terminal) {
        Colors colors = Colors.of(terminal);
        List<List<String>> rows = new ArrayList<>();
        if (!isBegun) {
            rows.add(columns.stream()
                    .map(column -> terminal.isOutTerminal() ? TERMS.getOrDefault(column, column) : column)
                    .map(Listing::heading)
                    .toList());
        }
        for (JsonNode item : items) {
            rows.add(cells(item, terminal.isOutTerminal()));
        }
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], length(row.get(i)));
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            lines.add(isBegun ? text(row, colors) : colors.heading(text(row, colors)));
            isBegun = true;
        }
        return lines;
    }

    private static String heading(String column) {
        return column.replaceFirst(".*\\.", "").replace('_', ' ').toUpperCase(Locale.ROOT);
    }

    private List<String> cells(JsonNode item, boolean isAtTerminal) {
        List<String> cells = new ArrayList<>();
        for (String column : columns) {
            int charsMax = cells.size() == columns.size() - 1 || LONG_TEXTS.contains(column)
                    ? LAST_CHARS_MAX
                    : OTHER_CHARS_MAX;
            String cell =
                    isAtTerminal ? TerminalCell.of(item, column) : Fields.cell(item.at("/" + column.replace('.', '/')));
            cells.add(Texts.shortened(cell, charsMax));
        }
        return cells;
    }

    private String text(List<String> row, Colors colors) {
        var text = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            boolean isLast = i == row.size() - 1;
            String cell = row.get(i) + (isLast ? "" : " ".repeat(widths[i] - length(row.get(i)) + 2));
            text.append(isBegun && STATES.contains(columns.get(i)) ? colors.state(cell) : cell);
        }
        return text.toString();
    }

    private static int length(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
