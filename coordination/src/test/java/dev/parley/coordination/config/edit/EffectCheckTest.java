package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.ReadableLayers.Gap;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entries are written as {@code path=json}, separated by semicolons. A path without a value is a deletion. */
final class EffectCheckTest {
    private final NavigableMap<Key, Version.Live> stored = new TreeMap<>();
    private int scans;
    private int failingScan = -1;
    private Optional<Gap> gap = Optional.empty();

    private static List<ConfigChange> parse(String entries) {
        return Splitter.on("; ")
                .splitToStream(entries)
                .map(Splitter.on('=')::splitToList)
                .map(parts -> new ConfigChange(
                        Key.of(parts.getFirst()),
                        parts.stream().skip(1).findFirst().map(json -> Bytes.utf8(json.replace('\'', '"')))))
                .toList();
    }

    private void store(String entries) {
        for (ConfigChange change : parse(entries)) {
            Bytes value = new ConfigEntry(1, "n1", "", change.json().orElseThrow()).encode();
            stored.put(change.path(), new Version.Live(1, 1, 1, 0, "", value));
        }
    }

    private void scan(KeyRange range, MapView.Visitor visitor) {
        if (scans++ == failingScan) {
            throw new IllegalStateException("the table is damaged");
        }
        for (Map.Entry<Key, Version.Live> entry : range.start().size() == 0
                ? stored.entrySet()
                : stored.tailMap(new Key(range.start())).entrySet()) {
            if (!range.contains(entry.getKey()) || !visitor.visit(entry.getKey(), entry.getValue())) {
                return;
            }
        }
    }

    private EffectCheck.Result check(String changes, ChangeSource source, Occasion occasion) {
        scans = 0;
        var layers = new ReadableLayers(this::scan, range -> true);
        EffectCheck.Result result =
                new EffectCheck(layers, parse(changes), source, occasion, (merged, merge) -> merge.run()).run();
        gap = layers.gap();
        return result;
    }

    /** The kinds of the slips, and the types of the warnings. */
    private static List<Enum<?>> findings(EffectCheck.Result result) {
        return Stream.<Enum<?>>concat(
                        result.slips().stream().map(Slip::kind),
                        result.warnings().stream().map(PlanWarning::type))
                .toList();
    }

    private List<Enum<?>> write(String changes) {
        return findings(check(changes, ChangeSource.ENTRIES, Occasion.WRITE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ENTRIES | shop/prod/hosts=['A1','B1','C1']  | shop/prod/hosts[7]='X1'              | LIST_ELEMENT | the whole list shop/prod/hosts,
        ENTRIES | shop/_base/hosts=['A1','B1']      | shop/prod/hosts[0]='X1'              | LIST_ELEMENT | the whole list shop/_base/hosts,
        ENTRIES | shop/_base/hosts=['A1','B1']      | application/prod/hosts[1]='X1'       | LIST_ELEMENT | at application/prod/hosts.
        ENTRIES | shop/_base/hosts=['A1','B1']      | shop/prod/hosts[1]                   | LIST_ELEMENT | inherits that list
        FILES   | shop/_base/hosts=['A1','B1','C1'] | shop/prod/hosts[2]='X1'              | LIST_ELEMENT | at shop/prod/hosts.
        FILES   | mail/prod/x=1 | shop/_base/h=[1,2,3]; shop/prod/h[2]=4 | LIST_ELEMENT | shop/_base/h,
        FILES   | shop/prod/h[0]=1; shop/prod/h[1]=1; shop/prod/h[2]=1 | shop/prod/h[1]    | LIST_ELEMENT | a gap
        ENTRIES | shop/_base/my-hosts=['A1','B1']   | shop/prod/myHosts[1]='X1'            | LIST_ELEMENT | shop/_base/my-hosts,
        ENTRIES | shop/_base/s=[{'url':'A1','key':'B1'}] | shop/prod/s[0].key='parley-sealed:1' | LIST_ELEMENT | shop/_base/s,
        ENTRIES | shop/_base/s=[{'u':1,'k':1},{'k':1}] | shop/prod/s[0].k=2; shop/prod/s[1].k=2 | LIST_ELEMENT | shop/_base/s,
        ENTRIES | shop/_base/h[0]=1; shop/_base/h[1]=1; shop/prod/h[0]=2 | shop/prod/h[3]=2 | LIST_ELEMENT | a gap
        ENTRIES | shop/_schema={'x-profiles':['prod,eu']}; shop/prod/h=[1,2] | shop/eu/h[1]=3 | LIST_ELEMENT | shop/prod/h,
        ENTRIES | shop/_base/hosts=['A1','B1']      | shop/prod/hosts/1='X1'               | LIST_ELEMENT | as hosts[1],
        ENTRIES | shop/prod/s=[{'url':'A1'}]        | shop/prod/s.0.url='X1'               | LIST_ELEMENT | as s[0],
        ENTRIES | shop/_base/h[0]=1; shop/_base/h[1]=1 | shop/prod/h/0=2                   | LIST_ELEMENT | at shop/prod/h.
        ENTRIES | shop/_base/myHosts=['A1','B1']; application/prod/my-hosts=['C1'] | shop/prod/myHosts[0]='X1' | LIST_ELEMENT | shop/_base/myHosts,
        ENTRIES | shop/prod/version='1.9'           | shop/prod/version=1.10               | SPELLED_TYPE | shop/prod/version is a number
        FILES   | shop/_base/version='1.9'          | shop/prod/version=1.10               | SPELLED_TYPE | shop/prod/version is a number
        ENTRIES | shop/prod/v=['1.8','1.9']         | shop/prod/v=['1.8',1.10]             | SPELLED_TYPE | shop/prod/v[1] is a number
        ENTRIES | shop/prod/db={'pool':20}          | shop/prod/db.pool='20'               | SPELLED_TYPE | only spells a number
        ENTRIES | shop/_base/pool=20                | shop/prod/pool='30'                  | SPELLED_TYPE | only spells a number
        ENTRIES | shop/prod/on=true                 | shop/prod/on='Off'                   | SPELLED_TYPE | only spells a boolean
        FILES   | shop/prod/on=false                | shop/prod/on='false'                 | SPELLED_TYPE | only spells a boolean
        ENTRIES | shop/_base/on=true                | shop/prod/on='false'                 | SPELLED_TYPE | only spells a boolean
        ENTRIES | shop/_base/on=true; shop/prod/on=null | shop/prod/on='false'             | SPELLED_TYPE | only spells a boolean
        ENTRIES | shop/prod/h=[1]                   | shop/prod/h='[2]'                    | SPELLED_TYPE | only spells a list
        ENTRIES | shop/prod/x=1                     | /shop/prod/x=2                       | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/x=1; /shop/prod/x=1     | /shop/prod/x=2                       | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/x=1                     | shop//x=2                            | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/x=1                     | shop//y=2                            | STRAY_PATH   | Did you mean shop/<environment>/y?
        ENTRIES | shop/prod/x=1                     | shop//prod/x=2                       | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/eu/x=1                       | shop/eu//x=2                         | STRAY_PATH   | Did you mean shop/eu/x?
        ENTRIES | shop/prod/y=1                     | shop/prod/x/=2                       | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/x=1                     | shop/prod/x =2                       | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/_base/x=1                    | shop/prod={'x':2}                    | STRAY_PATH   | Did you mean shop/prod/<name>?
        ENTRIES | shop/_base/x=1                    | shop/prod/={'x':2}                   | STRAY_PATH   | Did you mean shop/prod/<name>?
        ENTRIES | shop/prod/x=1                     | shop/$ENV/x=2                        | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/x=1                     | shop/prod,eu/x=2                     | STRAY_PATH   | Did you mean shop/prod/x?
        FILES   | shop/_base/x=1                    | shop/x=2                             | STRAY_PATH   | Did you mean shop/_base/x?
        ENTRIES | shop/_base/db/pool=1              | shop/db/pool=2                       | STRAY_PATH   | Did you mean shop/_base/db/pool?
        ENTRIES | shop/prod/x=1                     | /shop/prod/x                         | STRAY_PATH   | Did you mean shop/prod/x?
        ENTRIES | shop/prod/db/pool=1               | shop/prod/db.pool                    | STRAY_PATH   | The entry shop/prod/db/pool defines
        ENTRIES | shop/prod/db/pool=1               | shop/prod/db                         | STRAY_PATH   | --prefix shop/prod/db/
        ENTRIES | shop/prod/x=1                     | shop/prdo/x=2                        | NEW_LAYER    | Did you mean shop/prod/x?
        FILES   | shop/prod/x=1                     | shop/production/y=2                  | NEW_LAYER    | Did you mean shop/prod/y?
        FILES   | shop/prod/x=1; mail/production/x=1 | shop/production/y=2                 | NEW_LAYER    | Did you mean shop/prod/y?
        ENTRIES | shop/staging/x=1                  | application/stage/y=2                | NEW_LAYER    | beside staging
        ENTRIES | mail/prod-eu/x=1                  | shop/prdo-eu/y=2                     | NEW_LAYER    | beside prod-eu
        ENTRIES | shop/_base/x=1                    | shop/base/y=2                        | NEW_LAYER    | beside _base
        ENTRIES | fraud-scoring/prod/x=1            | Fraud_Scoring/prod/x=2               | NEW_LAYER    | beside fraud-scoring
        ENTRIES | shop/prod/x=1                     | shpo/prod/x=2                        | NEW_LAYER    | Did you mean shop/prod/x?
        """)
    void aSlipIsNamedWithoutValuesAndWithoutAWarning(
            ChangeSource source, String entries, String changes, Slip.Kind kind, String part) {
        store(entries);
        for (Occasion occasion : Occasion.values()) {
            EffectCheck.Result result = check(changes, source, occasion);

            assertEquals(List.of(kind), result.slips().stream().map(Slip::kind).toList(), result::toString);
            assertTrue(
                    result.warnings().stream()
                            .noneMatch(warning ->
                                    PlanWarning.Type.isDoubt(warning.type().text())),
                    result::toString);
            String detail = result.slips().getFirst().detail();
            assertTrue(detail.contains(part), detail);
            assertFalse(detail.matches(".*([ABCX]1|1\\.|20|false|sealed).*"), detail);
            assertEquals(Optional.empty(), gap);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ENTRIES | shop/_base/proxy='A1'    | shop/prod/proxy/host='X1' | DROPS_VALUES   | shop/_base/proxy in JSON
        ENTRIES | shop/_base/hosts=['A1']  | shop/prod/hosts/eu='X1'   | DROPS_VALUES   | shop/_base/hosts in JSON
        ENTRIES | shop/_base/shards='A1'   | shop/prod/shards/1='X1'   | DROPS_VALUES   | shop/_base/shards in JSON
        ENTRIES | shop/prod/db={'pool':20} | shop/prod/db.pool='20s'   | CHANGES_TYPE   | shop/prod/db.pool from a number to text
        ENTRIES | shop/prod/db={'pool':20} | shop/prod/db=20           | CHANGES_TYPE   | shop/prod/db from a section to a number
        ENTRIES | shop/prod/pool='20'      | shop/prod/pool=30         | CHANGES_TYPE   | from text to a number
        ENTRIES | shop/prod/rate='2.5'     | shop/prod/rate=2.5        | CHANGES_TYPE   | from text to a number
        ENTRIES | shop/prod/r=2.5; shop/prod/R='2.5' | shop/prod/r=3.5; shop/prod/R=3.5 | CHANGES_TYPE | shop/prod/R from text
        ENTRIES | shop/prod/on='false'     | shop/prod/on=false        | CHANGES_TYPE   | from text to a boolean
        ENTRIES | shop/prod/version=1.1    | shop/prod/version='1.10'  | CHANGES_TYPE   | from a number to text
        FILES   | shop/prod/country=false  | shop/prod/country='NO'    | CHANGES_TYPE   | from a boolean to text
        ENTRIES | shop/_base/on=true       | shop/prod/on='auto'       | CHANGES_TYPE   | from an inherited boolean to text
        ENTRIES | shop/_base/x=1           | shop/eu={'x':2}           | MISSES_SERVICE | did you mean shop/eu/<name>?
        FILES   | carts/prod/x=1           | cards/prod/x=2            | UNKNOWN_PATH   | did you mean carts?
        """)
    void aChangeThatMayBeMeantGetsOneWarningWithoutValues(
            ChangeSource source, String entries, String changes, PlanWarning.Type type, String part) {
        store(entries);
        for (Occasion occasion : Occasion.values()) {
            EffectCheck.Result result = check(changes, source, occasion);
            List<PlanWarning> warnings = result.warnings().stream()
                    .filter(warning -> PlanWarning.Type.isDoubt(warning.type().text()))
                    .toList();

            assertEquals(List.of(), result.slips());
            assertEquals(List.of(type), warnings.stream().map(PlanWarning::type).toList(), warnings::toString);
            String message = warnings.getFirst().message();
            assertTrue(message.contains(part), message);
            assertFalse(message.matches(".*([ABCX]1|1\\.|20|false|sealed).*"), message);
            assertEquals(Optional.empty(), gap);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ENTRIES | shop/_base/hosts=['a','b','c']             | shop/prod/hosts=['x']
        ENTRIES | shop/_base/hosts=['a','b','c']             | shop/prod/hosts[0]='x'; shop/prod/hosts[1]='y'
        FILES   | shop/_base/hosts=['a','b','c']             | shop/prod/hosts[0]='x'
        FILES   | shop/_base/s=[{'u':1,'k':1},{'k':1}]       | shop/prod/s[0].k=2
        ENTRIES | shop/_base/s=[{'u':1,'k':1}]               | shop/prod/s[0]={'k':2}
        ENTRIES | shop/prod/h[0]=1; shop/prod/h[1]=2         | shop/prod/h[2]=3
        ENTRIES | shop/prod/h[0]=1; shop/prod/h[1]=2         | shop/prod/h[1]
        ENTRIES | shop/_base/h=[]                            | shop/prod/h[0]=1
        ENTRIES | shop/_base/h=[1,2]; shop/prod/h.1=3        | shop/prod/h.1=4
        ENTRIES | shop/_base/h=[1,2]                         | shop/prod/h={'1':4}
        ENTRIES | shop/_base/debug=1                         | shop/_declared/debug=true
        ENTRIES | users/ann/role=1                           | users/bob@example.com/role=2
        FILES   | shop/_base/db/pool=1                       | shop/db/pool=2
        ENTRIES | shop/_base/pages[404]='a'                  | shop/prod/pages[503]='b'
        ENTRIES | shop/prod/db={'pool':1,'host':'a'}         | shop/prod/db={'pool':2}
        ENTRIES | shop/_base/tls={'key':'a'}                 | shop/prod/tls=false
        ENTRIES | shop/_base/proxy='a'                       | shop/prod/proxy={'host':'b'}
        FILES   | shop/_base/proxy='a'                       | shop/prod/proxy/host='b'
        ENTRIES | shop/prod/level/org.shop='a'               | shop/prod/level/org='b'
        ENTRIES | shop/prod/ratio=1                          | shop/prod/ratio=1.5
        ENTRIES | shop/prod/pin=1234                         | shop/prod/pin='parley-sealed:1'
        ENTRIES | shop/prod/pin='parley-sealed:1'            | shop/prod/pin=1234
        ENTRIES | shop/prod/pool=null                        | shop/prod/pool=20
        ENTRIES | shop/prod/pool=20                          | shop/prod/pool=null
        ENTRIES | shop/prod/mixed=[1,'2']                    | shop/prod/mixed=['2',1]
        ENTRIES | shop/prod/mixed=[1,'a']                    | shop/prod/mixed=['a',1]
        FILES   | mail/prod/x=1                              | shop/_base/h=[1,2,3]; shop/prod/h[0]=4
        FILES   | shop/_base/pool=20                         | shop/prod/pool='30'
        ENTRIES | shop/_base/pages[404]='a'                  | shop/prod/pages[404]
        ENTRIES | shop/prod/x=1; /shop/prod/x=2              | /shop/prod/x=2
        ENTRIES | /legacy/prod/x=1                           | /legacy/prod/db/pool=2
        ENTRIES | shop/prod/x=1                              | shop/prod/routes/http://a=1
        ENTRIES | shop/prod/x=1                              | mail/production/x=1
        ENTRIES | shop/base/x=1                              | shop/_base/x=1
        ENTRIES | shop/prod/x=1; application/production/x=1  | shop/production/x=1
        ENTRIES | mail/blue/x=1; cart/bleu/x=1               | shop/bleu/x=1
        ENTRIES | shop/prdo/x=1                              | shop/prdo/x; shop/prod/x=1
        ENTRIES | service1/prod/x=1                          | service2/prod/x=1
        ENTRIES | shop/prod/x=1; shop/_declared/production=true | shop/production/x=1
        STORED  | shop/prod/on=true; shop/_base/h=[1,2]      | shop/prod/on='false'; shop/prod/h[1]=3; /shop/prod/x=1
        ENTRIES | shop/_base/on=true; shop/prod/on='false'   | shop/prod/on=false
        ENTRIES | shop/prod/db/pool='a'; shop/prod/db.pool=1 | shop/prod/db.pool
        STORED  | shop/prod/pool=20                          | shop/prod/pool='many'
        ENTRIES | features/search/enabled=true               | features/checkout={'enabled':true}
        ENTRIES | db/replica/host='a'                        | db/host='b'
        ENTRIES | shop/prod/x=1                              | /features/checkout=true
        ENTRIES | shop/prod/x=1                              | databases/prod={'host':'a'}
        ENTRIES | shop/prod/x=1                              | proxy/routes/http://a=1
        ENTRIES | shop/_base/x=1                             | shop/_schema={'type':'object'}
        ENTRIES | shop/_base/x=1                             | shop/eu/x=2
        FILES   | shop/_base/x=1                             | shop/_base/prompt =2
        ENTRIES | shop/_base/x=1                             | shop/prod/x
        ENTRIES | shop/prod/x=1; /shop/prod/x=2              | /shop/prod/x
        ENTRIES | shop/prod/key='parley-sealed:1'            | shop/prod/key
        """)
    void anOrdinaryChangeGetsNoWarning(ChangeSource source, String entries, String changes) {
        store(entries);

        assertEquals(List.of(), findings(check(changes, source, Occasion.WRITE)));
        assertEquals(List.of(), findings(check(changes, source, Occasion.DRY_RUN)));
        assertEquals(Optional.empty(), gap);
    }

    @Test
    void aWriteToASharedLayerReadsABoundedNumberOfServices() {
        store("application/_base/level=1; application/prod/level=1");
        for (int i = 0; i < 5_000; i++) {
            store("s" + i + "/_base/hosts=[1,2]");
        }
        store("zoo/_base/on=true");

        for (String change :
                List.of("application/_base/level=2", "application/prod/level=2", "application/_base/new=1")) {
            assertEquals(List.of(), write(change));
            assertEquals(1, scans, change);
        }
        assertEquals(List.of(), write("application/prod/new=1"));
        assertTrue(scans < 100, () -> scans + " scans");
        assertEquals(List.of(Slip.Kind.LIST_ELEMENT), write("application/prod/hosts[1]=3"));
        assertTrue(scans < 2_100, () -> scans + " scans");
        assertEquals(Optional.of(Gap.LIMIT), gap);

        assertEquals(
                1,
                check("application/prod/on='no'", ChangeSource.ENTRIES, Occasion.DRY_RUN)
                        .slips()
                        .size());
        assertEquals(Optional.empty(), gap);
    }

    @Test
    void aFailureOfAnyReadLeavesAGapAndTheOtherFindings() {
        store("shop/_base/hosts=[1,2]; shop/prod/pool=1");
        String changes = "shop/prod/hosts[1]=3; shop/eu/pool=1; /shop/prod/pool=2";
        assertEquals(2, write(changes).size());

        int all = scans;
        for (failingScan = 0; failingScan < all; failingScan++) {
            assertFalse(write(changes).isEmpty());
            assertEquals(Optional.of(Gap.LIMIT), gap);
        }
    }
}
