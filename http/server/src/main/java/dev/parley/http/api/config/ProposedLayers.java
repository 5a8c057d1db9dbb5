package dev.parley.http.api.config;

import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.MergedConfig;
import dev.parley.http.appconfig.ProfileEffect;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.fleet.ChangeTargets;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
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
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
import java.util.stream.Collectors;

/**
 * The layers of all applications in one snapshot, with or without some proposed changes and the values of running roll-outs. Layers are read
 * when they are needed, so the memory does not grow with the number of applications. Not thread-safe.
 */
public final class ProposedLayers {
    /** Stands for the proposed changes in a list of the ids of roll-outs. */
    static final long PROPOSAL = -1;

    private static final int CACHED_BYTES_MAX = 1 << 20;

    private final OpenRead read;
    private final ApiRequest request;
    private final BooleanSupplier isOverdue;
    private final Map<Key, Optional<Bytes>> proposed = new HashMap<>();

    /** For the prefix of each layer and the path of each schema, the paths that each roll-out or the proposal changes there. */
    private final NavigableMap<String, Map<Long, Set<Key>>> pending = new TreeMap<>();

    private final Map<String, Map<String, Bytes>> cache = new HashMap<>();
    private long cachedBytes;
    private Predicate<String> isRelevant = entry -> true;
    private final Map<String, Set<String>> storedProfiles = new HashMap<>();

    public ProposedLayers(OpenRead read, ApiRequest request, List<ConfigChange> changes, BooleanSupplier isOverdue) {
        this.read = read;
        this.request = request;
        this.isOverdue = isOverdue;
        for (ConfigChange change : changes) {
            proposed.put(change.path(), change.json());
            addPending(PROPOSAL, change.path());
        }
        for (long id : Rollouts.underWay(read.view())) {
            Rollouts.find(read.view(), id).orElseThrow().paths().forEach(path -> addPending(id, path));
        }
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
        return new ConfigLayer(prefix, stable(prefix));
    }

    /** Leaves the other stored entries out of all layers. The predicate gets an entry's path within its layer. */
    void restrictTo(Predicate<String> entries) {
        isRelevant = entries;
        cache.clear();
    }

    private void addPending(long id, Key path) {
        pending.computeIfAbsent(
                        LayerPath.split(path).map(LayerPath::layer).orElse(path.toString()), absent -> new TreeMap<>())
                .computeIfAbsent(id, absent -> new TreeSet<>())
                .add(path);
    }

    /** The roll-outs, and {@link #PROPOSAL}, that change one of these layers or schemas. */
    Set<Long> changesOf(List<String> places) {
        Set<Long> ids = new TreeSet<>();
        places.forEach(place -> ids.addAll(pending.getOrDefault(place, Map.of()).keySet()));
        return ids;
    }

    /** The caller's permissions do not restrict the result. */
    public static ChangeTargets targetsOf(OpenRead read, List<ConfigChange> changes) {
        var targets = new ChangeTargets(read.view(), read.revision(), changes);
        if (!targets.isComplete()) {
            throw ConfigAppListResource.tooManyLayers(read);
        }
        return targets;
    }

    /**
     * What the proposed changes mean for a target outside of any roll-out.
     *
     * @throws Problem if the request's time or memory is used up
     */
    public ProfileEffect effectOn(Target target) {
        List<String> prefixes = LayerNames.prefixes(target);
        try {
            return withMerged(
                    prefixes,
                    List.of(PROPOSAL),
                    after -> withMerged(prefixes, List.of(), before -> ProfileEffect.between(before, after)));
        } catch (UnrepresentableConfig tooLarge) {
            return ProfileEffect.undeliverable(tooLarge.sentence());
        }
    }

    /** The profiles, including the base, for which the application has a layer now or gets one from the selected changes. */
    Set<String> profilesOf(String application, Predicate<Long> selected) {
        Set<String> profiles = new TreeSet<>(storedProfiles.computeIfAbsent(
                application, absent -> ConfigAppListResource.layers(read, range(application + "/")).stream()
                        .map(LayerNames::profileOf)
                        .collect(Collectors.toSet())));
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
                .orElseGet(() -> read.get(Keyspace.CONFIG, path)
                        .map(live -> ConfigEntry.of(live).json()));
    }

    private Optional<Bytes> valueOf(long id, Key path) {
        return id == PROPOSAL
                ? proposed.getOrDefault(path, Optional.empty())
                : Rollouts.stagedValue(read.view(), path, read.revision());
    }

    /** The permissions that the caller lacks to read these layers. As in a read, an empty layer needs none. */
    public List<Need> missingPermissions(List<String> prefixes) {
        return prefixes.stream()
                .filter(prefix -> !request.caller().may(toRead(prefix)))
                .filter(prefix -> profilesOf(LayerNames.applicationOf(prefix), id -> id != PROPOSAL)
                        .contains(LayerNames.profileOf(prefix)))
                .map(ProposedLayers::toRead)
                .toList();
    }

    /** As in the list of applications, the caller learns the name of an application only if one of its layers is readable. */
    boolean mayList(String application) {
        return request.caller().may(toRead(application + "/"))
                || profilesOf(application, id -> true).stream()
                        .anyMatch(profile -> request.caller().may(toRead(LayerNames.prefix(application, profile))));
    }

    private static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range(prefix));
    }

    /**
     * Merges layers, and charges the merge to the request's memory while it is in use.
     *
     * @param applied the changes that have taken effect, in that order
     * @throws UnrepresentableConfig if the layers are too large to be read
     * @throws Problem if the request's time is over
     */
    <T> T withMerged(List<String> prefixes, List<Long> applied, Function<MergedConfig, T> use) {
        if (isOverdue.getAsBoolean()) {
            throw Problem.of(
                    ProblemType.TIMED_OUT,
                    "The affected applications could not be checked in time, and nothing was changed; use a longer timeout.");
        }
        List<ConfigLayer> layers =
                prefixes.stream().map(prefix -> layer(prefix, applied)).toList();
        long heap = heapToMerge(layers);
        request.heap().require(heap);
        try {
            return use.apply(MergedConfig.of(layers));
        } finally {
            request.heap().release(heap);
        }
    }

    /** @throws UnrepresentableConfig if the layers are too large to be read */
    public static long heapToMerge(List<ConfigLayer> layers) {
        long bytes = layers.stream().mapToLong(ProposedLayers::storedBytes).sum();
        requireReadable(bytes);
        return LayerReader.heapToMerge(bytes);
    }

    /** Whether the proposal deletes the last entry of a layer. */
    boolean isEmptied(String prefix) {
        return !stable(prefix).isEmpty()
                && layer(prefix, List.of(PROPOSAL)).entries().isEmpty();
    }

    private static long storedBytes(ConfigLayer layer) {
        return layer.entries().entrySet().stream()
                .mapToLong(entry -> layer.prefix().length()
                        + Bytes.utf8(entry.getKey()).size()
                        + entry.getValue().size())
                .sum();
    }

    private static void requireReadable(long bytes) {
        if (bytes > LayerReader.BYTES_MAX) {
            throw new UnrepresentableConfig("The layers exceed " + LayerReader.BYTES_MAX + " bytes in total.", true);
        }
    }

    private ConfigLayer layer(String prefix, List<Long> applied) {
        Map<String, Bytes> entries = new LinkedHashMap<>(stable(prefix));
        for (long id : applied) {
            for (Key path : pending.getOrDefault(prefix, Map.of()).getOrDefault(id, Set.of())) {
                String entry = path.toString().substring(prefix.length());
                entries.remove(entry);
                valueOf(id, path).ifPresent(json -> entries.put(entry, json));
            }
        }
        return new ConfigLayer(prefix, entries);
    }

    /** The entries in the order of their last changes, which decides between two entries of one name. */
    private Map<String, Bytes> stable(String prefix) {
        if (cachedBytes > CACHED_BYTES_MAX) {
            cache.clear();
            cachedBytes = 0;
        }
        return cache.computeIfAbsent(prefix, absent -> {
            Map<Long, Map<String, Bytes>> byRevision = new TreeMap<>();
            long before = cachedBytes;
            read.scan(Keyspace.CONFIG, range(prefix), false, (path, live) -> {
                Bytes json = ConfigEntry.of(live).json();
                byRevision
                        .computeIfAbsent(live.modRevision(), revision -> new LinkedHashMap<>())
                        .put(path.toString().substring(prefix.length()), json);
                cachedBytes += path.bytes().size() + json.size();
                return cachedBytes - before <= LayerReader.BYTES_MAX;
            });
            requireReadable(cachedBytes - before);
            Map<String, Bytes> entries = new LinkedHashMap<>();
            byRevision.values().forEach(entries::putAll);
            entries.keySet().removeIf(isRelevant.negate());
            return entries;
        });
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
