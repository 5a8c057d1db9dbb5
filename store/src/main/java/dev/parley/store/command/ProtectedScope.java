package dev.parley.store.command;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.ProfilePaths;
import java.util.List;

/**
 * The part of the configuration that a protection or a freeze covers.
 *
 * @param name a profile, which includes every path that {@linkplain ProfilePaths feeds} it, or a literal prefix of paths
 */
public record ProtectedScope(boolean isProfile, String name) {
    /** Leaves room for the rest of the key under which a protection is stored. */
    public static final int NAME_BYTES_MAX = 1_000;

    /** The scopes that one command changes atomically. */
    public record Selection(List<ProtectedScope> scopes) {
        public static final int SIZE_MAX = 8;

        public Selection {
            scopes = scopes.stream().distinct().toList();
            Bounds.within("number of scopes", scopes.size(), 1, SIZE_MAX);
        }

        void writeTo(BinaryWriter out) {
            out.i32(scopes.size());
            scopes.forEach(scope -> scope.writeTo(out));
        }

        static Selection read(BinaryReader in) {
            return new Selection(in.list(SIZE_MAX, () -> ProtectedScope.read(in)));
        }
    }

    public ProtectedScope {
        Bounds.size("scope", Bytes.utf8(name), NAME_BYTES_MAX);
        if (name.indexOf('\0') >= 0 || (isProfile && !ProfilePaths.isProfile(name))) {
            throw new IllegalArgumentException("the scope is not a valid profile or prefix");
        }
    }

    public static ProtectedScope profile(String name) {
        return new ProtectedScope(true, name);
    }

    public static ProtectedScope prefix(String prefix) {
        return new ProtectedScope(false, prefix);
    }

    public String kind() {
        return isProfile ? "profile" : "prefix";
    }

    public boolean covers(Key path) {
        return isProfile ? ProfilePaths.feeds(name, path) : path.bytes().startsWith(Bytes.utf8(name));
    }

    /** A range that contains every covered path. */
    public KeyRange enclosingRange() {
        return isProfile ? KeyRange.ALL : KeyRange.prefix(Bytes.utf8(name));
    }

    public void writeTo(BinaryWriter out) {
        out.flag(isProfile).text(name);
    }

    public static ProtectedScope read(BinaryReader in) {
        return new ProtectedScope(in.flag(), in.text());
    }
}
