package dev.parley.coordination.config.layer;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Warns where a common reader misunderstands a form that suits its other readers. A plan cannot know which form a program will read, so the
 * command that delivers the form gives these warnings. They contain names, never values.
 */
public final class ReaderWarnings {
    private static final int NAMES_SHOWN_MAX = 5;

    /** Even between single quotes, python-dotenv has two escapes and expands references. No dotenv library joins quoted pieces. */
    private static final Pattern MISREAD_BY_DOTENV = Pattern.compile("\\\\[\\\\']|\\$\\{");

    private ReaderWarnings() {}

    /** @param text in the form {@code env} */
    public static List<String> ofEnvFile(String text) {
        List<String> names = LineForms.ASSIGNMENT
                .matcher(text)
                .results()
                .filter(assignment ->
                        MISREAD_BY_DOTENV.matcher(assignment.group(2)).find())
                .map(assignment -> assignment.group(1))
                .toList();
        return warning(
                "a library such as python-dotenv misreads the backslashes, quotes or ${...} in %s;"
                        + " read the file with a shell, or use JSON or the variables of parley run",
                names);
    }

    /** Only the program knows which names belong to a map, so every name with a dash is suspect. */
    public static List<String> ofVariablesForSpring(MergedConfig config) {
        List<String> names = config.scalars().stream()
                .map(Scalar::name)
                .filter(name -> name.contains("-"))
                .toList();
        return warning(
                "environment variables drop the dashes in %s, so Spring Boot cannot bind such a name to"
                        + " a map; use --file application.properties, or import the configuration from /spring",
                names);
    }

    /** Spring would read {@code level.org} beside {@code level.org.shop}. A null is meant to remove a section, or to be filled by one. */
    public static List<String> ofTree(MergedConfig config) {
        return warning(
                "the file omits %s, because a key cannot be both a value and a section, and the"
                        + " overriding layer wins; a properties file keeps both",
                config.shape().displacedNames());
    }

    private static List<String> warning(String format, List<String> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        int more = names.size() - NAMES_SHOWN_MAX;
        String shown = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_SHOWN_MAX)));
        return List.of(format.formatted(shown.replaceAll("\\p{Cc}", "?") + (more > 0 ? " and " + more + " more" : "")));
    }
}
