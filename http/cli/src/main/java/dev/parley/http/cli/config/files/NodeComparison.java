package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileOrder;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.layer.Reordering;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.JsonObject;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The differences between files and their layers, as a node has found them at one revision. */
record NodeComparison(List<FileDiff> layers, long revision) {
    /** A node responds with these if the request exceeds its limits or its memory. */
    private static final Set<Integer> TOO_LARGE = Set.of(400, 413, 422, 429, 503);

    /** Empty if the node cannot compare the files, which may be larger than any request. */
    static Optional<NodeComparison> request(
            AskingCommand command, List<FileLayer> files, Function<FileLayer, WantedLayer> wanting) {
        List<WantedLayer> wanted = files.stream().map(wanting).toList();
        ObjectNode intent = intent(wanted);
        if (Bytes.utf8(intent.toString()).size() > JsonObject.BODY_BYTES_MAX) {
            return Optional.empty();
        }
        try {
            JsonNode plan = command.post("/v1/config-plans", intent).json();
            List<FileDiff> diffs = IntStream.range(0, files.size())
                    .mapToObj(i -> new FileDiff(
                            files.get(i),
                            diff(wanted.get(i), plan.path("layers").required(i))))
                    .toList();
            return Optional.of(new NodeComparison(diffs, plan.path("revision").asLong(0)));
        } catch (CommandFailure failure) {
            if (failure.type().equals("unknown-field")
                    && wanted.stream().anyMatch(layer -> !layer.order().equals(FileOrder.UNKNOWN))) {
                // A node of version 1.5 keeps no order.
                return request(command, files, wanting.andThen(layer -> layer.inOrder(FileOrder.UNKNOWN)));
            }
            if (TOO_LARGE.contains(failure.status())) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Whether the cluster stores the order of keys. The node compares nothing. */
    static boolean keepsOrder(AskingCommand command, String prefix) {
        var nothing = new WantedLayer(prefix, new TreeMap<>(), List.of(), true, false);
        return command.post("/v1/config-plans", intent(List.of(nothing)))
                .json()
                .path("keeps_order")
                .asBoolean(false);
    }

    private static ObjectNode intent(List<WantedLayer> wanted) {
        ObjectNode intent = Endpoint.JSON.createObjectNode();
        ArrayNode layers = intent.putObject("apply").put("compare_only", true).putArray("layers");
        wanted.forEach(layer -> describe(layer, layers.addObject()));
        return intent;
    }

    private static void describe(WantedLayer layer, ObjectNode json) {
        json.put("prefix", layer.prefix()).put("verbatim", layer.isVerbatim()).put("prune", layer.prunes());
        layer.objects().forEach(json.putArray("objects")::add);
        if (!layer.order().paths().isEmpty()) {
            layer.order()
                    .paths()
                    .forEach(json.put("reorder", layer.order().isRequested()).putArray("order")::add);
        }
        ArrayNode files = json.putArray("files");
        Map<FileValue.Origin, ObjectNode> valuesByFile = new HashMap<>();
        for (FileValue value : layer.values().values()) {
            valuesByFile
                    .computeIfAbsent(value.file(), file -> files.addObject()
                            .put("name", file.name())
                            .put("syntax", file.syntax().text())
                            .putObject("values"))
                    .set(value.path(), value.value());
        }
    }

    private static LayerDiff diff(WantedLayer layer, JsonNode json) {
        Map<String, FileValue.Origin> files = new HashMap<>();
        layer.values().values().forEach(value -> files.put(value.file().name(), value.file()));
        List<LayerDiff.Item> items = new ArrayList<>();
        for (JsonNode item : json.path("values")) {
            String path = item.path("path").asString("");
            items.add(new LayerDiff.Item(
                    LayerDiff.Kind.valueOf(item.path("type").asString("").toUpperCase(Locale.ROOT)),
                    path,
                    item.optional("from"),
                    item.optional("to")
                            .map(value -> new FileValue(
                                    path,
                                    value,
                                    Objects.requireNonNull(
                                            files.get(item.path("file").asString("")))))));
        }
        SortedMap<String, JsonNode> writes = new TreeMap<>();
        json.path("stores").forEachEntry(writes::put);
        json.path("deletes").forEach(entry -> writes.put(entry.asString(""), MissingNode.getInstance()));
        List<Reordering> reorderings = json.path("reordered")
                .valueStream()
                .map(map ->
                        new Reordering(map.path("name").asString(""), texts(map.path("from")), texts(map.path("to"))))
                .toList();
        return new LayerDiff(items, writes, reorderings, texts(json.path("unordered")));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(text -> text.asString("")).toList();
    }
}
