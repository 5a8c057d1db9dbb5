package dev.parley.http.cli.config.files.format;

import dev.parley.http.cli.shared.client.SharedJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseOptions;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;
import org.tomlj.TomlValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads TOML with tomlj. Floats and dates are taken from the source text, so that they keep the digits that were typed. */
final class TomlFile {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** tomlj builds a full syntax tree, which takes hundreds of bytes for each value and cannot be limited while it grows. */
    private static final int CHARS_MAX = 1 << 20;

    /** As code points, in which tomlj counts columns. */
    private final List<int[]> lines;

    private final Diagnostics diagnostics;

    private TomlFile(String text, Diagnostics diagnostics) {
        this.lines = text.lines().map(line -> line.codePoints().toArray()).toList();
        this.diagnostics = diagnostics;
    }

    static ObjectNode parse(String text, Diagnostics diagnostics) {
        if (text.length() > CHARS_MAX) {
            throw diagnostics.error("a TOML file can have at most " + CHARS_MAX + " characters");
        }
        // Multi-line strings must not depend on the line ends of the editor.
        String source = text.replace("\r\n", "\n");
        TomlParseResult parsed =
                Toml.parse(source, TomlParseOptions.sourceless().withMaxNestingDepth(FileFormat.DEPTH_MAX - 1));
        if (parsed.hasErrors()) {
            TomlParseError first = parsed.errors().getFirst();
            throw diagnostics.error(first.position().line(), cause(String.valueOf(first.getMessage())));
        }
        return new TomlFile(source, diagnostics).object(parsed);
    }

    /** tomlj's message without the offending text, which may be part of a password. */
    private static String cause(String message) {
        if (message.startsWith("Nesting")) {
            return FileFormat.TOO_DEEP;
        }
        return message.replaceFirst("(?s)^Unexpected ['\"].*['\"], expected", "expected")
                .replaceFirst("(?s)^((?:Invalid|Unexpected)[a-zA-Z ]*?):? ['\"].*", "$1");
    }

    private ObjectNode object(TomlTable table) {
        ObjectNode object = NODES.objectNode();
        for (String key : table.keySet()) {
            object.set(
                    key,
                    convert(Objects.requireNonNull(table.entry(List.of(key))).value()));
        }
        return object;
    }

    private ArrayNode list(TomlArray array) {
        ArrayNode list = NODES.arrayNode();
        for (int i = 0; i < array.size(); i++) {
            list.add(convert(array.entry(i).value()));
        }
        return list;
    }

    private JsonNode convert(TomlValue value) {
        return switch (value.get()) {
            case TomlTable table -> object(table);
            case TomlArray array -> list(array);
            case String text -> NODES.stringNode(text);
            case Boolean flag -> NODES.booleanNode(flag);
            case Long integer -> NODES.numberNode(integer);
            case Double approximate -> decimal(approximate, Objects.requireNonNull(value.position()));
            default -> NODES.stringNode(literal(Objects.requireNonNull(value.position())));
        };
    }

    private JsonNode decimal(double approximate, TomlPosition position) {
        String typed = literal(position);
        JsonNode exact = SharedJson.read(typed.replaceAll("^\\+|_", "").getBytes(StandardCharsets.UTF_8));
        if (exact.isNumber()) {
            return exact;
        }
        diagnostics.warn(position.line(), typed + " is stored as a string, because JSON has no such number");
        return NODES.stringNode(Double.toString(approximate));
    }

    private String literal(TomlPosition position) {
        int[] line = lines.get(position.line() - 1);
        int start = position.column() - 1;
        int end = start;
        while (end < line.length && ",]}#".indexOf(line[end]) < 0) {
            end++;
        }
        return new String(line, start, end - start).strip();
    }
}
