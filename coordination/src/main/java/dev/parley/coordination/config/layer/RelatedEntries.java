package dev.parley.coordination.config.layer;

import com.google.common.base.Ascii;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Selects the entries that can override, be overridden by, or clash with some changed entries. Merging only these gives the same
 * differences as merging whole layers, and is much faster.
 *
 * <p>The <em>stem</em> of a name is its letters in lower case, up to the first character that could begin an index or an escape. All
 * spellings of a name, and all elements of a list, have the same stem, and the members of an object have stems that begin with that of the
 * object. Two entries can therefore only affect each other if one's stem begins with the other's.
 */
public final class RelatedEntries {
    private static final String SEPARATORS = "/._-";

    private final NavigableSet<String> stems = new TreeSet<>();

    /** @param changed paths within their layers */
    public RelatedEntries(Collection<String> changed) {
        changed.forEach(entry -> stems.add(stemOf(entry)));
    }

    /** @param entry a path within its layer */
    public boolean includes(String entry) {
        String stem = stemOf(entry);
        String next = stems.ceiling(stem);
        if (next != null && next.startsWith(stem)) {
            return true;
        }
        for (int length = 0; length < stem.length(); length++) {
            if (stems.contains(stem.substring(0, length))) {
                return true;
            }
        }
        return false;
    }

    private static String stemOf(String entry) {
        var stem = new StringBuilder();
        for (char next : entry.toCharArray()) {
            if (Ascii.isLowerCase(next) || Ascii.isUpperCase(next)) {
                stem.append(Ascii.toLowerCase(next));
            } else if (SEPARATORS.indexOf(next) < 0) {
                break;
            }
        }
        return stem.toString();
    }
}
