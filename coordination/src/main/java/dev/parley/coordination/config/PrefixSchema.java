package dev.parley.coordination.config;

import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The schema of a prefix, for the values of one request or vote. It is compiled when it first covers a value. Not thread-safe. */
public final class PrefixSchema {
    private static final int BYTES_PER_PAUSE = 16 << 10;

    private final SchemaScope scope;
    private final Bytes text;
    private final int formatLevel;
    private final SealingKeys keys;
    private final CheckPacer pacer;
    private @Nullable BoundedSchema compiled;
    private @Nullable SchemaOutline outline;
    private int bytesSincePause;

    PrefixSchema(SchemaScope scope, Bytes text, int formatLevel, SealingKeys keys, CheckPacer pacer) {
        this.scope = scope;
        this.text = text;
        this.formatLevel = formatLevel;
        this.keys = keys;
        this.pacer = pacer;
    }

    /**
     * The first rules that an entry breaks, as sentences; empty if the prefix does not cover the entry.
     *
     * @param mayOpen whether the recipient of the result may open the secrets of a layer
     */
    public List<String> brokenRules(Key path, Bytes json, Predicate<String> mayOpen) {
        if (LayerPath.isKeyOrder(path)
                || (!scope.matches(path.toString())
                        && CoveredValues.of(scope, path.toString(), json).isEmpty())) {
            return List.of();
        }
        try {
            return brokenRules(CheckedValue.of(path, json, keys, mayOpen));
        } catch (SealingFailure failure) {
            return List.of(failure.sentence());
        }
    }

    List<String> brokenRules(CheckedValue entry) {
        String path = entry.path().toString();
        pace(path.length());
        if (scope.matches(path)) {
            return ApplicationSchemas.describedBy(entry.path()).isPresent() ? List.of() : validate(entry);
        }
        if (!scope.endsInLayerOf(path)) {
            return List.of();
        }
        pace(entry.json().size());
        List<String> rules = new ArrayList<>();
        long chars = 0;
        for (JsonNode covered : CoveredValues.of(scope, path, entry.json())) {
            if (outline == null) {
                outline = SchemaOutline.of(CoveredValues.parse(text));
            }
            for (String rule : validate(entry.part(outline.typed(covered)))) {
                rules.add(rule);
                chars += rule.length();
            }
            if (rules.size() >= KeptViolations.COUNT_MAX || chars >= KeptViolations.CHARS_MAX) {
                break;
            }
        }
        return rules;
    }

    /** Finding the values that the prefix covers is work too, which each of a thousand schemas may do for each entry. */
    private void pace(int bytes) {
        bytesSincePause += bytes;
        if (bytesSincePause > BYTES_PER_PAUSE) {
            bytesSincePause = 0;
            pacer.pause(0);
        }
    }

    private List<String> validate(CheckedValue value) {
        if (compiled == null) {
            compiled = new BoundedSchema(text, formatLevel, pacer);
        }
        try {
            return compiled.violations(
                    (long) BoundedSchema.TREE_BYTES_PER_BYTE * value.json().size(),
                    () -> BoundedSchema.parse(value.json()),
                    json -> value.isSealed() ? Optional.of(SealedViolations.undecidedIn(json)) : Optional.empty(),
                    broken -> value.hasSecrets()
                            ? "The sealed value violates the schema rule " + broken.getKeyword() + " at "
                                    + broken.getInstanceLocation() + "."
                            : ViolationMessages.sentence(broken));
        } catch (UnusableSchema unusable) {
            compiled = null; // it may be half compiled
            if (unusable.isTooDeep()) {
                return List.of(
                        "The value is too long or too deeply nested to check against a pattern or reference in the schema.");
            }
            String why = value.hasSecrets() ? " on the sealed value" : ": " + unusable.getMessage();
            return List.of("The schema cannot be used" + why + ".");
        }
    }
}
