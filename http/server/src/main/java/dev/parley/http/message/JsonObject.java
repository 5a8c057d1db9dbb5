package dev.parley.http.message;

import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.text.Nearest;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.WholeNumber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * A JSON object in the body of a request. Every method throws {@link Problem} with the JSON pointer of the field when the client sent
 * something else than asked for. Unknown fields are refused, and so are fields that come twice.
 */
public final class JsonObject {
    public static final int BODY_BYTES_MAX = 8 << 20;

    private final String pointer;
    private final JsonNode node;

    private JsonObject(String pointer, JsonNode node) {
        this.pointer = pointer;
        this.node = node;
    }

    /**
     * Reads the body of a request. The order in which problems are reported is fixed: malformed JSON or fields, then a content type
     * that is not accepted, then the rules of the resource.
     */
    public static <T> T read(Request request, Bytes content, Function<JsonObject, T> reader) {
        try {
            T read = reader.apply(parse(content));
            requireObjectType(request);
            return read;
        } catch (Problem problem) {
            if (problem.type().compareTo(ProblemType.UNSUPPORTED_TYPE) > 0) {
                requireObjectType(request);
            }
            throw problem;
        }
    }

    /** A text that is an object can only be meant as JSON; one such as {@code 5432} need not be. */
    private static void requireObjectType(Request request) {
        if (!request.mediaType().equals(Request.FETCHS_DEFAULT)) {
            JsonReader.requireJsonType(request);
        }
    }

    /** The field {@code data} of a body {@code {"data": …}}: any JSON value, without the spaces between its parts. */
    public static Bytes data(Request request, int dataBytesMax) {
        return read(request, request.body(dataBytesMax + 64), body -> {
            Bytes data = body.only(List.of("data")).json("data").orElseThrow(() -> body.missing("data"));
            if (data.size() > dataBytesMax) {
                throw Problem.of(
                        ProblemType.BODY_TOO_LARGE,
                        body.pointer("data"),
                        "data must be at most " + dataBytesMax + " bytes.");
            }
            return data;
        });
    }

    public static JsonObject parse(Bytes body) {
        return parse(body.unsafeArray(), 0, body.size());
    }

    public static JsonObject parse(byte[] body, int start, int length) {
        JsonNode node = JsonReader.read(body, start, length);
        if (!node.isObject()) {
            throw Problem.of(ProblemType.MALFORMED_JSON, "The body must be a JSON object.");
        }
        return new JsonObject("", node);
    }

    public String pointer() {
        return pointer;
    }

    public String pointer(String field) {
        return StrictJson.pointer(pointer, field);
    }

    /** @throws Problem when there is a field that is not known */
    public JsonObject only(Collection<String> known) {
        node.propertyNames().forEach(name -> {
            if (!known.contains(name)) {
                throw Problem.of(
                        ProblemType.UNKNOWN_FIELD,
                        pointer(name),
                        "Unknown field \"" + name + "\""
                                + Nearest.to(name, known)
                                        .map(nearest -> "; did you mean " + nearest + "?")
                                        .orElseGet(() -> "; the valid fields are " + String.join(", ", known) + "."));
            }
        });
        return this;
    }

    /** The names of the fields, in the order in which they were sent. */
    public List<String> names() {
        return node.propertyStream().map(Map.Entry::getKey).toList();
    }

    public boolean has(String field) {
        return node.has(field);
    }

    /** The name of the only field. @throws Problem when there is not exactly one, or it is not known */
    public String singleField(Collection<String> known) {
        only(known);
        if (node.size() != 1) {
            throw Problem.field(pointer, "Specify exactly one of " + String.join(", ", known) + ".");
        }
        return node.propertyNames().iterator().next();
    }

    public Optional<String> text(String field) {
        JsonNode value = node.get(field);
        if (value == null) {
            return Optional.empty();
        }
        if (!value.isString()) {
            throw Problem.field(pointer(field), field + stringRule(value));
        }
        return Optional.of(value.stringValue(null));
    }

    /** The reader turns a string with an unpaired surrogate into a node of another type. Only then is Unicode the problem. */
    private static String stringRule(JsonNode value) {
        String actual =
                switch (value.getNodeType()) {
                    case NUMBER -> "a number";
                    case BOOLEAN -> "a boolean";
                    case NULL -> "null";
                    case ARRAY -> "a list";
                    case OBJECT -> "an object";
                    default -> "";
                };
        return actual.isEmpty()
                ? " must be a string of well-formed Unicode."
                : " must be a string, not " + actual + ".";
    }

    /** A duration of {@code min} to {@code max}. */
    public Optional<Duration> duration(String field, Duration min, Duration max) {
        return Optional.ofNullable(node.get(field)).map(value -> Durations.parse(
                        value.isString() ? value.stringValue(null) : "")
                .filter(given -> given.compareTo(min) >= 0 && given.compareTo(max) <= 0)
                .orElseThrow(() -> Problem.field(
                        pointer(field),
                        field + " must be a duration from " + Durations.format(min) + " to " + Durations.format(max)
                                + ": a string with a whole number and a unit, such as \"30s\".")));
    }

    public String requiredText(String field) {
        return text(field).orElseThrow(() -> missing(field));
    }

    public Problem missing(String field) {
        return Problem.field(pointer(field), field + " is missing.");
    }

    /** The value of a field as JSON, of any type. */
    public Optional<Bytes> json(String field) {
        return Optional.ofNullable(node.get(field)).map(value -> Bytes.utf8(value.toString()));
    }

    /** The members of this object, of any type, in the order in which they were sent. */
    public Set<Map.Entry<String, JsonNode>> members() {
        return node.properties();
    }

    /** A whole number of {@code min} to {@code max}. */
    public Optional<Long> number(String field, long min, long max) {
        JsonNode value = node.get(field);
        if (value == null) {
            return Optional.empty();
        }
        OptionalLong number = value.isNumber() ? WholeNumber.of(value.decimalValue(), min, max) : OptionalLong.empty();
        if (number.isEmpty()) {
            throw Problem.field(pointer(field), field + " must be a whole number from " + min + " to " + max + ".");
        }
        return Optional.of(number.getAsLong());
    }

    /** Whether the field is {@code true}; false when it is missing. */
    public boolean flag(String field) {
        JsonNode value = node.get(field);
        if (value == null) {
            return false;
        }
        if (!value.isBoolean()) {
            throw Problem.field(pointer(field), field + " must be true or false.");
        }
        return value.booleanValue();
    }

    public boolean isObject(String field) {
        return node.has(field) && node.get(field).isObject();
    }

    public boolean isText(String field) {
        return node.has(field) && node.get(field).isString();
    }

    /** The value of a field that must be an object, as JSON. */
    public Optional<String> objectText(String field) {
        return has(field) ? Optional.of(object(field).node.toString()) : Optional.empty();
    }

    public JsonObject object(String field) {
        JsonNode value = node.get(field);
        if (value == null) {
            throw missing(field);
        }
        return object(pointer(field), value);
    }

    private static JsonObject object(String pointer, JsonNode value) {
        if (!value.isObject()) {
            throw Problem.field(pointer, "The value at " + pointer + " must be a JSON object.");
        }
        return new JsonObject(pointer, value);
    }

    /** The objects of a list; empty when the field is missing. */
    public List<JsonObject> objects(String field, int countMax) {
        JsonNode list = node.get(field);
        if (list == null) {
            return List.of();
        }
        if (!list.isArray() || list.size() > countMax) {
            throw Problem.field(pointer(field), field + " must be a list of at most " + countMax + " objects.");
        }
        List<JsonObject> objects = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            objects.add(object(pointer(field) + "/" + i, list.get(i)));
        }
        return objects;
    }

    /** The strings of a list; empty when the field is missing. */
    public List<String> texts(String field, int countMax) {
        JsonNode list = node.get(field);
        if (list == null) {
            return List.of();
        }
        if (!list.isArray() || list.size() > countMax) {
            throw Problem.field(pointer(field), field + " must be a list of at most " + countMax + " strings.");
        }
        List<String> texts = new ArrayList<>(list.size());
        for (JsonNode element : list) {
            if (!element.isString()) {
                throw Problem.field(pointer(field) + "/" + texts.size(), "This" + stringRule(element));
            }
            texts.add(element.stringValue(null));
        }
        return texts;
    }

    /** The bytes given as exactly one of {@code value} and {@code value_base64}. */
    public Bytes value() {
        return value(Limits.VALUE_BYTES_MAX);
    }

    /** As {@link #value()}, with another limit. */
    public Bytes value(int bytesMax) {
        if (has("value") == has("value_base64")) {
            throw Problem.field(pointer, "Specify either value or value_base64, but not both.");
        }
        String field = has("value") ? "value" : "value_base64";
        Bytes value = has("value") ? Bytes.utf8(requiredText("value")) : base64("value_base64");
        if (value.size() > bytesMax) {
            throw Problem.of(
                    ProblemType.BODY_TOO_LARGE, pointer(field), "A value must be at most " + bytesMax + " bytes.");
        }
        return value;
    }

    /** The bytes of a field that must be there. */
    public Bytes base64(String field) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(requiredText(field)));
        } catch (IllegalArgumentException malformed) {
            throw Problem.field(pointer(field), field + " must be base64.");
        }
    }
}
