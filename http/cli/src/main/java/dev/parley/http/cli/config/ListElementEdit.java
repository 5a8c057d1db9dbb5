package dev.parley.http.cli.config;

import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts a value such as {@code hosts[1]} or {@code sources[0].password} into the stored list that it belongs to. Stored as an entry of its
 * own, the value would hide the rest of the list, because lists never merge.
 */
final class ListElementEdit {
    private static final Pattern INDEX = Pattern.compile("\\[(0|[1-9][0-9]{0,8})]");
    private static final Pattern KEY = Pattern.compile("\\.([^.\\[]+)|(\\[[^]]*])");

    private ListElementEdit() {}

    /**
     * The change of the entry that holds the list, followed by the changes of the element's other spellings.
     *
     * @param entry the element's path within the layer
     * @return empty unless exactly one entry of the layer defines the list, and the element fits into it
     */
    static List<ConfigChange> changes(ConfigLayer layer, String entry, JsonNode value) {
        String name = PropertyNames.of(entry);
        Optional<Property> list = listOf(layer.relatedTo(List.of(entry)), name);
        if (list.isEmpty()) {
            return List.of();
        }
        String holder = list.get().source().entry();
        JsonNode edited =
                StrictJson.stored(Objects.requireNonNull(layer.entries().get(holder)));
        JsonNode elements = edited;
        for (String member : list.get().source().members()) {
            elements = elements.path(member);
        }
        if (!put(elements, name.substring(list.get().name().length()), value)) {
            return List.of();
        }
        List<ConfigChange> changes = new ArrayList<>(LayerEditor.changesOf(layer.prefix(), Map.of(holder, edited)));
        changes.addAll(LayerEditor.followers(
                layer.only(other -> !other.equals(holder)),
                LayerEditor.changesOf(layer.prefix(), Map.of(entry, value))));
        return changes;
    }

    /** If the layer defines the list twice, the edit could change which definition wins. */
    private static Optional<Property> listOf(ConfigLayer layer, String element) {
        List<Property> definitions;
        try {
            definitions = MergedConfig.of(List.of(layer)).definitions();
        } catch (UnrepresentableConfig tooLarge) {
            return Optional.empty();
        }
        return definitions.stream()
                .filter(list -> element.startsWith(list.name() + "["))
                .min(Comparator.comparingInt(list -> list.name().length()))
                .filter(list -> StrictJson.stored(list.json()).isArray())
                .filter(list -> definitions.stream()
                                .filter(other -> (other.name() + "[").startsWith(list.name() + "["))
                                .count()
                        == 1);
    }

    /**
     * Changes the container in place.
     *
     * @param rest the part of the name below the container, such as {@code [0].password}
     * @return false if the name would leave a gap in a list, or continues below a single value
     */
    private static boolean put(JsonNode container, String rest, JsonNode value) {
        if (container instanceof ArrayNode list) {
            Matcher index = INDEX.matcher(rest);
            if (!index.lookingAt() || Integer.parseInt(index.group(1)) > list.size()) {
                return false;
            }
            int position = Integer.parseInt(index.group(1));
            if (position == list.size()) {
                list.addNull();
            }
            Optional<JsonNode> element = with(list.get(position), rest.substring(index.end()), value);
            element.ifPresent(edited -> list.set(position, edited));
            return element.isPresent();
        }
        if (container instanceof ObjectNode object) {
            Optional<String> key = storedKey(object, rest).or(() -> firstKey(rest));
            Optional<JsonNode> member = key.flatMap(found ->
                    with(object.path(found), rest.substring(suffixOf(found).length()), value));
            member.ifPresent(edited -> object.set(key.orElseThrow(), edited));
            return member.isPresent();
        }
        return false;
    }

    private static Optional<JsonNode> with(JsonNode former, String rest, JsonNode value) {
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
