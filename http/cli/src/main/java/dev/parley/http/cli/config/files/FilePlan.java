package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The differences between the files and all the layers that they name.
 *
 * @param schemas those that differ
 * @param prefixSchemas the differing schemas of prefixes, which only an export has, and which are not part of the release
 * @param revision at which the layers were read
 */
record FilePlan(List<FileDiff> layers, List<SchemaChange> schemas, List<SchemaChange> prefixSchemas, long revision) {
    FilePlan(List<FileDiff> layers, long revision) {
        this(layers, List.of(), List.of(), revision);
    }

    long count(LayerDiff.Kind kind) {
        return layers.stream()
                        .flatMap(layer -> layer.items().stream())
                        .filter(item -> item.kind() == kind)
                        .count()
                + layers.stream()
                        .mapToLong(layer -> kind == LayerDiff.Kind.CHANGE
                                ? layer.diff().reorderings().size()
                                : 0)
                        .sum()
                + allSchemas().stream().filter(schema -> schema.kind() == kind).count();
    }

    List<SchemaChange> allSchemas() {
        return Stream.concat(schemas.stream(), prefixSchemas.stream()).toList();
    }

    /** Whether a release is needed. */
    boolean hasChanges() {
        return !schemas.isEmpty()
                || layers.stream().anyMatch(layer -> !layer.writes().isEmpty());
    }

    /**
     * The body of a release or roll-out. It is never split, because programs would then see half of a change.
     *
     * @param since the release is refused if a layer changed after this revision
     * @throws ConfigException when the changes do not fit into one release
     */
    ObjectNode release(long since) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode changes = body.putArray("changes");
        comparedPrefixes()
                .forEach(body.putObject("unchanged").put("since", since).putArray("prefixes")::add);
        long bytes = 0;
        for (FileDiff layer : layers) {

            for (Map.Entry<String, JsonNode> write : layer.writes().entrySet()) {
                ObjectNode change = changes.addObject().put("path", checkedPath(layer, write.getKey()));
                if (write.getValue().isMissingNode()) {
                    change.put("delete", true);
                } else {
                    change.set("value", write.getValue());
                    bytes += Bytes.utf8(write.getValue().toString()).size();
                }
            }
        }
        for (SchemaChange schema : schemas) {
            JsonNode value = schema.wanted().schema();
            changes.addObject().put("path", schema.path()).set("value", value);
            bytes += Bytes.utf8(value.toString()).size();
        }
        if (changes.size() > Limits.CHANGES_PER_PROPOSAL_MAX || bytes > Limits.VALUE_BYTES_MAX) {
            throw new ConfigException("the files make " + changes.size() + " changes with " + bytes
                    + " bytes of values, but a release holds at most " + Limits.CHANGES_PER_PROPOSAL_MAX
                    + " changes and " + Limits.VALUE_BYTES_MAX
                    + " bytes; apply fewer files at a time. The largest part comes from " + largestOrigin());
        }

        return body;
    }

    private String largestOrigin() {
        Map<String, Long> sizes = new TreeMap<>();
        for (FileDiff layer : layers) {
            layer.writes()
                    .forEach((entry, value) -> sizes.merge(
                            layer.files().origin(),
                            (long) entry.length() + value.toString().length(),
                            Long::sum));
        }
        return Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private List<String> comparedPrefixes() {
        return LayerNames.covering(Stream.concat(
                        layers.stream().map(layer -> layer.files().prefix()),
                        schemas.stream().map(SchemaChange::path))
                .toList());
    }

    private static String checkedPath(FileDiff layer, String entry) {
        String path = layer.files().prefix() + entry;
        Optional<String> rule = Key.ruleBrokenBy(Bytes.utf8(path));
        if (rule.isPresent()) {
            throw new ConfigException(
                    layer.originOf(entry) + ": the path " + PlanReport.shown(path) + " must be " + rule.get());
        }
        return path;
    }

    /** Names the file and the key for an element of a problem's {@code errors}, whose {@code field} is the path of an entry. */
    Optional<String> explain(JsonNode error) {
        String path = error.path("field").asString("");
        return layers.stream()
                .filter(layer -> path.startsWith(layer.files().prefix()))
                .max(Comparator.comparingInt(layer -> layer.files().prefix().length()))
                .map(layer -> {
                    String entry = path.substring(layer.files().prefix().length());
                    return layer.originOf(entry) + ": " + entry + ": "
                            + error.path("rule").asString("");
                })
                .or(() -> schemas.stream()
                        .filter(schema -> schema.path().equals(path))
                        .findFirst()
                        .map(schema -> schema.wanted().file() + ": "
                                + error.path("rule").asString("")));
    }
}
