package dev.parley.http.cli.config.files.format;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads Java properties with Spring's two additions: {@code #---} separates documents, and {@code hosts[]=a,b} is a list. {@link Properties}
 * parses each logical line separately, because it keeps neither line numbers nor the order of keys.
 */
final class PropertiesFile {
    private static final Pattern SEPARATOR = Pattern.compile("[#!]---[ \t\f]*");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u(?:(?:\\\\\n[ \t\f]*+)*+\\p{XDigit}){4}|[^\n])");

    /** Charged for each element of a list besides its key, so that fewer than {@link FileFormat#ITEMS_MAX} elements fit. */
    private static final int ELEMENT_CHARS_MIN = FileFormat.BYTES_MAX / FileFormat.ITEMS_MAX;

    private final List<String> lines;
    private final Diagnostics diagnostics;
    private final List<ObjectNode> documents = new ArrayList<>(List.of(JsonNodeFactory.instance.objectNode()));
    private long expandedChars;

    private PropertiesFile(String text, Diagnostics diagnostics) {
        this.lines = text.lines().toList();
        this.diagnostics = diagnostics;
    }

    static List<ObjectNode> parse(String text, Diagnostics diagnostics) {
        return new PropertiesFile(text, diagnostics).documents();
    }

    private List<ObjectNode> documents() {
        int next = 0;
        while (next < lines.size()) {
            int first = next++;
            char initial = initial(first);
            if (initial == '#' || initial == '!') {
                comment(first, initial);
            } else if (initial != '\n') {
                while (next < lines.size() && isContinued(lines.get(next - 1))) {
                    next++;
                }
                load(String.join("\n", lines.subList(first, next)) + "\n", first + 1);
            }
        }
        return documents;
    }

    /** The first character after the indentation; a line feed for a blank line and outside the file. */
    private char initial(int index) {
        String line = index >= 0 && index < lines.size() ? lines.get(index) : "";
        return (char) line.chars()
                .filter(unit -> " \t\f".indexOf(unit) < 0)
                .findFirst()
                .orElse('\n');
    }

    /** As in Spring, three dashes inside a block of comments are only a decoration. */
    private void comment(int index, char prefix) {
        if (isContinued(lines.get(index)) && "#!\n".indexOf(initial(index + 1)) < 0) {
            diagnostics.warn(
                    index + 2,
                    "this line is read as a property, because the backslash above does not continue a comment");
        }
        if (!SEPARATOR.matcher(lines.get(index)).matches()) {
            return;
        }
        if (initial(index - 1) == prefix || initial(index + 1) == prefix) {
            diagnostics.warn(index + 1, prefix + "--- does not start a document, because a comment is next to it");
        } else {
            documents.add(JsonNodeFactory.instance.objectNode());
        }
    }

    private static boolean isContinued(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private void load(String logicalLine, int line) {
        property(logicalLine, line).ifPresent(property -> {
            if (property.getKey().endsWith("[]")) {
                addList(property.getKey(), property.getValue(), logicalLine, line);
            } else {
                add(property.getKey(), property.getValue(), line);
            }
        });
    }

    private Optional<Map.Entry<String, String>> property(String logicalLine, int line) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(logicalLine));
        } catch (IllegalArgumentException malformed) {
            throw diagnostics.error(
                    line, "\\u must be followed by four hexadecimal digits; write \\\\ for a backslash");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return parsed.stringPropertyNames().stream().findFirst().map(key -> Map.entry(key, parsed.getProperty(key)));
    }

    /** As in Spring, an escaped comma separates nothing, and a comma at the very end adds no element. */
    private void addList(String key, String value, String logicalLine, int line) {
        // Parsing the line again with every escape replaced by a letter shows which commas and spaces were typed as
        // such.
        String plain = property(ESCAPE.matcher(logicalLine).replaceAll("x"), line)
                .orElseThrow()
                .getValue();
        int start = 0;
        int index = 0;
        do {
            expandedChars += key.length() + ELEMENT_CHARS_MIN;
            if (expandedChars > FileFormat.BYTES_MAX) {
                throw diagnostics.error(
                        line,
                        "the lists of the file have too many elements; written out, they exceed "
                                + (FileFormat.BYTES_MAX >> 20) + " MiB");
            }
            int comma = plain.indexOf(',', start);
            int end = comma < 0 ? plain.length() : comma;
            int length = plain.substring(start, end).stripLeading().length();
            add(key.substring(0, key.length() - 1) + index++ + "]", value.substring(end - length, end), line);
            start = end + 1;
        } while (start < plain.length());
    }

    private void add(String key, String value, int line) {
        if (value.length() > 1 && "\"'".indexOf(value.charAt(0)) >= 0 && value.endsWith(value.substring(0, 1))) {
            diagnostics.warn(line, "the quotes of " + key + " are part of its value, as in Java");
        }
        if (documents.getLast().has(key)) {
            diagnostics.warn(line, key + " is set again; the last value wins");
        }
        documents.getLast().put(key, value);
    }
}
