package dev.parley.coordination.config.layer;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.json.JsonMembers;
import dev.parley.store.data.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * The layers of an application as they were at one revision. Its JSON is the form {@code as=layers}.
 *
 * @param layers those that have entries, weakest first
 */
public record LayerStack(long revision, List<ConfigLayer> layers) {
    /** The reader of request bodies does not fit here, because a stack nests values that may already have the greatest allowed depth. */
    private static final ObjectReader READER =
            ExactNumbers.mapper(JsonLimits.factory().build()).build().reader();

    public LayerStack {
        layers = List.copyOf(layers);
    }

    /** @throws IOException when the bytes are not what {@link #toJson} writes */
    public static LayerStack parse(byte[] json) throws IOException {
        JsonNode root;
        try {
            root = READER.readTree(json);
        } catch (JacksonException malformed) {
            throw new IOException("the text is not JSON", malformed);
        }
        if (!root.path("revision").isIntegralNumber() || !root.path("layers").isArray()) {
            throw new IOException("the text has no revision or no layers");
        }
        List<ConfigLayer> layers = new ArrayList<>();
        for (JsonNode layer : root.path("layers")) {
            if (!layer.path("prefix").isString() || !layer.path("entries").isObject()) {
                throw new IOException("a layer has no prefix or no entries");
            }
            Map<String, Bytes> entries = new LinkedHashMap<>();
            layer.path("entries")
                    .properties()
                    .forEach(entry -> entries.put(
                            entry.getKey(), Bytes.utf8(entry.getValue().toString())));
            layers.add(
                    new ConfigLayer(layer.path("prefix").stringValue(null), entries, KeyOrder.of(layer.path("order"))));
        }
        return new LayerStack(root.path("revision").longValue(0), layers);
    }

    public byte[] toJson() {
        return JsonMembers.render(json -> {
            json.value("revision", Bytes.utf8(Long.toString(revision)));
            json.objects("layers", layers, (layer, members) -> {
                members.text("prefix", layer.prefix());
                members.object("entries", entries -> layer.entries().forEach(entries::value));
                if (!layer.order().isEmpty()) {
                    members.value("order", layer.order().json());
                }
            });
        });
    }
}
