package dev.parley.coordination.process.kind;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.store.data.WholeNumber;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the arguments of a specification and collects what is wrong with them. Ask for every field there may be, then for
 * the faults: a field nobody asked for is one. One thread.
 */
public final class ArgumentReader {
    /** A number with more digits behind the point, or zeros before it, is shown with an exponent. */
    private static final int PLAIN_DIGITS_MAX = 30;

    private static final ObjectMapper JSON =
            ExactNumbers.mapper(JsonLimits.factory().build()).build();

    private final JsonNode object;
    private final List<Fault> faults = new ArrayList<>();
    private final Set<String> known = new LinkedHashSet<>();

    public ArgumentReader(String json) {
        JsonNode read = MissingNode.getInstance();
        try {
            read = JSON.readTree(json);
        } catch (JacksonException malformed) {
            // Said below.
        }
        object = read;
        if (!object.isObject()) {
            fault("", "must be a JSON object");
        }
    }

    /** A text of 1 to {@code charsMax} characters; empty, and a fault, when there is none. */
    public Optional<String> text(String field, int charsMax) {
        if (!has(field)) {
            fault("/" + field, "is required");
            return Optional.empty();
        }
        return optionalText(field, charsMax);
    }

    /** As {@link #text}, but may be left out. */
    public Optional<String> optionalText(String field, int charsMax) {
        known.add(field);
        JsonNode value = object.path(field);
        if (value.isMissingNode()) {
            return Optional.empty();
        }
        if (!value.isString()
                || value.stringValue().isEmpty()
                || value.stringValue().length() > charsMax
                || value.stringValue().chars().anyMatch(c -> c < ' ')) {
            fault("/" + field, "must be a string of 1 to " + charsMax + " characters without control characters");
            return Optional.empty();
        }
        return Optional.of(value.stringValue());
    }

    /** One of the words; the first when it is left out. */
    public String word(String field, List<String> words) {
        known.add(field);
        JsonNode value = object.path(field);
        if (value.isMissingNode()) {
            return words.getFirst();
        }
        if (!value.isString() || !words.contains(value.stringValue())) {
            fault("/" + field, "must be one of " + String.join(", ", words));
            return words.getFirst();
        }
        return value.stringValue();
    }

    /** A whole number from {@code min} to {@code max}; {@code fallback} when it is left out. */
    public long number(String field, long fallback, long min, long max) {
        known.add(field);
        JsonNode value = object.path(field);
        if (value.isMissingNode()) {
            return fallback;
        }
        OptionalLong number = value.isNumber() ? WholeNumber.of(value.decimalValue(), min, max) : OptionalLong.empty();
        if (number.isEmpty()) {
            fault("/" + field, "must be a whole number from " + min + " to " + max);
        }
        return number.orElse(fallback);
    }

    /** Texts, numbers and truth values by name, as texts; none when it is left out. */
    public SortedMap<String, String> texts(String field) {
        known.add(field);
        SortedMap<String, String> texts = new TreeMap<>();
        JsonNode value = object.path(field);
        if (!value.isMissingNode() && !value.isObject()) {
            fault("/" + field, "must be an object");
        }
        value.properties().forEach(each -> {
            if (each.getValue().isValueNode() && !each.getValue().isNull()) {
                texts.put(each.getKey(), plain(each.getValue()));
            } else {
                fault("/" + field + "/" + escaped(each.getKey()), "must be a string, a number or a boolean");
            }
        });
        return texts;
    }

    /** Many programs do not know exponents, and {@code bc} takes {@code 5E-7} for a difference. */
    private static String plain(JsonNode value) {
        return value.isBigDecimal() && Math.abs(value.decimalValue().scale()) <= PLAIN_DIGITS_MAX
                ? value.decimalValue().toPlainString()
                : value.asString("");
    }

    public boolean has(String field) {
        known.add(field);
        return object.has(field);
    }

    /** @param pointer into the arguments, as {@code /key} */
    public void fault(String pointer, String rule) {
        faults.add(new Fault(pointer, rule));
    }

    /** What was found so far, and the fields nobody asked for. */
    public List<Fault> faults() {
        List<Fault> all = new ArrayList<>(faults);
        object.propertyNames().forEach(name -> {
            if (!known.contains(name)) {
                all.add(new Fault(
                        "/" + escaped(name), "is not a known field; the valid fields are " + String.join(", ", known)));
            }
        });
        return List.copyOf(all);
    }

    /** A name as a part of a JSON pointer. */
    public static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }
}
