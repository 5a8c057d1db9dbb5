package dev.parley.http.cli.shared.output;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Builds listings that show the same columns as a table on a terminal, and separated by spaces elsewhere. */
public final class ColumnListing {
    private ColumnListing() {}

    /** @param columns as for {@link Listing#table}; only the last one should be able to contain spaces */
    public static Listing of(String... columns) {
        return Listing.table(
                item -> Arrays.stream(columns)
                        .map(column -> Fields.cell(item.at("/" + column.replace('.', '/'))))
                        .collect(Collectors.joining(" ")),
                columns);
    }
}
