package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The writes that follow from a file and the stored entries. In the tables, {@code SEALED} starts a sealed text and {@code ;} a line. */
final class LayerDiffTest {
    private static FileDiff diff(NavigableMap<String, JsonNode> stored, String extension, String text, boolean prune) {
        FileLayer layer = FileLayers.below("p/", FileLayersTest.file("f." + extension, text), warning -> {});
        return FileDiff.between(layer, stored, prune);
    }

    private static FileDiff diff(String stored, String extension, String text, boolean prune) {
        NavigableMap<String, JsonNode> entries = new TreeMap<>();
        RandomValues.json(expanded(stored)).forEachEntry(entries::put);
        return diff(entries, extension, expanded(text), prune);
    }

    private static String expanded(String cell) {
        return cell.replace("SEALED", "parley-sealed:1:").replace(';', '\n');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # Values are compared as JSON, but digits count.
        {"l":[{"a":1,"b":1e3}]}          | yml        | l: [{b: 1.0E+3, a: 1}] | false | ''
        {"v":1.1}                        | yml        | v: 1.10                | false | v=1.10
        {"v":"1"}                        | yml        | v: 1                   | false | v=1
        # Pruning
        {"a":1,"b":2}                    | yml        | a: 1                   | false | ''
        {"a":1,"b":2,"s":["SEALEDx"]}    | yml        | a: 1                   | true  | -b
        # A changed shape
        {"db":1}                         | yml        | db: {pool: 2}          | true  | -db db/pool=2
        {"db/pool":2}                    | yml        | db: 1                  | true  | db=1 -db/pool
        {"db":{}}                        | yml        | db: {pool: 2}          | false | -db db/pool=2
        {"db/pool":2}                    | yml        | db: {}                 | false | ''
        {"db/pool":2}                    | yml        | db: {}                 | true  | db={} -db/pool
        {"db/s":"SEALEDx"}               | yml        | db: {}                 | true  | ''
        # An entry that is an object stays one entry.
        {"db":{"a":1,"b":2}}             | yml        | db: {a: 3, c/d: {e: 4}}| false | db={"a":3,"b":2,"c/d":{"e":4}}
        {"db":{"a":1,"b":{"c":2}}}       | yml        | db: {a: 1}             | true  | db={"a":1}
        {"db":{"a":1}}                   | yml        | db: 5                  | true  | db=5
        {"db":{"a":1}}                   | yml        | x: 5                   | true  | -db x=5
        # A list is replaced whole.
        {"h":[1,2]}                      | yml        | h: [1]                 | false | h=[1]
        {"h[0]":"a","h[1]":"b"}          | properties | h[0]=a                 | false | -h[1]
        {"h[0]":"a","h[1]":"b"}          | yml        | h: [a]                 | false | h=["a"] -h[0] -h[1]
        {"h":["a"]}                      | properties | h[0]=a;h[1]=b          | false | -h h[0]="a" h[1]="b"
        {"h":["a","b"]}                  | properties | h[0]=a                 | false | -h h[0]="a"
        {"h[0]":1}                       | env        | H_0=2;H_1=3;H_2=4      | false | h[0]=2 h[1]=3 h[2]=4
        {"db.h[0].p":"a"}                | env        | DB_H_0_P=a;DB_H_1_P=b  | true  | db.h[1].p="b"
        {"h[0]":"a","h[1]":"b"}          | env        | H_0=a                  | false | -h[1]
        # A name keeps its stored spelling.
        {"db/pool":20,"n":null,"h":[1]}  | properties | db.pool=20;n=;h[0]=1   | true  | ''
        {"db/pool":20,"n":null,"h":[1]}  | env        | DB_POOL=20;N=;H_0=1    | true  | ''
        {"db/pool":20}                   | properties | db.pool=30             | false | db/pool=30
        {"db/pool":20}                   | env        | DB_POOL=30             | false | db/pool=30
        {"db/pool":1,"db.pool":2}        | yml        | db: {pool: 1}          | false | -db.pool
        {"db/pool":1}                    | properties | db=x;db.pool=1         | false | db="x" db.pool=1 -db/pool
        {"a~1b":1,"c~d":2}               | yml        | a~1b: 1;c~d: 2         | true  | ''
        # Text keeps the stored type if it spells a value of that type.
        {"a":true,"b":true,"c":"true"}   | env        | A=False;B=no;C=false   | false | a=false b=false c="false"
        {"a":1,"b":1,"c":1}              | properties | a=1.50;b=007;c=2 s     | false | a=1.50 b="007" c="2 s"
        {"db":{"ssl":true}}              | properties | db.ssl=false           | false | db={"ssl":false}
        {"h":[1]}                        | properties | h[0]=2;h[1]=3          | false | -h h[0]=2 h[1]=3
        {"h":[1],"i":[1]}                | properties | h=[2,3];i=[2] x        | false | h=[2,3] i="[2] x"
        {"v":1}                          | yml        | v: "2"                 | false | v="2"
        {"max-size":1}                   | properties | maxSize=2              | true  | -max-size maxSize=2
        # A secret can replace a secret.
        {"s":"SEALEDx"}                  | yml        | s: SEALEDy             | false | s="SEALEDy"
        """)
    void theDifferenceBecomesWrites(String stored, String extension, String text, boolean prune, String writes) {
        assertEquals(
                expanded(writes),
                diff(stored, extension, text, prune).writes().entrySet().stream()
                        .map(write -> write.getValue().isMissingNode() ? "-" + write.getKey() : write.toString())
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"db":1}                | yml        | db: {pool: 2} | false | db/pool cannot be stored beside p/db; delete that entry first, or run apply with --prune
        {"db/pool":2}           | yml        | db: 1         | false | db cannot be stored beside p/db/pool; delete that entry first, or run apply with --prune
        {"db":1}                | yml        | db: {x: {}}   | false | db/x cannot be stored beside p/db; delete that entry first, or run apply with --prune
        {"h":[1]}               | env        | H_0=2         | false | H_0 cannot be stored beside p/h; delete that entry first, or run apply with --prune
        {"db/s":"SEALEDx"}      | yml        | db: 1         | true  | db cannot be stored beside p/db/s, which is sealed
        {"s":"SEALEDx"}         | yml        | s: changeme   | true  | s would replace the sealed value of p/s
        {"db":{"s":"SEALEDx"}}  | properties | db.s=changeme | true  | db/s would replace the sealed value of p/db/s
        {"l":["SEALEDx"]}       | properties | l[0]=changeme | true  | l[0] would replace the sealed value of p/l
        """)
    void aValueThatMustStayStopsThePlan(String stored, String extension, String text, boolean prune, String cause) {
        String message = assertThrows(CommandFailure.class, () -> diff(stored, extension, text, prune))
                .getMessage();

        assertTrue(message.startsWith("f." + extension + ": " + cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"a":"leaked"}             | a: SEALEDx
        {"l":["SEALEDx","leaked"]} | l: [SEALEDx, SEALEDy]
        {"DB_PIN":"leaked"}        | db.pin: SEALEDx
        {"pwd":"leaked"}           | login: SEALEDx
        """)
    void aPlanNeverShowsTheValueThatItSeals(String stored, String yaml) {
        var plan = new FilePlan(List.of(diff(stored, "yml", yaml, true)), 1);
        String printed = String.join("\n", PlanReport.describe(plan, PlanEffect.UNKNOWN)) + PlanReport.json(plan);
        assertFalse(printed.contains("leaked"), printed);
    }

    @ParameterizedTest
    @CsvSource({
        "DB_PASSWORD: x, 1",
        "users: [{apiKey: x}], 1",
        "url: pg://u:x@db, 1",
        "password: SEALEDx, 0",
        "password: ${PW}, 0",
        "token-uri: x, 0",
        "bypass: x, 0"
    })
    void aPlainPasswordGetsAWarning(String yaml, int warnings) {
        assertEquals(
                warnings, PlanSecrets.warnings(diff("{}", "yml", yaml, false)).size());
    }

    @Test
    void neitherFormOfThePlanShowsSealedText() {
        FilePlan plan = new FilePlan(
                List.of(diff("{\"a\":\"SEALEDx\",\"b\":\"SEALEDx\",\"c\":1}", "yml", "a: SEALEDy;l: [SEALEDz]", false)),
                7);

        assertEquals("""
            f.yml -> p/
              ~ a  (sealed) -> (sealed)  the secret changes
              ? b  (sealed)  not in the files; never pruned
              ? c  1  not in the files; --prune deletes it
              + l  ["(sealed)"]
            1 to add, 1 to change, 0 to delete, as of revision 7""", String.join("\n", PlanReport.describe(plan, PlanEffect.UNKNOWN)));
        assertEquals(List.of("p/c is not in the files; --prune deletes it"), PlanReport.leftovers(plan));
        assertFalse(PlanReport.json(plan).toString().contains("parley-sealed"));
    }

    /** Few distinct keys, so that successive files collide in every way. */
    private static ObjectNode tree(RandomValues random, int depth) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        for (int members = random.below(4); members > 0; members--) {
            tree.set(
                    random.pick("a", "b", "a.b", "a[0]", "a[1]", "", "a/b"),
                    depth > 0 && random.below(2) == 0 ? tree(random, depth - 1) : random.value(0));
        }
        return tree;
    }

    @Test
    void afterItsWritesAFileDiffersNoMore() {
        for (int seed = 0; seed < 1_000; seed++) {
            RandomValues random = new RandomValues(seed);
            NavigableMap<String, JsonNode> stored = new TreeMap<>();
            tree(random, 2).forEachEntry((key, value) -> stored.put(key.replace("/", "~1"), value));
            for (int round = 0; round < 4; round++) {
                String file = tree(random, 2).toString();
                String context = "seed " + seed + ": " + file + " over " + stored;
                stored.putAll(diff(stored, "json", file, true).writes());
                stored.values().removeIf(JsonNode::isMissingNode);

                assertEquals(List.of(), diff(stored, "json", file, true).items(), context);
                assertTrue(
                        stored.keySet().stream().allMatch(path -> EntryPaths.conflict(path, stored)
                                .isEmpty()),
                        context);
            }
        }
    }
}
