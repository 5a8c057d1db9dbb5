package dev.parley.coordination.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.PathType;
import com.networknt.schema.SchemaId;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.resource.AllowSchemaLoader;
import com.networknt.schema.serialization.JsonMapperFactory;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigSchemas;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Whether values of the configuration may be: by the JSON Schemas (draft 2020-12 unless they say otherwise) attached to
 * prefixes of their paths, and by the validators installed. Schemas refer to nothing outside themselves. Any thread.
 *
 * <p>Whether an opened secret passes a rule reveals something about the secret: with {@code uniqueItems}, for example, whether it equals a
 * guess. Rules therefore see a secret only if the recipient of the result may open it.
 */
public final class ConfigChecker {
    private static final int COMPILED_MAX = 1_000;

    /** A compiled schema takes about sixteen times the size of its text. */
    static final long COMPILED_TEXT_BYTES_MAX = MemoryBudget.COMPILED_SCHEMAS.bytes() / 16;

    private static final int FAULTS_MAX = 100;

    /** As the library has it by default, but for the expressions. So {@code nullable} means what it means in OpenAPI. */
    private static final SchemaValidatorsConfig SETTINGS = SchemaValidatorsConfig.builder()
            .regularExpressionFactory(new BoundedExpressions())
            .errorMessageKeyword("message")
            .nullableKeywordEnabled(true)
            .pathType(PathType.LEGACY)
            .build();

    /** Any reader can submit such a schema in a dry run, and following its references in advance can take exponential time. */
    private static final SchemaValidatorsConfig DOCUMENT_SETTINGS = SchemaValidatorsConfig.builder(SETTINGS)
            .preloadJsonSchema(false)
            .preloadJsonSchemaRefMaxNestingDepth(0)
            .build();

    private final List<ConfigValidator> validators;
    private final SealingKeys keys;
    private final JsonSchemaFactory schemas;
    private final Map<Bytes, JsonSchema> compiled = new ConcurrentHashMap<>();

    /** @param rule that is broken, as a sentence */
    public record Fault(Key path, String rule) {}

    private record Attached(SchemaScope scope, Bytes json) {}

    private ConfigChecker(List<ConfigValidator> validators, SealingKeys keys) {
        this.keys = keys;
        this.validators = validators;
        this.schemas = JsonSchemaFactory.getInstance(
                SpecVersion.VersionFlag.V202012,
                builder -> builder.schemaLoaders(loaders ->
                        loaders.add(new AllowSchemaLoader(iri -> iri.toString().startsWith("classpath:draft")))));
    }

    /** With the validators on the class path and those of the plug-ins. */
    public static ConfigChecker withInstalledValidators(List<ConfigValidator> plugins, SealingKeys keys) {
        List<ConfigValidator> found = new ArrayList<>(plugins);
        ServiceLoader.load(ConfigValidator.class).forEach(found::add);
        return with(found, keys);
    }

    public static ConfigChecker with(List<ConfigValidator> validators, SealingKeys keys) {
        return new ConfigChecker(List.copyOf(validators), keys);
    }

    /**
     * What is wrong with the changes, by the schemas as of a revision; at most a hundred faults.
     *
     * @param mayOpen whether the recipient of the result may open the secrets of a layer
     */
    public List<Fault> faults(MapView view, long revision, List<ConfigChange> changes, Predicate<String> mayOpen) {
        return faults(view, revision, changes, List.of(), mayOpen);
    }

    /** @param edits changes of the schemas that take effect together with the values */
    public List<Fault> faults(
            MapView view,
            long revision,
            List<ConfigChange> changes,
            List<SchemaEdit> edits,
            Predicate<String> mayOpen) {
        Map<Key, Bytes> byPrefix = new TreeMap<>();
        ConfigSchemas.all(view, revision).forEach(schema -> byPrefix.put(schema.prefix(), schema.json()));
        edits.forEach(edit -> edit.json()
                .ifPresentOrElse(json -> byPrefix.put(edit.prefix(), json), () -> byPrefix.remove(edit.prefix())));
        List<Attached> attached = byPrefix.entrySet().stream()
                .map(schema -> new Attached(new SchemaScope(schema.getKey()), schema.getValue()))
                .toList();
        List<Fault> faults = new ArrayList<>();
        for (ConfigChange change : changes) {
            change.json()
                    .ifPresent(json ->
                            faults.addAll(check(change.path(), json, mayOpen, value -> faults(attached, value))));
        }
        return List.copyOf(faults.subList(0, Math.min(faults.size(), FAULTS_MAX)));
    }

    /**
     * A value to check.
     *
     * @param hasSecrets whether it contains secrets. The messages of schemas and validators may quote the value, and votes are stored
     *     in the log, so the faults of such a value only name the rule
     * @param isSealed whether {@code json} has the secrets in their sealed form
     */
    private record Checked(Key path, Bytes json, boolean hasSecrets, boolean isSealed) {
        Checked part(JsonNode part) {
            return new Checked(path, Bytes.utf8(part.toString()), hasSecrets, isSealed);
        }
    }

    /** Applies the rules to a value. A secret that this node cannot open is always a fault, which reveals nothing about its content. */
    private List<Fault> check(Key path, Bytes json, Predicate<String> mayOpen, Function<Checked, List<Fault>> rules) {
        if (!SealedText.occursIn(json)) {
            return rules.apply(new Checked(path, json, false, false));
        }
        try {
            Bytes opened = keys.open(path.toString(), json);
            boolean staysSealed =
                    LayerPath.split(path).map(LayerPath::layer).filter(mayOpen).isEmpty();
            return rules.apply(new Checked(path, staysSealed ? json : opened, true, staysSealed));
        } catch (SealingFailure failure) {
            return List.of(new Fault(path, failure.sentence()));
        }
    }

    private List<Fault> faults(List<Attached> attached, Checked value) {
        List<Fault> faults = new ArrayList<>();
        attached.forEach(schema -> faults.addAll(faultsIn(schema, value)));
        if (value.isSealed()) {
            return faults; // A validator would mistake the sealed text for the secret.
        }
        for (ConfigValidator validator : validators) {
            reason(validator, value.path(), value.json())
                    .map(rule -> value.hasSecrets()
                            ? "Validator " + validator.getClass().getName() + " rejected the sealed value."
                            : rule)
                    .ifPresent(rule -> faults.add(new Fault(value.path(), rule)));
        }
        return faults;
    }

    private static Optional<String> reason(ConfigValidator validator, Key path, Bytes json) {
        Turns.take();
        try {
            return validator.reasonAgainst(path.toString(), json.utf8());
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError broken) {
            return Optional.of("Validator " + validator.getClass().getName() + " failed: " + broken + ".");
        }
    }

    /** What is wrong with a value by one schema. */
    public List<Fault> faultsBy(Bytes schema, Key path, Bytes json, Predicate<String> mayOpen) {
        return check(path, json, mayOpen, value -> faultsBy(schema, value));
    }

    /** What is wrong with an entry by the schema of a prefix; empty if the prefix does not cover the entry. */
    public List<Fault> faultsIn(SchemaScope scope, Bytes schema, Key path, Bytes json, Predicate<String> mayOpen) {
        if (!scope.matches(path.toString())
                && CoveredValues.of(scope, path.toString(), json).isEmpty()) {
            return List.of();
        }
        return check(path, json, mayOpen, value -> faultsIn(new Attached(scope, schema), value));
    }

    private List<Fault> faultsIn(Attached schema, Checked value) {
        String path = value.path().toString();
        if (schema.scope().matches(path)) {
            return ApplicationSchemas.describedBy(value.path()).isPresent()
                    ? List.of()
                    : faultsBy(schema.json(), value);
        }
        List<Fault> faults = new ArrayList<>();
        List<JsonNode> values = CoveredValues.of(schema.scope(), path, value.json());
        if (values.isEmpty()) {
            return faults;
        }
        SchemaOutline outline = SchemaOutline.of(CoveredValues.parse(schema.json()));
        for (JsonNode covered : values) {
            faults.addAll(faultsBy(schema.json(), value.part(outline.typed(covered))));
        }
        return faults;
    }

    /** Compiles the schema of a whole application. @param schema without a {@linkplain #documentMalformation malformation} */
    public DocumentSchema documentSchema(Bytes schema) {
        Turns.take();
        return new DocumentSchema(schemas.getSchema(schema.utf8(), DOCUMENT_SETTINGS));
    }

    /** The size of the texts of all schemas that are kept in compiled form. */
    long compiledTextBytes() {
        return compiled.keySet().stream().mapToLong(Bytes::size).sum();
    }

    private boolean hasRoomFor(Bytes schema) {
        return compiled.size() < COMPILED_MAX && compiledTextBytes() + schema.size() <= COMPILED_TEXT_BYTES_MAX;
    }

    private List<Fault> faultsBy(Bytes schema, Checked value) {
        Turns.take();
        Key path = value.path();
        try {
            if (!compiled.containsKey(schema) && !hasRoomFor(schema)) {
                compiled.clear();
            }
            Set<ValidationMessage> violations = compiled.computeIfAbsent(
                            schema, text -> schemas.getSchema(text.utf8(), SETTINGS))
                    .validate(value.json().utf8(), InputFormat.JSON);
            return (value.isSealed() ? SealedViolations.decidable(violations) : violations)
                    .stream()
                            .map(broken -> value.hasSecrets()
                                    ? "The sealed value violates the schema rule " + broken.getType() + " at "
                                            + broken.getInstanceLocation() + "."
                                    : broken.getMessage())
                            .map(rule -> new Fault(path, rule))
                            .toList();
        } catch (RuntimeException unusable) {
            String why = value.hasSecrets() ? " on the sealed value" : ": " + reason(unusable);
            return List.of(new Fault(path, "The schema cannot be used" + why + "."));
        } catch (StackOverflowError tooDeep) {
            return List.of(new Fault(
                    path,
                    "The value is too long or too deeply nested to check against a pattern or reference"
                            + " in the schema."));
        }
    }

    /** Why this is no schema; empty when it is one. */
    public Optional<String> malformation(Bytes schema) {
        return malformation(schema, SETTINGS);
    }

    /** Why this cannot be the schema of a whole application; empty if it can. */
    public Optional<String> documentMalformation(Bytes schema) {
        return malformation(schema, DOCUMENT_SETTINGS);
    }

    private Optional<String> malformation(Bytes schema, SchemaValidatorsConfig settings) {
        Turns.take();
        try {
            Optional<String> broken =
                    schemas
                            .getSchema(SchemaLocation.of(draft(schema)))
                            .validate(schema.utf8(), InputFormat.JSON)
                            .stream()
                            .map(ValidationMessage::getMessage)
                            .findFirst();
            if (broken.isEmpty()) {
                schemas.getSchema(schema.utf8(), settings).initializeValidators();
            }
            return broken;
        } catch (RuntimeException | JsonProcessingException unusable) {
            return Optional.of(reason(unusable));
        } catch (StackOverflowError tooDeep) {
            return Optional.of("the schema is nested too deeply");
        }
    }

    /** The id of the draft that a schema is written in: the one it names, or else the newest. */
    private static String draft(Bytes schema) throws JsonProcessingException {
        JsonNode named = JsonMapperFactory.getInstance().readTree(schema.utf8()).path("$schema");
        if (!named.isTextual()) {
            return SchemaId.V202012;
        }
        List<String> known = Arrays.stream(SpecVersion.VersionFlag.values())
                .map(SpecVersion.VersionFlag::getId)
                .toList();
        return known.stream()
                .filter(id -> bare(id).equals(bare(named.textValue())))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("$schema must be one of " + String.join(", ", known)));
    }

    /** Without what people write in either way. */
    private static String bare(String id) {
        return id.replaceFirst("^https?:", "").replaceFirst("#$", "");
    }

    /** The library wraps what {@link BoundedExpressions} says of a pattern. */
    private static String reason(Exception unusable) {
        return unusable.getCause() instanceof IllegalArgumentException pattern
                ? String.valueOf(pattern.getMessage())
                : String.valueOf(unusable.getMessage());
    }
}
