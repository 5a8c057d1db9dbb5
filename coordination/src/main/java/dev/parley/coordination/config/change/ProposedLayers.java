package dev.parley.coordination.config.change;

import dev.parley.coordination.config.fleet.ChangeTargets;
import dev.parley.coordination.config.layer.ComparedLayers;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.ProfileEffect;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.LayerReader;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Rollouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The layers of all applications in one snapshot, with or without some proposed changes and the values of running roll-outs. Layers are read
 * when they are needed, so the memory does not grow with the number of applications. Not thread-safe.
 */
public final class ProposedLayers {
    /** Stands for the proposed changes in a list of the ids of roll-outs. */
    public static final long PROPOSAL = -1;

    private final StateSnapshot read;
    private final ChangeContext context;
    private final BooleanSupplier isOverdue;
    private final Map<Key, Optional<Bytes>> proposed = new HashMap<>();

    /** For the prefix of each layer and the path of each schema, the paths that each roll-out or the proposal changes there. */
    private final NavigableMap<String, Map<Long, Set<Key>>> pending = new TreeMap<>();

    private final SnapshotLayers stored;

    public ProposedLayers(
            StateSnapshot read, ChangeContext context, List<ConfigChange> changes, BooleanSupplier isOverdue) {
        this.read = read;
        this.context = context;
        this.isOverdue = isOverdue;
        for (ConfigChange change : changes) {
            proposed.put(change.path(), change.json());
            addPending(PROPOSAL, change.path());
        }
        for (long id : Rollouts.underWay(read.view())) {
            Rollouts.find(read.view(), id).orElseThrow().paths().forEach(path -> addPending(id, path));
        }
        // A change of the shared base layer concerns every layer of every application. A past snapshot is read
        // layer by layer, because its scan fails at any entry whose version is no longer kept.
        String sharedBase = LayerNames.prefix(LayerNames.SHARED, LayerNames.BASE);
        stored = new SnapshotLayers(read, !proposedIn(sharedBase).isEmpty() && !read.isHistorical());
    }

    int formatLevel() {
        return ClusterState.formatLevel(read.view());
    }

    /** Leaves out roll-outs that will be aborted before the proposal is made. */
    void ignore(Set<Long> rollouts) {
        pending.values().forEach(changes -> changes.keySet().removeAll(rollouts));
    }

    /**
     * The stable entries of a layer.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    public ConfigLayer stored(String prefix) {
        return stored.layer(prefix);
    }

    /** Leaves the other stored entries out of all layers. The predicate gets an entry's path within its layer. */
    public void restrictTo(Predicate<String> entries) {
        stored.restrictTo(entries);
    }

    private void addPending(long id, Key path) {
        pending.computeIfAbsent(
                        LayerPath.split(path).map(LayerPath::layer).orElse(path.toString()), absent -> new TreeMap<>())
                .computeIfAbsent(id, absent -> new TreeSet<>())
                .add(path);
    }

    /** The paths within the layer that the proposal changes. */
    private List<String> proposedIn(String prefix) {
        return pending.getOrDefault(prefix, Map.of()).getOrDefault(PROPOSAL, Set.of()).stream()
                .map(path -> path.toString().substring(prefix.length()))
                .toList();
    }

    /** The roll-outs, and {@link #PROPOSAL}, that change one of these layers or schemas. */
    Set<Long> changesOf(List<String> places) {
        Set<Long> ids = new TreeSet<>();
        places.forEach(place -> ids.addAll(pending.getOrDefault(place, Map.of()).keySet()));
        return ids;
    }

    /** The caller's permissions do not restrict the result. */
    public static ChangeTargets targetsOf(StateSnapshot read, List<ConfigChange> changes) {
        var targets = new ChangeTargets(read.view(), read.revision(), changes);
        if (!targets.isComplete()) {
            throw tooManyLayers(read);
        }
        return targets;
    }

    /** The prefixes of the layers that have entries in a range, whatever the requester's permissions are. */
    public static List<String> list(StateSnapshot read, KeyRange range) {
        return StoredLayers.list(range, (part, visitor) -> read.scan(Keyspace.CONFIG, part, false, visitor))
                .orElseThrow(() -> tooManyLayers(read));
    }

    private static RefusedChange tooManyLayers(StateSnapshot read) {
        return RefusedChange.foundIn(
                read, new ChangeRefusal.Invalid(Flaw.UNREADABLE, Optional.empty(), StoredLayers.TOO_MANY));
    }

    /**
     * What the proposed changes mean for a target outside of any roll-out.
     *
     * @throws RefusedChange if the request's time or memory is used up
     */
    public ProfileEffect effectOn(Target target) {
        List<String> prefixes = LayerNames.prefixes(target);
        try {
            List<String> changed = prefixes.stream()
                    .flatMap(prefix -> proposedIn(prefix).stream())
                    .toList();
            List<ConfigLayer> stable = layers(prefixes, List.of());
            List<ConfigLayer> planned = stable.stream()
                    .map(layer -> withChanges(layer, List.of(PROPOSAL)))
                    .toList();
            ComparedLayers layers = new ComparedLayers(stable, planned).narrowed(changed);
            return withMerged(
                    layers.after(),
                    after -> withMerged(layers.before(), before -> ProfileEffect.between(before, after)));
        } catch (UnrepresentableConfig tooLarge) {
            return ProfileEffect.undeliverable(tooLarge.sentence());
        }
    }

    /** The profiles, including the base, for which the application has a layer now or gets one from the selected changes. */
    public Set<String> profilesOf(String application, Predicate<Long> selected) {
        Set<String> profiles = new TreeSet<>(stored.profilesOf(application));
        pending.subMap(application + '/', application + (char) ('/' + 1))
                .forEach((layer, changes) -> changes.forEach((id, paths) -> {
                    if (selected.test(id)
                            && LayerNames.isLayer(layer)
                            && paths.stream().anyMatch(path -> valueOf(id, path).isPresent())) {
                        profiles.add(LayerNames.profileOf(layer));
                    }
                }));
        return profiles;
    }

    /** The profiles that give an application different layers: its own, the shared ones, and the default. */
    Set<String> distinctProfilesOf(String application, Predicate<Long> selected) {
        Set<String> profiles = profilesOf(application, selected);
        profiles.addAll(profilesOf(LayerNames.SHARED, selected));
        profiles.remove(LayerNames.BASE);
        profiles.add(LayerNames.DEFAULT);
        return profiles;
    }

    /** @param applied the changes that have taken effect, in that order */
    Optional<Bytes> schemaOf(String application, List<Long> applied) {
        Key path = ApplicationSchemas.pathOf(application);
        Set<Long> changes = changesOf(List.of(path.toString()));
        return applied.reversed().stream()
                .filter(changes::contains)
                .findFirst()
                .map(id -> valueOf(id, path))
                .orElseGet(() -> stored.schemaOf(application));
    }

    private Optional<Bytes> valueOf(long id, Key path) {
        return id == PROPOSAL
                ? proposed.getOrDefault(path, Optional.empty())
                : Rollouts.stagedValue(read.view(), path, read.revision());
    }

    /** The permissions that the caller lacks to read these layers. As in a read, an empty layer needs none. */
    public List<Need> missingPermissions(List<String> prefixes) {
        return prefixes.stream()
                .filter(prefix -> !context.may(toRead(prefix)))
                .filter(prefix -> profilesOf(LayerNames.applicationOf(prefix), id -> id != PROPOSAL)
                        .contains(LayerNames.profileOf(prefix)))
                .map(ProposedLayers::toRead)
                .toList();
    }

    /** As in the list of applications, the caller learns the name of an application only if one of its layers is readable. */
    boolean mayList(String application) {
        return context.may(toRead(application + "/"))
                || profilesOf(application, id -> true).stream()
                        .anyMatch(profile -> context.may(toRead(LayerNames.prefix(application, profile))));
    }

    private static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range(prefix));
    }

    /** As {@link #withLayers}, for a caller that needs only the result of the merge. */
    public <T> T withMerged(List<String> prefixes, List<Long> applied, Function<MergedConfig, T> use) {
        return withMerged(layers(prefixes, applied), use);
    }

    private <T> T withMerged(List<ConfigLayer> layers, Function<MergedConfig, T> use) {
        return charged(layers, stack -> use.apply(MergedConfig.of(stack)));
    }

    /**
     * Reads layers, and charges a merge of them to the request's memory while they are in use.
     *
     * @param applied the changes that have taken effect, in that order
     * @throws UnrepresentableConfig if the layers are too large to be read
     * @throws RefusedChange if the request's time is over
     */
    <T> T withLayers(List<String> prefixes, List<Long> applied, Function<List<ConfigLayer>, T> use) {
        return charged(layers(prefixes, applied), use);
    }

    private List<ConfigLayer> layers(List<String> prefixes, List<Long> applied) {
        if (isOverdue.getAsBoolean()) {
            throw RefusedChange.of(
                    Flaw.TIMED_OUT,
                    "The affected services could not be checked in time, and nothing was changed; use a longer timeout.");
        }
        return prefixes.stream().map(prefix -> layer(prefix, applied)).toList();
    }

    private <T> T charged(List<ConfigLayer> layers, Function<List<ConfigLayer>, T> use) {
        long heap = heapToMerge(layers);
        context.reserve(heap);
        try {
            return use.apply(layers);
        } finally {
            context.release(heap);
        }
    }

    /** @throws UnrepresentableConfig if the layers are too large to be read */
    public static long heapToMerge(List<ConfigLayer> layers) {
        long bytes = layers.stream().mapToLong(SnapshotLayers::storedBytes).sum();
        SnapshotLayers.requireReadable(bytes);
        return LayerReader.heapToMerge(bytes);
    }

    /** Whether the proposal deletes the last entry of a layer. */
    public boolean isEmptied(String prefix) {
        return !stored.layer(prefix).entries().isEmpty()
                && layer(prefix, List.of(PROPOSAL)).entries().isEmpty();
    }

    private ConfigLayer layer(String prefix, List<Long> applied) {
        return withChanges(stored.layer(prefix), applied);
    }

    private ConfigLayer withChanges(ConfigLayer stable, List<Long> applied) {
        String prefix = stable.prefix();
        if (applied.isEmpty() || !pending.containsKey(prefix)) {
            return stable;
        }
        Map<String, Bytes> entries = stable.stored();
        for (long id : applied) {
            for (Key path : pending.getOrDefault(prefix, Map.of()).getOrDefault(id, Set.of())) {
                String entry = path.toString().substring(prefix.length());
                entries.remove(entry);
                valueOf(id, path).ifPresent(json -> entries.put(entry, json));
            }
        }
        return new ConfigLayer(prefix, entries);
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
