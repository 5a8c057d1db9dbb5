package dev.parley.client.bind;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Makes an instance of a program's type from stored values, or refuses them with a reason. */
public enum ValueBinder {
    /** A record component without a value is refused unless it is an {@code Optional}. */
    REQUIRING_MEMBERS,

    /** A record component without a value is null, so the record's constructor can supply a default. Primitives are required. */
    PASSING_NULL;

    private static final String UNCONVERTIBLE = "the value cannot be converted to the target type";

    static final JsonMapper MAPPER = VerbatimJson.valueMapper()
            // Another program, or the next version of this one, may need the other values.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            // These three cover the types that Jackson still converts itself, such as JsonNode and AtomicLong.
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .addModule(new ExactTypesModule())
            .build();

    /**
     * @param fragments all that is stored under the bound name; none stands for an empty object
     * @throws UnbindableValue if a value does not fit its type
     * @throws IllegalArgumentException with the program's own message, if one of its constructors or setters refuses a value
     */
    public <T> T bind(List<JsonNode> fragments, Class<T> type) {
        JavaType target = MAPPER.constructType(type);
        if (fragments.isEmpty() && TreeShaper.isScalar(target)) {
            throw new UnbindableValue("", TreeShaper.NOT_SET);
        }
        TreeShaper shaper = new TreeShaper(MAPPER.deserializationConfig());
        try {
            JsonNode shaped = shaper.shape(
                    fragments.isEmpty() ? List.of(JsonNodeFactory.instance.objectNode()) : fragments, target, "");
            if (this == REQUIRING_MEMBERS
                    && (shaped.isNull() || !shaper.missing().isEmpty())) {
                throw new UnbindableValue(String.join(", ", shaper.missing()), TreeShaper.NOT_SET);
            }
            // Jackson reads text rather than the tree, because only then do its readers see the digits as they were
            // stored.
            return MAPPER.readValue(VerbatimJson.write(shaped), target);
        } catch (JacksonException unfit) {
            throw refusal(unfit, shaper.missing());
        }
    }

    /** Returns the instance that stands for no values at all, unless the type needs a value or would be a record with a null in it. */
    public static <T> Optional<T> defaultsOf(Class<T> type) {
        try {
            return Optional.of(PASSING_NULL.bind(List.of(), type)).filter(value -> !hasNullComponent(value));
        } catch (IllegalArgumentException needsValues) {
            return Optional.empty();
        }
    }

    private static boolean hasNullComponent(Object value) {
        if (!(value instanceof Record)) {
            return false;
        }
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            try {
                if (accessor.trySetAccessible() && accessor.invoke(value) == null) {
                    return true;
                }
            } catch (ReflectiveOperationException unreadable) {
                return true;
            }
        }
        return false;
    }

    /** Jackson's exception is never kept as the cause, because its message quotes the value. */
    private static IllegalArgumentException refusal(JacksonException unfit, List<String> missing) {
        String path = path(unfit);
        if (unfit instanceof StreamConstraintsException || unfit instanceof StreamReadException) {
            return new UnbindableValue(
                    path,
                    path.isEmpty()
                            ? "the value is nested too deeply, or has a number or a name that is too long"
                            : UNCONVERTIBLE);
        }
        if (unfit instanceof ExactTypesModule.Mismatch || unfit instanceof Jackson2Refusal.Refused) {
            return new UnbindableValue(path, unfit.getOriginalMessage());
        }
        if (unfit instanceof InvalidDefinitionException definition && definition.getType() != null) {
            return new UnbindableValue(
                    path, "Jackson cannot create a " + definition.getType().toCanonical());
        }
        if (unfit instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return new UnbindableValue(path, "expected " + describe(mismatch.getTargetType()));
        }
        boolean ofJdkType =
                unfit instanceof ValueInstantiationException failed && TreeShaper.isScalar(failed.getType());
        if (!ofJdkType
                && unfit.getCause() instanceof RuntimeException thrown
                && !(thrown instanceof JacksonException)) {
            String message = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
            String hint = missing.isEmpty() ? "" : " (" + String.join(", ", missing) + ": " + TreeShaper.NOT_SET + ")";
            return new IllegalArgumentException(message + hint, thrown);
        }
        return new UnbindableValue(path, UNCONVERTIBLE);
    }

    private static String path(JacksonException unfit) {
        StringBuilder path = new StringBuilder();
        for (JacksonException.Reference step : unfit.getPath()) {
            if (step.getPropertyName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : "/").append(step.getPropertyName());
            }
        }
        return path.toString();
    }

    private static String describe(Class<?> type) {
        if (type.isEnum()) {
            return "one of " + Arrays.toString(type.getEnumConstants());
        }
        return type.isArray() || Collection.class.isAssignableFrom(type)
                ? "a list"
                : "a value of type " + type.getSimpleName();
    }
}
