package dev.parley.http.fleet;

import dev.parley.http.appconfig.LayerNames;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes the {@link Census} of a change: finds the targets whose values it alters, and the instances that can try it. */
public final class TargetSurvey {
    /** Of the instances that have the value, and again of the others. It matters only for the choice, never for what counts as evidence. */
    private static final int SAMPLE_MIN = 8;

    /** Bounds the size of a census in the log. */
    private static final int CANDIDATES_MAX = 8_192;

    private record Found(Target target, List<Long> hashes, boolean hasReaders, List<Sighting> capable) {}

    private final MapView view;
    private final long revision;
    private final List<ConfigChange> changes;
    private final LiveInstances fleet;
    private final ChangedValues values;
    private final NavigableSet<Bytes> paths = new TreeSet<>();

    /** @param view has the stable values, without the changes */
    public TargetSurvey(MapView view, long revision, List<ConfigChange> changes, LiveInstances fleet) {
        this.view = view;
        this.revision = revision;
        this.changes = changes;
        this.fleet = fleet;
        this.values = new ChangedValues(view, revision, changes);
        changes.stream()
                .map(ConfigChange::path)
                .filter(path -> ApplicationSchemas.describedBy(path).isEmpty())
                .forEach(path -> paths.add(path.bytes()));
    }

    /** The census of a change that has not begun. */
    public Census take(Optional<RolloutPlan> plan) {
        return take(plan.map(RolloutPlan::stages).orElse(List.of()), List.of(), client -> false);
    }

    /** The command that records the census of a running roll-out; empty if the cluster would learn nothing from it. */
    public static Optional<LeaderCommand.RecordCensus> update(
            MapView view, long revision, Rollout rollout, LiveInstances fleet, long epoch) {
        Census stored = Rollouts.census(view, rollout.id()).orElseThrow();
        Census census = of(view, revision, rollout, fleet).withResealedAt(stored.resealedAt());
        long age = ClusterClock.ageMillis(view);
        boolean isDue = rollout.isDue(age);
        boolean isAwaited = isDue && Rollouts.censusAge(view, rollout.id()) < rollout.due();
        // In the middle of a stage, an incomplete census would make the cluster replace canaries that are still
        // running.
        return isAwaited || (!census.equals(stored) && (isDue || census.isComplete()))
                ? Optional.of(new LeaderCommand.RecordCensus(epoch, rollout.id(), census, age))
                : Optional.empty();
    }

    /** A target stays on the list when its last instance disappears. */
    private static Census of(MapView view, long revision, Rollout rollout, LiveInstances fleet) {
        List<ConfigChange> changes = rollout.paths().stream()
                .map(path -> new ConfigChange(path, Rollouts.stagedValue(view, path, revision)))
                .toList();
        List<Target> earlier = Rollouts.census(view, rollout.id()).stream()
                .flatMap(census -> census.groups().stream())
                .map(Census.Group::target)
                .toList();
        PathTrail.Passage passage = rollout.passage();
        return new TargetSurvey(view, revision, changes, fleet)
                .take(rollout.plan().stages(), earlier, client -> passage.since(view, client, revision)
                        .isPresent());
    }

    private Census take(List<RolloutPlan.Stage> stages, List<Target> earlier, Predicate<ConfigClient> hasValue) {
        List<Found> found = new ArrayList<>();
        Set<Bytes> readDirectly = new HashSet<>();
        findDirectReaders(earlier.contains(Target.PATHS), readDirectly).ifPresent(found::add);
        var lists = new ProfileLists(view, revision, changes);
        Map<String, List<Target>> earlierByApplication =
                earlier.stream().filter(Target::hasLayers).collect(Collectors.groupingBy(Target::application));
        Set<String> applications = lists.applications();
        if (ApplicationSchemas.touchedBy(changes).contains(LayerNames.SHARED)) {
            applications.addAll(fleet.byApplication().keySet());
            applications.addAll(earlierByApplication.keySet());
            applications.remove(Sighting.NO_APPLICATION);
        }
        for (String application : applications) {
            instancesByTarget(application, lists, earlierByApplication.getOrDefault(application, List.of()))
                    .forEach((target, sightings) ->
                            find(target, sightings, readDirectly).ifPresent(found::add));
        }
        boolean fits = found.size() <= Limits.TARGETS_MAX;
        if (!fits) {
            found.sort(Comparator.comparing(each -> each.capable().isEmpty()));
        }
        long live = found.stream().filter(each -> !each.capable().isEmpty()).count();
        List<Census.Group> groups = found.stream()
                .limit(Limits.TARGETS_MAX)
                .map(each -> group(each, stages, CANDIDATES_MAX / Math.max(1, live), hasValue))
                .toList();
        return new Census(groups, fits && fleet.isComplete() && lists.isComplete(), 0);
    }

    /** @param readDirectly receives the changed paths that are read by a client which can try them */
    private Optional<Found> findDirectReaders(boolean wasListed, Set<Bytes> readDirectly) {
        List<Sighting> readers = fleet.of(Sighting.NO_APPLICATION).stream()
                .filter(sighting -> !pathsIn(sighting.known().range()).isEmpty())
                .toList();
        List<Sighting> capable = readers.stream()
                .filter(sighting -> reports(sighting, sighting.known().range()))
                .toList();
        capable.stream()
                .map(sighting -> sighting.known().range())
                .distinct()
                .forEach(range -> readDirectly.addAll(pathsIn(range)));
        boolean hasOtherPath =
                paths.stream().anyMatch(path -> Target.layerOf(new Key(path)).isEmpty());
        return wasListed || hasOtherPath || !readers.isEmpty()
                ? Optional.of(new Found(Target.PATHS, List.of(), !readers.isEmpty(), capable))
                : Optional.empty();
    }

    private Set<Bytes> pathsIn(KeyRange range) {
        return range.end()
                .map(end -> paths.subSet(range.start(), true, end, false))
                .orElseGet(() -> paths.tailSet(range.start(), true));
    }

    private Map<Target, List<Sighting>> instancesByTarget(
            String application, ProfileLists lists, List<Target> earlier) {
        Map<Target, List<Sighting>> byTarget = new TreeMap<>(Comparator.comparing(Target::name));
        lists.of(application).forEach(profiles -> byTarget.put(Target.of(application, profiles), new ArrayList<>()));
        earlier.forEach(target -> byTarget.putIfAbsent(target, new ArrayList<>()));
        List<Sighting> sightings = fleet.of(application);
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

    private Optional<Found> find(Target target, List<Sighting> sightings, Set<Bytes> readDirectly) {
        List<String> layers = LayerNames.prefixes(List.of(target.application()), target.profiles());
        ChangedValues.Difference difference = values.in(layers);
        if (difference.names().isEmpty() || (sightings.isEmpty() && isReadDirectly(layers, readDirectly))) {
            return Optional.empty();
        }
        KeyRange own = KeyRange.prefix(Bytes.utf8(target.application() + "/"));
        Map<ProgramScope, ProgramScope.Reach> reaches = new HashMap<>();
        List<Sighting> capable = sightings.stream()
                .filter(sighting ->
                        reaches.computeIfAbsent(sighting.known().scope(), scope -> scope.reach(difference.names()))
                                == ProgramScope.Reach.FULL)
                .filter(sighting -> reports(sighting, own))
                .toList();
        return Optional.of(new Found(target, difference.hashes(), !sightings.isEmpty(), capable));
    }

    /** A path such as {@code flags/checkout/enabled} only looks like a layer if its clients read it directly. */
    private boolean isReadDirectly(List<String> layers, Set<Bytes> readDirectly) {
        return layers.stream().allMatch(layer -> values.changesByLayer().getOrDefault(layer, List.of()).stream()
                .allMatch(change -> !layer.startsWith(LayerNames.SHARED + "/")
                        && readDirectly.contains(change.path().bytes())));
    }

    /** A client without a session is expected to report if it has done so before. */
    private boolean reports(Sighting sighting, KeyRange about) {
        boolean[] reports = {sighting.known().session()};
        if (!reports[0]) {
            view.scan(Keyspace.CONFIG_ACK, ConfigAck.keysOf(sighting.name()), revision, false, (key, stored) -> {
                reports[0] = ConfigAck.of(stored).scope().range().overlaps(about);
                return !reports[0];
            });
        }
        return reports[0];
    }

    private static Census.Group group(
            Found found, List<RolloutPlan.Stage> stages, long budget, Predicate<ConfigClient> hasValue) {
        SortedMap<String, ConfigClient> clients = new TreeMap<>();
        found.capable()
                .forEach(sighting ->
                        clients.putIfAbsent(sighting.name(), new ConfigClient(sighting.name(), sighting.labels())));
        Map<Boolean, List<ConfigClient>> byValue =
                clients.values().stream().collect(Collectors.partitioningBy(hasValue));
        List<List<String>> selections = Stream.concat(
                        stages.stream().map(stage -> stage.audience().labels()), Stream.of(List.<String>of()))
                .distinct()
                .toList();
        int wanted = stages.stream()
                .mapToInt(stage -> stage.audience().instances() + 1)
                .reduce(SAMPLE_MIN, Math::max);
        long size = Math.clamp(budget / selections.size(), 2, wanted);
        List<Census.Candidate> sample = selections.stream()
                .flatMap(labels -> byValue.values().stream().flatMap(part -> part.stream()
                        .filter(client -> client.labels().containsAll(labels))
                        .limit(size)))
                .distinct()
                .sorted(Comparator.comparing(ConfigClient::name))
                .map(client -> new Census.Candidate(client.name(), matchedStages(client, stages)))
                .toList();
        return new Census.Group(found.target(), found.hashes(), clients.size(), found.hasReaders(), sample);
    }

    private static int matchedStages(ConfigClient client, List<RolloutPlan.Stage> stages) {
        return IntStream.range(0, stages.size())
                .filter(stage ->
                        client.labels().containsAll(stages.get(stage).audience().labels()))
                .map(stage -> 1 << stage)
                .sum();
    }
}
