package dev.parley.store.data;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A prefix as a person has typed it. Parley matches prefixes byte for byte, but people think of folders and patterns: they type
 * {@code orders} or {@code orders/*} and mean {@code orders/}. The names that exist show whether the two readings differ.
 */
public record TypedPrefix(String text) {
    /** How many neighbours a refusal names. */
    public static final int NEIGHBOURS_SHOWN_MAX = 3;

    /** Whether any set of names could show a slip. Other prefixes need no lookup. */
    public boolean isDoubtful() {
        return !text.isEmpty() && !text.endsWith("/");
    }

    public boolean endsWithStar() {
        return text.endsWith("*");
    }

    public String folder() {
        return text + "/";
    }

    /**
     * Explains why a destructive operation should not use this prefix, in a clause that begins with the prefix.
     *
     * @param names the names that begin with the prefix; one name from each folder is enough
     */
    public Optional<String> slip(Collection<String> names) {
        if (names.isEmpty()) {
            return endsWithStar() ? Optional.of(unmatchedStar()) : Optional.empty();
        }
        if (!isDoubtful() || names.stream().noneMatch(name -> name.startsWith(folder()))) {
            return Optional.empty();
        }
        List<String> neighbours = names.stream()
                .filter(name -> !name.equals(text) && !name.startsWith(folder()))
                .map(this::upToNextSlash)
                .distinct()
                .sorted()
                .toList();
        if (neighbours.isEmpty()) {
            return Optional.empty();
        }
        int shown = Math.min(neighbours.size(), NEIGHBOURS_SHOWN_MAX);
        return Optional.of(text + " matches not only the folder " + folder() + ", but also "
                + String.join(", ", neighbours.subList(0, shown)) + (shown < neighbours.size() ? " and others" : "")
                + "; for the folder alone, use " + folder());
    }

    /** The explanation for a prefix that {@linkplain #endsWithStar ends with a star} and matches no name. */
    public String unmatchedStar() {
        String meant = text.substring(0, text.length() - 1);
        return text + " matches nothing, because its final * is not a wildcard"
                + (meant.isEmpty() ? "" : "; use the prefix " + meant);
    }

    /** The name, or its outermost folder that begins with the prefix. */
    public String upToNextSlash(String name) {
        int slash = name.indexOf('/', text.length());
        return slash < 0 ? name : name.substring(0, slash + 1);
    }
}
