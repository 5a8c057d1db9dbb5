package dev.parley.http.fleet;

import dev.parley.http.appconfig.ApplicationSchema;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.StoredLayers;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Protections;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the lists of profiles with which applications presumably run, whether or not an instance is running now. */
final class ProfileLists {
    private final MapView view;
    private final long revision;
    private final Map<Key, Optional<Bytes>> changedSchemas = new HashMap<>();
    private final SortedMap<String, Set<String>> profilesByApplication = new TreeMap<>();

    /** An application may run in a protected profile with nothing but its base layer. */
    private final Set<String> protectedProfiles;

    private boolean isComplete = true;

    ProfileLists(MapView view, long revision, List<ConfigChange> changes) {
        this.view = view;
        this.revision = revision;
        Set<String> touched = ApplicationSchemas.touchedBy(changes);
        if (touched.contains(LayerNames.SHARED)) {
            addStored(KeyRange.ALL);
        } else if (!touched.isEmpty()) {
            Stream.concat(touched.stream(), Stream.of(LayerNames.SHARED))
                    .forEach(application -> addStored(KeyRange.prefix(Bytes.utf8(application + "/"))));
        }
        for (ConfigChange change : changes) {
            Target.layerOf(change.path()).ifPresent(this::add);
            ApplicationSchemas.describedBy(change.path())
                    .ifPresent(application -> changedSchemas.put(change.path(), change.json()));
        }
        // Spring Boot requests the profile "default" only while it starts, which is why teams protect it.
        protectedProfiles = Protections.all(view, revision).stream()
                .map(Protections.Protection::scope)
                .filter(scope -> scope.isProfile() && !scope.name().equals(LayerNames.DEFAULT))
                .map(ProtectedScope::name)
                .collect(Collectors.toSet());
    }

    private void addStored(KeyRange range) {
        StoredLayers.list(range, (part, visitor) -> view.scan(Keyspace.CONFIG, part, revision, false, visitor))
                .ifPresentOrElse(layers -> layers.forEach(this::add), () -> isComplete = false);
    }

    private void add(String layer) {
        profilesByApplication
                .computeIfAbsent(LayerNames.applicationOf(layer), absent -> new TreeSet<>())
                .add(LayerNames.profileOf(layer));
    }

    boolean isComplete() {
        return isComplete;
    }

    /** The applications with layers that the change can affect. The shared layers count as one only while there is no other. */
    Set<String> applications() {
        Set<String> applications = new TreeSet<>(profilesByApplication.keySet());
        if (applications.size() > 1) {
            applications.remove(LayerNames.SHARED);
        }
        return applications;
    }

    /** A schema that lists its profiles is believed. Otherwise each profile that has a layer or a protection may be in use. */
    List<List<String>> of(String application) {
        Key schema = ApplicationSchemas.pathOf(application);
        List<List<String>> lists = new ArrayList<>(changedSchemas
                .getOrDefault(
                        schema, view.liveAt(Keyspace.CONFIG, schema, revision).map(stored -> ConfigEntry.of(stored)
                                .json()))
                .map(ApplicationSchema::profilesOf)
                .orElse(List.of()));
        Set<String> singles = new TreeSet<>(profilesByApplication.getOrDefault(application, Set.of()));
        if (lists.isEmpty()) {
            singles.addAll(profilesByApplication.getOrDefault(LayerNames.SHARED, Set.of()));
            singles.addAll(protectedProfiles);
        }
        singles.remove(LayerNames.BASE);
        lists.forEach(list -> list.forEach(singles::remove));
        singles.forEach(profile -> lists.add(List.of(profile)));
        return lists;
    }
}
