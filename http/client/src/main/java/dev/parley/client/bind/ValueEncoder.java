package dev.parley.client.bind;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Turns a program's object into JSON that {@link ValueBinder} reads back as an equal object. */
public final class ValueEncoder {
    private static final JsonMapper MAPPER = VerbatimJson.valueMapper()
            // As a string, NaN would be stored. As a bare word, it fails to parse below.
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .addModule(new SimpleModule()
                    .addSerializer(TemporalAmount.class, ToStringSerializer.instance)
                    .addSerializer(TemporalAccessor.class, ToStringSerializer.instance)
                    // Jackson would drop the name of the zone.
                    .addKeySerializer(ZonedDateTime.class, new ValueSerializer<ZonedDateTime>() {
                        @Override
                        public void serialize(ZonedDateTime key, JsonGenerator json, SerializationContext context) {
                            json.writeName(key.toString());
                        }
                    })
                    .addSerializer(ZoneId.class, ToStringSerializer.instance)
                    .addSerializer(Locale.class, ToStringSerializer.instance))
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
        } catch (JacksonException unfit) {
            throw new IllegalArgumentException(
                    "the value cannot be written as JSON: " + unfit.getOriginalMessage(), unfit);
        }
    }
}
