package dev.parley.coordination.config.fleet;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names whose values an otherwise healthy program would use only after a restart.
 *
 * @param isComplete false if the list was cut short, in which case it may contain any name
 */
public record RestartNames(List<String> names, boolean isComplete) {
    public static final RestartNames NONE = new RestartNames(List.of(), true);

    /** The first index of a list with all that follows it, and whatever else differs between two spellings of a name. */
    private static final Pattern SPELLING = Pattern.compile("[\\[._][0-9]+([\\]._].*|$)|[^A-Za-z0-9]");

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** @param changed has an empty name if the node cannot tell what has changed */
    boolean includeAny(Set<String> changed) {
        Set<String> stems = names.stream().map(RestartNames::stem).collect(Collectors.toSet());
        return !isComplete
                || changed.contains("")
                || changed.stream().map(RestartNames::stem).anyMatch(stems::contains);
    }

    private static String stem(String name) {
        return SPELLING.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    public String reason() {
        return "needs a restart for " + String.join(", ", names);
    }
}
