package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.http.message.JsonReader;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.IntNode;

final class ListElementEditTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        {"a":[1,2,3]}                   | a[1]          | a=[1,9,3]
        {"a":[1]}                       | a[1]          | a=[1,9]
        {"a":[]}                        | a[0].b[0]     | a=[{"b":[9]}]
        {"a":[[1,2]]}                   | a[0][1]       | a=[[1,9]]
        {"a":[{"b":1.10},{"b":2}]}      | a[1]/c        | a=[{"b":1.10},{"b":2,"c":9}]
        {"a":[{"b.c":1,"b":{"d":2}}]}   | a[0].b.c      | a=[{"b.c":9,"b":{"d":2}}]
        {"a":[{"b":{"c":1}}]}           | a[0].b[x.y]   | a=[{"b":{"c":1,"[x.y]":9}}]
        {"db":{"a":[1,2],"n":3}}        | db.a[0]       | db={"a":[9,2],"n":3}
        {"a[0].b":[1,2],"a[1].b":[3]}   | a[0].b[1]     | a[0].b=[1,9]
        {"a":[1,2],"A_0":1,"A_1":2}     | a[1]          | a=[1,9] A_1=9
        {"a":[1]}                       | a[2]          | ''
        {"a":[1,2]}                     | a[01]         | ''
        {"a":[1]}                       | a[99999999999]| ''
        {"a":[1]}                       | a[0].b        | ''
        {"a":1}                         | a[0]          | ''
        {"ab":[1]}                      | a[0]          | ''
        {"a[0]":1,"a[1]":2}             | a[1]          | ''
        {"a":[1,2],"a[1]":3}            | a[0]          | ''
        {"db/a":[1],"db.a":[2]}         | db/a[0]       | ''
        """)
    void anElementGoesIntoItsListOnlyIfEverythingElseStays(String stored, String element, String expected) {
        Map<String, Bytes> entries = new LinkedHashMap<>();
        JsonReader.stored(Bytes.utf8(stored))
                .forEachEntry((entry, value) -> entries.put(entry, Bytes.utf8(value.toString())));
        var layer = new ConfigLayer("shop/prod/", entries);

        assertEquals(
                expected,
                ListElementEdit.changes(layer, element, IntNode.valueOf(9)).stream()
                        .map(change -> layer.entryOf(change.path()) + "="
                                + change.json().orElseThrow().utf8())
                        .collect(Collectors.joining(" ")));
    }
}
