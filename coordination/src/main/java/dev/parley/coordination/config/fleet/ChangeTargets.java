package dev.parley.coordination.config.fleet;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Protections;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the {@linkplain Target targets} that a change can reach, for plans, reviews and roll-outs. A target counts if an instance reads
 * it, or if the stored configuration suggests that one could.
 */
public final class ChangeTargets {
    private final MapView view;
    private final long revision;
    private final Map<Key, Optional<Bytes>> changedSchemas = new HashMap<>();
    private final SortedMap<String, Set<String>> profilesByApplication = new TreeMap<>();

    /** An application may run in a protected profile with nothing but its base layer. */
    private final Set<String> protectedProfiles;

    private final Set<String> touched;
    private final Set<String> changedLayers = new HashSet<>();
    private boolean isComplete = true;

    public ChangeTargets(MapView view, long revision, List<ConfigChange> changes) {
        this.view = view;
        this.revision = revision;
        touched = ApplicationSchemas.touchedBy(changes);
        if (touched.contains(LayerNames.SHARED)) {
            addStored(KeyRange.ALL);
        } else if (!touched.isEmpty()) {
            Stream.concat(touched.stream(), Stream.of(LayerNames.SHARED))
                    .forEach(application -> addStored(KeyRange.prefix(Bytes.utf8(application + "/"))));
        }
        for (ConfigChange change : changes) {
            LayerPath.of(change.path()).ifPresent(path -> {
                changedLayers.add(path.layer());
                if (change.json().isPresent()) {
                    add(path.layer());
                }
            });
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

    /** False if there are too many layers to list. */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * The targets that are in use, each with its live instances. A roll-out needs a canary for each of them whose values change.
     *
     * @param earlier targets that stay on the list without an instance
     */
    Map<Target, List<Sighting>> inUse(LiveInstances fleet, List<Target> earlier) {
        Map<String, List<Target>> earlierByApplication =
                earlier.stream().filter(Target::hasLayers).collect(Collectors.groupingBy(Target::application));
        Set<String> applications = withoutShared(profilesByApplication.keySet());
        if (touched.contains(LayerNames.SHARED)) {
            applications.addAll(fleet.byApplication().keySet());
            applications.addAll(earlierByApplication.keySet());
            applications.remove(Sighting.NO_APPLICATION);
        }
        Map<Target, List<Sighting>> targets = new LinkedHashMap<>();
        for (String application : applications) {
            targets.putAll(instancesByTarget(
                    application, fleet.of(application), earlierByApplication.getOrDefault(application, List.of())));
        }
        return targets;
    }

    /**
     * The targets that read a changed layer with a single profile, sorted. They follow from the stored layers alone. The profile
     * {@code default} stands for all profiles without a layer.
     */
    public List<Target> withOneProfile() {
        List<Target> targets = new ArrayList<>();
        for (String application : withoutShared(Sets.union(profilesByApplication.keySet(), touched))) {
            Set<String> profiles = new TreeSet<>(Sets.union(profilesOf(application), profilesOf(LayerNames.SHARED)));
            profiles.remove(LayerNames.BASE);
            profiles.add(LayerNames.DEFAULT);
            profiles.forEach(profile -> targets.add(Target.of(application, List.of(profile))));
        }
        return targets.stream().filter(this::readsChangedLayer).toList();
    }

    /** The targets in use that read a changed layer, and that {@link #withOneProfile} does not cover, such as {@code shop/prod,eu}. */
    public List<Target> others(LiveInstances fleet) {
        return inUse(fleet, List.of()).keySet().stream()
                .filter(target -> target.profiles().size() > 1
                        || !(profilesByApplication.containsKey(target.application())
                                || touched.contains(target.application())))
                .filter(this::readsChangedLayer)
                .toList();
    }

    /** All targets that read a changed layer, grouped by application. */
    public List<Target> all(LiveInstances fleet) {
        return Stream.concat(withOneProfile().stream(), others(fleet).stream())
                .sorted(Comparator.comparing(Target::application))
                .toList();
    }

    private boolean readsChangedLayer(Target target) {
        return target.layers().anyMatch(changedLayers::contains);
    }

    private Set<String> profilesOf(String application) {
        return profilesByApplication.getOrDefault(application, Set.of());
    }

    /** The shared layers count as an application only while there is no other. */
    private static Set<String> withoutShared(Set<String> names) {
        Set<String> applications = new TreeSet<>(names);
        if (applications.size() > 1) {
            applications.remove(LayerNames.SHARED);
        }
        return applications;
    }

    /** A schema that lists its profiles is believed. Otherwise each profile that has a layer or a protection may be in use. */
    private List<List<String>> presumedProfiles(String application) {
        Key schema = ApplicationSchemas.pathOf(application);
        List<List<String>> lists = new ArrayList<>(changedSchemas
                .getOrDefault(
                        schema, view.liveAt(Keyspace.CONFIG, schema, revision).map(stored -> ConfigEntry.of(stored)
                                .json()))
                .map(ApplicationSchema::profilesOf)
                .orElse(List.of()));
        Set<String> singles = new TreeSet<>(profilesOf(application));
        if (lists.isEmpty()) {
            singles.addAll(profilesOf(LayerNames.SHARED));
            singles.addAll(protectedProfiles);
        }
        singles.remove(LayerNames.BASE);
        lists.forEach(list -> list.forEach(singles::remove));
        singles.forEach(profile -> lists.add(List.of(profile)));
        return lists;
    }

    private Map<Target, List<Sighting>> instancesByTarget(
            String application, List<Sighting> sightings, List<Target> earlier) {
        Map<Target, List<Sighting>> byTarget = new TreeMap<>(Comparator.comparing(Target::name));
        presumedProfiles(application)
                .forEach(profiles -> byTarget.put(Target.of(application, profiles), new ArrayList<>()));
        earlier.forEach(target -> byTarget.putIfAbsent(target, new ArrayList<>()));
        Set<String> withSession = sightings.stream()
                .filter(sighting -> sighting.known().session())
                .map(Sighting::name)
                .collect(Collectors.toSet());
        List<Sighting> starting = new ArrayList<>();
        for (Sighting sighting : sightings) {
            // A program under "parley run" may read for itself too, and Spring Boot first asks for the default profile.
            if (sighting.known().session() || !withSession.contains(sighting.name())) {
                boolean isStarting =
                        !sighting.known().session() && sighting.profiles().equals(List.of(LayerNames.DEFAULT));
                (isStarting
                                ? starting
                                : byTarget.computeIfAbsent(
                                        Target.of(application, sighting.profiles()), absent -> new ArrayList<>()))
                        .add(sighting);
            }
        }
        Target fallback = Target.of(application, List.of(LayerNames.DEFAULT));
        if (byTarget.isEmpty() || byTarget.containsKey(fallback)) {
            byTarget.computeIfAbsent(fallback, absent -> new ArrayList<>()).addAll(starting);
        }
        return byTarget;
    }
}
