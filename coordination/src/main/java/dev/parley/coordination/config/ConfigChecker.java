package dev.parley.coordination.config;

import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigSchemas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Whether values of the configuration may be: by the JSON Schemas (draft 2020-12 unless they say otherwise) attached to
 * prefixes of their paths, and by the validators installed. Schemas refer to nothing outside themselves. Any thread.
 *
 * <p>Whether an opened secret passes a rule reveals something about the secret: with {@code uniqueItems}, for example, whether it equals a
 * guess. Rules therefore see a secret only if the recipient of the result may open it.
 *
 * <p>A check that a request sets off {@linkplain Turns#compute takes turns}, and ends with the request's timeout.
 */
public final class ConfigChecker {
    private final List<ConfigValidator> validators;
    private final SealingKeys keys;
    private final CheckPacer pacer;

    /** @param rule that is broken, as a sentence */
    public record Fault(Key path, String rule) {}

    private ConfigChecker(List<ConfigValidator> validators, SealingKeys keys, CheckPacer pacer) {
        this.validators = validators;
        this.keys = keys;
        this.pacer = pacer;
    }

    /** With the validators on the class path and those of the plug-ins. */
    public static ConfigChecker withInstalledValidators(List<ConfigValidator> plugins, SealingKeys keys) {
        List<ConfigValidator> found = new ArrayList<>(plugins);
        ServiceLoader.load(ConfigValidator.class).forEach(found::add);
        return with(found, keys);
    }

    public static ConfigChecker with(List<ConfigValidator> validators, SealingKeys keys) {
        return new ConfigChecker(List.copyOf(validators), keys, Turns::compute);
    }

    /** The same checker for a thread that serves no request, and so has neither turns nor a deadline. */
    ConfigChecker pacedBy(CheckPacer other) {
        return new ConfigChecker(validators, keys, other);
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
        var faults = new FirstFaults();
        Map<Integer, CheckedValue> values = new LinkedHashMap<>();
        for (int index = 0; index < changes.size(); index++) {
            ConfigChange change = changes.get(index);
            try {
                if (change.json().isPresent() && LayerPath.isKeyOrder(change.path())) {
                    faults.add(
                            index,
                            change.path(),
                            rulesOfOrder(view, StrictJson.stored(change.json().get())));
                } else if (change.json().isPresent()) {
                    values.put(
                            index, CheckedValue.of(change.path(), change.json().get(), keys, mayOpen));
                }
            } catch (SealingFailure failure) {
                faults.add(index, change.path(), List.of(failure.sentence()));
            }
        }
        if (!values.isEmpty()) {
            // Only one schema at a time is in memory, because a thousand of them would not fit.
            forEachSchema(view, revision, edits, (prefix, text) -> {
                PrefixSchema schema = prefixSchema(new SchemaScope(prefix), text, ClusterState.formatLevel(view));
                faults.check(values, schema::brokenRules);
            });
            faults.check(values, this::rulesOfValidators);
        }
        return faults.list();
    }

    /** An order is no value, so schemas and validators do not see it. */
    private static List<String> rulesOfOrder(MapView view, JsonNode order) {
        if (ClusterState.formatLevel(view) < EntryCodec.LEVEL_OF_INTENDED_CONFIG) {
            return List.of("The order of a layer's keys can be stored only after all nodes have been upgraded.");
        }
        return order.isArray() && order.valueStream().allMatch(JsonNode::isString)
                ? List.of()
                : List.of("This entry holds the order of its layer's keys, and must be a list of names.");
    }

    private static void forEachSchema(
            MapView view, long revision, List<SchemaEdit> edits, BiConsumer<Key, Bytes> action) {
        Map<Key, Optional<Bytes>> edited = new TreeMap<>();
        edits.forEach(edit -> edited.put(edit.prefix(), edit.json()));
        if (ConfigSchemas.revision(view) > 0) {
            view.scan(Keyspace.CONFIG_SCHEMA, KeyRange.ALL, revision, false, (prefix, live) -> {
                if (!edited.containsKey(prefix)) {
                    action.accept(prefix, live.value());
                }
                return true;
            });
        }
        edited.forEach((prefix, text) -> text.ifPresent(json -> action.accept(prefix, json)));
    }

    /** The faults that are reported: the first ones in the order of the changes, whatever the order in which they are found. */
    private static final class FirstFaults {
        private record Found(int change, Fault fault) {}

        private final List<Found> found = new ArrayList<>();
        private boolean isFull;

        /** @param values by the index of their change, in that order */
        void check(Map<Integer, CheckedValue> values, Function<CheckedValue, List<String>> rules) {
            values.forEach((change, value) -> {
                if (!isFull || change < found.getLast().change()) {
                    add(change, value.path(), rules.apply(value));
                }
            });
        }

        void add(int change, Key path, List<String> rules) {
            if (rules.isEmpty()) {
                return;
            }
            rules.forEach(rule -> found.add(new Found(change, new Fault(path, rule))));
            found.sort(Comparator.comparingInt(Found::change));
            long chars = 0;
            for (int count = 1; count <= found.size(); count++) {
                chars += found.get(count - 1).fault().rule().length();
                if (count == KeptViolations.COUNT_MAX || chars >= KeptViolations.CHARS_MAX) {
                    found.subList(count, found.size()).clear();
                    isFull = true;
                }
            }
        }

        List<Fault> list() {
            return found.stream().map(Found::fault).toList();
        }
    }

    private List<String> rulesOfValidators(CheckedValue value) {
        if (value.isSealed()) {
            return List.of(); // A validator would mistake the sealed text for the secret.
        }
        List<String> rules = new ArrayList<>();
        for (ConfigValidator validator : validators) {
            reason(validator, value.path(), value.json())
                    .map(rule -> value.hasSecrets()
                            ? "Validator " + validator.getClass().getName() + " rejected the sealed value."
                            : rule)
                    .ifPresent(rules::add);
        }
        return rules;
    }

    private static Optional<String> reason(ConfigValidator validator, Key path, Bytes json) {
        Turns.compute(0);
        try {
            return validator.reasonAgainst(path.toString(), json.utf8());
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError broken) {
            return Optional.of("Validator " + validator.getClass().getName() + " failed: " + broken + ".");
        }
    }

    public PrefixSchema prefixSchema(SchemaScope scope, Bytes schema, int formatLevel) {
        return new PrefixSchema(scope, schema, formatLevel, keys, pacer);
    }

    /** The schema of a whole application. @param schema without a {@linkplain #documentMalformation malformation} */
    public DocumentSchema documentSchema(Bytes schema, int formatLevel) {
        return new DocumentSchema(new BoundedSchema(schema, formatLevel, pacer));
    }

    /** Why this is no schema; empty when it is one. */
    public Optional<String> malformation(Bytes schema) {
        return BoundedSchema.malformation(schema, true, pacer);
    }

    /** Why this cannot be the schema of a whole application; empty if it can. */
    public Optional<String> documentMalformation(Bytes schema) {
        return BoundedSchema.malformation(schema, false, pacer);
    }
}
