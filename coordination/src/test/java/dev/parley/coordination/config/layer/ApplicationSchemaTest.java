package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ApplicationSchemaTest {
    private static final ConfigChecker CHECKER = ConfigChecker.with(List.of(), SealingKeys.NONE);
    private static final String SCHEMA = """
        {"required":["db"], "$defs":{"port":{"properties":{"port":{"type":"integer","maximum":100}}}},
         "properties":{
           "db":{"type":"object","required":["url"],"additionalProperties":false,
                 "properties":{"url":{"type":"string","pattern":"^[u0-9]"},"max-size":{"type":"integer","maximum":100}}},
           "hosts":{"type":"array","items":{"$ref":"#/$defs/port"}},
           "regions":{"additionalProperties":{"$ref":"#/$defs/port"}}}}""";

    private static List<ApplicationSchema.Violation> violations(String schema, String layers, boolean isComplete) {
        assertEquals(Optional.empty(), ApplicationSchema.malformation(CHECKER, Bytes.utf8(schema)));
        return new ApplicationSchema(CHECKER, Bytes.utf8(schema), EntryCodec.FORMAT_LEVEL)
                .violations(MergedConfigTest.merge(layers), isComplete);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'db/url':'u'};{'db/max-size':5}                       |
        {'db/url':null};{'DB_URL':'1','DB_MAX_SIZE':'5'}       |
        {'db.url':'u','db_other':1,'hosts[0].port':'5'}        |
        {'db/url':'parley-sealed:x'}                           |
        {'db/max-size':500};{'db':{'url':'u','max-size':5}}    |
        {'db/max-size':5}                                      | db/url missing
        {'db/url':'u'};{'db':null}                             | db app/1/db
        {'db/url':'u'};{'db/max-size':'5'}                     | db/max-size app/1/db/max-size
        {'db/url':'u'};{'db.maxSize':'500'}                    | db/max-size app/1/db.maxSize
        {'db/url':'u'};{'Db__MaxSize':'500'}                   | db/max-size app/1/Db__MaxSize
        {'db/url':'u','db/max_size':500};{'DB_MAX_SIZE':'5'}   | db/max-size app/0/db/max_size
        {'db/url':'parley-sealed:x'};{'db.typo':1}             | db/typo app/1/db.typo
        {'db/url':'u','hosts':[{'port':1},{'Port':500}]}       | hosts/[1]/port app/0/hosts
        {'db/url':'u','HOSTS_0_PORT':'500'}                    | hosts/[0]/port app/0/HOSTS_0_PORT
        {'db/url':'u','regions.eu.port':'500'}                 | regions/eu/port app/0/regions.eu.port
        """)
    void theSchemaSeesEverySpellingOfTheMergedResult(String layers, String expected) {
        assertEquals(
                Stream.ofNullable(expected).toList(),
                violations(SCHEMA, layers, true).stream()
                        .map(found -> String.join("/", found.keys()) + " "
                                + found.path().orElse("missing"))
                        .toList());
    }

    @Test
    void anIncompleteProfileMayLackKeysButNotBreakRules() {
        assertEquals(List.of(), violations(SCHEMA, "{'db/max-size':null}", false));
        assertEquals(1, violations(SCHEMA, "{'db/max-size':500}", false).size());
    }

    @Test
    void placesWithTheSameTypeShareTheirOutline() {
        assertEquals(List.of(), violationsOfWideTypes(""));
        assertEquals(
                "the schema cannot be used: the validation needs more than 32 MiB of memory",
                violationsOfWideTypes(",'minimum':0").getFirst().rule());
    }

    /** A thousand keys refer to one type with three hundred keys. */
    private static List<ApplicationSchema.Violation> violationsOfWideTypes(String besideReference) {
        String schema = "{'properties':{" + members(1_000, "{'$ref':'#/$defs/t'" + besideReference + "}")
                + "},'$defs':{'t':{'required':[" + members(300, "").replace(":", "") + "]}}}";
        return new ApplicationSchema(CHECKER, Bytes.utf8(schema.replace('\'', '"')), EntryCodec.FORMAT_LEVEL)
                .violations(MergedConfigTest.merge("{" + members(1_000, "1") + "}"), true);
    }

    private static String members(int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> "'k" + i + "':" + value).collect(Collectors.joining(","));
    }

    @Test
    @Tag("slow")
    void referencesThatMultiplyAreCutOff() {
        String levels = IntStream.range(0, 60)
                .mapToObj(i -> "'d%d':{'allOf':[{'$ref':'#/$defs/d%d'},{'$ref':'#/$defs/d%<d'}]},".formatted(i, i + 1))
                .collect(Collectors.joining());
        String schema = ("{'$ref':'#/$defs/d0','$defs':{" + levels + "'d60':{}}}").replace('\'', '"');
        assertEquals(
                "the schema cannot be used: the validation takes too many steps",
                violations(schema, "{'a':1}", true).getFirst().rule());
    }
}
