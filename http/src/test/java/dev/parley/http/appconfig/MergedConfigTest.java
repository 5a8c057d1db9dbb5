package dev.parley.http.appconfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.parley.http.message.JsonReader;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedConfigTest {
    /** Layers are separated by {@code ;}, weakest first. Each is a JSON object of entries, with single quotes. */
    private static MergedConfig merge(String layers) {
        List<ConfigLayer> parsed = new ArrayList<>();
        for (String layer : layers.split(";")) {
            Map<String, Bytes> entries = new LinkedHashMap<>();
            JsonReader.stored(Bytes.utf8(layer.replace('\'', '"')))
                    .properties()
                    .forEach(entry -> entries.put(
                            entry.getKey(), Bytes.utf8(entry.getValue().toString())));
            parsed.add(new ConfigLayer("app/" + parsed.size() + "/", entries));
        }
        return MergedConfig.of(parsed);
    }

    private static String render(ProgramForm form, MergedConfig config) {
        return Bytes.wrap(form.render(config)).utf8();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'db/pool':1,'db/host':'a'};{'db.pool':2}                | {'db.host':'a','db.pool':2}
        {'db':{'pool':1,'host':'a'}};{'db/pool':2}               | {'db.host':'a','db.pool':2}
        {'a':1};{'a':null}                                       | {'a':null}
        {'a':'${b}','b':1.10}                                    | {'a':'${b}','b':1.10}
        {'hosts':[1,2,3]};{'hosts':[4]}                          | {'hosts':[4]}
        {'hosts':[1,2,3]};{'hosts[0]':4}                         | {'hosts[0]':4}
        {'hosts[0]':1,'hosts[1]':2};{'hosts':[]}                 | {'hosts':[]}
        {'s[0].a':1,'s[1].a':2};{'s[0]/b':3,'s[0].c':4}          | {'s[0].b':3,'s[0].c':4}
        {'hosts[0]':1,'hostsFile':2};{'hosts':'x'}               | {'hosts':'x','hostsFile':2}
        {'map/[a]':1};{'map/[b]':2}                              | {'map[a]':1,'map[b]':2}
        {'cors/[~1**]/a~0b':1}                                   | {'cors[/**].a~b':1}
        {'log/org':1};{'log/org/web':2}                          | {'log.org':1,'log.org.web':2}
        """)
    void laterLayersWinByName(String layers, String flat) {
        MergedConfig merged = merge(layers);
        assertEquals(flat.replace('\'', '"'), render(ProgramForm.FLAT, merged));
        assertFalse(merged.dependsOnEntryOrder());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'db/pool':1};{'db.pool':2};{'db':{'pool':3}} | {'db':{'pool':3}}
        {'db.pool':1};{'db/pool':2}                   | {'db.pool':2}
        {'log/org':1};{'log/org/web':2}               | {'log':{'org':1,'org.web':2}}
        {'log/org/web':2};{'log/org':1}               | {'log':{'org':1,'org.web':2}}
        {'db':{}};{'db/pool':2}                       | {'db':{'pool':2}}
        {'a~1b/c':1}                                  | {'a/b':{'c':1}}
        """)
    void treesKeepTheWeakestSpellingAndEveryName(String layers, String tree) {
        assertEquals(tree.replace('\'', '"'), render(ProgramForm.TREE, merge(layers)));
    }

    @Test
    void aTreeOfRandomLayersHasTheSameNamesAndValuesAsTheFlatForm() {
        var random = new Random(34);
        for (int round = 0; round < 2_000; round++) {
            List<ConfigLayer> layers = new ArrayList<>();
            for (int entry = 0; entry < 6; entry++) {
                var path = new StringBuilder("a");
                for (int depth = random.nextInt(4); depth > 0; depth--) {
                    path.append(List.of("/a", ".a", "/b", ".b", "-c", "/[k]").get(random.nextInt(6)));
                }
                layers.add(new ConfigLayer(
                        "app/" + entry + "/", Map.of(path.toString(), Bytes.utf8(Integer.toString(entry)))));
            }
            MergedConfig merged = MergedConfig.of(layers);
            assertEquals(
                    render(ProgramForm.FLAT, merged),
                    render(ProgramForm.FLAT, merge(render(ProgramForm.TREE, merged))),
                    layers::toString);
        }
    }

    @Test
    void listsAndObjectsAreSpelledOutForPrograms() {
        MergedConfig merged =
                merge("{'hosts':['a',{'port':1}],'pool':{'max-size':5},'none':null,'empty':[],'1st':true}");
        assertEquals(
                "1st=true\nempty=\nhosts[0]=a\nhosts[1].port=1\nnone=\npool.max-size=5\n",
                render(ProgramForm.PROPERTIES, merged));
        assertEquals(
                "_1ST='true'\nEMPTY=''\nHOSTS_0='a'\nHOSTS_1_PORT='1'\nNONE=''\nPOOL_MAX_SIZE='5'\n",
                render(ProgramForm.ENV, merged));
    }

    @Test
    void namesThatWouldShareAVariableAreRefusedWithTheirPaths() {
        assertEquals(
                "app/0/db/pool and app/1/db_pool would both be called DB_POOL in this form.",
                assertThrows(
                                UnrepresentableConfig.class,
                                () -> ProgramForm.ENV.render(merge("{'db/pool':1};{'db_pool':2}")))
                        .sentence());
    }

    @Test
    void aShellReadsEveryVariableAsItWasStored() throws Exception {
        var random = new Random(34);
        List<Scalar> scalars = new ArrayList<>();
        var script = new StringBuilder();
        var expected = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            String value = random.ints(random.nextInt(6), 0, 11)
                    .mapToObj(at -> "'\"$`\\\n #!a(".substring(at, at + 1))
                    .collect(Collectors.joining());
            scalars.add(new Scalar("v" + i, TextNode.valueOf(value), "v" + i));
            script.append("printf '%s|' \"$V").append(i).append("\"\n");
            expected.append(value).append('|');
        }
        Process shell = new ProcessBuilder("sh", "-c", LineForms.env(scalars) + script).start();
        assertEquals(
                expected.toString(),
                Bytes.wrap(shell.getInputStream().readAllBytes()).utf8());
    }

    @Test
    void aSmallValueThatWouldExpandWithoutBoundIsRefused() {
        String name = "n".repeat(40_000);
        MergedConfig list = merge("{'a':{'" + name + "':[" + "1,".repeat(50_000) + "1]}}");
        assertTrue(assertThrows(UnrepresentableConfig.class, list::scalars).isTooLarge());
        String members =
                IntStream.range(0, 50_000).mapToObj(i -> "'" + i + "':1").collect(Collectors.joining(","));
        assertTrue(assertThrows(UnrepresentableConfig.class, () -> merge("{'a':{'" + name + "':{" + members + "}}}"))
                .isTooLarge());
    }
}
