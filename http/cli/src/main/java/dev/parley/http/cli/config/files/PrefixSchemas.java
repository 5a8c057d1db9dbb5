package dev.parley.http.cli.config.files;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.message.Percent;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Reads and writes the schemas of prefixes, which are not entries and so cannot be part of a release. */
public final class PrefixSchemas {
    private PrefixSchemas() {}

    /** The stored schemas with the selected prefixes, as far as the user may read them. */
    public static Map<String, JsonNode> read(AskingCommand command, Predicate<String> isSelected) {
        Map<String, JsonNode> schemas = new TreeMap<>();
        command.get("/v1/config-schemas")
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path("prefix").asString(""))
                .filter(isSelected)
                .forEach(prefix -> schemas.put(prefix, command.get(url(prefix)).json()));
        return schemas;
    }

    public static String url(String prefix) {
        return "/v1/config-schemas/" + Percent.encode(prefix);
    }

    /** The URL at which to attach a schema that was accepted before, in an export or under a service's former name. */
    public static String urlOfCopy(String prefix) {
        return url(prefix) + (copyNeedsForce(prefix) ? "?force=true" : "");
    }

    /** Attaches a schema that was accepted before, and tells the node so, because the schema is to keep its verdicts. */
    public static NodeAnswer attachCopy(AskingCommand command, String url, JsonNode schema) {
        return command.ask(
                "PUT",
                url,
                schema.toString().getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", "application/json", "Parley-Source", "stored"));
    }

    /** A node refuses a new prefix whose final star matches nothing, but a stored one must not stop a rename or an import halfway. */
    public static boolean copyNeedsForce(String prefix) {
        return new SchemaScope(Key.of(prefix)).endsWithLiteralStar();
    }

    /** The schemas of an export that differ from the stored ones. */
    static List<SchemaChange> changes(AskingCommand command, Map<String, JsonNode> wanted) {
        Map<String, JsonNode> stored = wanted.isEmpty() ? Map.of() : read(command, wanted::containsKey);
        return wanted.entrySet().stream()
                .flatMap(schema -> SchemaChange.of(
                        schema.getKey(),
                        stored.get(schema.getKey()),
                        new FileSet.Schema(ExportManifest.NAME, schema.getValue()))
                        .stream())
                .toList();
    }
}
