package dev.parley.store.access;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.ProfilePaths;
import java.util.Optional;

/**
 * The right to do something with everything of a kind whose name is in a range. Prefixes and ranges of etcd are the same here.
 *
 * @param profile limits the permission to those paths in the range that belong to this profile
 */
public record Permission(Verb verb, AccessKind kind, KeyRange range, Optional<String> profile) {
    /** This bit of the stored kind announces a profile. Permissions from before format level 11 never have it. */
    private static final int HAS_PROFILE = 0x80;

    public Permission {
        if (profile.isPresent() && !allowsProfile(kind, profile.get())) {
            throw new IllegalArgumentException(kind.text() + " cannot be limited to the profile " + profile.get());
        }
    }

    public Permission(Verb verb, AccessKind kind, KeyRange range) {
        this(verb, kind, range, Optional.empty());
    }

    static boolean allowsProfile(AccessKind kind, String profile) {
        return kind.hasProfiles() && ProfilePaths.isProfile(profile);
    }

    /**
     * Whether the profile, if there is one, includes all of these names. A profile cannot be read without its base layers, so reading includes
     * them. Writing does not, because a change of a base layer reaches every other profile too.
     */
    public boolean profileIncludes(KeyRange names) {
        if (profile.isEmpty()) {
            return true;
        }
        return verb == Verb.READ
                ? ProfilePaths.feeds(profile.get(), names)
                : ProfilePaths.isInLayerOf(profile.get(), names);
    }

    void writeTo(BinaryWriter out) {
        out.u8(verb.ordinal()).u8(kind.ordinal() | (profile.isPresent() ? HAS_PROFILE : 0));
        out.shortBytes(range.start().unsafeArray()).flag(range.end().isPresent());
        range.end().ifPresent(end -> out.shortBytes(end.unsafeArray()));
        profile.ifPresent(out::text);
    }

    static Permission read(BinaryReader in) {
        Verb verb = constant(Verb.values(), in.u8());
        int kind = in.u8();
        return new Permission(
                verb,
                constant(AccessKind.values(), kind & ~HAS_PROFILE),
                new KeyRange(in.shortBytes(), in.flag() ? Optional.of(in.shortBytes()) : Optional.empty()),
                (kind & HAS_PROFILE) == 0 ? Optional.empty() : Optional.of(in.text()));
    }

    private static <T> T constant(T[] all, int code) {
        if (code >= all.length) {
            throw new Malformed("unknown permission code " + code);
        }
        return all[code];
    }

    /** As people write it, see {@link PermissionText}. */
    @Override
    public String toString() {
        return PermissionText.of(this);
    }
}
