package dev.parley.store.access;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.ProfilePaths;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one user may do. Immutable. */
public final class Rights {
    public static final Rights NONE = new Rights(List.of(), false);

    /** Those of the role {@code root}, and of the cluster itself. */
    public static final Rights ALL = new Rights(List.of(), true);

    /**
     * The permissions with the same verb, kind and profile.
     *
     * @param scope a permission with that verb, kind and profile, for all names
     */
    private record Group(Permission scope, GrantedRanges ranges) {
        boolean isOf(Need need) {
            return scope.verb() == need.verb() && scope.kind() == need.kind();
        }

        /** Within the given profile, a permission for that profile covers its whole range. */
        boolean appliesTo(Need.Of need, Optional<String> profile) {
            return isOf(need) && (scope.profile().equals(profile) || scope.profileIncludes(need.range()));
        }
    }

    private final List<Permission> permissions;
    private final List<Group> groups;
    private final boolean unlimited;

    private Rights(List<Permission> permissions, boolean unlimited) {
        this.permissions = permissions;
        this.groups = group(permissions);
        this.unlimited = unlimited;
    }

    private static List<Group> group(List<Permission> permissions) {
        return permissions.stream()
                .collect(Collectors.groupingBy(
                        own -> new Permission(own.verb(), own.kind(), KeyRange.ALL, own.profile()),
                        Collectors.mapping(Permission::range, Collectors.toList())))
                .entrySet()
                .stream()
                .map(same -> new Group(same.getKey(), new GrantedRanges(same.getValue(), Comparator.naturalOrder())))
                .toList();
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
        return switch (need) {
            case Need.Of of -> missing(of, Optional.empty());
            case Need.Somewhere somewhere ->
                unlimited || groups.stream().anyMatch(group -> group.isOf(need))
                        ? Optional.empty()
                        : Optional.of(new Permission(need.verb(), need.kind(), somewhere.suggested()));
        };
    }

    /** As {@link #missing(Need)}, for everything that a permission grants. */
    public Optional<Permission> missing(Permission wanted) {
        return missing(new Need.Of(wanted.verb(), wanted.kind(), wanted.range()), wanted.profile());
    }

    /** @param profile limits the need to the paths of this profile */
    private Optional<Permission> missing(Need.Of need, Optional<String> profile) {
        if (unlimited || isCoveredByOne(need, profile) || writesOwnSchema(need, profile)) {
            return Optional.empty();
        }
        return uncovered(need, profile).map(range -> new Permission(need.verb(), need.kind(), range, profile));
    }

    /** Nearly every request is, and is asked about several times. */
    private boolean isCoveredByOne(Need.Of need, Optional<String> profile) {
        for (Group group : groups) {
            if (group.appliesTo(need, profile) && group.ranges().anyContains(need.range())) {
                return true;
            }
        }
        return false;
    }

    /** An application's schema is an entry of the configuration, but belongs to no profile that a writer could be limited to. */
    private boolean writesOwnSchema(Need.Of need, Optional<String> profile) {
        return need.verb() == Verb.WRITE
                && need.kind() == AccessKind.CONFIG
                && need.range()
                        .onlyKey()
                        .flatMap(ProfilePaths::describedBySchema)
                        .filter(paths -> isCoveredByOne(new Need.Of(Verb.WRITE, AccessKind.SCHEMA, paths), profile))
                        .isPresent();
    }

    public boolean covers(Permission permission) {
        return missing(permission).isEmpty();
    }

    /** Goes from the start of the range to its end, from one permission to the next. */
    private Optional<KeyRange> uncovered(Need.Of need, Optional<String> profile) {
        List<GrantedRanges> granted = groups.stream()
                .filter(group -> group.appliesTo(need, profile))
                .map(Group::ranges)
                .toList();
        KeyRange rest = need.range();
        while (!rest.isEmpty()) {
            Optional<Bytes> reached = Optional.of(rest.start());
            for (GrantedRanges ranges : granted) {
                Optional<KeyRange> furthest = ranges.furthestFrom(rest.start());
                if (furthest.isPresent()
                        && reached.isPresent()
                        && isBehind(furthest.get().end(), reached.get())) {
                    reached = furthest.get().end();
                }
            }
            if (reached.isEmpty()) {
                return Optional.empty();
            }
            if (reached.get().equals(rest.start())) {
                return Optional.of(untilNextStart(rest, granted));
            }
            rest = new KeyRange(reached.get(), rest.end());
        }
        return Optional.empty();
    }

    private static KeyRange untilNextStart(KeyRange rest, List<GrantedRanges> granted) {
        Stream<Bytes> starts = granted.stream().flatMap(ranges -> ranges.firstStartAfter(rest.start()).stream());
        return new KeyRange(
                rest.start(), Stream.concat(starts, rest.end().stream()).min(Comparator.naturalOrder()));
    }

    private static boolean isBehind(Optional<Bytes> end, Bytes position) {
        return end.map(bound -> bound.compareTo(position) > 0).orElse(true);
    }
}
