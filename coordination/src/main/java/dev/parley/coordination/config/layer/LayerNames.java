package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Names the layers of an application. A layer is the ordinary prefix {@code <application>/<profile>/}. */
public final class LayerNames {
    /** The application whose layers every application inherits. */
    public static final String SHARED = ApplicationSchemas.SHARED;

    /** The profile that is always active. */
    public static final String BASE = ProfilePaths.BASE;

    /** The profile that is active when a request names none, as in Spring. */
    public static final String DEFAULT = "default";

    public static final int PROFILES_MAX = 8;

    /** The rule for the names of applications and profiles, worded to follow "must be". */
    public static final String RULE =
            "1 to 128 letters, digits, dots, dashes and underscores, starting with a letter or digit";

    private LayerNames() {}

    public static boolean isApplication(String name) {
        return Bounds.isName(name);
    }

    public static boolean isProfile(String name) {
        return ProfilePaths.isProfile(name);
    }

    /** Whether every cluster knows the profile, even without a layer. */
    public static boolean isBuiltIn(String profile) {
        return profile.equals(BASE) || profile.equals(DEFAULT);
    }

    public static String prefix(String application, String profile) {
        return application + "/" + profile + "/";
    }

    /** The prefixes of all layers, weakest first. A layer that is named twice keeps its first position. */
    public static List<String> prefixes(List<String> applications, List<String> profiles) {
        List<String> active = new ArrayList<>(List.of(BASE));
        active.addAll(profiles);
        Set<String> prefixes = new LinkedHashSet<>();
        for (String profile : active) {
            prefixes.add(prefix(SHARED, profile));
            applications.forEach(application -> prefixes.add(prefix(application, profile)));
        }
        return List.copyOf(prefixes);
    }

    /** The prefixes of the layers that a target reads, weakest first. */
    public static List<String> prefixes(Target target) {
        return prefixes(List.of(target.application()), target.profiles());
    }

    /** Whether the text is exactly the prefix of a layer, including the final slash. */
    public static boolean isLayer(String prefix) {
        String[] parts = prefix.split("/", -1);
        return parts.length == 3 && isApplication(parts[0]) && isProfile(parts[1]) && parts[2].isEmpty();
    }

    /** @param layer the prefix of a layer */
    public static String applicationOf(String layer) {
        return layer.substring(0, layer.indexOf('/'));
    }

    /** @param layer the prefix of a layer */
    public static String profileOf(String layer) {
        return layer.substring(layer.indexOf('/') + 1, layer.length() - 1);
    }

    /** The prefixes for a condition {@code unchanged}. If they are too many, it covers their whole applications, or else everything. */
    public static List<String> covering(List<String> prefixes) {
        if (prefixes.size() <= Limits.UNCHANGED_PREFIXES_MAX) {
            return prefixes;
        }
        List<String> applications = prefixes.stream()
                .map(prefix -> prefix.substring(0, prefix.indexOf('/') + 1))
                .distinct()
                .toList();
        return applications.size() <= Limits.UNCHANGED_PREFIXES_MAX ? applications : List.of("");
    }
}
