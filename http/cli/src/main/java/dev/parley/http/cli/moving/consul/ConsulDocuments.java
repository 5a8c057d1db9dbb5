package dev.parley.http.cli.moving.consul;

import dev.parley.coordination.text.UserText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a value that is a whole YAML or properties document from the value of one property. */
final class ConsulDocuments {
    static final String PROPERTIES_FILE = "application.properties";

    private static final Pattern YAML_LINE = Pattern.compile("---.*|\\{.*|[^:=]+:(\\s.*)?");
    private static final Pattern PROPERTY_LINE = Pattern.compile("[^:=]+=.*");
    private static final Pattern FIRST_OF_SEVERAL_LINES = Pattern.compile("---|[\\w.\\[\\]-]+ *(:(\\s.*)?|=.*)");

    /** A value such as {@code dc=example} or a text in Base64 also has an equals sign, but no dot before it. */
    private static final Pattern ONLY_LINE = Pattern.compile("[a-z][\\w.-]*: .+|[a-z][\\w-]*\\.[\\w.-]+ *=.*");

    private ConsulDocuments() {}

    /** The name of the file for the value of a data key; empty if the value cannot be a document. */
    static Optional<String> fileFor(ConsulEntry entry) {
        String first = firstLines(entry).stream().findFirst().orElse("");
        if (YAML_LINE.matcher(first).matches()) {
            return Optional.of("application.yml");
        }
        return PROPERTY_LINE.matcher(first).matches() ? Optional.of(PROPERTIES_FILE) : Optional.empty();
    }

    /** A stricter test for keys of any name, which certificates, URLs and JSON values do not pass. */
    static boolean isLikely(ConsulEntry entry) {
        List<String> lines = firstLines(entry);
        return !lines.isEmpty()
                && (lines.size() == 1 ? ONLY_LINE : FIRST_OF_SEVERAL_LINES)
                        .matcher(lines.getFirst())
                        .matches();
    }

    private static List<String> firstLines(ConsulEntry entry) {
        return UserText.head(entry.value(), entry.value().length)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("!"))
                .limit(2)
                .toList();
    }
}
