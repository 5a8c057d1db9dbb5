package dev.parley.coordination.config.edit;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns changes of elements, such as {@code hosts[1]} or {@code sources[0].password}, into changes of the layer's lists. Stored as an entry
 * of its own, an element would hide the rest of a list that is stored as a whole, and a deleted element would leave a gap in a list that is
 * stored element by element.
 */
final class ListEdits {
    private static final Pattern KEY = Pattern.compile("\\.([^.\\[]+)|(\\[[^]]*])");

    /** No stored value is nested more deeply, so a longer name fits into no list. */
    private static final int KEYS_MAX = 32;

    private final ConfigLayer layer;
    private final Map<String, List<Property>> definitions;
    private final NameSet names;

    /** The changes by their entries. */
    private final Map<String, ConfigChange> changes = new LinkedHashMap<>();

    /** The edited copies of the entries that hold lists. A missing node marks a deleted element, so that all indexes stay valid. */
    private final Map<String, JsonNode> holders = new LinkedHashMap<>();

    private ListEdits(ConfigLayer layer, List<ConfigChange> requested) {
        this.layer = layer;
        definitions =
                MergedConfig.of(List.of(layer)).definitions().stream().collect(Collectors.groupingBy(Property::name));
        names = new NameSet(definitions.keySet().stream());
        requested.forEach(change -> changes.put(layer.entryOf(change.path()), change));
    }

    /**
     * The changes to make in place of the requested ones. An element stays as it was requested if the layer lacks its list, or if it does
     * not fit into that list.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    static List<ConfigChange> of(ConfigLayer layer, List<ConfigChange> requested) {
        // In this order, hosts[9] is appended before hosts[10].
        List<String> elements = requested.stream()
                .map(change -> layer.entryOf(change.path()))
                .filter(EntryPaths::isListElement)
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        if (elements.isEmpty()) {
            return requested;
        }
        var edits = new ListEdits(layer.relatedTo(elements), requested);
        elements.forEach(edits::moveIntoList);
        edits.closeGaps();
        edits.holders.forEach((entry, value) ->
                edits.change(entry, Optional.of(Bytes.utf8(withoutDeleted(value).toString()))));
        return List.copyOf(edits.changes.values());
    }

    private void change(String entry, Optional<Bytes> json) {
        changes.put(entry, new ConfigChange(LayerEditor.keyOf(layer.prefix() + entry), json));
    }

    private void moveIntoList(String entry) {
        String name = PropertyNames.of(entry);
        Property list = wholeListOf(name).orElse(null);
        // A path with a stray space stays as it is, so that it is refused instead of becoming a member's name.
        if (list == null || changes.containsKey(list.source().entry()) || !entry.equals(entry.strip())) {
            return;
        }
        String rest = name.substring(list.name().length());
        if (KEY.matcher(rest).results().count() > KEYS_MAX) {
            return;
        }
        String holder = list.source().entry();
        JsonNode edited = holders.containsKey(holder)
                ? holders.get(holder)
                : StrictJson.stored(Objects.requireNonNull(layer.entries().get(holder)));
        JsonNode elements = edited;
        for (String member : list.source().members()) {
            elements = elements.path(member);
        }
        JsonNode value = Objects.requireNonNull(changes.get(entry))
                .json()
                .map(StrictJson::stored)
                .orElseGet(MissingNode::getInstance);
        if (put(elements, rest, value)) {
            holders.put(holder, edited);
            changes.remove(entry);
        }
    }

    /** If the layer defines the list twice, the edit could change which definition wins. */
    private Optional<Property> wholeListOf(String element) {
        return ListIndexes.listsAround(element)
                .flatMap(list -> Stream.ofNullable(definitions.get(list)))
                .findFirst()
                .filter(found -> found.size() == 1)
                .map(List::getFirst)
                .filter(list -> ValueType.of(list.json()) == ValueType.LIST && !names.hasElementsOf(list.name()));
    }

    /** Moves up the entries that follow a deleted element. A change that also writes to the list has chosen the indexes itself. */
    private void closeGaps() {
        Set<String> remaining =
                Sets.difference(layer.entries().keySet(), changes.keySet()).immutableCopy();
        var before = new ListIndexes(layer.entries().keySet().stream().map(PropertyNames::of));
        var after = new ListIndexes(remaining.stream().map(PropertyNames::of));
        var written = new ListIndexes(changes.keySet().stream()
                .filter(entry ->
                        Objects.requireNonNull(changes.get(entry)).json().isPresent())
                .map(PropertyNames::of));
        Map<String, Map<Integer, Integer>> positions = new HashMap<>();
        changes.keySet().stream()
                .flatMap(entry -> ListIndexes.listsAround(PropertyNames.of(entry)))
                .filter(list -> before.isComplete(list)
                        && after.hasGap(list)
                        && !written.has(list)
                        && !definitions.containsKey(list))
                .forEach(list -> positions.computeIfAbsent(list, after::positionsIn));
        if (positions.isEmpty()) {
            return;
        }
        Map<String, String> moves = new TreeMap<>();
        remaining.forEach(entry -> moves.put(entry, renumbered(entry, positions)));
        moves.entrySet().removeIf(move -> move.getKey().equals(move.getValue()));
        moves.keySet().forEach(from -> change(from, Optional.empty()));
        moves.forEach(
                (from, to) -> change(to, Optional.ofNullable(layer.entries().get(from))));
    }

    private static String renumbered(String entry, Map<String, Map<Integer, Integer>> positions) {
        // A path has the same indexes as its name, in the same order.
        var lists = ListIndexes.listsAround(PropertyNames.of(entry)).iterator();
        return ListIndexes.INDEX.matcher(entry).replaceAll(match -> {
            int index = Integer.parseInt(match.group(1));
            return "[" + positions.getOrDefault(lists.next(), Map.of()).getOrDefault(index, index) + "]";
        });
    }

    private static JsonNode withoutDeleted(JsonNode value) {
        if (value instanceof ArrayNode list) {
            list.removeIf(JsonNode::isMissingNode);
        }
        value.forEach(ListEdits::withoutDeleted);
        return value;
    }

    /**
     * Changes the container in place.
     *
     * @param rest the part of the name below the container, such as {@code [0].password}
     * @param value a missing node to delete
     * @return false if the name would leave a gap in a list, continues below a single value, or has nothing to delete
     */
    private static boolean put(JsonNode container, String rest, JsonNode value) {
        if (container instanceof ArrayNode list) {
            Matcher index = ListIndexes.INDEX.matcher(rest);
            if (!index.lookingAt() || Integer.parseInt(index.group(1)) > list.size()) {
                return false;
            }
            int position = Integer.parseInt(index.group(1));
            Optional<JsonNode> element = with(list.path(position), rest.substring(index.end()), value);
            if (element.isPresent() && position == list.size()) {
                list.addNull();
            }
            element.ifPresent(edited -> list.set(position, edited));
            return element.isPresent();
        }
        if (container instanceof ObjectNode object) {
            Optional<String> key = storedKey(object, rest).or(() -> firstKey(rest));
            Optional<JsonNode> member = key.flatMap(found ->
                    with(object.path(found), rest.substring(suffixOf(found).length()), value));
            if (member.filter(JsonNode::isMissingNode).isPresent()) {
                object.remove(key.orElseThrow());
            } else {
                member.ifPresent(edited -> object.set(key.orElseThrow(), edited));
            }
            return member.isPresent();
        }
        return false;
    }

    private static Optional<JsonNode> with(JsonNode former, String rest, JsonNode value) {
        if (former.isMissingNode() && value.isMissingNode()) {
            return Optional.empty();
        }
        if (rest.isEmpty()) {
            return Optional.of(value);
        }
        JsonNode container = former;
        if (former.isMissingNode() || former.isNull()) {
            container = rest.startsWith("[0]")
                    ? JsonNodeFactory.instance.arrayNode()
                    : JsonNodeFactory.instance.objectNode();
        }
        return put(container, rest, value) ? Optional.of(container) : Optional.empty();
    }

    /** A stored key may contain dots, as {@code ssl.mode} does, so the longest key that begins the name wins. */
    private static Optional<String> storedKey(ObjectNode object, String rest) {
        return object.propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> (rest + ".").startsWith(suffixOf(key) + ".") || rest.startsWith(suffixOf(key) + "["))
                .max(Comparator.comparingInt(String::length));
    }

    private static Optional<String> firstKey(String rest) {
        Matcher key = KEY.matcher(rest);
        return key.lookingAt() ? Optional.of(Objects.requireNonNullElse(key.group(1), key.group())) : Optional.empty();
    }

    /** What a key adds to the name of its parent. */
    private static String suffixOf(String key) {
        return PropertyNames.join("", key);
    }
}
