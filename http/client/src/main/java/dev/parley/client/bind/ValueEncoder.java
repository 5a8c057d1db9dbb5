package dev.parley.client.bind;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns a program's object into JSON that {@link ValueBinder} reads back as an equal object. */
public final class ValueEncoder {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            // As a string, NaN would be stored. As a bare word, it fails to parse below.
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .addModule(new SimpleModule()
                    .addSerializer(TemporalAmount.class, ToStringSerializer.instance)
                    .addSerializer(TemporalAccessor.class, ToStringSerializer.instance)
                    .addSerializer(ZoneId.class, ToStringSerializer.instance)
                    .addSerializer(Optional.class, ValueEncoder.<Object>unwrapping(optional -> (Optional<?>) optional))
                    .addSerializer(
                            OptionalInt.class,
                            unwrapping(number -> number.stream().boxed().findAny()))
                    .addSerializer(
                            OptionalLong.class,
                            unwrapping(number -> number.stream().boxed().findAny()))
                    .addSerializer(
                            OptionalDouble.class,
                            unwrapping(number -> number.stream().boxed().findAny())))
            .build();

    private ValueEncoder() {}

    /** @throws IllegalArgumentException if JSON cannot express the value */
    public static JsonNode toJson(@Nullable Object value) {
        try {
            JsonNode json = VerbatimJson.parse(MAPPER.writeValueAsBytes(value));
            if (json.isMissingNode()) {
                throw new IllegalArgumentException("JSON cannot express NaN or an infinite number");
            }
            return json;
        } catch (JsonProcessingException unfit) {
            throw new IllegalArgumentException(
                    "the value cannot be written as JSON: " + unfit.getOriginalMessage(), unfit);
        }
    }

    private static <T> JsonSerializer<T> unwrapping(Function<T, Optional<?>> content) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(content.apply(value).orElse(null), json);
            }
        };
    }
}
