package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.ExpansionBudget;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Lazy;
import dev.parley.store.data.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes the values of one layer by name. A stored value keeps its spelling and its place, and all spellings of a name get the same
 * value, because programs would otherwise get different values from different forms.
 */
public final class LayerEditor {
    /** One scalar of a stored list. @param pointer leads from the list to the scalar */
    private record ListElement(String name, Property list, JsonPointer pointer) {}

    private final ConfigLayer layer;
    private final SpellingIndex<Property> stored;
    private final SpellingIndex<ListElement> listElements;
    private final NavigableSet<String> paths;

    /** The edited entries by their relative paths. A missing node stands for a deletion. */
    private final SortedMap<String, JsonNode> edited = new TreeMap<>();

    /** @throws UnrepresentableConfig if the layer is too large to be read */
    LayerEditor(ConfigLayer layer) {
        this.layer = layer;
        paths = new TreeSet<>(layer.entries().keySet());
        List<Property> definitions = MergedConfig.of(List.of(layer)).definitions();
        stored = new SpellingIndex<>(definitions, Property::name);
        List<ListElement> elements = new ArrayList<>();
        var budget = new ExpansionBudget();
        for (Property property : definitions) {
            if (property.json().size() > 1 && !isScalar(property.json())) {
                collectElements(
                        new ListElement(property.name(), property, JsonPointer.empty()),
                        StrictJson.stored(property.json()),
                        budget,
                        elements);
            }
        }
        listElements = new SpellingIndex<>(elements, ListElement::name);
    }

    /** Tests the first character only, so that the common case needs no parser. */
    private static boolean isScalar(Bytes json) {
        return json.at(0) > ' ' && json.at(0) != '[';
    }

    private static void collectElements(
            ListElement at, JsonNode value, ExpansionBudget budget, List<ListElement> into) {
        budget.charge(at.name());
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                var element = new ListElement(
                        at.name() + "[" + i + "]", at.list(), at.pointer().appendIndex(i));
                collectElements(element, value.get(i), budget, into);
            }
        } else if (value.isObject()) {
            value.forEachEntry((key, member) -> collectElements(
                    new ListElement(
                            PropertyNames.join(at.name(), key),
                            at.list(),
                            at.pointer().appendProperty(key)),
                    member,
                    budget,
                    into));
        } else if (!at.pointer().matches()) {
            into.add(at);
        }
    }

    /**
     * The changes that give the layer's other spellings the values of the written entries, unless they are {@linkplain LayerValues separate
     * settings}.
     *
     * @param layer without the changes
     * @param changes of this layer; the changed entries themselves stay as they are
     */
    public static List<ConfigChange> followers(ConfigLayer layer, List<ConfigChange> changes) {
        Map<String, JsonNode> edits = editsOf(layer, changes);
        return changesOf(
                layer.prefix(), followers(layer, writtenBy(layer, changes), entry -> !edits.containsKey(entry)));
    }

    /**
     * As {@link #followers(ConfigLayer, List)}, with relative paths. A missing node stands for a deletion.
     *
     * @param mayFollow selects the entries that may change
     */
    static Map<String, JsonNode> followers(ConfigLayer layer, ConfigLayer written, Predicate<String> mayFollow) {
        Supplier<LayerValues> values = new Lazy<>(
                () -> new LayerValues(layer.relatedTo(written.entries().keySet())));
        return overwritten(layer.only(mayFollow), written, name -> values.get().separateFrom(name));
    }

    /** @param spared for each written name, the other spellings that keep their values */
    static Map<String, JsonNode> overwritten(
            ConfigLayer others, ConfigLayer written, Function<String, Set<String>> spared) {
        ConfigLayer related = others.relatedTo(written.entries().keySet());
        if (related.entries().isEmpty()) {
            return Map.of();
        }
        try {
            var editor = new LayerEditor(related);
            editor.follow(written, spared);
            return editor.edits();
        } catch (UnrepresentableConfig tooLarge) {
            // No application can read such a layer, and the effect of the change says so.
            return Map.of();
        }
    }

    /** Gives the written values to the stored spellings of their names, and adds nothing. */
    void follow(ConfigLayer written, Function<String, Set<String>> spared) {
        MergedConfig.of(List.of(written))
                .properties()
                .forEach(property -> overwrite(NamedSetting.single(property), spared.apply(property.name())));
    }

    /** The entries that the changes of a layer store. */
    static ConfigLayer writtenBy(ConfigLayer layer, List<ConfigChange> changes) {
        Map<String, Bytes> written = new LinkedHashMap<>();
        changes.forEach(change -> change.json().ifPresent(json -> written.put(layer.entryOf(change.path()), json)));
        return new ConfigLayer(layer.prefix(), written);
    }

    /** The changes of a layer by relative path. A missing node stands for a deletion. */
    public static Map<String, JsonNode> editsOf(ConfigLayer layer, List<ConfigChange> changes) {
        Map<String, JsonNode> edits = new LinkedHashMap<>();
        changes.forEach(change -> edits.put(
                layer.entryOf(change.path()),
                change.json().map(StrictJson::stored).orElseGet(MissingNode::getInstance)));
        return edits;
    }

    /**
     * The reverse of {@link #editsOf}.
     *
     * @throws PlanRefusal if a path is not valid
     */
    public static List<ConfigChange> changesOf(String prefix, Map<String, JsonNode> edits) {
        List<ConfigChange> changes = new ArrayList<>();
        edits.forEach((entry, value) -> changes.add(new ConfigChange(
                keyOf(prefix + entry),
                value.isMissingNode() ? Optional.empty() : Optional.of(Bytes.utf8(value.toString())))));
        return changes;
    }

    /** Deletes every definition of exactly this name. Its other spellings stay. */
    void delete(String name) {
        stored.named(name).stream()
                .filter(property -> property.name().equals(name))
                .forEach(this::remove);
    }

    /**
     * Gives the layer the values of a setting. A name is added only if the layer has no spelling of it.
     *
     * @param needsExactName whether to add the name beside other spellings too, because a weaker layer defines exactly this name
     * @param spared the other spellings that keep their values
     * @throws PlanRefusal if another entry is in the way of a new one
     */
    void assign(NamedSetting setting, boolean needsExactName, Set<String> spared) {
        if (!setting.isList()) {
            without(spared, stored.indexedElementsOf(setting.name())).forEach(this::remove);
        }
        boolean isStored = overwrite(setting, spared);
        for (Property part : setting.parts()) {
            boolean hasExactName = stored.named(part.name()).stream()
                    .anyMatch(property -> property.name().equals(part.name()));
            if (!hasExactName && (!isStored || needsExactName)) {
                add(NamedSetting.pathOf(part), StrictJson.stored(part.json()));
            }
        }
    }

    /** Returns whether some stored value now stands for the whole setting. */
    private boolean overwrite(NamedSetting setting, Set<String> spared) {
        if (setting.isIndexed()) {
            replaceElements(setting, spared);
            return false;
        }
        JsonNode value = setting.value();
        Set<Property> spellings = Sets.filter(
                without(spared, stored.named(setting.name())),
                other ->
                        other.name().equals(setting.name()) || !LayerValues.refersTo(value.asString(""), other.name()));
        for (Property spelling : spellings) {
            JsonNode current = StrictJson.stored(spelling.json());
            write(spelling, spelling.name().equals(setting.name()) ? value : StoredTypes.forSpelling(current, value));
        }
        if (value.isArray()) {
            without(spared, stored.elementsOf(setting.name())).forEach(this::remove);
        }
        Set<ListElement> elements = value.isContainer()
                ? Set.of()
                : Sets.filter(listElements.named(setting.name()), element -> !isSpared(spared, element.name()));
        elements.forEach(element -> write(element, value));
        return !spellings.isEmpty() || !elements.isEmpty();
    }

    private static Set<Property> without(Set<String> spared, Set<Property> properties) {
        return Sets.filter(properties, property -> !isSpared(spared, property.name()));
    }

    private static boolean isSpared(Set<String> spared, String name) {
        return spared.contains(name) || spared.contains(PropertyNames.withoutIndex(name));
    }

    /** A list is replaced as a whole, so only the elements that have exactly the name of a new one stay in their places. */
    private void replaceElements(NamedSetting list, Set<String> spared) {
        Map<String, Property> wanted = Maps.uniqueIndex(list.parts(), Property::name);
        for (Property former : without(spared, stored.related(list.name(), true))) {
            Property part = wanted.get(former.name());
            write(former, part == null ? MissingNode.getInstance() : StrictJson.stored(part.json()));
        }
    }

    private void remove(Property property) {
        write(property, MissingNode.getInstance());
    }

    private void write(Property property, JsonNode value) {
        write(property.source().entry(), property.source().members(), value);
    }

    private void write(ListElement element, JsonNode value) {
        JsonNode list = entry(element.list().source().entry());
        for (String key : element.list().source().members()) {
            list = list.path(key);
        }
        JsonNode typed = StoredTypes.forSpelling(list.at(element.pointer()), value);
        JsonPointer last = element.pointer().last();
        JsonNode parent = list.at(element.pointer().head());
        if (parent instanceof ArrayNode array
                && last.getMatchingIndex() >= 0
                && last.getMatchingIndex() < array.size()) {
            array.set(last.getMatchingIndex(), typed);
        } else if (parent instanceof ObjectNode object) {
            object.set(last.getMatchingProperty(), typed);
        }
    }

    private void write(String entry, List<String> members, JsonNode value) {
        JsonNode result = withMember(entry(entry), members, value);
        edited.put(entry, result);
        if (result.isMissingNode()) {
            paths.remove(entry);
        } else {
            paths.add(entry);
        }
    }

    /** Removing the last member also removes its object, because an empty object would be a value of its own. */
    static JsonNode withMember(JsonNode parent, List<String> keys, JsonNode value) {
        if (keys.isEmpty()) {
            return value.deepCopy();
        }
        ObjectNode object = parent instanceof ObjectNode existing ? existing : JsonNodeFactory.instance.objectNode();
        JsonNode member = withMember(object.path(keys.getFirst()), keys.subList(1, keys.size()), value);
        if (member.isMissingNode()) {
            object.remove(keys.getFirst());
        } else {
            object.set(keys.getFirst(), member);
        }
        return object.isEmpty() ? MissingNode.getInstance() : object;
    }

    /** The editable copy of an entry. */
    private JsonNode entry(String path) {
        return edited.computeIfAbsent(path, this::storedEntry);
    }

    private JsonNode storedEntry(String path) {
        Bytes json = layer.entries().get(path);
        return json == null ? MissingNode.getInstance() : StrictJson.stored(json);
    }

    /** Stores a new value as a member of the object that lies above its path, or else as an entry. */
    private void add(String path, JsonNode value) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            String above = path.substring(0, slash);
            if (paths.contains(above)) {
                List<String> members = PropertyNames.keys(path.substring(slash + 1));
                JsonNode place = entry(above);
                for (String key : members) {
                    if (!place.isObject() && !place.isMissingNode()) {
                        throw conflict(path, above);
                    }
                    place = place.path(key);
                }
                addUnlessSection(path, place.isMissingNode() ? null : above, value, () -> write(above, members, value));
                return;
            }
        }
        String below = paths.contains(path) ? path : paths.ceiling(path + '/');
        boolean isSection = below != null && (below + '/').startsWith(path + '/');
        addUnlessSection(path, isSection ? below : null, value, () -> write(path, List.of(), value));
    }

    /** @param section an entry with values below the path. An empty object only says that such a section exists. */
    private void addUnlessSection(String path, @Nullable String section, JsonNode value, Runnable add) {
        if (section == null) {
            add.run();
        } else if (!value.isObject() || !value.isEmpty()) {
            throw conflict(path, section);
        }
    }

    private PlanRefusal conflict(String path, String entry) {
        return new PlanRefusal(
                PlanRefusal.Reason.PATH_CONFLICT,
                "The value " + layer.prefix() + path + " cannot be stored beside the entry " + layer.prefix() + entry
                        + ". Delete that entry first.");
    }

    /**
     * The entries that differ from the stored ones, sorted by path.
     *
     * @throws PlanRefusal if a new path is not valid
     */
    List<ConfigChange> changes() {
        return changesOf(layer.prefix(), edits());
    }

    /** The {@link #changes} by relative path. A missing node stands for a deletion. */
    SortedMap<String, JsonNode> edits() {
        SortedMap<String, JsonNode> edits = new TreeMap<>(edited);
        edits.entrySet().removeIf(edit -> JsonEquality.same(storedEntry(edit.getKey()), edit.getValue()));
        return edits;
    }

    /** @throws PlanRefusal if the path is not valid, which can happen when a member of an object or a longer name becomes part of it */
    public static Key keyOf(String path) {
        if (Key.ruleBrokenBy(Bytes.utf8(path)).isPresent()) {
            throw new PlanRefusal(
                    PlanRefusal.Reason.PATH_CONFLICT,
                    "The value cannot be stored, because " + Texts.shortened(path, 200) + " is not a valid path.");
        }
        return Key.of(path);
    }
}
