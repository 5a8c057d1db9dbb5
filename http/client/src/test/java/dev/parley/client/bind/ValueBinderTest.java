package dev.parley.client.bind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.Period;
import java.time.ZoneId;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ValueBinderTest {
    enum Mode {
        FAST,
        SAFE
    }

    record Pool(int maxSize) {}

    record Db(String host, Pool pool) {}

    /** Single quotes stand for double quotes. */
    private static JsonNode json(String text) {
        return VerbatimJson.parse(text.replace('\'', '"').getBytes(UTF_8));
    }

    private static <T> T bind(String text, Class<T> type) {
        return ValueBinder.REQUIRING_MEMBERS.bind(List.of(json(text)), type);
    }

    private static String refusal(String text, Class<?> type) {
        var refused = assertThrows(UnbindableValue.class, () -> bind(text, type), text);
        assertNull(refused.getCause());
        return refused.getMessage();
    }

    @Test
    void aMemberIsFilledFromItsUsualSpellings() {
        for (String name : List.of("maxSize", "max-size", "max_size", "MAX_SIZE")) {
            assertEquals(new Pool(20), bind("{'" + name + "':20,'other':1}", Pool.class));
        }
        assertEquals(new Pool(20), bind("{'max-size':20,'maxSize':20}", Pool.class));
        assertEquals(
                "maxSize: several spellings of this name have different values",
                refusal("{'max-size':20,'maxSize':10}", Pool.class));
        record Both(String userName, String username) {}
        assertEquals(new Both("a", "b"), bind("{'userName':'a','username':'b'}", Both.class));
    }

    @Test
    void aStoredValueDoesNotDependOnJacksonsDefaults() {
        enum Level {
            LOW;

            @Override
            public String toString() {
                return "a label";
            }
        }
        class Bean {
            public final Level level = Level.LOW;
            public final Date changed = new Date(5);
        }
        assertEquals(
                "{\"level\":\"LOW\",\"changed\":5}",
                ValueEncoder.toJson(new Bean()).toString());
        assertEquals("\"de_DE\"", ValueEncoder.toJson(Locale.GERMANY).toString());
        assertEquals(Level.LOW, bind("'low'", Level.class));
        assertEquals(Month.MARCH, bind("'march'", Month.class));
        assertThrows(UnbindableValue.class, () -> bind("3", Month.class));
        assertEquals(Path.of(""), bind("''", Path.class));
        assertEquals(1, bind("[".repeat(600) + "]".repeat(600), List.class).size());
    }

    @Test
    void dotsAndNestingAreTheSameName() {
        Db expected = new Db("a", new Pool(3));
        for (String tree : List.of(
                "{'db':{'host':'a','pool':{'max-size':3}}}",
                "{'db.host':'a','db.pool.max-size':'3','dbx.host':'b'}",
                "{'db':{'pool.max-size':3,'host.comment':'ignored'},'db.host':'a'}")) {
            assertEquals(expected, ValueBinder.REQUIRING_MEMBERS.bind(DottedNames.select(json(tree), "db/"), Db.class));
            for (String path : List.of("db/pool/max-size", "db.pool.max-size")) {
                assertEquals(3, ValueBinder.REQUIRING_MEMBERS.bind(DottedNames.select(json(tree), path), int.class));
            }
        }
    }

    @Test
    void listsAreBuiltFromIndexedNames() {
        record Cluster(List<String> hosts, List<Pool> pools) {}
        assertEquals(
                new Cluster(List.of("a", "b"), List.of(new Pool(1))),
                bind("{'hosts[1]':'b','hosts[0]':'a','pools[0].max-size':'1'}", Cluster.class));
        assertEquals(
                "hosts: expected a list, but element [1] is missing",
                refusal("{'hosts[0]':'a','hosts[2]':'c','pools':[]}", Cluster.class));
        assertEquals(
                "pools[1]/maxSize: no value is set",
                refusal("{'hosts':[],'pools':[{'max_size':1},{}]}", Cluster.class));
    }

    @Test
    void theKeysOfAMapKeepTheirSpellingAndTheirDots() {
        record Maps(Map<String, String> level, Map<String, Pool> pools) {}
        assertEquals(
                new Maps(
                        Map.of("org", "info", "org.my-web", "debug", "com.a_b", "warn"),
                        Map.of("example.com", new Pool(1), "a.b", new Pool(2))),
                bind(
                        "{'level':{'org':'info','com':{'a_b':'warn'}},'level.org.my-web':'debug',"
                                + "'pools.example.com.max-size':1,'pools':{'a.b':{'max-size':2}}}",
                        Maps.class));
    }

    @Test
    void aMissingMemberIsNamed() {
        assertEquals("host, pool: no value is set", refusal("{}", Db.class));
        assertEquals("pool/maxSize: no value is set", refusal("{'host':'a','pool':{}}", Db.class));
        assertEquals("no value is set", refusal("null", Db.class));
        assertEquals(new Db(null, new Pool(1)), bind("{'host':null,'pool.maxSize':1}", Db.class));
    }

    @Test
    void aBindingOfAPathPassesNullAndNamesItIfTheConstructorObjects() {
        record Checked(String host) {
            Checked {
                if (host == null) {
                    throw new IllegalArgumentException("no way");
                }
            }
        }
        assertEquals(new Db(null, null), ValueBinder.PASSING_NULL.bind(List.of(), Db.class));
        var refused = assertThrows(
                IllegalArgumentException.class, () -> ValueBinder.PASSING_NULL.bind(List.of(), Checked.class));
        assertEquals("no way (host: no value is set)", refused.getMessage());
    }

    @Test
    void anOptionalMayBeMissingNullOrEmpty() {
        record Options(Optional<Pool> pool, Optional<Duration> timeout, OptionalInt port, Optional<String> name) {}
        Options none = new Options(Optional.empty(), Optional.empty(), OptionalInt.empty(), Optional.empty());
        assertEquals(none, bind("{}", Options.class));
        assertEquals(none, bind("{'pool':null,'timeout':'','port':'','name':null}", Options.class));
        assertEquals(
                new Options(
                        Optional.of(new Pool(2)), Optional.of(Duration.ofDays(7)), OptionalInt.of(80), Optional.of("")),
                bind("{'pool.max-size':2,'timeout':'7d','port':'80','name':''}", Options.class));
        refusal("{'port':80.5}", Options.class);
    }

    @Test
    void timeTypesAreReadInIsoFormat() {
        assertEquals(Instant.ofEpochSecond(1), bind("'1970-01-01T00:00:01Z'", Instant.class));
        assertEquals(LocalDate.of(2030, 1, 31), bind("'2030-01-31'", LocalDate.class));
        assertEquals(LocalTime.of(12, 30), bind("'12:30'", LocalTime.class));
        assertEquals(ZoneId.of("Europe/Paris"), bind("'Europe/Paris'", ZoneId.class));
        assertEquals(Period.ofDays(7), bind("'7d'", Period.class));
        assertEquals(DayOfWeek.MONDAY, bind("'monday'", DayOfWeek.class));
        refusal("'2030-02-30'", LocalDate.class);
        for (String bad : List.of("30", "'30'", "'1.5h'", "'PT0.0000000001S'", "''", "true", "{}", "['1s']")) {
            refusal(bad, Duration.class);
        }
    }

    @Test
    void aNumberIsNeitherAnEnumNorACharacterCodeNorTrue() {
        assertEquals(Mode.SAFE, bind("'safe'", Mode.class));
        for (String bad : List.of("1", "'1'", "''", "'slow'")) {
            assertEquals("expected one of [FAST, SAFE]", refusal(bad, Mode.class));
        }
        refusal("65", char.class);
        refusal("2", boolean.class);
        assertEquals(true, bind("'TRUE'", boolean.class));
    }

    @Test
    void numbersKeepTheirDigitsInEveryKindOfTarget() {
        for (String text : List.of("1.10", "0.0000001", "1e3", "-0", "123456789012345678901234567890")) {
            assertEquals(text, bind(text, String.class));
        }
        BigDecimal price = new BigDecimal("12345678901234567.890");
        assertEquals(Map.of("a", price, "b", 0.5, "c", 7), bind("{'a':" + price + ",'b':0.5,'c':7}", Map.class));
        assertEquals(price, bind(price.toString(), JsonNode.class).decimalValue());
        assertArrayEquals(new int[] {1, 2}, bind("[1,'2']", int[].class));
        assertArrayEquals(new byte[] {1, 2}, bind("'AQI='", byte[].class));
        assertEquals("[1]: expected a whole number from -128 to 127", refusal("[1,200]", byte[].class));
        refusal("[1,null]", int[].class);
        refusal("[1e-400]", double[].class);
        for (String bad : List.of("1e999999999", "1e-999999999", "1e99999999999", "9".repeat(5_000), "''", "'0x10'")) {
            refusal(bad, Long.class);
            refusal(bad, Double.class);
        }
    }

    @Test
    void aRefusalNeverQuotesTheValue() {
        for (Class<?> type : List.of(
                int.class,
                Duration.class,
                Mode.class,
                UUID.class,
                URI.class,
                Pattern.class,
                Pool.class,
                List.class,
                Map.class,
                byte[].class)) {
            assertEquals(-1, refusal("'hunter2 ('", type).indexOf("hunter"), type.getName());
        }
    }

    public static final class Bean {
        public int maxSize = 4;
        public String name = "unnamed";
    }

    record Money(String text) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Money {}
    }

    @Test
    void classesAndJacksonAnnotationsWork() {
        Bean bean = bind("{'max-size':'9'}", Bean.class);
        assertEquals(List.of(9, "unnamed"), List.of(bean.maxSize, bean.name));
        record Annotated(
                @JsonProperty("a.b") int first,
                @JsonAlias("old") int second,
                @JsonIgnore String third,
                Money price) {}
        assertEquals(
                new Annotated(1, 2, null, new Money("5 EUR")),
                bind("{'a.b':1,'old':2,'price':'5 EUR'}", Annotated.class));
    }
}
