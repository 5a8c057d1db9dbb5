package dev.parley.store.command;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.ProfilePaths;
import java.util.List;

/**
 * The part of the configuration to which a hook is limited. A path is in the scope if it has the prefix and
 * {@linkplain ProfilePaths#feeds feeds} one of the profiles.
 *
 * @param profiles empty if only the prefix counts
 */
public record HookScope(String prefix, List<String> profiles) {
    public static final HookScope UNLIMITED = new HookScope("", List.of());

    public HookScope {
        Bounds.size("prefix", Bytes.utf8(prefix), Key.SIZE_BYTES_MAX);
        profiles = Bounds.list("profiles", profiles, Limits.LABELS_MAX);
        if (!profiles.stream().allMatch(ProfilePaths::isProfile)) {
            throw new IllegalArgumentException("profiles must be valid names, were " + profiles);
        }
    }

    /** Whether events with this name are about the configuration. A limited hook receives no others. */
    public static boolean appliesTo(String event) {
        return event.startsWith("config_") || event.startsWith("rollout_") || event.startsWith("review_");
    }

    public boolean isLimited() {
        return !equals(UNLIMITED);
    }

    public boolean covers(Key path) {
        return path.bytes().startsWith(Bytes.utf8(prefix))
                && (profiles.isEmpty() || profiles.stream().anyMatch(profile -> ProfilePaths.feeds(profile, path)));
    }

    /** Whether a path with the other prefix can be in this scope. */
    public boolean overlapsPrefix(String other) {
        String longer = other.length() > prefix.length() ? other : prefix;
        return longer.startsWith(prefix)
                && longer.startsWith(other)
                && (profiles.isEmpty()
                        || profiles.stream().anyMatch(profile -> ProfilePaths.mayFeed(profile, Bytes.utf8(longer))));
    }

    /** All profiles share the base layers, but that alone does not make a freeze of staging relevant to production's hook. */
    public boolean overlapsProfile(String profile) {
        return (profiles.isEmpty() || profiles.contains(profile)) && ProfilePaths.mayFeed(profile, Bytes.utf8(prefix));
    }

    public void writeTo(BinaryWriter out) {
        out.text(prefix).i32(profiles.size());
        profiles.forEach(out::text);
    }

    public static HookScope read(BinaryReader in) {
        return new HookScope(in.text(), in.list(Limits.LABELS_MAX, in::text));
    }
}
