package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

class MergedConfigTest {
    /** Layers are separated by {@code ;}, weakest first. Each is a JSON object of entries, with single quotes. */
    static MergedConfig merge(String layers) {
        List<ConfigLayer> parsed = new ArrayList<>();
        for (String layer : layers.split(";")) {
            Map<String, Bytes> entries = new LinkedHashMap<>();
            StrictJson.stored(Bytes.utf8(layer.replace('\'', '"')))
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

    @Test
    void aListAndAVariableForOneOfItsElementsAreRivals() {
        assertEquals(
                Set.of("app/0/db.hosts", "app/0/DB_HOSTS_1"),
                merge("{'db.hosts':[1,2],'DB_HOSTS_1':3,'other':1}").rivalPaths());
        assertEquals(Set.of(), merge("{'db.hosts':[1,2],'DB_HOSTS_1':2}").rivalPaths());
        assertEquals(Set.of(), merge("{'db.hosts':[1,2],'DB_HOSTS_FILE':3}").rivalPaths());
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
        {'p/[404]':1,'p/[500]':2};{'p[500]':3,'p[503]':4}        | {'p[404]':1,'p[500]':3,'p[503]':4}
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
        {'log/org':1};{'log/org/web':2}               | {'log':{'org':{'web':2}}}
        {'log/org/web':2};{'log/org':1}               | {'log':{'org':1}}
        {'proxy':null};{'proxy/host':1}               | {'proxy':{'host':1}}
        {'proxy':null};{'proxy.host':1}               | {'proxy':{'host':1}}
        {'tls/key':1,'tls.ca':2};{'tls':null}         | {'tls':null}
        {'tls/key':1};{'tls':null};{'tls/ca':2}       | {'tls':{'ca':2}}
        {'db/pool':1};{'db':{}}                       | {'db':{'pool':1}}
        {'l/app.io':1};{'l/app':null}                 | {'l':{'app':null,'app.io':1}}
        {'max-size':1};{'maxSize':2}                  | {'max-size':1,'maxSize':2}
        {'db':{}};{'db/pool':2}                       | {'db':{'pool':2}}
        {'a~1b/c':1}                                  | {'a/b':{'c':1}}
        """)
    void treesKeepTheWeakestSpellingAndTheStrongestShape(String layers, String tree) {
        assertEquals(tree.replace('\'', '"'), render(ProgramForm.TREE, merge(layers)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ENV        | {'db/pool':1};{'DB_POOL':'2'}               | DB_POOL='2'
        ENV        | {'DB_POOL':'1'};{'db/pool':2}               | DB_POOL='2'
        ENV        | {'h':[1,2],'h/2fa':3};{'H_0':'4'}           | H_0='4' H_2FA='3'
        ENV        | {'H_0':'1','H_1':'2'};{'h':[3]}             | H_0='3'
        ENV        | {'http_proxy':'a','port':1}                 | HTTP_PROXY='a' http_proxy='a' PORT='1'
        ENV        | {'http_proxy':'a','HTTP_PROXY':'b'}         | HTTP_PROXY='b' http_proxy='a'
        PROPERTIES | {'p/max-size':1};{'p.maxSize':2}            | p.max-size=2 p.maxSize=2
        PROPERTIES | {'my-hosts':[1,2]};{'myHosts':[3]}          | myHosts[0]=3 my-hosts[0]=3
        PROPERTIES | {'l/org':1};{'l/org/shop':2}                | l.org=1 l.org.shop=2
        ENV        | {'l/org/shop':2};{'l/org':1}                | L_ORG='1' L_ORG_SHOP='2'
        PROPERTIES | {'m/[a-b]':1};{'m/[ab]':2}                  | m[a-b]=1 m[ab]=2
        """)
    void theStrongerLayerWinsAmongSpellingsThatAReaderTakesForOneName(ProgramForm form, String layers, String lines) {
        assertEquals(lines.replace(' ', '\n') + "\n", render(form, merge(layers)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'db/pool':1,'port':1,'a':null};{'db.pool':2,'B_C':[1]} | false
        {'p[404]':1};{'p[503]':2}                               | true
        {'p/max-size':1};{'p/maxSize':2}                        | true
        {'http_proxy':1}                                        | true
        {'tls/key':1};{'tls':false}                             | true
        """)
    void onlyLayersThatFormerReleasesRenderDifferentlyNeedAnotherTag(String layers, boolean differs) {
        assertEquals(differs, merge(layers).differsFromFormerReleases());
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'db/pool':1,'DB_POOL':2}                     | DB_POOL='2'
        {'DB_POOL':2,'db':{'pool':1}}                 | DB_POOL='1'
        {'db':{'a.b':1,'a-b':2}}                      | DB_A_B='2'
        {'db_pool':1,'db/pool':2}                     | DB_POOL='2' db_pool='2'
        {'db/pool':1,'DB_POOL':2};{'db-pool':3}       | DB_POOL='3'
        {'DB_URL':'a','db/url':'${DB_URL}'}           | DB_URL='a'
        {'db-url':'a','db/url':'${X:${DB_URL:-b}}/c'} | DB_URL='a'
        {'db/url':'a','DB_URL':'${db.url}'}           | DB_URL='a'
        {'DB_URL':'a','db/url':'${DB_URL_2}'}         | DB_URL='${DB_URL_2}'
        {'DB_URL':'${db.url}','db/url':'${DB_URL}'}   | DB_URL='${DB_URL}'
        {'H_0':1,'H_1':2,'h':[3]}                     | H_0='3'
        {'H_0':1,'h':[3],'H_1':2}                     | H_0='3' H_1='2'
        {'H_0':1,'H_1':2,'h':[1]}                     | H_0='1' H_1='2'
        {'h':[1,2],'H_0':3}                           | H_0='3' H_1='2'
        """)
    void withinALayerTheLaterSpellingSetsTheVariableUnlessItRefersToTheOther(String layers, String lines) {
        assertEquals(lines.replace(' ', '\n') + "\n", render(ProgramForm.ENV, merge(layers)));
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
            scalars.add(new Scalar("v" + i, StringNode.valueOf(value), "v" + i));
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
