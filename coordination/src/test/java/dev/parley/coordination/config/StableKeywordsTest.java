package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each expectation is what release 1.5 reports, whether or not the specification agrees. */
final class StableKeywordsTest {
    private static final CheckPacer UNPACED = _ -> {};

    private static Bytes json(String text) {
        return Bytes.utf8(text.replace("DRAFT_4", "'$schema':'http://json-schema.org/draft-04/schema#'")
                .replace("DRAFT_7", "'$schema':'http://json-schema.org/draft-07/schema#'")
                .replace('\'', '"'));
    }

    private static List<String> messages(String schema, Bytes value) {
        return new BoundedSchema(json(schema), EntryCodec.FORMAT_LEVEL, UNPACED)
                .violations(0, () -> BoundedSchema.parse(value), _ -> Optional.empty(), ViolationMessages::sentence);
    }

    private static List<DocumentSchema.Violation> violations(String schema, String document, boolean isComplete) {
        return new DocumentSchema(new BoundedSchema(json(schema), EntryCodec.FORMAT_LEVEL, UNPACED))
                .violations(CoveredValues.parse(json(document)), isComplete);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'nullable':true,'items':{'type':'string'}}                          | [null]           | true
            {'nullable':true,'allOf':[{'allOf':[{'type':'string'}]}]}            | null             | false
            {'nullable':true,'allOf':[{'enum':[1]}]}                             | null             | false
            {'nullable':true,'enum':[1]}                                         | null             | true
            {'nullable':true,'oneOf':[{'type':'string'},{'type':'array'}]}       | null             | false
            {'type':'number'}                                                    | 1e400            | true
            {'maximum':5}                                                        | 1e400            | false
            {'maximum':0.1}                                                      | 0.10000000000000000001 | true
            {'type':['integer','number'],'maximum':5}                            | 5.5              | false
            {'type':'integer','minimum':0}                                       | 1e20             | true
            {'multipleOf':2}                                                     | 9007199254740993 | true
            {'uniqueItems':true}                                                 | [1,1.0]          | true
            {'uniqueItems':true}                                                 | {'a':1,'b':1}    | false
            {'const':[1]}                                                        | [1.0]            | false
            {'enum':[[1]]}                                                       | [1.0]            | true
            {'enum':[{'a':1}]}                                                   | {'a':1.0}        | false
            {'minLength':2147483648}                                             | 'a'              | true
            {'minContains':2,'maxContains':1}                                    | 1                | false
            {DRAFT_7,'contains':{'const':1},'minContains':2}                     | [1]              | false
            {DRAFT_7,'contentMediaType':'application/json'}                      | '1 2'            | true
            {DRAFT_7,'contentMediaType':'application/json'}                      | '{'              | false
            {DRAFT_7,'anyOf':[{'$ref':'#/$defs/a','type':'string'}],'$defs':{'a':{}}} | 1           | false
            {DRAFT_4,'minimum':1,'exclusiveMinimum':true}                        | 1                | false
            {'patternProperties':{'a':{'$id':'urn:a','type':'integer'}},'unevaluatedProperties':false} | {'a':1} | true
            {'$ref':'#/title','title':'No schema'}                               | 1                | true
            {'$ref':'#/$defs/a','$defs':{'a':{'type':'object','enum':[1]}}}      | 1                | true
            {'allOf':[{'anyOf':[true,{'properties':{'a':true}}]}],'unevaluatedProperties':false} | {'a':1} | false
            {'$defs':{'a':false},'items':{'$id':'urn:b','$ref':'#/$defs/a','$defs':{'a':true}}}  | [1]     | false
            """)
    void aKeywordKeepsItsVerdict(String schema, String value, boolean isValid) {
        assertEquals(Optional.empty(), BoundedSchema.malformation(json(schema), true, UNPACED));
        List<String> messages = messages(schema, json(value));
        assertEquals(isValid, messages.isEmpty(), messages::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            date-time    | 2020-01-01 12:00:00Z       | true
            date-time    | 2020-01-01T12:00:00-00:00  | false
            date-time    | 2020-01-01T12:00:00+19:00  | false
            date-time    | 2016-12-31T23:59:60Z       | true
            date-time    | 2015-12-31T23:59:60Z       | false
            date-time    | 2017-01-01T05:29:60+05:30  | false
            date-time    | 2022-07-08T00:14:07Z[UTC]  | true
            date-time    | 2022-07-08T00:14:07.5Z0    | false
            date-time    | 2022-07-08T00:14:07+01.00  | true
            time         | 12:00:00+01:00 CET         | true
            time         | 12:00:00.1234567891Z       | false
            time         | 00:59:60+01:00             | true
            time         | 12:00:60Z                  | false
            email        | a\\u00a0b@example.com      | true
            email        | a b@example.com            | false
            email        | a\\u2029b@example.com      | false
            idn-hostname | a..example                 | true
            idn-hostname | .                          | false
            uri-template | /it's                      | false
            uri-template | /{name}                    | true
            """)
    void aFormatKeepsItsVerdict(String format, String text, boolean isValid) {
        List<String> messages = messages("{DRAFT_7,'format':'" + format + "'}", Bytes.utf8('"' + text + '"'));
        assertEquals(isValid, messages.isEmpty(), messages::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'items':{'maximum':5},'message':{'maximum':'{0} is at most {1}'}} | [6] | $[0] is at most 5
            {'maximum':5,'message':{'maximum':'too large'}}                    | 6   | too large
            {'required':['a','b'],'message':{'required':{'b':'set {1}'}}}      | {}  | $: required property 'a' not found; set b
            {'minLength':1000}                                                 | ''  | $: must be at least 1,000 characters long
            {'const':1,'type':'string'}                    | 2       | $: must be the constant value '1'; $: integer found, string expected
            {'anyOf':[{'const':1,'type':'string'}]}        | 2       | $: integer found, string expected
            {'uniqueItems':true}                           | [1,1,1] | $: must have only unique items in the array
            {'dependencies':{'a':['b','c']}}               | {'a':1} | $: has an error with dependencies {a=[b, c]}
            {'contains':false,'minContains':2}             | [1]     | $: must contain at least 2 element(s) that passes these validations: false
            {DRAFT_7,'contains':false}                     | [1]     | $: does not contain an element that passes these validations: false
            """)
    void aViolationKeepsItsMessage(String schema, String value, String expected) {
        assertEquals(expected, String.join("; ", messages(schema, json(value))));
    }

    @Test
    void theTrailingZerosOfADocumentDoNotCount() {
        assertEquals(List.of(), violations("{'enum':[1.5]}", "1.50", true));
        assertEquals(
                1, violations("{'uniqueItems':true}", "[[1.5],[1.50]]", true).size());
    }

    @Test
    void aDocumentNamesTheLocationApartFromItsOwnMessage() {
        assertEquals(
                List.of(new DocumentSchema.Violation(List.of("a"), "at most 5")),
                violations(
                        "{'properties':{'a':{'maximum':5}},'message':{'maximum':'{0}: at most {1}'}}",
                        "{'a':6}", true));
    }

    @Test
    void anAlternativeOfAnotherTypeIsNotExcusedByItsAbsentKeys() {
        assertEquals(
                1,
                violations("{'anyOf':[{'type':'array','required':['b']}]}", "{'a':1}", false)
                        .size());
    }

    @Test
    void anOldDraftChecksItsPatternsAsJavaReadsThem() {
        assertTrue(BoundedSchema.malformation(json("{DRAFT_7,'pattern':'\\\\p{Letter}'}"), false, UNPACED)
                .orElseThrow()
                .startsWith("$.pattern: does not match the regex pattern"));
    }

    @Test
    void aSecretExcusesAnArrayFromAnEnumUnlessItHasNumbers() {
        assertEquals(List.of(), violations("{'enum':[[]]}", "['parley-sealed:x']", true));
        assertEquals(
                1, violations("{'enum':[[]]}", "['parley-sealed:x',1]", true).size());
    }

    @Test
    void aDynamicReferenceNeedsATarget() {
        assertTrue(BoundedSchema.malformation(json("{'$dynamicRef':'#/$defs/a'}"), false, UNPACED)
                .orElseThrow()
                .contains("/$defs/a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ref", "$dynamicRef", "$schema"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anotherDocumentIsNeverFetched(String keyword) throws IOException {
        try (var server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            String schema = "{'items':{'%s':'http://localhost:%d/a.json'}}"
                    .formatted(keyword, server.socket().getLocalPort());
            assertTrue(BoundedSchema.malformation(json(schema), true, UNPACED)
                    .orElseThrow()
                    .contains("is not allowed to be loaded"));
            assertThrows(UnusableSchema.class, () -> messages(schema, json("[1]")));
            assertNull(server.accept());
        }
    }
}
