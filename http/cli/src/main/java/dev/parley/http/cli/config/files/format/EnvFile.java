package dev.parley.http.cli.config.files.format;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads dotenv files. The format has no specification; this parser accepts what the dotenv libraries of Node.js
 * and Python have in common, and the adjacent quoted pieces of a shell, such as {@code 'it'\''s'}, which Parley's own export writes.
 */
final class EnvFile {
    private static final Pattern PLAIN_LINE_FEED = Pattern.compile("(?<!\r)\n");
    private static final Pattern LINE_END = Pattern.compile("[\\h\r]*+(#[^\n]*+)?(\n|\\z)");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\h*+(?:export\\h++)?([\\p{L}\\p{N}_.-]++)\\h*+=");
    private static final Pattern OPENING_QUOTE = Pattern.compile("\\h*+(?=['\"`])");
    private static final Pattern REST_OF_LINE = Pattern.compile("[^\n]*+");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("\\h#");
    private static final Pattern ESCAPED_APOSTROPHE = Pattern.compile("\\\\'");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w++)(?::-([^${}\"\\\\\n]*+))?}");
    private static final Pattern NAME = Pattern.compile("\\$\\{?+([A-Za-z_]\\w*+)");

    private final Map<String, Set<EnvReference>> unexpanded = new LinkedHashMap<>();
    private final ObjectNode variables = JsonNodeFactory.instance.objectNode();
    private final boolean expands;
    private final String text;
    private final Diagnostics diagnostics;
    private final Matcher matcher;
    private String key = "";
    private int keyLine;
    private long expandedChars;
    private int position;
    private int line = 1;

    private EnvFile(String text, boolean expands, Diagnostics diagnostics) {
        this.text = text;
        this.expands = expands;
        this.diagnostics = diagnostics;
        this.matcher = ASSIGNMENT.matcher(text);
    }

    static ObjectNode parse(String text, boolean expands, Diagnostics diagnostics) {
        return new EnvFile(withLineFeeds(text), expands, diagnostics).variables();
    }

    static List<EnvReference> unexpandedIn(String text, boolean expands, Diagnostics diagnostics) {
        var file = new EnvFile(withLineFeeds(text), expands, diagnostics);
        file.variables();
        return file.unexpanded.values().stream().flatMap(Set::stream).toList();
    }

    /**
     * Only a file that ends every line with a carriage return is converted. In a file with plain line feeds, a carriage return between quotes
     * belongs to the value.
     */
    private static String withLineFeeds(String text) {
        return PLAIN_LINE_FEED.matcher(text).find()
                ? text
                : text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private ObjectNode variables() {
        while (position < text.length()) {
            if (consume(LINE_END)) {
                continue;
            }
            if (!consume(ASSIGNMENT)) {
                throw diagnostics.error(line, "expected NAME=value");
            }
            key = matcher.group(1);
            keyLine = line;
            if (variables.has(key)) {
                diagnostics.warn(line, key + " is set again; the last value wins");
                unexpanded.remove(key);
            }
            variables.put(key, consume(OPENING_QUOTE) ? quoted() : unquoted());
        }
        return variables;
    }

    private String unquoted() {
        consume(REST_OF_LINE);
        String typed = TRAILING_COMMENT.split(matcher.group(), 2)[0].strip();
        StringBuilder value = new StringBuilder();
        int next = 0;
        while (next < typed.length()) {
            next = appendExpanded(typed, next, value);
        }
        return value.toString();
    }

    /**
     * Appends one character, or the value of the reference that starts there. The environment of the command is never consulted, so a plan
     * is the same on every machine.
     *
     * @return the index after what was read
     */
    private int appendExpanded(String source, int index, StringBuilder value) {
        boolean isReference = source.startsWith("${", index);
        if (source.charAt(index) == '$' && !(isReference && expands)) {
            Matcher name = NAME.matcher(source).region(index, source.length());
            boolean hasName = name.lookingAt() && !source.startsWith("\\", index - 1);
            if (hasName) {
                noteUnexpanded(name.group(1));
            }
            // The commands refuse a reference to a name that the file defines.
            if (isReference && !(hasName && variables.has(name.group(1)))) {
                diagnostics.warn(
                        line, "${…} is not expanded; add --expand, or use single quotes if it is meant as text");
            }
        }
        if (!isReference || !expands) {
            value.append(source.charAt(index));
            return index + 1;
        }
        Matcher reference = REFERENCE.matcher(source).region(index, source.length());
        if (!reference.lookingAt() || !variables.has(reference.group(1)) && reference.group(2) == null) {
            throw diagnostics.error(
                    line, "a reference must have the form ${NAME:-default}, or ${NAME} if an earlier line sets NAME");
        }
        if (!variables.has(reference.group(1))) {
            noteUnexpanded(reference.group(1));
        }
        String found = variables.path(reference.group(1)).asString("");
        expandedChars += found.length();
        if (expandedChars > FileFormat.BYTES_MAX) {
            throw diagnostics.error(
                    line,
                    "with its references expanded, the file is larger than " + (FileFormat.BYTES_MAX >> 20) + " MiB");
        }
        value.append(found.isEmpty() ? Objects.requireNonNullElse(reference.group(2), "") : found);
        return reference.end();
    }

    private void noteUnexpanded(String name) {
        unexpanded
                .computeIfAbsent(key, absent -> new LinkedHashSet<>())
                .add(new EnvReference(key, name, variables.has(name), keyLine));
    }

    private String quoted() {
        StringBuilder value = new StringBuilder();
        do {
            if (consume(ESCAPED_APOSTROPHE)) {
                value.append('\'');
            } else if ("'\"`".indexOf(text.charAt(position)) >= 0) {
                quotedPiece(value);
            } else {
                throw diagnostics.error(line, "text follows the closing quote; quote the whole value");
            }
        } while (!consume(LINE_END));
        return value.toString();
    }

    private void quotedPiece(StringBuilder value) {
        char quote = text.charAt(position);
        for (int i = position + 1; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (unit == quote) {
                advanceTo(i + 1);
                return;
            }
            int escape =
                    quote == '"' && unit == '\\' && i + 1 < text.length() ? "nr\"\\$`".indexOf(text.charAt(i + 1)) : -1;
            if (quote == '"' && unit == '$') {
                i = appendExpanded(text, i, value) - 1;
            } else if (escape < 0) {
                value.append(unit);
            } else {
                value.append("\n\r\"\\$`".charAt(escape));
                i++;
            }
        }
        throw diagnostics.error(line, "the quote " + quote + " is never closed");
    }

    private boolean consume(Pattern pattern) {
        boolean matches =
                matcher.usePattern(pattern).region(position, text.length()).lookingAt();
        if (matches) {
            advanceTo(matcher.end());
        }
        return matches;
    }

    private void advanceTo(int end) {
        for (; position < end; position++) {
            line += text.charAt(position) == '\n' ? 1 : 0;
        }
    }
}
