package dev.parley.coordination.config.edit;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The part of the {@link EffectCheck} that needs only the changed layers: their losses and spellings. */
public final class ResultChecks {
    private final List<String> emptiedLayers = new ArrayList<>();
    private final List<String> deletedSecrets = new ArrayList<>();
    private final List<String> otherSpellings = new ArrayList<>();
    private final Set<String> contradictions = new TreeSet<>();
    private final Set<String> lookAlikes = new TreeSet<>();

    /** The new values by their paths without the application. A rename deletes each entry under one name and puts it under another. */
    private final Map<String, Bytes> arrivals = new HashMap<>();

    /** @param changes of all layers */
    ResultChecks(List<ConfigChange> changes) {
        changes.forEach(change -> change.json().ifPresent(json -> arrivals.put(withoutApplication(change), json)));
    }

    private static String withoutApplication(ConfigChange change) {
        String path = change.path().toString();
        return path.substring(path.indexOf('/') + 1);
    }

    /** A moved secret is sealed anew, so its two texts cannot be compared. */
    private boolean isMoved(ConfigLayer layer, ConfigChange change) {
        Bytes former = layer.entries().get(layer.entryOf(change.path()));
        Bytes arrival = arrivals.get(withoutApplication(change));
        return change.json().isEmpty()
                && former != null
                && arrival != null
                && (SealedText.occursIn(former) ? SealedText.occursIn(arrival) : JsonEquality.same(former, arrival));
    }

    /** The changes of each layer, by its prefix. Changes outside of layers are left out, and so are those of a layer's order. */
    public static SortedMap<String, List<ConfigChange>> byLayer(List<ConfigChange> changes) {
        SortedMap<String, List<ConfigChange>> byLayer = new TreeMap<>();
        changes.forEach(change -> LayerPath.of(change.path())
                .filter(path -> !path.entry().equals(KeyOrder.ENTRY))
                .map(LayerPath::layer)
                .ifPresent(layer -> byLayer.computeIfAbsent(layer, absent -> new ArrayList<>())
                        .add(change)));
        return byLayer;
    }

    /**
     * @param before the layer without the changes, of which only the changed entries are needed
     * @param size the number of all entries of that layer
     */
    void checkLosses(ConfigLayer before, int size, List<ConfigChange> changes) {
        if (changes.stream().allMatch(change -> isMoved(before, change))) {
            return;
        }
        Map<String, Bytes> after = new HashMap<>(before.entries());
        Set<Long> writtenNames = new HashSet<>();
        for (ConfigChange change : changes) {
            String entry = before.entryOf(change.path());
            after.remove(entry);
            change.json().ifPresent(json -> {
                after.put(entry, json);
                leaves(entry, json).forEach(leaf -> writtenNames.add(leaf.name()));
            });
        }
        if (after.isEmpty() && size > 0 && size == before.entries().size()) {
            emptiedLayers.add(before.prefix());
        }
        for (ConfigChange change : changes) {
            String entry = before.entryOf(change.path());
            Bytes former = before.entries().get(entry);
            if (former != null
                    && SealedText.occursIn(former)
                    && leaves(entry, former).stream()
                            .anyMatch(leaf -> leaf.isSealed() && !writtenNames.contains(leaf.name()))) {
                deletedSecrets.add(change.path().toString());
            }
        }
    }

    /** @param layer with or without the changes */
    void checkSpellings(ConfigLayer layer, List<ConfigChange> changes) {
        Set<String> changed =
                changes.stream().map(change -> layer.entryOf(change.path())).collect(Collectors.toSet());
        ConfigLayer others = layer.only(entry -> !changed.contains(entry)).relatedTo(changed);
        ConfigLayer written = LayerEditor.writtenBy(layer, changes);
        LayerEditor.overwritten(others, written, name -> Set.of())
                .keySet()
                .forEach(entry -> otherSpellings.add(layer.prefix() + entry));
        List<Property> definitions = MergedConfig.of(List.of(written)).definitions();
        var spellings = new SpellingIndex<>(definitions, Property::name);
        Set<Property> compared = Sets.newIdentityHashSet();
        for (Property definition : definitions) {
            if (!compared.contains(definition)) {
                Set<Property> group = spellings.named(definition.name());
                compared.addAll(group);
                if (group.size() > 1 && !group.stream().allMatch(other -> hasValueOf(other, definition))) {
                    group.forEach(other -> contradictions.add(other.source().path()));
                }
            }
        }
        checkLookAlikes(others, definitions);
    }

    /** Finds separate settings that programs can confuse, such as {@code GMT+1} and {@code GMT-1}, which become one variable. */
    private void checkLookAlikes(ConfigLayer others, List<Property> written) {
        Map<String, Property> byName = new HashMap<>();
        MergedConfig.of(List.of(others)).properties().forEach(property -> byName.put(property.name(), property));
        written.forEach(property -> byName.put(property.name(), property));
        var names = new SpellingIndex<>(byName.keySet(), name -> name);
        for (Property property : written) {
            for (String name : Sets.difference(names.lookAlikes(property.name()), names.named(property.name()))) {
                Property other = Objects.requireNonNull(byName.get(name));
                if (!hasValueOf(other, property)) {
                    lookAlikes.add(others.prefix() + NamedSetting.pathOf(property));
                    lookAlikes.add(others.prefix() + NamedSetting.pathOf(other));
                }
            }
        }
    }

    private static boolean hasValueOf(Property one, Property other) {
        JsonNode value = StrictJson.stored(one.json());
        return JsonEquality.same(value, StoredTypes.forSpelling(value, StrictJson.stored(other.json())));
    }

    private static List<EntryLeaf> leaves(String entry, Bytes json) {
        return EntryLeaf.of(entry, StrictJson.stored(json));
    }

    boolean leavesSpellings() {
        return !otherSpellings.isEmpty();
    }

    List<PlanWarning> warnings() {
        return Stream.of(
                        PlanWarning.about(
                                PlanWarning.Type.EMPTIES_LAYER,
                                emptiedLayers,
                                list -> "the change deletes every entry of " + list),
                        PlanWarning.about(
                                PlanWarning.Type.DELETES_SECRET,
                                deletedSecrets,
                                list -> "the change deletes a secret in " + list),
                        PlanWarning.about(
                                PlanWarning.Type.OTHER_SPELLING,
                                otherSpellings,
                                list -> "another spelling of a changed name keeps its old value in " + list
                                        + ", so programs may read either value"),
                        PlanWarning.about(
                                PlanWarning.Type.OTHER_SPELLING,
                                contradictions,
                                list -> "the change gives different values to the spellings of one name in " + list
                                        + ", so programs may read either value"),
                        PlanWarning.about(
                                PlanWarning.Type.OTHER_SPELLING,
                                lookAlikes,
                                list -> "the change keeps " + list + " as separate settings, but their names can"
                                        + " collide as environment variables or Spring properties"))
                .flatMap(Optional::stream)
                .toList();
    }
}
