package dev.parley.coordination.config.fleet;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes the {@link Census} of a change: finds the targets whose values it alters, and the instances that can try it. */
public final class TargetSurvey {
    /** Of the instances in each {@link Role}. It matters only for the choice, never for what counts as evidence. */
    private static final int SAMPLE_MIN = 8;

    /** Bounds the size of a census in the log. */
    private static final int CANDIDATES_MAX = 8_192;

    /**
     * A target, or a part of one.
     *
     * @param changed the names or paths whose values change for the target
     */
    private record Found(
            Target target,
            String part,
            Collection<String> changed,
            List<Long> hashes,
            boolean hasReaders,
            List<Sighting> capable) {}

    private enum Role {
        CANARY,
        NEWCOMER,
        BYSTANDER
    }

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
        return take(
                plan.map(RolloutPlan::stages).orElse(List.of()), new Census(List.of(), false, 0, ""), client -> false);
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

    /** A target or a part stays on the list when its last instance disappears. */
    private static Census of(MapView view, long revision, Rollout rollout, LiveInstances fleet) {
        List<ConfigChange> changes = rollout.paths().stream()
                .map(path -> new ConfigChange(path, Rollouts.stagedValue(view, path, revision)))
                .toList();
        Census earlier = Rollouts.census(view, rollout.id()).orElseThrow();
        PathTrail.Passage passage = rollout.passage();
        return new TargetSurvey(view, revision, changes, fleet)
                .take(rollout.plan().stages(), earlier, client -> passage.since(view, client, revision)
                        .isPresent());
    }

    private Census take(List<RolloutPlan.Stage> stages, Census former, Predicate<ConfigClient> hasValue) {
        List<Target> earlier =
                former.groups().stream().map(Census.Group::target).toList();
        List<Found> found = new ArrayList<>();
        Set<Bytes> readDirectly = new HashSet<>();
        findDirectReaders(earlier.contains(Target.PATHS), readDirectly).ifPresent(found::add);
        var targets = new ChangeTargets(view, revision, changes);
        targets.inUse(fleet, earlier).forEach((target, sightings) -> find(target, sightings, readDirectly)
                .ifPresent(found::add));
        if (found.size() > Limits.TARGETS_MAX) {
            found.sort(Comparator.comparing(each -> each.capable().isEmpty()));
        }
        boolean knowsFleet = fleet.isCompleteFor(view, revision, changes);
        String initialFleet = former.initialFleet();
        if (!stages.isEmpty()) {
            if (initialFleet.isEmpty() && knowsFleet) {
                initialFleet = InitialFleet.encode(found.stream()
                        .flatMap(each -> each.capable().stream().map(sighting -> key(each, sighting.name())))
                        .toList());
            }
            found.addAll(parts(found, former));
        }
        var initial = new InitialFleet(initialFleet);
        long live = found.stream().filter(each -> !each.capable().isEmpty()).count();
        List<Census.Group> groups = found.stream()
                .limit(Limits.TARGETS_MAX)
                .map(each -> group(each, stages, CANDIDATES_MAX / Math.max(1, live), hasValue, initial))
                .toList();
        return new Census(groups, groups.size() == found.size() && knowsFleet && targets.isComplete(), 0, initialFleet);
    }

    private static String key(Found found, String client) {
        return found.target().application() + "/" + client;
    }

    private static List<Found> parts(List<Found> targets, Census former) {
        Map<Target, List<String>> earlier = former.entries().stream()
                .filter(Census.Group::isPart)
                .collect(Collectors.groupingBy(
                        Census.Group::target, Collectors.mapping(Census.Group::part, Collectors.toList())));
        return targets.stream()
                .flatMap(whole -> parts(whole, earlier.getOrDefault(whole.target(), List.of())))
                .toList();
    }

    private static Stream<Found> parts(Found whole, List<String> earlier) {
        Map<String, List<Sighting>> byScope = whole.capable().stream()
                .collect(Collectors.groupingBy(sighting -> sighting.known().part()));
        if (earlier.isEmpty() && Set.of(TargetParts.EVERYTHING).containsAll(byScope.keySet())) {
            return Stream.empty();
        }
        List<String> changed = whole.changed().stream()
                .map(name -> whole.target().hasLayers() ? ProgramScope.partOf(name) : TargetParts.of(name + "/"))
                .toList();
        SortedSet<String> parts = byScope.isEmpty() ? new TreeSet<>() : TargetParts.divide(changed, byScope.keySet());
        parts.addAll(earlier);
        return parts.stream().map(part -> {
            List<Sighting> users = byScope.entrySet().stream()
                    .filter(scope -> part.startsWith(scope.getKey()))
                    .flatMap(scope -> scope.getValue().stream())
                    .toList();
            return new Found(whole.target(), part, List.of(), List.of(), !users.isEmpty(), users);
        });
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
                paths.stream().anyMatch(path -> LayerPath.of(new Key(path)).isEmpty());
        return wasListed || hasOtherPath || !readers.isEmpty()
                ? Optional.of(new Found(
                        Target.PATHS,
                        "",
                        paths.stream().map(Bytes::utf8).toList(),
                        List.of(),
                        !readers.isEmpty(),
                        capable))
                : Optional.empty();
    }

    private Set<Bytes> pathsIn(KeyRange range) {
        return range.end()
                .map(end -> paths.subSet(range.start(), true, end, false))
                .orElseGet(() -> paths.tailSet(range.start(), true));
    }

    private Optional<Found> find(Target target, List<Sighting> sightings, Set<Bytes> readDirectly) {
        List<String> layers = LayerNames.prefixes(target);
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
        return Optional.of(
                new Found(target, "", difference.names(), difference.hashes(), !sightings.isEmpty(), capable));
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
            Found found,
            List<RolloutPlan.Stage> stages,
            long budget,
            Predicate<ConfigClient> hasValue,
            InitialFleet initial) {
        SortedMap<String, ConfigClient> clients = new TreeMap<>();
        found.capable()
                .forEach(sighting ->
                        clients.putIfAbsent(sighting.name(), new ConfigClient(sighting.name(), sighting.labels())));
        Function<ConfigClient, Role> roleOf = client -> hasValue.test(client)
                ? Role.CANARY
                : initial.isNew(key(found, client.name())) ? Role.NEWCOMER : Role.BYSTANDER;
        Map<Role, List<ConfigClient>> byRole = clients.values().stream().collect(Collectors.groupingBy(roleOf));
        List<List<String>> selections = Stream.concat(
                        stages.stream().map(stage -> stage.audience().labels()), Stream.of(List.<String>of()))
                .distinct()
                .toList();
        int wanted = stages.stream()
                .mapToInt(stage -> stage.audience().instances() + 1)
                .reduce(SAMPLE_MIN, Math::max);
        long size = Math.clamp(budget / selections.size(), 2, wanted);
        List<ConfigClient> sample = selections.stream()
                .flatMap(labels -> byRole.values().stream().flatMap(alike -> alike.stream()
                        .filter(client -> client.labels().containsAll(labels))
                        .limit(size)))
                .distinct()
                .sorted(Comparator.comparing(ConfigClient::name))
                .toList();
        return new Census.Group(
                found.target(),
                found.hashes(),
                clients.size(),
                found.hasReaders(),
                sample.stream()
                        .map(client -> new Census.Candidate(client.name(), matchedStages(client, stages)))
                        .toList(),
                found.part(),
                sample.stream()
                        .filter(client -> roleOf.apply(client) == Role.NEWCOMER)
                        .map(ConfigClient::name)
                        .toList());
    }

    private static int matchedStages(ConfigClient client, List<RolloutPlan.Stage> stages) {
        return IntStream.range(0, stages.size())
                .filter(stage ->
                        client.labels().containsAll(stages.get(stage).audience().labels()))
                .map(stage -> 1 << stage)
                .sum();
    }
}
