package dev.parley.coordination.config.edit;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the changes that look as if they were meant for a service but do not reach it. Any path is a valid entry, so a path counts as meant
 * for a service only if its names or the stored layers suggest that.
 */
final class MissedServices {
    private static final Set<String> COMMON_ENVIRONMENTS =
            Set.of(LayerNames.BASE, "prod", "production", "staging", "stage", "test", "qa", "dev", "development");
    private static final int ENVIRONMENTS_MAX = 32;
    private static final Splitter SEGMENTS = Splitter.on('/').trimResults();

    private final ReadableLayers layers;
    private final ChangeSource source;
    private final Map<String, Boolean> existing = new HashMap<>();
    private final Findings writes = new Findings();
    private final Findings deletions = new Findings();

    MissedServices(ReadableLayers layers, ChangeSource source) {
        this.layers = layers;
        this.source = source;
    }

    void check(ConfigChange change) {
        String path = change.path().toString();
        String tidy = String.join("/", SEGMENTS.omitEmptyStrings().split(path));
        if (change.json().isPresent()) {
            meantBy(path, tidy, change.json().get())
                    .ifPresent(meant -> writes.add(quoted(path), " (did you mean " + meant + "?)"));
        } else if (!tidy.equals(path)
                && LayerPath.of(tidy).isPresent()
                && layers.mayRead(path)
                && layers.valueAt(path).isEmpty()
                && layers.valueAt(tidy).isPresent()) {
            deletions.add(quoted(path), " (did you mean " + tidy + "?)");
        }
    }

    /** The quotes show a space at the end. */
    private static String quoted(String path) {
        return '"' + path + '"';
    }

    private Optional<String> meantBy(String path, String tidy, Bytes json) {
        List<String> segments = Splitter.on('/').limit(2).splitToList(tidy);
        String service = segments.getFirst();
        if (segments.size() < 2 || !LayerNames.isApplication(service)) {
            return Optional.empty();
        }
        String rest = segments.getLast();
        Optional<LayerPath> stored = LayerPath.of(path);
        Optional<LayerPath> meant = LayerPath.of(tidy);
        if (!tidy.equals(path) && meant.isPresent()) {
            if (stored.isPresent()) {
                // The keys of a file are data, even if they are empty or end with a space.
                boolean isSlip = source == ChangeSource.ENTRIES
                        && (isEnvironment(service, meant.get().profile())
                                || layers.valueAt(tidy).isPresent());
                return isSlip ? Optional.of(tidy) : Optional.empty();
            }
            if (COMMON_ENVIRONMENTS.contains(meant.get().profile())
                    || exists(meant.get().layer())) {
                return Optional.of(tidy);
            }
        }
        if (hasEmptyEnvironment(path)) {
            return layersOf(service).isEmpty()
                    ? Optional.empty()
                    : inLayerThatHasIt(service, rest).or(() -> Optional.of(service + "/<environment>/" + rest));
        }
        if (LayerNames.isProfile(rest)
                && (stored.isPresent() || MergedConfig.isObject(json))
                && isEnvironment(service, rest)
                && (stored.isPresent()
                        || rest.equals(LayerNames.BASE)
                        || !layersOf(service).isEmpty())) {
            return Optional.of(tidy + "/<name>");
        }
        // The environment was left out, as in shop/db/pool.
        boolean isNewPlace = stored.map(parts -> layers.mayRead(parts.layer()) && !exists(parts.layer()))
                .orElse(true);
        return isNewPlace && source == ChangeSource.ENTRIES && hasBase(service)
                ? inLayerThatHasIt(service, rest)
                : Optional.empty();
    }

    /** As after an unset variable in {@code shop/$ENV/pool}. */
    private static boolean hasEmptyEnvironment(String path) {
        return SEGMENTS.splitToStream(path)
                .dropWhile(String::isEmpty)
                .skip(1)
                .findFirst()
                .filter(String::isEmpty)
                .isPresent();
    }

    private boolean isEnvironment(String service, String profile) {
        return COMMON_ENVIRONMENTS.contains(profile)
                || service.equals(LayerNames.SHARED)
                || hasBase(service)
                || exists(LayerNames.prefix(LayerNames.SHARED, profile));
    }

    private boolean hasBase(String service) {
        return exists(LayerNames.prefix(service, LayerNames.BASE));
    }

    private boolean exists(String layer) {
        return existing.computeIfAbsent(layer, layers::hasEntries);
    }

    private List<String> layersOf(String service) {
        return layers.list(service + "/", ENVIRONMENTS_MAX).prefixes();
    }

    private Optional<String> inLayerThatHasIt(String service, String entry) {
        List<String> paths = layersOf(service).stream()
                .map(layer -> layer + entry)
                .filter(path -> layers.valueAt(path).isPresent())
                .limit(3)
                .toList();
        return paths.isEmpty() ? Optional.empty() : Optional.of(String.join(" or ", paths));
    }

    /** Finds the deletions of paths that have no entry, although another entry of the layer defines their names. */
    void checkDeletions(ChangedLayer layer) {
        List<String> missing = layer.changed().stream()
                .filter(entry -> !layer.before().entries().containsKey(entry)
                        && !layer.after().entries().containsKey(entry))
                .sorted()
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        NavigableMap<String, String> pathsByName = new TreeMap<>();
        for (Scalar value : MergedConfig.of(
                        List.of(layer.after().only(entry -> !layer.changed().contains(entry))))
                .scalars()) {
            pathsByName.put(value.name(), value.path());
        }
        for (String entry : missing) {
            String name = PropertyNames.of(entry);
            Stream.of(name + ".", name + "[")
                    .flatMap(part -> Stream.ofNullable(pathsByName.ceilingEntry(part))
                            .filter(next -> next.getKey().startsWith(part)))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .or(() -> Optional.ofNullable(pathsByName.get(name)))
                    .ifPresent(other ->
                            deletions.add(layer.prefix() + entry, " (the entry " + other + " defines that name)"));
        }
    }

    Stream<PlanWarning> warnings() {
        return Stream.concat(
                writes
                        .warning(
                                PlanWarning.Type.MISSES_SERVICE,
                                list -> "the change does not reach a service at " + list)
                        .stream(),
                deletions
                        .warning(
                                PlanWarning.Type.MISSES_SERVICE,
                                list -> "the service keeps its value, because nothing is stored at " + list)
                        .stream());
    }
}
