package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.util.Collections;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaRulesTest {
    private static final int LEVEL = EntryCodec.LEVEL_OF_INTENDED_CONFIG;

    private static Bytes json(String text) {
        return Bytes.utf8(text.replace("DRAFT_7", "'$schema':'http://json-schema.org/draft-07/schema#'")
                .replace("HELM", "'$schema':'http://json-schema.org/schema#'")
                .replace('\'', '"'));
    }

    private static boolean accepts(Bytes schema, int level, String value) {
        return new BoundedSchema(schema, level, _ -> {})
                .violations(
                        0, () -> BoundedSchema.parse(json(value)), _ -> Optional.empty(), ViolationMessages::sentence)
                .isEmpty();
    }

    private static boolean newSchemaAccepts(String schema, String value) {
        return accepts(SchemaRules.marked(json(schema)), LEVEL, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'maxLength':9007199254740991}                   | 'a'                           | true
            {'maxItems':4294967296}                          | [1]                           | true
            {'maxProperties':18446744073709551616}           | {'a':1}                       | true
            {'minLength':2147483648}                         | 'a'                           | false
            {'contains':true,'maxContains':9007199254740991} | [1]                           | true
            {'uniqueItems':true}                             | {'a':1,'b':1}                 | true
            {'uniqueItems':true}                             | [1,1.0]                       | false
            {'uniqueItems':true}                             | [{'a':10,'b':2},{'b':2,'a':1e1}] | false
            {'multipleOf':2}                                 | 9007199254740993              | false
            {'multipleOf':3}                                 | 9007199254740993              | true
            {'const':[1]}                                    | [1.0]                         | true
            {'enum':[{'a':1}]}                               | {'a':1.0}                     | true
            {DRAFT_7,'format':'date-time'}                   | '2020-01-01T12:00:00Z and so' | false
            {DRAFT_7,'format':'date-time'}                   | '2020-01-01T12:00:00+01x00'   | false
            {DRAFT_7,'format':'time'}                        | '12:00:00+01:00 and so'       | false
            {'items':{'format':'email'}}                     | ['nobody']                    | false
            {'$ref':'#/$defs/a','$defs':{'a':{'format':'uri'}}} | 'no uri'                   | false
            """)
    void onlyANewSchemaGivesTheRightVerdictAndOnlyOnceNoOlderNodeVotes(String schema, String value, boolean isValid) {
        Bytes marked = SchemaRules.marked(json(schema));
        assertEquals(Optional.empty(), BoundedSchema.malformation(marked, true, _ -> {}));
        assertEquals(isValid, accepts(marked, LEVEL, value));
        assertNotEquals(isValid, accepts(marked, LEVEL - 1, value));
        assertNotEquals(isValid, accepts(json(schema), LEVEL, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'uniqueItems':true}                  | [9007199254740992,9007199254740993] | true
            {'uniqueItems':true}                  | [1,'1',[1],[1,1],[11],{'1':1},true,'true',null,1e400] | true
            {'uniqueItems':true}                  | [0,-0.0]     | false
            {'multipleOf':0.1}                    | 0.3          | true
            {'multipleOf':0.1}                    | 0.35         | false
            {'enum':[[1],2],'nullable':true}      | null         | true
            {'enum':[[1],2]}                      | 2.0          | true
            {'enum':[[1],2]}                      | [2]          | false
            {'maxLength':1,'format':'int32'}      | 'ab'         | false
            {'format':'int32'}                    | 'ab'         | true
            {'format':'email'}                    | 5            | true
            {HELM,'type':'integer'}               | 'a'          | false
            {HELM,'format':'uuid'}                | 'a'          | false
            {'items':{HELM,'format':'uuid'}}      | ['a']        | false
            {'$schema':'https://json-schema.org/schema','type':'string'} | 'a' | true
            {'$schema':'https://json-schema.org/draft-07/schema','format':'uuid'} | 'a' | false
            """)
    void aNewSchemaGivesThisVerdict(String schema, String value, boolean isValid) {
        assertEquals(Optional.empty(), BoundedSchema.malformation(SchemaRules.marked(json(schema)), true, _ -> {}));
        assertEquals(isValid, newSchemaAccepts(schema, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            date-time    | 2020-01-01T12:00:00.5+01:00          | 2020-02-30T12:00:00Z
            date         | 2020-02-29                           | 2021-02-29
            time         | 12:00:00Z                            | 24:00:00Z
            duration     | PT5M                                 | five
            email        | ann@example.com                      | ann
            hostname     | db-1.internal                        | db_1
            ipv4         | 10.0.0.1                             | 10.0.0.256
            ipv6         | ::1                                  | 10.0.0.1
            uri          | jdbc:postgresql://db:5432/a?ssl=true | db/a
            uuid         | 123e4567-e89b-12d3-a456-426614174000 | 123
            json-pointer | /a/b                                 | a
            uri-template | /users/{id}                          | /users/{id
            regex        | ^[a-z]+$                             | [a-z
            """)
    void aFormatIsChecked(String format, String valid, String invalid) {
        assertTrue(newSchemaAccepts("{'format':'" + format + "'}", "'" + valid + "'"));
        assertFalse(newSchemaAccepts("{'format':'" + format + "'}", "'" + invalid + "'"));
    }

    @Test
    void theFormatsOfLongTextsStayWithinTheBudget() {
        String labels = "'" + "a.".repeat(200_000) + "a'";
        assertFalse(newSchemaAccepts("{'format':'hostname'}", labels));
        assertTrue(newSchemaAccepts("{'anyOf':[{'format':'idn-email'},{'format':'uri-reference'}]}", labels));
        assertEquals("the validation takes too many steps", refusal("{'format':'regex'}", labels));

        String pointer = "'/" + "a".repeat(StrictFormats.CHARS_MAX - 1) + "'";
        assertTrue(newSchemaAccepts("{'format':'json-pointer'}", pointer));
        assertTrue(newSchemaAccepts("{'format':'uri-template'}", pointer));
        assertEquals(
                "the format json-pointer is checked only up to 512 characters",
                refusal("{'format':'json-pointer'}", pointer.replace("/", "//")));
        assertEquals(
                "the validation takes too many steps",
                refusal(
                        "{'items':{'not':{'format':'uuid'}}}",
                        Collections.nCopies(4_000, pointer).toString()));
    }

    private static String refusal(String schema, String value) {
        return assertThrows(UnusableSchema.class, () -> newSchemaAccepts(schema, value))
                .getMessage();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "{}",
                "{'type':'integer','maximum':9007199254740991,'enum':[1,'a'],'maxLength':5,'uniqueItems':false}",
                "{'properties':{'format':{'type':'string'}}}",
                "{'format':'uri','x-parley-strict':false}"
            })
    void aSchemaThatNeedsNoMarkIsStoredAsItWasWritten(String schema) {
        assertEquals(json(schema), SchemaRules.marked(json(schema)));
    }

    @Test
    void aSchemaWithoutTheMarkLosesNothing() {
        String[] keywords = {
            "const", "enum", "multipleOf", "minLength", "maxItems", "uniqueItems", "maxProperties", "format"
        };
        String[] values = {
            "1",
            "1.0",
            "2.5",
            "3e9",
            "4294967296",
            "true",
            "false",
            "null",
            "'uri'",
            "[1]",
            "[1.0]",
            "[1,1.0,'uri']",
            "[[1]]",
            "{'a':1}",
            "{'a':1.0,'b':1.0}"
        };
        var random = new SplittableRandom(27);
        for (int round = 0; round < 400; round++) {
            String rule =
                    "'" + keywords[random.nextInt(keywords.length)] + "':" + values[random.nextInt(values.length)];
            String value = values[random.nextInt(values.length)];
            assertEquals(
                    accepts(json("{" + rule + ",'x-parley-strict':true}"), LEVEL, value),
                    newSchemaAccepts("{" + rule + "}", value),
                    rule + " with " + value);
        }
    }
}
