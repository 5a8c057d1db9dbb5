package dev.parley.http.cli.files.format;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads dotenv files without expanding variables. The format has no specification; this parser accepts what the dotenv libraries of Node.js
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

    /** A reference that a shell, Compose and python-dotenv would expand. */
    private static final Pattern REFERENCE = Pattern.compile("(?s)\\h*+(?!').*?(?<!\\\\)\\$\\{");

    private final String text;
    private final Diagnostics diagnostics;
    private final Matcher matcher;
    private int position;
    private int line = 1;

    private EnvFile(String text, Diagnostics diagnostics) {
        this.text = text;
        this.diagnostics = diagnostics;
        this.matcher = ASSIGNMENT.matcher(text);
    }

    static ObjectNode parse(String text, Diagnostics diagnostics) {
        return new EnvFile(withLineFeeds(text), diagnostics).variables();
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
        ObjectNode variables = JsonNodeFactory.instance.objectNode();
        while (position < text.length()) {
            if (consume(LINE_END)) {
                continue;
            }
            if (!consume(ASSIGNMENT)) {
                throw diagnostics.error(line, "expected NAME=value");
            }
            String name = matcher.group(1);
            if (variables.has(name)) {
                diagnostics.warn(line, name + " is set again; the last value wins");
            }
            int start = position;
            int firstLine = line;
            String value = consume(OPENING_QUOTE) ? quoted() : unquoted();
            if (value.contains("${")
                    && REFERENCE.matcher(text).region(start, position).lookingAt()) {
                diagnostics.warn(
                        firstLine,
                        "${…} in " + name
                                + " is not expanded; write out the value, or put it in single quotes if it is meant as text");
            }
            variables.put(name, value);
        }
        return variables;
    }

    private String unquoted() {
        consume(REST_OF_LINE);
        return TRAILING_COMMENT.split(matcher.group(), 2)[0].strip();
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
            if (escape < 0) {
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
