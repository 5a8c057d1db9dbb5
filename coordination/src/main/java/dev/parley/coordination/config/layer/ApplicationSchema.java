package dev.parley.coordination.config.layer;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.DocumentSchema;
import dev.parley.coordination.config.SchemaOutline;
import dev.parley.coordination.config.UnusableSchema;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The JSON Schema of a whole application, which applies to the merged layers of each profile. Not thread-safe. */
public final class ApplicationSchema {
    /** The keyword that lists the profiles with which instances run, such as {@code ["dev", "prod,eu"]}. */
    public static final String PROFILES = "x-profiles";

    private static final int LISTED_PROFILES_MAX = 1_000;

    /**
     * @param keys as the schema spells them; empty if the violation concerns the whole configuration
     * @param path of the entry with the invalid value; empty if the value is missing
     */
    public record Violation(List<String> keys, Optional<String> path, String rule) {
        /** The key and the rule. */
        public String text() {
            return keys.stream()
                    .reduce(PropertyNames::join)
                    .map(name -> name + ": " + rule)
                    .orElse(rule);
        }
    }

    private final DocumentSchema compiled;
    private final SchemaOutline outline;
    private final UnmergedDocuments unmerged;
    private final List<List<String>> profiles;

    /** @param schema without a {@link #malformation} */
    public ApplicationSchema(ConfigChecker checker, Bytes schema, int formatLevel) {
        JsonNode json = StrictJson.stored(schema);
        compiled = checker.documentSchema(schema, formatLevel);
        outline = SchemaOutline.of(json);
        unmerged = new UnmergedDocuments(outline);
        profiles = profilesOf(json);
    }

    /** The combinations of profiles that a stored schema lists, without compiling it. */
    public static List<List<String>> profilesOf(Bytes schema) {
        return profilesOf(StrictJson.stored(schema)).stream()
                .filter(names -> names.stream().allMatch(LayerNames::isProfile))
                .toList();
    }

    private static List<List<String>> profilesOf(JsonNode schema) {
        return schema.path(PROFILES).valueStream().map(ApplicationSchema::names).toList();
    }

    /** Why the JSON cannot be the schema of an application; empty if it can. */
    public static Optional<String> malformation(ConfigChecker checker, Bytes schema) {
        JsonNode listed = StrictJson.stored(schema).path(PROFILES);
        boolean isValid = listed.isArray()
                && !listed.isEmpty()
                && listed.size() <= LISTED_PROFILES_MAX
                && listed.valueStream()
                        .map(ApplicationSchema::names)
                        .allMatch(names -> names.size() <= LayerNames.PROFILES_MAX
                                && names.stream().allMatch(LayerNames::isProfile));
        return listed.isMissingNode() || isValid
                ? checker.documentMalformation(schema)
                : Optional.of(PROFILES + " must be a list of 1 to " + LISTED_PROFILES_MAX
                        + " profiles, such as [\"dev\", \"prod,eu\"]");
    }

    private static List<String> names(JsonNode profiles) {
        return List.of(profiles.asString("").split(",", -1));
    }

    /** The combinations of profiles that {@link #PROFILES} lists; empty without that keyword. */
    public List<List<String>> profiles() {
        return profiles;
    }

    /**
     * @param config with its secrets sealed
     * @param isComplete false if no instance runs with just these layers, so that keys may be missing
     * @throws UnrepresentableConfig if the configuration is too large to be checked
     */
    public List<Violation> violations(MergedConfig config, boolean isComplete) {
        try {
            return violationsIn(SchemaDocument.allOf(config, outline), isComplete);
        } catch (UnusableSchema unusable) {
            return violationsOf(unusable);
        }
    }

    /**
     * The {@link #violations} of the merged layers, if the layers are {@linkplain UnmergedDocuments simple enough} to find them without a merge.
     *
     * @param layers weakest first
     */
    public Optional<List<Violation>> violationsWithoutMerging(List<ConfigLayer> layers, boolean isComplete) {
        try {
            return unmerged.of(layers).map(document -> violationsIn(List.of(document), isComplete));
        } catch (UnusableSchema unusable) {
            return Optional.of(violationsOf(unusable));
        }
    }

    private static List<Violation> violationsOf(UnusableSchema unusable) {
        return List.of(
                new Violation(List.of(), Optional.empty(), "the schema cannot be used: " + unusable.getMessage()));
    }

    private List<Violation> violationsIn(List<SchemaDocument> documents, boolean isComplete) {
        return documents.stream()
                .flatMap(document -> compiled.violations(document.json(), isComplete).stream()
                        .map(found -> new Violation(
                                found.keys(),
                                document.sourceOf(found.keys()).map(Property.Source::path),
                                found.rule())))
                .distinct()
                .toList();
    }
}
