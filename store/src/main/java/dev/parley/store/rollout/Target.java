package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.ProfilePaths;
import java.util.List;
import java.util.stream.Stream;

/**
 * A group of instances that get the same merged values, and therefore need a canary of their own: an application with a list of profiles,
 * or all clients that read paths without layers.
 */
public record Target(String application, List<String> profiles) {
    /** The clients that read paths or prefixes directly. */
    public static final Target PATHS = new Target("", List.of());

    /** The application whose layers every application inherits. */
    public static final String SHARED = "application";

    private static final int PROFILES_MAX = 32;
    private static final String PATHS_NAME = "paths";

    public Target {
        profiles = Bounds.list("profiles", profiles, PROFILES_MAX);
    }

    /** Spring's clients may name more profiles than are worth telling apart. */
    public static Target of(String application, List<String> profiles) {
        return new Target(application, profiles.subList(0, Math.min(profiles.size(), PROFILES_MAX)));
    }

    public boolean hasLayers() {
        return !application.isEmpty();
    }

    /** Identifies the target, as in {@code orders/prod,eu}. */
    public String name() {
        return hasLayers() ? application + "/" + String.join(",", profiles) : PATHS_NAME;
    }

    /** The name of an application alone stands for all of its targets. */
    public boolean isNamedBy(String name) {
        return name.equals(name()) || (hasLayers() && name.equals(application));
    }

    public boolean hasProfile(String profile) {
        return profile.equals(ProfilePaths.BASE) || profiles.contains(profile);
    }

    /** The prefixes of the layers from which the target's values are merged, in no particular order. */
    public Stream<String> layers() {
        return Stream.concat(Stream.of(ProfilePaths.BASE), profiles.stream())
                .filter(profile -> hasLayers())
                .flatMap(profile -> Stream.of(SHARED + "/" + profile + "/", application + "/" + profile + "/"));
    }

    void writeTo(BinaryWriter out) {
        out.text(application).texts(profiles);
    }

    static Target read(BinaryReader in) {
        return new Target(in.text(), in.list(PROFILES_MAX, in::text));
    }
}
