package dev.parley.http.cli.config.files;

import dev.parley.http.cli.config.files.format.FileFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An element of {@code spring.config.import} that names a file relative to the importing file.
 *
 * @param extension with its dot; empty if a hint such as {@code [.yml]} names the format
 */
record ImportLocation(String root, String extension, FileFormat format, boolean isOptional) {
    private static final String OPTIONAL = "optional:";
    private static final Pattern RELATIVE =
            Pattern.compile("(?<root>(?!/)[^:*$;]*)(?:(?<extension>\\.\\w++)|\\[(?<hint>\\.\\w++)])");

    /** Empty for a location that depends on where Spring runs, such as {@code classpath:}, {@code file:}, {@code vault:} or a placeholder. */
    static Optional<ImportLocation> parse(String text) {
        Matcher parts = RELATIVE.matcher(withoutOptional(text));
        if (!parts.matches()) {
            return Optional.empty();
        }
        String extension = Objects.requireNonNullElse(parts.group("extension"), "");
        return FileFormat.ofExtension(extension.isEmpty() ? parts.group("hint") : extension)
                .map(format -> new ImportLocation(parts.group("root"), extension, format, text.startsWith(OPTIONAL)));
    }

    /** Ends after the first colon, because a URL may contain a password. */
    static String shown(String text) {
        return PlanReport.shown(withoutOptional(text).replaceFirst("(?s):.*", ":…"));
    }

    private static String withoutOptional(String text) {
        return text.startsWith(OPTIONAL) ? text.substring(OPTIONAL.length()) : text;
    }

    String path() {
        return root + extension;
    }

    String pathFor(String profile) {
        return root + "-" + profile + extension;
    }
}
