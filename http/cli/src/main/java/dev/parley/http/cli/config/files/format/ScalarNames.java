package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.data.Texts;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Gives each scalar in a value a name, such as {@code routes[0].zip}. The parser and the checks after a comparison share these names. */
public final class ScalarNames {
    /** Every name repeats the keys above it, so a small file with long keys could otherwise fill the heap. */
    private static final int CHARS_MAX = 256;

    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private ScalarNames() {}

    /** @param parent empty at the top level */
    static String member(String parent, String key) {
        return Texts.beginning(parent.isEmpty() ? key : PropertyNames.join(parent, key), CHARS_MAX);
    }

    static String element(String list, int index) {
        return member(list, "[" + index + "]");
    }

    /** The name that all elements of a list have in common, so that moving an element does not make it new. */
    public static String withoutIndexes(String name) {
        return INDEX.matcher(name).replaceAll("");
    }

    /** @param path of the value, relative to its layer */
    public static void forEach(String path, JsonNode value, BiConsumer<String, JsonNode> action) {
        replace(path, value, (name, scalar) -> {
            action.accept(name, scalar);
            return scalar;
        });
    }

    /** Returns a copy of the value with each scalar replaced. */
    public static JsonNode replace(String path, JsonNode value, BiFunction<String, JsonNode, JsonNode> replacement) {
        return replaceNamed(member("", PropertyNames.of(path)), value, replacement);
    }

    private static JsonNode replaceNamed(
            String name, JsonNode value, BiFunction<String, JsonNode, JsonNode> replacement) {
        if (value.isObject()) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            value.forEachEntry((key, inner) -> object.set(key, replaceNamed(member(name, key), inner, replacement)));
            return object;
        }
        if (value.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            value.forEach(inner -> list.add(replaceNamed(element(name, list.size()), inner, replacement)));
            return list;
        }
        return replacement.apply(name, value);
    }
}
