package dev.parley.http.cli.shared.output;

import dev.parley.store.data.ControlCharacters;
import java.util.Base64;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A cell of a table at a terminal. A bare dash always means that there is nothing, and no stored text looks like another kind of value. */
final class TerminalCell {
    /** In these columns, an empty text and a JSON null are data. Elsewhere, as for a comment, they mean that there is none. */
    private static final Set<String> DATA = Set.of("value", "leader.value", "previous", "reverted");

    private static final Set<String> EMPTY_VALUES = Set.of("null", "[]", "{}");
    private static final String BINARY = "(binary, ";

    private TerminalCell() {}

    /** @param column as for {@link Listing#table} */
    static String of(JsonNode item, String column) {
        String pointer = "/" + column.replace('.', '/');
        boolean isData = DATA.contains(column);
        JsonNode bytes = item.at(pointer + "_base64");
        if (isData && bytes.isString()) {
            int size = Base64.getDecoder().decode(bytes.asString("")).length;
            return BINARY + size + (size == 1 ? " byte)" : " bytes)");
        }
        JsonNode field = item.at(pointer);
        boolean isJson = field.isString()
                ? needsQuotes(field.asString(""), isData)
                : isData
                        && (field.isNull()
                                || (field.isContainer() && Fields.cell(field).equals("-")));
        return ControlCharacters.escape(isJson ? field.toString() : Fields.cell(field));
    }

    private static boolean needsQuotes(String text, boolean isData) {
        return text.equals("-")
                || (isData
                        && (text.isEmpty()
                                || text.startsWith(" ")
                                || text.endsWith(" ")
                                || text.startsWith("\"")
                                || text.startsWith(BINARY)
                                || EMPTY_VALUES.contains(text)));
    }
}
