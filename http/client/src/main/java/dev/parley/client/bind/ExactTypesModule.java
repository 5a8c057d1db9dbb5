package dev.parley.client.bind;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.ReferenceType;

/** Replaces Jackson's lenient conversions with those of {@link ExactScalars}, also for {@code Optional} and {@code java.time}. */
final class ExactTypesModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    ExactTypesModule() {
        addNumbers();
        addTimes();
        add("true or false", ExactScalars::toBoolean, boolean.class, Boolean.class);
        add("one character", ExactScalars::toChar, char.class, Character.class);
        // Jackson would turn the empty path into null.
        add("a value of type Path", ExactTypesModule::path, Path.class);
        addDeserializer(OptionalInt.class, new OptionalReader<>(Integer.class, OptionalInt::of, OptionalInt.empty()));
        addDeserializer(OptionalLong.class, new OptionalReader<>(Long.class, OptionalLong::of, OptionalLong.empty()));
        addDeserializer(
                OptionalDouble.class, new OptionalReader<>(Double.class, OptionalDouble::of, OptionalDouble.empty()));
    }

    private void addNumbers() {
        add(
                range(Byte.MIN_VALUE, Byte.MAX_VALUE),
                text -> ExactScalars.integer(text).byteValueExact(),
                byte.class,
                Byte.class);
        add(
                range(Short.MIN_VALUE, Short.MAX_VALUE),
                text -> ExactScalars.integer(text).shortValueExact(),
                short.class,
                Short.class);
        add(
                range(Integer.MIN_VALUE, Integer.MAX_VALUE),
                text -> ExactScalars.integer(text).intValueExact(),
                int.class,
                Integer.class);
        add(
                range(Long.MIN_VALUE, Long.MAX_VALUE),
                text -> ExactScalars.integer(text).longValueExact(),
                long.class,
                Long.class);
        add("a number that fits in a float without losing precision", ExactScalars::toFloat, float.class, Float.class);
        add(
                "a number that fits in a double without losing precision",
                ExactScalars::toDouble,
                double.class,
                Double.class);
        String digits = " of up to " + ExactScalars.DIGITS_MAX + " digits";
        add("a whole number" + digits, ExactScalars::integer, BigInteger.class);
        add("a number" + digits, ExactScalars::decimal, BigDecimal.class);
        add("a number" + digits, ExactScalars::number, Number.class);
    }

    private void addTimes() {
        add("a duration such as 500ms, 30s, 5m, 1h, 7d or PT30S", ExactScalars::duration, Duration.class);
        add("a period such as 7d or P1Y2M", ExactScalars::period, Period.class);
        add("an instant such as 2030-01-31T12:00:00Z", Instant::parse, Instant.class);
        add("a date such as 2030-01-31", LocalDate::parse, LocalDate.class);
        add("a time such as 12:30", LocalTime::parse, LocalTime.class);
        add("a date and time such as 2030-01-31T12:30", LocalDateTime::parse, LocalDateTime.class);
        add("a date and time such as 2030-01-31T12:30+01:00", OffsetDateTime::parse, OffsetDateTime.class);
        add("a date and time such as 2030-01-31T12:30+01:00[Europe/Paris]", ZonedDateTime::parse, ZonedDateTime.class);
        add("a time such as 12:30+01:00", OffsetTime::parse, OffsetTime.class);
        add("a year such as 2030", Year::parse, Year.class);
        add("a month such as 2030-01", YearMonth::parse, YearMonth.class);
        add("a day of the year such as --01-31", MonthDay::parse, MonthDay.class);
        add("a time zone such as Europe/Paris", ZoneId::of, ZoneId.class);
        add("an offset such as +01:00", ZoneOffset::of, ZoneOffset.class);
        // Unlike for other enums, Jackson would accept a number here, and count the months from 0.
        add(
                "one of " + Arrays.toString(Month.values()),
                text -> Month.valueOf(text.toUpperCase(Locale.ROOT)),
                Month.class);
    }

    private static Path path(String text) {
        if (text.regionMatches(true, 0, "file:", 0, "file:".length())) {
            return Path.of(URI.create(text));
        }
        if (text.contains("://")) {
            throw new IllegalArgumentException();
        }
        return Path.of(text);
    }

    private static String range(long min, long max) {
        return "a whole number from " + min + " to " + max;
    }

    private <T> void add(String expected, Function<String, T> convert, Class<T> primitive, Class<T> boxed) {
        add(expected, convert, primitive);
        add(expected, convert, boxed);
    }

    private <T> void add(String expected, Function<String, T> convert, Class<T> type) {
        addDeserializer(type, new ScalarReader<>(type, expected, convert));
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public @Nullable ValueDeserializer<?> findReferenceDeserializer(
                    ReferenceType type,
                    DeserializationConfig config,
                    BeanDescription.Supplier description,
                    @Nullable TypeDeserializer contentTypeReader,
                    @Nullable ValueDeserializer<?> contentReader) {
                return type.hasRawClass(Optional.class)
                        ? new OptionalReader<Object, Optional<?>>(
                                type.containedTypeOrUnknown(0), Optional::ofNullable, Optional.empty())
                        : null;
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return type == Optional.class;
            }
        });
        context.addDeserializerModifier(new PrimitiveArrays());
    }

    /** A value that a reader of this module refuses. Unlike Jackson's messages, its message does not quote the value. */
    static final class Mismatch extends DatabindException {
        private static final long serialVersionUID = 1;

        Mismatch(JsonParser parser, String expected) {
            super(parser, "expected " + expected);
        }
    }

    private static final class ScalarReader<T> extends StdScalarDeserializer<T> {

        private final String expected;
        private final Function<String, T> convert;

        ScalarReader(Class<T> type, String expected, Function<String, T> convert) {
            super(type);
            this.expected = expected;
            this.convert = convert;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) {
            if (!parser.currentToken().isScalarValue()) {
                throw new Mismatch(parser, expected);
            }
            String text = parser.getString();
            try {
                // Properties files keep trailing spaces. A single character may be a space itself.
                return convert.apply(text.length() > 1 ? text.strip() : text);
            } catch (RuntimeException unfit) {
                throw new Mismatch(parser, expected);
            }
        }

        @Override
        public @Nullable T getNullValue(DeserializationContext context) {
            if (handledType().isPrimitive()) {
                throw new Mismatch(context.getParser(), expected);
            }
            return null;
        }
    }

    private static final class OptionalReader<C, T> extends ValueDeserializer<T> {
        private final Type contentType;
        private final Function<C, T> present;
        private final T empty;

        OptionalReader(Type contentType, Function<C, T> present, T empty) {
            this.contentType = contentType;
            this.present = present;
            this.empty = empty;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) {
            JavaType type = context.getTypeFactory().constructType(contentType);
            // Properties and env files can only write null as an empty string.
            if (parser.hasToken(JsonToken.VALUE_STRING)
                    && parser.getStringLength() == 0
                    && !type.getRawClass().isAssignableFrom(String.class)) {
                return empty;
            }
            return present.apply(context.readValue(parser, type));
        }

        @Override
        public T getNullValue(DeserializationContext context) {
            return empty;
        }
    }

    /** Jackson converts the elements of primitive arrays itself, bypassing the readers above. */
    private static final class PrimitiveArrays extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public ValueDeserializer<?> modifyArrayDeserializer(
                DeserializationConfig config,
                ArrayType type,
                BeanDescription.Supplier description,
                ValueDeserializer<?> standard) {
            JavaType element = type.getContentType();
            if (!element.isPrimitive()) {
                return standard;
            }
            return new ValueDeserializer<Object>() {
                @Override
                public Object deserialize(JsonParser parser, DeserializationContext context) {
                    if (!parser.isExpectedStartArrayToken()) {
                        return standard.deserialize(parser, context); // Base64 for byte[], a string for char[]
                    }
                    List<?> values = context.readValue(
                            parser, context.getTypeFactory().constructCollectionType(List.class, element));
                    Object array = Array.newInstance(element.getRawClass(), values.size());
                    for (int i = 0; i < values.size(); i++) {
                        Array.set(array, i, values.get(i));
                    }
                    return array;
                }
            };
        }
    }
}
