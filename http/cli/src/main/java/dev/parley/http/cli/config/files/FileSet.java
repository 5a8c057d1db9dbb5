package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.format.Diagnostics;
import dev.parley.http.node.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the files of one command define.
 *
 * @param layers sorted by prefix
 * @param schemas by the name of their application
 * @param skipped the files and folders that were not read
 */
record FileSet(List<FileLayer> layers, Map<String, Schema> schemas, List<String> skipped) {
    /** Many Helm charts use this alias of the newest draft. Nodes do not know it, but assume the newest draft if none is named. */
    private static final Pattern ANY_DRAFT = Pattern.compile("https?://json-schema\\.org/schema#?");

    /** The schema for the whole of an application, from a file such as {@code orders.schema.json}. */
    record Schema(String file, JsonNode schema) {}

    /** @throws ConfigException when a file cannot be used */
    static FileSet of(
            List<ConfigFile> files, List<String> skipped, SpringDocuments documents, Consumer<String> warnings) {
        List<ConfigFile> settings = new ArrayList<>();
        Map<String, Schema> schemas = new TreeMap<>();
        for (ConfigFile file : files) {
            FileScope.schemaStem(file.stem(), file.format())
                    .map(stem -> file.scope().destinationOf(file.name(), stem, documents.profiles()))
                    .ifPresentOrElse(layer -> addSchema(file, layer, schemas, warnings), () -> settings.add(file));
        }
        List<FileLayer> layers = FileLayers.read(settings, documents, warnings);
        // A file that the search passed over may have been imported.
        Set<String> used =
                layers.stream().flatMap(layer -> layer.files().stream()).collect(Collectors.toSet());
        return new FileSet(
                layers,
                schemas,
                skipped.stream().filter(name -> !used.contains(name)).toList());
    }

    private static void addSchema(
            ConfigFile file, String layer, Map<String, Schema> schemas, Consumer<String> warnings) {
        Diagnostics diagnostics = new Diagnostics(file.name(), warnings);
        String application = LayerNames.applicationOf(layer);
        if (!LayerNames.profileOf(layer).equals(LayerNames.BASE)) {
            throw diagnostics.error(
                    "a schema applies to all environments; put " + application + ".schema.json beside the base file");
        }
        ObjectNode schema = file.format().parse(file.content(), diagnostics).stream()
                .findFirst()
                .orElseThrow(() -> diagnostics.error("the schema is empty"));
        if (ANY_DRAFT.matcher(schema.path("$schema").asString("")).matches()) {
            schema.remove("$schema");
        }
        Schema other = schemas.put(application, new Schema(file.name(), schema));
        if (other != null) {
            throw diagnostics.error(application + " has a second schema, " + other.file());
        }
    }

    /** The applications that have a layer among the files, sorted. */
    Set<String> applications() {
        return layers.stream()
                .map(FileLayer::prefix)
                .filter(LayerNames::isLayer)
                .map(LayerNames::applicationOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean isEmpty() {
        return schemas.isEmpty() && layers.stream().allMatch(FileLayer::isEmpty);
    }
}
