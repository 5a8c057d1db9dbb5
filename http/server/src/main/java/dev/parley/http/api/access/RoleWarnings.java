package dev.parley.http.api.access;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.http.api.caller.Caller;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the permissions of a role that probably do not grant what their author meant. */
final class RoleWarnings {

    private RoleWarnings() {}

    /** Only the layers that the caller may read count, so the warnings reveal nothing about the others. */
    static List<String> of(List<Permission> permissions, Caller caller, Replica replica) {
        boolean mayNameProfiles =
                permissions.stream().anyMatch(permission -> permission.kind().namesConfigPaths());
        List<String> layers = (mayNameProfiles ? layers(replica) : List.<String>of())
                .stream()
                        .filter(layer -> mayRead(caller, KeyRange.prefix(Bytes.utf8(layer))))
                        .toList();
        return of(permissions, layers, mayRead(caller, KeyRange.ALL));
    }

    /** The role is saved by now, so layers that cannot be listed only cost the warnings. */
    private static List<String> layers(Replica replica) {
        return replica.view()
                .flatMap(newest -> {
                    try (StateView view = newest) {
                        long revision = view.position().revision();
                        return StoredLayers.list(
                                KeyRange.ALL,
                                (part, visitor) -> view.scan(Keyspace.CONFIG, part, revision, false, visitor));
                    }
                })
                .orElse(List.of());
    }

    private static boolean mayRead(Caller caller, KeyRange paths) {
        return caller.may(Need.of(Verb.READ, AccessKind.CONFIG, paths));
    }

    /**
     * @param layers without any, no profile is reported, because teams often set up their roles before their configuration
     * @param areAllLayers false if there may be others
     */
    static List<String> of(List<Permission> permissions, List<String> layers, boolean areAllLayers) {
        Set<String> applications =
                layers.stream().map(LayerNames::applicationOf).collect(Collectors.toSet());
        Set<String> knownOrReported = new HashSet<>(Set.of(ProfilePaths.BASE, LayerNames.DEFAULT));
        layers.forEach(layer -> knownOrReported.add(LayerNames.profileOf(layer)));
        List<String> warnings = new ArrayList<>();
        for (Permission permission : permissions) {
            PermissionText.warning(permission).ifPresent(warnings::add);
            Optional<String> profile = permission.profile().or(() -> profileInPath(permission, applications));
            if (!layers.isEmpty() && profile.isPresent() && knownOrReported.add(profile.get())) {
                warnings.add("No service " + (areAllLayers ? "" : "that you may read ") + "has the environment "
                        + profile.get() + " yet. Check its spelling in '" + permission + "'.");
            }
        }
        return warnings;
    }

    /** The {@code prod} of {@code orders/prod/*}. Unless {@code orders} is a known application, the path need not be a layer. */
    private static Optional<String> profileInPath(Permission permission, Set<String> applications) {
        String[] segments = permission.range().start().utf8().split("/", 3);
        return permission.kind().namesConfigPaths()
                        && segments.length == 3
                        && applications.contains(segments[0])
                        && ProfilePaths.isProfile(segments[1])
                        && ProfilePaths.isInLayerOf(segments[1], permission.range())
                ? Optional.of(segments[1])
                : Optional.empty();
    }
}
