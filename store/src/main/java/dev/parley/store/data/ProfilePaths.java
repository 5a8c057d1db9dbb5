package dev.parley.store.data;

import java.util.Optional;

/**
 * Decides which configuration paths belong to a profile. Permissions, protections and hooks share these rules. The state machine depends on
 * them, so changing them requires a new format level.
 *
 * <p>The <em>layers</em> of a profile are the prefixes {@code <application>/<profile>/} of all applications. A path <em>feeds</em> a profile
 * if it affects what instances of that profile get: it is in one of those layers or in a base layer, or it is an application's schema.
 */
public final class ProfilePaths {
    /** The profile that is always active. */
    public static final String BASE = "_base";

    /** The entry next to an application's layers that holds its schema. */
    public static final String SCHEMA = "_schema";

    private ProfilePaths() {}

    public static boolean isProfile(String name) {
        return name.equals(BASE) || Bounds.isName(name);
    }

    /** Whether the whole range is inside one layer of the profile. */
    public static boolean isInLayerOf(String profile, KeyRange paths) {
        return applicationOf(paths.start())
                .filter(application -> layer(application, profile).contains(paths))
                .isPresent();
    }

    public static boolean feeds(String profile, Key path) {
        return feeds(profile, KeyRange.single(path));
    }

    /** Whether every path in the range feeds the profile. */
    public static boolean feeds(String profile, KeyRange paths) {
        return applicationOf(paths.start())
                .filter(application -> layer(application, profile).contains(paths)
                        || layer(application, BASE).contains(paths)
                        || schema(application).contains(paths))
                .isPresent();
    }

    /** Whether at least one path with the prefix feeds the profile. */
    public static boolean mayFeed(String profile, Bytes prefix) {
        KeyRange paths = KeyRange.prefix(prefix);
        return applicationOf(prefix)
                .map(application -> layer(application, profile).overlaps(paths)
                        || layer(application, BASE).overlaps(paths)
                        || schema(application).overlaps(paths))
                .orElseGet(() -> prefix.size() == 0 || Bounds.isName(prefix.utf8()));
    }

    /** All paths of the application whose schema is stored at the path; empty for any other path. */
    public static Optional<KeyRange> describedBySchema(Key path) {
        return applicationOf(path.bytes())
                .filter(application -> path.toString().equals(application + "/" + SCHEMA))
                .map(application -> KeyRange.prefix(Bytes.utf8(application + "/")));
    }

    private static Optional<String> applicationOf(Bytes path) {
        String text = path.utf8();
        return Optional.of(text.substring(0, Math.max(0, text.indexOf('/')))).filter(Bounds::isName);
    }

    private static KeyRange layer(String application, String profile) {
        return KeyRange.prefix(Bytes.utf8(application + "/" + profile + "/"));
    }

    /** This is a prefix because a release's condition {@code unchanged} can only name prefixes. No profile can begin like it. */
    private static KeyRange schema(String application) {
        return KeyRange.prefix(Bytes.utf8(application + "/" + SCHEMA));
    }
}
