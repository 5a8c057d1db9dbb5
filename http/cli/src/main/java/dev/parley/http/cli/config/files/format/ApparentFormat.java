package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.text.UserText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The format that the beginning of a file plainly shows, whatever the file's name. Any text is a valid properties file, so a parser alone
 * does not notice a wrong name. The console's {@code apparent.js} has the same rules, and ConsoleUploadBrowserTest compares the two.
 */
public enum ApparentFormat {
    ARCHIVE("the file is a compressed archive; unpack it first"),
    CONSUL_EXPORT("the file is an export of Consul; load it with parley import consul"),
    APOLLO_EXPORT("the file is an export of Apollo; load it with parley config apply"),
    KEY_EXPORT("the file is an export of Parley's keys; load it with parley kv load"),
    JSON("the file looks like JSON"),
    XML("the file looks like XML"),
    YAML("the file looks like YAML"),
    SECTIONS("the file looks like TOML or INI"),
    ENV("the file looks like an env file"),
    ASSIGNMENTS("the file looks like properties or an env file");

    /** Only so much of a file is examined. */
    private static final int HEAD_CHARS = 4096;

    /** Holds more than the examined characters in any encoding. */
    public static final int HEAD_BYTES = 4 * HEAD_CHARS;

    private static final Pattern LIST_OF_OBJECTS = Pattern.compile("\\[\\s*\\{");
    private static final Pattern KEY_FIELD = Pattern.compile("\"[kK]ey\"\\s*:");
    private static final Pattern CONSUL_FIELD = Pattern.compile("\"[fF]lags\"\\s*:");
    private static final Pattern APOLLO_FIELD = Pattern.compile("\"(namespaceId|lineNum)\"\\s*:");
    private static final Pattern BULK_LINES = Pattern.compile("(\\{\"put\":\\{\"key[^\n]*\n){2}");
    private static final Pattern JSON_START = Pattern.compile("\\{\\s*[\"}]|\\[\\s*[{\"]");
    private static final Pattern XML_START = Pattern.compile("<[?!A-Za-z]");
    private static final Pattern YAML_NESTING = Pattern.compile("^---\n|(^|\n)[\\w.-]+: *\n( +[\\w.-]+:[ \n]| *- )");
    private static final Pattern SECTION = Pattern.compile("\\[\\[?[A-Za-z][\\w. -]*]]? *");
    private static final Pattern EXPORTED = Pattern.compile("export +\\w+=");
    private static final Pattern VARIABLE = Pattern.compile("[A-Z_][A-Z0-9_]*=");
    private static final Pattern QUOTED_VARIABLE = Pattern.compile("\\w+=[\"']");
    private static final Pattern ASSIGNMENT = Pattern.compile("[\\w.-]+ *=");
    private static final Pattern IGNORED_LINE = Pattern.compile("[ \t]*([#!]|//|\\z)");

    private final String explanation;

    ApparentFormat(String explanation) {
        this.explanation = explanation;
    }

    /** A clause for messages, which quotes nothing from the file. */
    public String explanation() {
        return explanation;
    }

    /** A clause for messages about a file whose name says otherwise. */
    public String mismatchWith(FileFormat named) {
        return explanation + ", but is read as a " + named.extension() + " file";
    }

    /** The line with which content in this format first shows it. */
    public int lineIn(byte[] content) {
        List<String> lines = UserText.head(content, HEAD_CHARS).lines().toList();
        return IntStream.rangeClosed(1, lines.size())
                .filter(count -> of(significantLines(String.join("\n", lines.subList(0, count))))
                        .equals(Optional.of(this)))
                .findFirst()
                .orElse(1);
    }

    /** @param content the file, or at least its first {@link #HEAD_BYTES} */
    public static Optional<ApparentFormat> ofHead(byte[] content) {
        if (startsWith(content, 'P', 'K', 3, 4) || startsWith(content, 0x1f, 0x8b)) {
            return Optional.of(ARCHIVE);
        }
        List<String> lines = significantLines(UserText.head(content, HEAD_CHARS));
        return lines.isEmpty() ? Optional.empty() : of(lines);
    }

    private static boolean startsWith(byte[] content, int... bytes) {
        return content.length >= bytes.length
                && IntStream.range(0, bytes.length).allMatch(i -> (content[i] & 0xff) == bytes[i]);
    }

    /** Leaves out comments, blank lines, and the continuations of a property, whose value may be in any format. */
    private static List<String> significantLines(String head) {
        List<String> lines = new ArrayList<>();
        boolean isContinuation = false;
        for (String line : head.lines().toList()) {
            if (!isContinuation && !IGNORED_LINE.matcher(line).lookingAt()) {
                lines.add(line);
            }
            isContinuation = line.endsWith("\\");
        }
        return lines;
    }

    private static Optional<ApparentFormat> of(List<String> lines) {
        String text = String.join("\n", lines).replaceFirst("^[ \t]+", "") + "\n";
        if (LIST_OF_OBJECTS.matcher(text).lookingAt()) {
            if (APOLLO_FIELD.matcher(text).find()) {
                return Optional.of(APOLLO_EXPORT);
            }
            boolean isConsul =
                    CONSUL_FIELD.matcher(text).find() && KEY_FIELD.matcher(text).find();
            return Optional.of(isConsul ? CONSUL_EXPORT : JSON);
        }
        if (JSON_START.matcher(text).lookingAt()) {
            return Optional.of(BULK_LINES.matcher(text).lookingAt() ? KEY_EXPORT : JSON);
        }
        if (XML_START.matcher(text).lookingAt()) {
            return Optional.of(XML);
        }
        if (YAML_NESTING.matcher(text).find()) {
            return Optional.of(YAML);
        }
        if (lines.stream().anyMatch(SECTION.asMatchPredicate())) {
            return Optional.of(SECTIONS);
        }
        // Without "export" and quotes, the lines of an env file mean the same as properties.
        if (count(lines, EXPORTED) > 0 || count(lines, VARIABLE) == lines.size() && count(lines, QUOTED_VARIABLE) > 0) {
            return Optional.of(ENV);
        }
        return ASSIGNMENT.matcher(text).lookingAt() ? Optional.of(ASSIGNMENTS) : Optional.empty();
    }

    private static long count(List<String> lines, Pattern beginning) {
        return lines.stream()
                .filter(line -> beginning.matcher(line).lookingAt())
                .count();
    }

    /** Whether no configuration file can be read from such content. */
    boolean isUnusable() {
        return this == ARCHIVE || this == CONSUL_EXPORT || this == KEY_EXPORT;
    }

    /** Whether a file of that format may look like this. */
    boolean fits(FileFormat format) {
        return switch (format) {
            case JSON, JSONC -> this == JSON;
            case YAML, YML -> this == YAML || this == JSON;
            case PROPERTIES -> this == ASSIGNMENTS;
            case ENV -> this == ENV || this == ASSIGNMENTS;
            case TOML -> this == SECTIONS || this == ENV || this == ASSIGNMENTS;
        };
    }
}
