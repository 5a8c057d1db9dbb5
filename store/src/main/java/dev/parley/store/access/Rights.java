package dev.parley.store.access;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.ProfilePaths;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** What one user may do. Immutable. */
public final class Rights {
    public static final Rights NONE = new Rights(List.of(), false);

    /** Those of the role {@code root}, and of the cluster itself. */
    public static final Rights ALL = new Rights(List.of(), true);

    private final List<Permission> permissions;
    private final boolean unlimited;

    private Rights(List<Permission> permissions, boolean unlimited) {
        this.permissions = permissions;
        this.unlimited = unlimited;
    }

    public static Rights of(Collection<Permission> permissions) {
        return new Rights(List.copyOf(permissions), false);
    }

    /** Empty for an unlimited user. */
    public List<Permission> permissions() {
        return permissions;
    }

    public boolean isUnlimited() {
        return unlimited;
    }

    /** The first part of a need that nothing covers, as a permission that would; empty when the user may do it. */
    public Optional<Permission> missing(Need need) {
        if (unlimited || need instanceof Need.Of of && (isCoveredByOne(of) || writesOwnSchema(of))) {
            return Optional.empty();
        }
        return switch (need) {
            case Need.Somewhere somewhere ->
                permissions.stream().anyMatch(own -> isOf(own, need))
                        ? Optional.empty()
                        : Optional.of(new Permission(need.verb(), need.kind(), somewhere.suggested()));
            case Need.Of of -> uncovered(of, of.range()).map(range -> new Permission(of.verb(), of.kind(), range));
        };
    }

    /** As {@link #missing(Need)}, for everything that a permission grants. */
    public Optional<Permission> missing(Permission wanted) {
        Need need = Need.of(wanted.verb(), wanted.kind(), wanted.range());
        if (unlimited || wanted.profile().isEmpty()) {
            return missing(need);
        }
        // Within the wanted profile, a permission for that profile covers its whole range.
        Rights withinProfile = of(permissions.stream()
                .map(own -> own.profile().equals(wanted.profile()) ? own.withProfile(Optional.empty()) : own)
                .toList());
        return withinProfile.missing(need).map(part -> part.withProfile(wanted.profile()));
    }

    /** Nearly every request is, and is asked about several times. */
    private boolean isCoveredByOne(Need.Of need) {
        for (int i = 0; i < permissions.size(); i++) {
            Permission own = permissions.get(i);
            if (isOf(own, need) && own.range().contains(need.range()) && own.profileIncludes(need.range())) {
                return true;
            }
        }
        return false;
    }

    /** An application's schema is an entry of the configuration, but belongs to no profile that a writer could be limited to. */
    private boolean writesOwnSchema(Need.Of need) {
        return need.verb() == Verb.WRITE
                && need.kind() == AccessKind.CONFIG
                && need.range()
                        .onlyKey()
                        .flatMap(ProfilePaths::describedBySchema)
                        .filter(paths -> isCoveredByOne(new Need.Of(Verb.WRITE, AccessKind.SCHEMA, paths)))
                        .isPresent();
    }

    public boolean covers(Permission permission) {
        return missing(permission).isEmpty();
    }

    private static boolean isOf(Permission own, Need need) {
        return own.verb() == need.verb() && own.kind() == need.kind();
    }

    /** Goes from the start of the range to its end, from one permission to the next. */
    private Optional<KeyRange> uncovered(Need need, KeyRange wanted) {
        KeyRange rest = wanted;
        while (!rest.isEmpty()) {
            Optional<Bytes> reached = Optional.of(rest.start());
            Optional<Bytes> nextStart = rest.end();
            for (Permission own : permissions) {
                if (isOf(own, need) && own.profileIncludes(wanted)) {
                    KeyRange range = own.range();
                    if (range.start().compareTo(rest.start()) > 0) {
                        nextStart = Optional.of(nextStart
                                .filter(earlier -> earlier.compareTo(range.start()) <= 0)
                                .orElse(range.start()));
                    } else if (reached.isPresent() && isBehind(range.end(), reached.get())) {
                        reached = range.end();
                    }
                }
            }
            if (reached.isEmpty()) {
                return Optional.empty();
            }
            if (reached.get().equals(rest.start())) {
                return Optional.of(new KeyRange(rest.start(), nextStart));
            }
            rest = new KeyRange(reached.get(), rest.end());
        }
        return Optional.empty();
    }

    private static boolean isBehind(Optional<Bytes> end, Bytes position) {
        return end.map(bound -> bound.compareTo(position) > 0).orElse(true);
    }
}
