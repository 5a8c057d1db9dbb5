package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.config.files.ConfigFile;
import dev.parley.http.cli.config.files.FileLayer;
import dev.parley.http.cli.config.files.FileLayers;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * The console reads files in the browser and {@code parley config apply} reads them in Java. This test gives both the same files. The
 * console may refuse a file that the command accepts, but it must never produce other entries.
 */
@Tag("extended")
final class ConsoleUploadBrowserTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int MUTATIONS = Integer.getInteger("mutations", 3_000);
    private static final List<String> PROFILES = List.of("prod", "eu");
    private static final String REFUSED = "refused: ";

    /** Gives the entries of each file as a JSON object, or the reason why the file is refused. */
    private static final String READ = """
        async ([files, profiles]) => {
          const { readFile } = await import('/console/pages/config/files/read.js');
          const { FileFault } = await import('/console/pages/config/files/faults.js');
          const { toJson } = await import('/console/lib/json.js');
          return Promise.all(files.map(([name, base64]) =>
            readFile(name, Uint8Array.from(atob(base64), (unit) => unit.charCodeAt(0)), { profiles }).then(
              ({ layers }) => toJson(new Map([...layers].flatMap(([prefix, values]) => [...values].map(([path, value]) => [prefix + path, value])))),
              (fault) => { if (fault instanceof FileFault) return `refused: ${fault.message}`; throw fault; })));
        }\
        """;

    /** Gives the warnings about each file, or the reason why the file is refused. */
    private static final String DIAGNOSE = """
        async (files) => {
          const { readFile } = await import('/console/pages/config/files/read.js');
          return Promise.all(files.map(([name, base64]) =>
            readFile(name, Uint8Array.from(atob(base64), (unit) => unit.charCodeAt(0)), { profiles: [] }).then(
              ({ warnings, misnamed }) => `warned: ${misnamed?.mismatch} ${warnings.join(' ')}`,
              (fault) => `refused: ${fault.message}`)));
        }\
        """;

    private static final Pattern FORMAT_NOTICE =
            Pattern.compile("looks like [^,]*, but is read as a \\.\\w+|is an export of [^;]*|is a compressed archive");

    /** Publishes the plan of a file, and gives the reason if the file is refused. */
    private static final String APPLY = """
        async ([name, text, to, prune]) => {
          const { planOf } = await import('/console/pages/changes/upload.js');
          const { FileFault } = await import('/console/pages/config/files/faults.js');
          const { requestPlan } = await import('/console/pages/changes/plan.js');
          const { submit } = await import('/console/pages/changes/release.js');
          try {
            const plan = await planOf(name, new TextEncoder().encode(text), { to });
            const { release } = await requestPlan(((prune && plan.option) || plan).intent);
            if (release) await submit(release);
            return '';
          } catch (fault) {
            if (fault instanceof FileFault) return fault.message;
            throw fault;
          }
        }\
        """;

    /** Gives the kind of the doubt about a file, or nothing. */
    private static final String DOUBT = """
        async ([name, text, to]) => {
          const { planOf } = await import('/console/pages/changes/upload.js');
          return planOf(name, new TextEncoder().encode(text), to ? { to } : { profiles: [] })
            .then(() => '', (refusal) => refusal.more?.allow ?? Promise.reject(refusal));
        }\
        """;

    /** Gives the entries that do not survive the way into the YAML editor and back. */
    private static final String ROUND_TRIP = """
        async (texts) => {
          const { readYaml, writeYaml } = await import('/console/pages/config/files/yaml.js');
          const { nest } = await import('/console/pages/config/files/paths.js');
          const { parseJson, toJson, sameJson } = await import('/console/lib/json.js');
          return texts.filter((text) => {
            const entries = parseJson(text);
            const { tree, entriesOf } = nest(entries, '');
            return !sameJson(entries, entriesOf(readYaml(writeYaml(tree))[0].value));
          });
        }\
        """;

    private static final List<ConfigFile> ORDINARY = List.of(
            file("orders.yml", """
                numbers: [1.10, 12345678901234567890, 1e3, -0, 0.5, 010, 0x1F, 0b11, 1_000, 12:30, +7, 08, 0o7]
                words: [no, Off, YES, y, n, true, ~, null, "no", '010', !!str 5, 2026-01-01]
                on: key
                404: key
                1.10: key
                empty:
                none: {}
                """),
            file("orders-prod.YAML", """
                logging.level.org: warn # comment
                logging.level.org.web: debug
                cors:
                  '[/**]': {origins: "*", a~b: "${HOME}"}
                url: http://a:80/b?c=d#e
                escapes: "a\\tb\\u00e9\\x41\\
                  c"
                quoted: 'it''s
                  folded'
                """),
            file("application.yml", """
                base: &base {pool: 5, hosts: [a, b]}
                other: &other
                  pool: 6
                  name: &name x
                db:
                  <<: [*base, *other]
                  name: y
                list:
                - *name
                - a: 1
                  b: [2, c: 3]
                """),
            file("orders.yml", """
                literal: |
                  one
                    two

                folded: >-
                  one
                  two

                  three
                kept: |+
                  one

                plain: one
                  two
                last: |
                  without a line break\
                """),
            file("customers-service.yml", """
                db: {pool: 1}
                hosts: [a, b]
                ---
                db.pool: 2
                ---
                spring:
                  config.activate.on-profile: prod, eu
                hosts: [c]
                ...
                """),
            file("orders.properties", """
                # comment
                db.pool = 20
                a\\ b\\:c:d\\u00e9\\t
                path/x~y  one, \\
                    two
                hosts[0]=a
                hosts[1]=b
                empty
                #---
                hosts[0]=c
                #---
                spring.config.activate.on-profile=eu
                db.pool=30
                """),
            file(
                    "orders.json",
                    "{\"db\": {\"pool\": 1.50, \"a/b\": [1, {\"c\": null}]}, \"__proto__\": {\"2\": \"x\"}}"),
            file("orders.prod.json", "// a \"\n{\"u\": \"http://a/*b*/,]\", /* c */ \"l\": [1, /**/],}"),
            file(
                    "orders.yml",
                    "spring.profiles: (prod | eu)\na: 1\n---\na: 2\nspring.config.import: 'optional:vault:'"),
            file("orders.yml", "\uFEFFa: é\r\nb: |\r\n  c\r\n"),
            new ConfigFile("orders.yml", "a: é€".getBytes(UTF_16)),
            new ConfigFile("orders.json", "\uFEFF{\"a\": \"é\"}".getBytes(UTF_16LE)));

    /** What mutations insert: the characters and words that mean something in one of the formats. */
    private static final List<String> FRAGMENTS = List.of(
            " ", "  ", "\n", "\n ", "\n  ", "\r", "\t", ":", ": ", "-", "- ", "? ", "?", ",", "[", "]", "{", "}", "#",
            " #", "&", "*", "!", "|", ">", "+", "'", "\"", "\\", "=", "%", "@", "~", "/", ".", "_", "0", "1", "e", "no",
            "<<", "---", "\u0085", "\u00a0", "\u2028", "😀");

    private static TestServer server;
    private static Chromium chromium;
    private static Page page;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
        chromium = new Chromium();
        page = chromium.open();
        page.navigate(url() + "/console/config?view=schemas");
    }

    @AfterAll
    static void stop() {
        chromium.close();
        server.close();
    }

    @Test
    @DisplayName("ordinary files give the same entries in the console as on the command line")
    void ordinaryFilesGiveTheSameEntries() {
        List<String> results = readByConsole(ORDINARY);
        for (int i = 0; i < results.size(); i++) {
            assertTrue(!results.get(i).startsWith(REFUSED), results.get(i));
            assertEquals(readByCommand(ORDINARY.get(i)), Optional.of(entries(results.get(i))));
        }
    }

    @Test
    @DisplayName("what only the command line reads is refused with the name of the command")
    void rareFilesNameTheCommand() {
        List<ConfigFile> rare = List.of(
                file("orders.toml", "a = 1"),
                file("orders.env", "A=1"),
                file("orders.properties", "[{\"id\":0,\"namespaceId\":0,\"key\":\"a\",\"value\":\"1\"}]"),
                file("orders.properties", "a[7]=x\n#---\na[8]=y"),
                file("orders.schema.json", "{\"type\": \"object\"}"),
                file("orders.yml", "spring.config.import: optional:more.yml"),
                file("orders.yml", "spring.config.activate.on-profile: eu\na: 1\n---\na: 2"),
                file("orders.yml", "a: .5"),
                file("orders.yml", "a: [x:]"),
                file("orders.yml", "a: >2-\n   \nb: 1"),
                file("orders.yml", "a: \"\\\n\n  x\""),
                file("orders.yml", "a: !!int '5'"),
                file("orders.yml", "%YAML 1.1\n---\na: 1"),
                file("orders.yml", "a.b: 1\na: {b: 2}"),
                file("orders.properties", "hosts[]=a,b"));
        List<String> results = readByConsole(rare);
        for (int i = 0; i < results.size(); i++) {
            assertTrue(readByCommand(rare.get(i)).isPresent());
            assertTrue(results.get(i).matches("refused: .*parley config apply"), results.get(i));
        }
    }

    @Test
    void anInvisibleCharacterIsNamedIfItCausesTheError() {
        List<String> results = readByConsole(List.of(
                file("orders.yml", "a: '\u200b'\nbcd:\u00a02\ne: 3\n"),
                file("orders.json", "{\"a\":\"\u200b\",\n\"b\":\u00a02}"),
                file("orders.json", "{\"a\":\"\u200b\",,}")));
        assertEquals(
                List.of(true, true, false),
                results.stream().map(result -> result.contains("invisible")).toList(),
                results::toString);
        results.subList(0, 2)
                .forEach(result ->
                        assertTrue(result.endsWith("line 2 has an invisible character (U+00A0) in column 5"), result));
    }

    @Test
    @DisplayName("files that the command line refuses as bad input are refused by the console, too")
    void badFilesAreRefused() {
        List<ConfigFile> bad = List.of(
                file("orders.yml", "a: 1\na: 2"),
                file("orders.yml", "a: !secret b"),
                file("orders.yml", "- a"),
                file("orders.yml", "separator: -"),
                file("orders.yml", "a: '''"),
                file("orders.yml", "a: &a [*a]"),
                file("orders.yml", "a: &a 1\nb: [" + "*a,".repeat(101) + "]"),
                file("orders.yml", "a: " + "[".repeat(100) + "]".repeat(100)),
                file("orders.yml", "a: " + "[".repeat(20_000)),
                file("orders.yml", "spring.profiles: prod & eu\na: 1"),
                file("orders.yml", "a: *hunter2"),
                file("orders.yml", "a: !hunter2"),
                file("orders.yml", "a: |hunter2"),
                file("orders.json", "{\"a\": hunter2}"),
                file("orders.json", "{\"a\": [,]}"),
                file("orders.yml", "spring.config.activate.on-profile: '!prod'\na: 1"),
                file("orders.json", "{\"a\": 1, \"a\": 2}"),
                file("orders.json", "{\"a\": \"\\ud800\"}"),
                file("orders.properties", "a=c:\\users"),
                file("my orders.yml", "a: 1"),
                file("orders.properties", "a=1\0"),
                new ConfigFile("orders.properties", "a=1".getBytes(UTF_16LE)),
                new ConfigFile("orders.properties", "a=é".getBytes(ISO_8859_1)),
                new ConfigFile("orders.yml", "a: é".getBytes(ISO_8859_1)));
        List<String> results = readByConsole(bad);
        for (int i = 0; i < results.size(); i++) {
            assertEquals(Optional.empty(), readByCommand(bad.get(i)));
            assertTrue(results.get(i).startsWith(REFUSED) && !results.get(i).contains("hunter2"), results.get(i));
        }
    }

    @Test
    @DisplayName("both say the same about a file whose content contradicts its name")
    void misnamedFilesGetTheSameNotice() {
        List<String> contents = List.of(
                "{\n  \"password\": \"hunter2\"\n}",
                "[{\"key\":\"a\",\"flags\":0,\"value\":\"hunter2=\"}]",
                "{\"put\":{\"key\":\"a\",\"value\":\"1\"}}\n{\"put\":{\"key\":\"b\",\"value\":\"hunter2\"}}",
                "<?xml version=\"1.0\"?>\n<a>hunter2</a>\n<a>hunter2</a>",
                "# db\r\ndb:\r\n  password: hunter2\r\n",
                "---\npassword: hunter2",
                "[db]\npassword = hunter2",
                "export PASSWORD=hunter2",
                "PASSWORD='hunter2'",
                "PASSWORD=hunter2",
                "a=\\\n[b]\npassword=hunter2",
                "PK\3\4hunter2");
        List<ConfigFile> files = new ArrayList<>();
        for (String name : List.of("a.properties", "a.yml", "a.json")) {
            for (String content : contents) {
                files.add(file(name, content));
                files.add(new ConfigFile(name, content.getBytes(UTF_16)));
            }
        }
        List<?> results = (List<?>) page.evaluate(DIAGNOSE, encoded(files));
        int notices = 0;
        for (int i = 0; i < files.size(); i++) {
            List<String> said = new ArrayList<>();
            try {
                FileLayers.read(List.of(files.get(i)), List.of(), said::add);
                ConfigFile read = files.get(i);
                read.format()
                        .misnamedAs(read.content())
                        .ifPresent(other -> said.add(other.mismatchWith(read.format())));
            } catch (ConfigException refused) {
                said.add(refused.getMessage());
            }
            String both = said + " and " + results.get(i);
            assertEquals(formatNotice(said), formatNotice(results.get(i)), both);
            assertFalse(both.contains("hunter2"), both);
            notices += formatNotice(said).isPresent() ? 1 : 0;
        }
        assertTrue(notices > files.size() / 2, notices + " files got a notice");
    }

    private static Optional<String> formatNotice(Object messages) {
        return FORMAT_NOTICE.matcher(messages.toString()).results().findFirst().map(MatchResult::group);
    }

    @Test
    @DisplayName("a mutated file that both accept gives the same entries, and these survive the YAML editor")
    void mutatedFilesAreNeverMisread() {
        Random random = new Random(SEED);
        List<ConfigFile> files = Stream.generate(() -> random.nextBoolean() ? mutated(random) : assembled(random))
                .limit(MUTATIONS)
                .toList();
        List<String> results = readByConsole(files);
        List<String> accepted = new ArrayList<>();
        List<String> misread = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            Optional<Map<String, String>> expected = readByCommand(files.get(i));
            if (expected.isPresent() && !results.get(i).startsWith(REFUSED)) {
                accepted.add(results.get(i));
                Map<String, String> actual = entries(results.get(i));
                if (!expected.get().equals(actual)) {
                    misread.add(
                            Endpoint.JSON.valueToTree(new String(files.get(i).content(), UTF_8)) + "\n  "
                                    + Maps.difference(expected.get(), actual));
                }
            }
        }
        assertEquals("", String.join("\n", misread), "seed " + SEED);
        assertTrue(accepted.size() > MUTATIONS / 5, accepted.size() + " files were accepted");
        assertEquals(List.of(), page.evaluate(ROUND_TRIP, accepted), "seed " + SEED);
    }

    @Test
    @DisplayName("applied to a layer that has entries, a file leaves the same entries as the command does")
    void storedLayersEndUpTheSame(@TempDir Path directory) throws IOException {
        record Case(String stored, String name, String text) {}
        List<Case> cases = List.of(
                new Case("{\"db/pool\":1,\"old\":true}", "a.yml", "db: {pool: 2, url: x}"),
                new Case("{\"db\":{\"pool\":1,\"a/b\":{\"c\":2}}}", "a.yml", "db: {pool: 2, more: {d: 3}}"),
                new Case("{\"db/pool\":20,\"db/ssl\":true,\"n\":null}", "a.properties", "db.pool=20\ndb.ssl=false\nn="),
                new Case(
                        "{\"a\":1,\"b\":1,\"c\":true,\"h[0]\":1}",
                        "a.properties",
                        "a=2.50 \nb=07\nc=FALSE\nh[0]=2\nh[1]=3"),
                new Case(
                        "{\"c\":\"DE\",\"z\":\"1\",\"l\":[\"a\"],\"b\":true}",
                        "a.yml",
                        "c: NO\nz: 01234\nl: [off, a]\nb: no\nnew: yes"),
                new Case("{\"r/a\":1}", "a.yml", "z: 1\nr: {/login: 1, /**: 2, a: 1}"),
                new Case("{\"DB_POOL\":1}", "a.yml", "db: {pool: 2}"),
                new Case("{\"h\":[1]}", "a.properties", "h[0]=2"),
                new Case("{\"db.pool\":1}", "a.yml", "db: {pool: 2}"),
                new Case("{\"hosts[0]\":\"a\",\"hosts[1]\":\"b\"}", "a.properties", "hosts[0]=c"),
                new Case("{\"hosts[0]\":\"a\",\"hosts[1]\":\"b\"}", "a.yml", "hosts: [c]"),
                new Case("{\"db\":{},\"log/level\":1}", "a.yml", "db: {pool: 1}\nlog: {}"),
                new Case(
                        "{\"a\":1.1,\"b\":1e3,\"c\":[{\"x\":1,\"y\":2}]}",
                        "a.yml",
                        "a: 1.10\nb: 1.0E+3\nc: [{y: 2, x: 1}]"));
        int layers = 0;
        for (Case each : cases) {
            for (boolean prune : List.of(false, true)) {
                String ofCommand = "command/p" + layers + "/";
                String ofConsole = "console/p" + layers++ + "/";
                store(ofCommand, each.stored());
                store(ofConsole, each.stored());
                apply(Files.writeString(directory.resolve(each.name()), each.text()), ofCommand, prune);
                assertEquals("", page.evaluate(APPLY, List.of(each.name(), each.text(), ofConsole, prune)));
                assertEquals(stored(ofCommand), stored(ofConsole), each + (prune ? " with --prune" : ""));
                assertEquals(servedNames(ofCommand), servedNames(ofConsole), each::toString);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"gate1, gate1/prod/", "gate2, gate2/prod/rules/", "gate3, gate3/"})
    void theEditorShowsAndStoresTheOrder(String service, String prefix, @TempDir Path directory) throws IOException {
        String layer = service + "/prod/";
        apply(Files.writeString(directory.resolve("a.yml"), "rules: {zz: 1, aa: 1, mm: 1}"), layer, false);
        page.navigate(url() + "/console/config?view=values&yaml=" + prefix);
        Locator yaml = page.getByLabel("YAML of " + prefix);
        assertThat(yaml).hasValue(Pattern.compile("zz: 1\\s+aa: 1\\s+mm: 1"));

        yaml.fill(yaml.inputValue().replace("zz", "@").replace("mm", "zz").replace("@", "mm"));
        page.getByText("Preview…").click();
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText(layer + " (order of keys)");
        dialog.getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName("Publish").setExact(true))
                .click();
        assertThat(dialog).hasCount(0);

        assertEquals(List.of("rules.mm", "rules.aa", "rules.zz"), servedNames(layer));
        page.navigate(url() + "/console/services?tab=history&service=" + service);
        assertThat(page.getByText("Changed the order of keys under " + layer)).isVisible();
        assertThat(page.getByText("Changed 3 values and the order of keys")).isVisible();
    }

    /** A semicolon stands for a line break, and a middle dot for a no-break space. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        d.yml           | url: ENC[AES256_GCM,data:ab]                                |        | encrypted-value
        d.properties    | url={cipher}ab                                              |        | encrypted-value
        d.properties    | db:;  pool: 1                                               |        | wrong-format
        d.yml           | db:;··pool: 1                                               |        | misread-value
        d.yml           | jobs: [{time: 12:30}]                                       |        | misread-value
        d.yml           | zip: 01234                                                  | d/eu/  | misread-value
        d.yml           | a: 1;---;spring.profiles: eu;a: 2                           | d/eu/  | skipped-document
        d-prod.yml      | a: 1                                                        |        | wrong-layer
        application.yml | spring.application.name: billing                            |        | wrong-layer
        d.yml           | spring.profiles.group.prod: [db];---;spring.profiles: db;a: 1 |      | profile-group
        d.yml           | spring.profiles.group.prod: [db]                            |        |
        d-service.yml   | mode: 0644;zip: '01234';text: 5·km;flag: no                 |        |
        kept.yml        | zip: 01234;url: '{cipher}ab';a: 1                           |        |
        """)
    void bothHaveTheSameDoubts(String name, String lines, String to, String kind, @TempDir Path directory)
            throws IOException {
        store("kept/_base/", "{\"zip\":668,\"url\":\"{cipher}ab\"}");
        String text = lines.replace(';', '\n').replace('·', '\u00a0');
        List<String> words = new ArrayList<>(List.of(
                "config",
                "plan",
                Files.writeString(directory.resolve(name), text).toString()));
        words.addAll(to == null ? List.of() : List.of("--to", to));

        new CommandRun(Map.of("PARLEY_ENDPOINT", url()), words)
                .assertFails(kind == null ? ExitCode.OK : ExitCode.FAILED, kind == null ? "" : "--allow " + kind);
        assertEquals(kind == null ? "" : kind, page.evaluate(DOUBT, List.of(name, text, to == null ? "" : to)));
    }

    @Test
    void anUploadOfADoubtfulFileNeedsADeliberateStep() {
        page.navigate(url() + "/console/services");
        Chromium.button(page, "Upload a file…").click();
        Locator dialog = page.locator("dialog[open]").last();
        dialog.locator("input[type=file]")
                .setInputFiles(new FilePayload("insisted.yml", "text/plain", "zip: 01234".getBytes(UTF_8)));
        Chromium.button(page, "Preview").click();
        assertThat(dialog).containsText("insisted.yml, line 1: YAML reads the value of zip as an octal number");

        dialog.getByRole(AriaRole.CHECKBOX).check();
        Chromium.button(page, "Continue anyway").click();
        assertThat(dialog).containsText("The dry run passed");
    }

    @Test
    @DisplayName("an upload offers to prune a layer, but not the whole configuration")
    void onlyAPrefixCanBePruned() {
        store("pruned/prod/", "{\"old\":1}");
        assertThat(preview("pruned/prod")).containsText("Also delete 1 value missing from the file: pruned/prod/old");

        assertThat(preview("/")).not().containsText("Also delete");
        Chromium.button(page, "Publish").click();
        assertThat(page.getByText("Published as revision").first()).isVisible();
        assertEquals("1", server.get("/v1/config/uploaded").body());
        assertEquals(Map.of("old", "1"), stored("pruned/prod/"));
    }

    private static Locator preview(String prefix) {
        page.navigate(url() + "/console/services");
        Chromium.button(page, "Upload a file…").click();
        Locator dialog = page.locator("dialog[open]").last();
        dialog.locator("input[type=file]")
                .setInputFiles(new FilePayload("a.yml", "text/plain", "uploaded: 1".getBytes(UTF_8)));
        dialog.locator("select").selectOption("prefix");
        dialog.getByPlaceholder("orders/prod/").fill(prefix);
        Chromium.button(page, "Preview").click();
        assertThat(dialog).containsText("The dry run passed");
        return dialog;
    }

    private static String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private static ConfigFile file(String name, String text) {
        return new ConfigFile(name, text.getBytes(UTF_8));
    }

    private static ConfigFile mutated(Random random) {
        ConfigFile original = ORDINARY.get(random.nextInt(ORDINARY.size()));
        StringBuilder text = new StringBuilder(new String(original.content(), UTF_8));
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(text.length() + 1);
            switch (random.nextInt(8)) {
                case 0 -> text.setLength(at);
                case 1, 2 -> text.delete(at, at + 1 + random.nextInt(5));
                default -> text.insert(at, FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
            }
        }
        return file(original.name(), text.toString());
    }

    /** One key whose value is a random sequence of fragments. */
    private static ConfigFile assembled(Random random) {
        List<String> openings = List.of("", "[", "{", "\"", "'", "|\n ", ">\n ", "|+\n  ", ">-\n  ", "\n- ");
        List<String> closings = List.of("", "]", "}", "\"", "'", "\n", "", "", "\nb: 1", "\n");
        int kind = random.nextInt(openings.size());
        StringBuilder text = new StringBuilder("a: ").append(openings.get(kind));
        for (int parts = random.nextInt(8); parts >= 0; parts--) {
            text.append(
                    random.nextInt(4) == 0
                            ? "x"
                            : FRAGMENTS.get(random.nextInt(random.nextBoolean() ? 7 : FRAGMENTS.size())));
        }
        return file(random.nextInt(8) == 0 ? "a.properties" : "a.yml", text + closings.get(kind));
    }

    private static List<List<String>> encoded(List<ConfigFile> files) {
        return files.stream()
                .map(file -> List.of(file.name(), Base64.getEncoder().encodeToString(file.content())))
                .toList();
    }

    private static List<String> readByConsole(List<ConfigFile> files) {
        return ((List<?>) page.evaluate(READ, List.of(encoded(files), PROFILES)))
                .stream().map(String.class::cast).toList();
    }

    /** The JSON of each entry by its path; empty if the file is refused. */
    private static Optional<Map<String, String>> readByCommand(ConfigFile file) {
        try {
            Map<String, String> entries = new TreeMap<>();
            for (FileLayer layer : FileLayers.read(List.of(file), PROFILES, warning -> {})) {
                layer.entries().forEach((path, value) -> entries.put(layer.prefix() + path, value.toString()));
            }
            return Optional.of(entries);
        } catch (ConfigException refused) {
            return Optional.empty();
        }
    }

    private static Map<String, String> entries(String json) {
        JsonNode object = SharedJson.read(json.getBytes(UTF_8));
        return object.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue()
                .toString()));
    }

    private static void store(String prefix, String json) {
        entries(json).forEach((path, value) -> {
            String target = "/v1/config/" + prefix + path.replace("[", "%5B").replace("]", "%5D");
            assertEquals(2, server.put(target, value).status() / 100);
        });
    }

    private static Map<String, String> stored(String prefix) {
        return entries(server.get("/v1/config?relative=true&prefix=" + prefix).body());
    }

    private static List<String> servedNames(String layer) {
        String[] names = layer.split("/");
        return List.copyOf(server.get("/v1/config-apps/" + names[0] + "?profiles=" + names[1])
                .json()
                .propertyNames());
    }

    private static void apply(Path file, String prefix, boolean prune) {
        var output = new ByteArrayOutputStream();
        Terminal terminal = Terminal.of(
                new ByteArrayInputStream(new byte[0]),
                StreamKind.OTHER,
                new StandardOutput(output, StreamKind.OTHER),
                output,
                Map.of("PARLEY_ENDPOINT", url()));
        List<String> words = new ArrayList<>(List.of("config", "apply", file.toString(), "--to", prefix));
        if (prune) {
            words.add("--prune");
        }
        assertEquals(ExitCode.OK, Main.run(words, terminal), () -> output.toString(UTF_8));
    }
}
