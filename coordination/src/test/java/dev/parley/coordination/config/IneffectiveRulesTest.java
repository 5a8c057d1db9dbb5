package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IneffectiveRulesTest {
    private static List<String> findings(String schema) {
        return IneffectiveRules.in(BoundedSchema.parse(
                Bytes.utf8(schema.replace("DRAFT_4", "'$schema':'http://json-schema.org/draft-04/schema#'")
                        .replace("DRAFT_7", "'$schema':'http://json-schema.org/draft-07/schema#'")
                        .replace('\'', '"'))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'integer','max':100}                       | /max                  | did you mean maximum?
            {'type':['string','null'],'min':1}                 | /min                  | did you mean minLength?
            {'type':'array','max':1}                           | /max                  | did you mean maxItems?
            {'max_length':1}                                   | /max_length           | did you mean maxLength?
            {'properties':{'a/b':{'requierd':['a']}}}          | /properties/a~1b/requierd | did you mean required?
            {'propertes':{'type':{'type':'string'}}}           | /propertes            | did you mean properties?
            {'anyOf':[{},{'regex':'a'}]}                       | /anyOf/1/regex        | did you mean pattern?
            {'$ref':'#/$defs/a','$defs':{'a':{'tpye':'null'}}} | /$defs/a/tpye         | did you mean type?
            {'$defs':{'a':{'$anchor':'a','max':1}}}            | /$defs/a/max          | did you mean maximum?
            {'owner':'ann'}                                    | /owner                | begin its name with x-.
            {DRAFT_7,'prefixItems':[{}]}                       | /prefixItems          | Name a draft that has it in $schema.
            {DRAFT_4,'const':1}                                | /const                | Name a draft that has it in $schema.
            {DRAFT_7,'$ref':'#/definitions/a','maximum':5,'definitions':{'a':{'maximum':9}}} | /maximum | Move $ref into allOf.
            {DRAFT_4,'properties':{'a':{'$ref':'#','required':['b']}}} | /properties/a/required | Move $ref into allOf.
            {DRAFT_7,'items':{'$ref':'#','additionalProperties':false}} | /items/additionalProperties | Move $ref into allOf.
            {'format':'emial'}                                 | /format               | did you mean email?
            {'format':'datetime'}                              | /format               | did you mean date-time?
            {'pool':{'type':'integer'}}                        | /pool                 | move it into properties.
            {'id':{'type':'integer'}}                          | /id                   | move it into properties.
            {'properties':{'db':{'pool':{'maximum':1}}}}       | /properties/db/pool   | move it into properties.
            {'properties':{'additionalProperties':false}}      | /properties/additionalProperties | Move it out of properties.
            {'properties':{'pool':{}},'maximum':100}           | /maximum              | under properties.
            {'type':'array','maxLength':5}                     | /maxLength            | Move it into items, or use maxItems.
            {'type':'array','properties':{'a':{}}}             | /properties           | Move it into items.
            {'type':'array','format':'uri'}                    | /format               | Move it into items.
            {'type':'string','maximum':5}                      | /maximum              | Use maxLength, or correct the type.
            {'type':'integer','pattern':'a'}                   | /pattern              | Correct the type, or remove it.
            """)
    void aFindingNamesThePlaceAndWhatWasMeant(String schema, String pointer, String remedy) {
        List<String> findings = findings(schema);
        assertEquals(1, findings.size(), findings::toString);
        assertTrue(
                findings.getFirst().startsWith(pointer + " ")
                        && findings.getFirst().endsWith(remedy),
                findings::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "{'type':'string','nullable':true,'x-owner':{'max':1},'title':'a','message':{'type':'Use a text.'}}",
                "{'$schema':'http://json-schema.org/schema#','form':true,'sliderMin':1,'hidden':{'path':'a'}}",
                "{'properties':{'max':{'maximum':1},'type':{},'required':{'type':'boolean'},'legacy':false}}",
                "{'default':{'max':1},'examples':[{'max':1}],'const':{'max':1},'enum':[{'max':1}]}",
                "{'$ref':'#/components/a/b','components':{'a':{'b':{'type':'string'}}}}",
                "{'$ref':'#/definitions/a/b','definitions':{'a':{'b':{'items':{'$ref':'#/definitions/a/b'}}}}}",
                "{'type':['integer','string'],'maximum':1,'pattern':'a','format':'int-or-string'}",
                "{'type':'object','items':{},'uniqueItems':false}",
                "{'type':'integer','format':'int32'}",
                "{'$ref':'#/$defs/a','maximum':5,'$defs':{'a':{}}}",
                "{DRAFT_7,'allOf':[{'$ref':'#/definitions/a'}],'maximum':5,'definitions':{'a':{}}}",
                "{DRAFT_7,'$ref':'#/definitions/a','type':'object','required':[],'definitions':{'a':{'type':'object'}}}",
                "{DRAFT_7,'items':{'$ref':'#','title':'a','default':1,'x-a':1,'format':'int32','readOnly':true}}",
                "{DRAFT_7,'properties':{'$ref':{},'maximum':{}}}",
                "{'if':{'required':['a']},'then':{},'else':{},'dependencies':{'a':['b']},'unevaluatedProperties':false}",
                "{DRAFT_7,'if':{},'then':{},'else':{},'items':[{}],'additionalItems':false,'$defs':{}}",
                "{DRAFT_4,'id':'a','minimum':1,'exclusiveMinimum':true,'maximum':2,'exclusiveMaximum':true}"
            })
    void anOrdinarySchemaHasNoFindings(String schema) {
        assertEquals(List.of(), findings(schema));
    }

    @Test
    void anyJsonGivesAFewShortFindings() {
        var random = new SplittableRandom(27);
        for (int round = 0; round < 2_000; round++) {
            String schema = randomJson(random, 4);
            List<String> findings = findings(schema);
            assertTrue(findings.size() <= 5 && findings.toString().length() < 2_000, schema);
        }
    }

    private static String randomJson(SplittableRandom random, int depth) {
        List<String> names = List.of(
                "type", "properties", "items", "$ref", "$defs", "$schema", "format", "max", "id", "", "a".repeat(900));
        List<String> scalars =
                List.of("1", "true", "null", "'array'", "'#/'", "'#/items/0'", "'#/$defs/~'", "'#/max/99999999999'");
        int kind = depth == 0 ? 0 : random.nextInt(4);
        return switch (kind) {
            case 0 -> scalars.get(random.nextInt(scalars.size()));
            case 1 -> "[" + randomJson(random, depth - 1) + "]";
            default ->
                Stream.generate(() ->
                                "'" + names.get(random.nextInt(names.size())) + "':" + randomJson(random, depth - 1))
                        .limit(random.nextInt(5))
                        .collect(Collectors.joining(",", "{", "}"));
        };
    }
}
