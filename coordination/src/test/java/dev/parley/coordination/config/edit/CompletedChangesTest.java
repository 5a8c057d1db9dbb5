package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CompletedChangesTest {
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
        boolean staysApart = expected.isEmpty();
        assertEquals(staysApart ? element + "=9" : expected, completed(stored, element + "=9", !staysApart));
    }

    /** An entry without a value is a deletion. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        {"a":[1,2,3]}                            | a[1]              | a=[1,3]
        {"a":[1,2,3]}                            | a[0] a[2]         | a=[2]
        {"a":[1,2,3]}                            | a[0] a[1]=7 a[3]=8 | a=[7,3,8]
        {"a":[0,1,2,3,4,5,6,7,8]}                | a[10]=10 a[9]=9   | a=[0,1,2,3,4,5,6,7,8,9,10]
        {"a":[{"b":1,"c":2}]}                    | a[0].b            | a=[{"c":2}]
        {"a":[1]}                                | a[1]              | a[1]
        {"a":[1,2]}                              | a a[0]=5          | a a[0]=5
        {"a":[1,2],"a[1]":3}                     | a[1]              | a[1]
        {"a[0]":1,"a[1]":2,"a[2]":3}             | a[1]              | a[1]=3 a[2]
        {"a[0]":1,"a[1]":2,"a[2]":3}             | a[2]              | a[2]
        {"a[0].b":1,"a[0].c":2,"a[1].b":3}       | a[0].b            | a[0].b
        {"a[0].b":1,"a[1].b[0]":2,"a[1].b[1]":3} | a[1].b[0]         | a[1].b[0]=3 a[1].b[1]
        {"p[404]":1,"p[500]":2}                  | p[404]            | p[404]
        {"db/pool":1,"DB_POOL":1}                | db/pool=2         | db/pool=2 DB_POOL=2
        """)
    void aDeletionLeavesNoGapAndASpellingFollows(String stored, String requested, String expected) {
        assertEquals(expected, completed(stored, requested, true));
    }

    private static String completed(String stored, String requested, boolean withSpellings) {
        Map<String, Bytes> entries = new LinkedHashMap<>();
        StrictJson.stored(Bytes.utf8(stored))
                .forEachEntry((entry, value) -> entries.put(entry, Bytes.utf8(value.toString())));
        var layer = new ConfigLayer("shop/prod/", entries);
        List<ConfigChange> changes = Splitter.on(' ')
                .splitToStream(requested)
                .map(Splitter.on('=')::splitToList)
                .map(parts -> new ConfigChange(
                        Key.of(layer.prefix() + parts.getFirst()),
                        parts.stream().skip(1).findFirst().map(json -> Bytes.utf8(json))))
                .toList();
        return CompletedChanges.ofLayer(layer, changes, withSpellings).stream()
                .map(change -> layer.entryOf(change.path())
                        + change.json().map(json -> "=" + json.utf8()).orElse(""))
                .collect(Collectors.joining(" "));
    }
}
