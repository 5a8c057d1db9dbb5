package dev.parley.store.data;

import java.util.Optional;

/**
 * A configuration path of the form {@code <application>/<profile>/<entry>}. The state machine depends on how paths are split, so changing
 * that requires a new format level.
 *
 * @param entry the path within the layer, which may contain further slashes
 */
public record LayerPath(String application, String profile, String entry) {
    /**
     * The entry that holds the order of a layer's names. No file has this path, because paths escape the tildes of keys.
     *
     * <p>The random digits keep it apart from the values of earlier versions, which accepted any text as a path except for U+0000. That
     * character would serve too, but it would break the scripts and proxies that handle the paths of a release.
     */
    public static final String KEY_ORDER = "~key-order-c0225cfefb6790d4";

    /** Whether the path is the {@link #KEY_ORDER} of a layer, which is not one of the layer's values. */
    public static boolean isKeyOrder(Key path) {
        // Scans ask this for every path, and the length and one byte rule out almost all of them.
        int start = path.bytes().size() - KEY_ORDER.length();
        return start > 0
                && path.bytes().at(start) == '~'
                && of(path).filter(parts -> parts.entry.equals(KEY_ORDER)).isPresent();
    }

    /** Empty unless the path lies in a layer that an application can read. */
    public static Optional<LayerPath> of(String path) {
        return split(path).filter(parts -> Bounds.isName(parts.application) && ProfilePaths.isProfile(parts.profile));
    }

    public static Optional<LayerPath> of(Key path) {
        return of(path.toString());
    }

    /** As {@link #of}, but accepts any two leading segments. The rules for secrets also cover paths whose names no application can have. */
    public static Optional<LayerPath> split(String path) {
        int first = path.indexOf('/');
        int second = path.indexOf('/', first + 1);
        return second < 0
                ? Optional.empty()
                : Optional.of(new LayerPath(
                        path.substring(0, first), path.substring(first + 1, second), path.substring(second + 1)));
    }

    public static Optional<LayerPath> split(Key path) {
        return split(path.toString());
    }

    /** The prefix of the layer, including its final slash. */
    public String layer() {
        return application + "/" + profile + "/";
    }
}
