package dev.parley.http.cli.config.files;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.message.Percent;
import dev.parley.store.data.LayerPath;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Seals the secrets of an export again, so that applying the export never stores them as plain text. The <em>location</em> of a secret is
 * the path of its entry, followed by the keys and indexes that lead to the secret inside the value.
 */
public final class OpenedSecrets {
    private OpenedSecrets() {}

    /** The scalars in a value by their locations. */
    static Map<String, JsonNode> scalars(String path, JsonNode value) {
        Map<String, JsonNode> scalars = new HashMap<>();
        replace(path, value, (location, scalar) -> scalars.computeIfAbsent(location, absent -> scalar));
        return scalars;
    }

    private static JsonNode replace(
            String location, JsonNode value, BiFunction<String, JsonNode, JsonNode> replacement) {
        if (value.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            value.forEachEntry((key, member) ->
                    copy.set(key, replace(location + "/" + PropertyNames.escape(key), member, replacement)));
            return copy;
        }
        if (value.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            value.forEach(element -> copy.add(replace(location + "/" + copy.size(), element, replacement)));
            return copy;
        }
        return replacement.apply(location, value);
    }

    /** Reads an entry with its secrets opened. @param query encoded, with its question mark */
    public static JsonNode open(AskingCommand command, String path, String query) {
        return command.get("/v1/config-secrets/" + Percent.encodeName(path) + query)
                .json();
    }

    /** Each sealing gives a different text, so a secret that has not changed keeps the text that is stored at the revision. */
    static void seal(
            AskingCommand command,
            Set<String> locations,
            FileLayer layer,
            Map<String, JsonNode> stored,
            long revision) {
        Map<String, JsonNode> sealed = new HashMap<>();
        Map<String, JsonNode> opened = new HashMap<>();
        stored.forEach((entry, value) -> {
            String path = layer.prefix() + entry;
            Map<String, JsonNode> secrets = Maps.filterValues(scalars(path, value), SealedText::occursIn);
            if (LayerNames.isLayer(layer.prefix()) && secrets.keySet().stream().anyMatch(locations::contains)) {
                sealed.putAll(secrets);
                opened.putAll(scalars(path, open(command, path, "?revision=" + revision)));
            }
        });
        layer.replaceValues(value -> replace(layer.prefix() + value.path(), value.value(), (location, scalar) -> {
            if (!locations.contains(location) || SealedText.occursIn(scalar)) {
                return scalar;
            }
            if (sealed.containsKey(location) && scalar.equals(opened.get(location))) {
                return sealed.get(location);
            }
            return sealed(
                    command, LayerPath.split(location).map(LayerPath::layer).orElse(""), scalar.asString("null"));
        }));
    }

    /** Has a node seal a secret for a layer. */
    public static JsonNode sealed(AskingCommand command, String layer, String secret) {
        ObjectNode request =
                JsonNodeFactory.instance.objectNode().put("layer", layer).put("value", secret);
        return command.post("/v1/config-seals", request).json().path("sealed");
    }
}
