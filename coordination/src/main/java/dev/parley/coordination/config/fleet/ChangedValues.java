package dev.parley.coordination.config.fleet;

import com.google.common.base.Strings;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Precedence;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Reordering;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ConfigEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Works out which merged values a change alters for a list of layers. Only entries with a related name can hide a changed entry or be hidden
 * by it, so only those are parsed, which keeps a change of a shared value under hundreds of services cheap. Not thread-safe.
 */
final class ChangedValues {
    private static final int CACHED_BYTES_MAX = 4 << 20;

    /** @param hashes of the changed names and their new values, one for each layer through which they arrive */
    record Difference(Set<String> names, List<Long> hashes) {
        static final Difference NONE = new Difference(Set.of(), List.of());
    }

    private final MapView view;
    private final long revision;
    private final Map<String, List<ConfigChange>> changesByLayer = new HashMap<>();
    private final NavigableSet<String> stems = new TreeSet<>();
    private final Map<String, Map<String, Bytes>> relatedByLayer = new HashMap<>();
    private long cachedBytes;

    /** @param view the configuration without the changes */
    ChangedValues(MapView view, long revision, List<ConfigChange> changes) {
        this.view = view;
        this.revision = revision;
        for (ConfigChange change : changes) {
            LayerPath.of(change.path()).ifPresent(path -> {
                changesByLayer
                        .computeIfAbsent(path.layer(), absent -> new ArrayList<>())
                        .add(change);
                // The empty stem is related to all names, any of which an order can move.
                stems.add(path.entry().equals(KeyOrder.ENTRY) ? "" : stem(PropertyNames.of(path.entry())));
            });
        }
    }

    /** What all spellings of a name, and all elements of a list, have in common. */
    static String stem(String name) {
        StringBuilder stem = new StringBuilder(name.length());
        PropertyNames.withoutIndex(name)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .map(Character::toLowerCase)
                .forEach(stem::appendCodePoint);
        return stem.toString();
    }

    private static String entry(String layer, Key path) {
        return path.toString().substring(layer.length());
    }

    Map<String, List<ConfigChange>> changesByLayer() {
        return changesByLayer;
    }

    /** @param layers their prefixes, weakest first */
    Difference in(List<String> layers) {
        if (layers.stream().noneMatch(changesByLayer::containsKey)) {
            return Difference.NONE;
        }
        try {
            return between(
                    layers,
                    MergedConfig.of(layers.stream()
                            .map(layer -> new ConfigLayer(layer, related(layer)))
                            .toList()),
                    MergedConfig.of(layers.stream().map(this::changed).toList()));
        } catch (UnrepresentableConfig tooLarge) {
            // Whatever the instances make of such layers, they must be able to say so.
            return new Difference(Set.of(""), List.of((long) layers.hashCode()));
        }
    }

    private static Difference between(List<String> layers, MergedConfig before, MergedConfig after) {
        Map<String, Property> former = new TreeMap<>();
        before.properties().forEach(property -> former.put(property.name(), property));
        Set<String> names = new TreeSet<>();
        Map<String, Hasher> hashByLayer = new TreeMap<>();
        BiConsumer<Property, Bytes> add = (property, value) -> {
            names.add(property.name());
            hashByLayer
                    .computeIfAbsent(property.source().layer(), absent -> Hashing.sha256()
                            .newHasher())
                    .putBytes(new BinaryWriter(64)
                            .longBytes(Bytes.utf8(property.name()))
                            .longBytes(value)
                            .toBytes()
                            .unsafeArray());
        };
        // Writing an overridden spelling again changes its variable, even if the entry keeps its value.
        Set<Precedence> earlier = Precedence.ofVariablesIn(before);
        Set<Property.Source> overtaking = Precedence.ofVariablesIn(after).stream()
                .filter(precedence -> !earlier.contains(precedence))
                .map(Precedence::winner)
                .collect(Collectors.toSet());
        for (Property property : after.properties()) {
            Property replaced = former.remove(property.name());
            if (replaced == null
                    || !replaced.json().equals(property.json())
                    || overtaking.contains(property.source())) {
                add.accept(property, property.json());
            }
        }
        former.values().forEach(removed -> add.accept(removed, Bytes.EMPTY));
        List<Reordering> reorderings = Reordering.between(before, after);
        reorderings.forEach(map -> names.addAll(map.movedNames()));
        for (int rank = 0; rank < layers.size() && !reorderings.isEmpty(); rank++) {
            KeyOrder order = after.orders().get(rank);
            if (!order.equals(before.orders().get(rank))) {
                hashByLayer
                        .computeIfAbsent(
                                layers.get(rank), absent -> Hashing.sha256().newHasher())
                        .putBytes(order.json().unsafeArray());
            }
        }
        return new Difference(
                names,
                hashByLayer.values().stream()
                        .map(hasher -> hasher.hash().asLong())
                        .toList());
    }

    private ConfigLayer changed(String layer) {
        Map<String, Bytes> entries = new LinkedHashMap<>(related(layer));
        List<ConfigChange> byPath = new ArrayList<>(changesByLayer.getOrDefault(layer, List.of()));
        byPath.sort(Comparator.comparing(ConfigChange::path));
        for (ConfigChange change : byPath) {
            String entry = entry(layer, change.path());
            entries.remove(entry);
            change.json().ifPresent(json -> entries.put(entry, json));
        }
        return new ConfigLayer(layer, entries);
    }

    /** The related entries in the order of their last changes, which decides between two entries of one name. */
    private Map<String, Bytes> related(String layer) {
        if (cachedBytes > CACHED_BYTES_MAX) {
            relatedByLayer.clear();
            cachedBytes = 0;
        }
        return relatedByLayer.computeIfAbsent(layer, this::readRelated);
    }

    private Map<String, Bytes> readRelated(String layer) {
        Map<Long, Map<String, Bytes>> byRevision = new TreeMap<>();
        view.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), revision, false, (path, stored) -> {
            String entry = entry(layer, path);
            if (isRelated(stem(PropertyNames.of(entry)))) {
                Bytes json = ConfigEntry.of(stored).json();
                byRevision
                        .computeIfAbsent(stored.modRevision(), absent -> new LinkedHashMap<>())
                        .put(entry, json);
                cachedBytes += path.bytes().size() + json.size();
            }
            if (cachedBytes > 4 * CACHED_BYTES_MAX) {
                throw new UnrepresentableConfig("The layer " + layer + " is too large to be read.", true);
            }
            return true;
        });
        Map<String, Bytes> entries = new LinkedHashMap<>();
        byRevision.values().forEach(entries::putAll);
        return entries;
    }

    /** Whether the entry may contain a changed name, or lie inside a changed entry. */
    private boolean isRelated(String stem) {
        String longer = stems.ceiling(stem);
        if (longer != null && longer.startsWith(stem)) {
            return true;
        }
        for (String shorter = stems.floor(stem);
                shorter != null;
                shorter = stems.floor(Strings.commonPrefix(shorter, stem))) {
            if (stem.startsWith(shorter)) {
                return true;
            }
        }
        return false;
    }
}
