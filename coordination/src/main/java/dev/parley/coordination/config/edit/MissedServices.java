package dev.parley.coordination.config.edit;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.layer.Declarations;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.NearMiss;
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
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the changes that look as if they were meant for a service but do not reach it. Any path is a valid entry, so a path counts as meant
 * for a service only if its names or the stored layers suggest that.
 */
final class MissedServices {
    private static final int ENVIRONMENTS_MAX = 32;
    private static final Splitter SEGMENTS = Splitter.on('/').trimResults();

    private final ReadableLayers layers;
    private final ChangeSource source;
    private final Map<String, Boolean> existing = new HashMap<>();
    private final Slips slips;
    private final Findings objects = new Findings();

    MissedServices(ReadableLayers layers, ChangeSource source, Slips slips) {
        this.layers = layers;
        this.source = source;
        this.slips = slips;
    }

    void check(ConfigChange change) {
        String path = change.path().toString();
        String tidy = String.join("/", SEGMENTS.omitEmptyStrings().split(path));
        if (change.json().isPresent()) {
            meantBy(path, tidy, change.json().get())
                    .ifPresent(meant -> checkWrite(path, tidy, change.json().get(), meant));
        } else if (!tidy.equals(path)
                && LayerPath.of(tidy).isPresent()
                && layers.mayRead(path)
                && layers.valueAt(path).isEmpty()
                && layers.valueAt(tidy).isPresent()) {
            addDeletion(path, "Did you mean " + tidy + "?", tidy);
        }
    }

    /** @param meant may have a placeholder, or name several paths */
    private void checkWrite(String path, String tidy, Bytes json, String meant) {
        String service = tidy.substring(0, tidy.indexOf('/'));
        if (!layers.mayRead(path)) {
            layers.note(ReadableLayers.Gap.PERMISSION);
        } else if (!isEstablished(path, service, json)) {
            slips.add(
                    Slip.Kind.STRAY_PATH,
                    path,
                    "The path " + quoted(path) + " misses the service " + service + ". Did you mean " + meant + "?",
                    Optional.of(meant).filter(text -> !text.contains("<") && !text.contains(" or ")));
        }
    }

    /** Programs may read odd paths as they are. Such a path was accepted before, or belongs to a folder that no service competes with. */
    private boolean isEstablished(String path, String service, Bytes json) {
        boolean isInLayer = LayerPath.of(path).isPresent();
        if (layers.valueAt(path)
                .filter(stored -> isInLayer || JsonEquality.same(stored, json))
                .isPresent()) {
            return true;
        }
        return !isInLayer
                && layersOf(service).isEmpty()
                && exists(path.substring(0, path.indexOf(service) + service.length() + 1));
    }

    private void addDeletion(String path, String remedy, String meant) {
        slips.add(
                Slip.Kind.STRAY_PATH,
                path,
                "Nothing is stored at " + quoted(path) + ", so the service would keep its value. " + remedy,
                Optional.of(meant));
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
                // The keys of a file are data, even if they are empty or end with a space, and so is a URL.
                boolean isSlip = source == ChangeSource.ENTRIES
                        && !path.contains("://")
                        && (isEnvironment(service, meant.get().profile())
                                || layers.valueAt(tidy).isPresent());
                return isSlip ? Optional.of(tidy) : Optional.empty();
            }
            if (isUsual(meant.get().profile()) || exists(meant.get().layer())) {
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
            return stored.isPresent() ? Optional.of(tidy + "/<name>") : meantByObject(path, service, rest);
        }
        // No environment can have the name, as in shop/prod,eu/pool or an unexpanded shop/$ENV/pool. Only a usual
        // environment tells a service from a folder such as users/.
        Optional<String> inLayer = LayerPath.split(tidy)
                .filter(parts -> meant.isEmpty() && !Declarations.isPrefix(parts.layer()))
                .filter(parts ->
                        layersOf(service).stream().map(LayerNames::profileOf).anyMatch(MissedServices::isUsual))
                .flatMap(parts -> inLayerThatHasIt(service, parts.entry()));
        if (inLayer.isPresent()) {
            return inLayer;
        }
        // The environment was left out, as in shop/db/pool. Files may begin a new layer, so only other paths count.
        boolean isNewPlace = stored.map(parts -> layers.mayRead(parts.layer()) && !exists(parts.layer()))
                .orElse(true);
        return isNewPlace && (source == ChangeSource.ENTRIES || stored.isEmpty()) && hasBase(service)
                ? inLayerThatHasIt(service, rest)
                : Optional.empty();
    }

    /** An object such as {@code shop/limits} may be meant as an entry of its own, beside the layers. */
    private Optional<String> meantByObject(String path, String service, String profile) {
        String layer = LayerNames.prefix(service, profile);
        if (isUsual(profile) || exists(LayerNames.prefix(LayerNames.SHARED, profile))) {
            // Above the entries of a layer, the path is refused as a conflict.
            return layer.equals(path + "/") && exists(layer) ? Optional.empty() : Optional.of(layer + "<name>");
        }
        objects.add(quoted(path), " (did you mean " + layer + "<name>?)");
        return Optional.empty();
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
        return isUsual(profile)
                || service.equals(LayerNames.SHARED)
                || hasBase(service)
                || exists(LayerNames.prefix(LayerNames.SHARED, profile));
    }

    private static boolean isUsual(String profile) {
        return profile.equals(LayerNames.BASE) || NearMiss.isUsualEnvironment(profile);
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
        List<String> missing = layer.absent();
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
                    .ifPresent(
                            other -> addDeletion(layer.prefix() + entry, remedy(layer.prefix() + entry, other), other));
        }
    }

    private static String remedy(String path, String other) {
        return other.startsWith(path + "/")
                ? "To delete the entries below it, run \"parley config delete --prefix " + path + "/\"."
                : "The entry " + other + " defines that name, so delete or change that entry.";
    }

    Optional<PlanWarning> warning() {
        return objects.warning(
                PlanWarning.Type.MISSES_SERVICE, list -> "the change does not reach a service at " + list);
    }
}
