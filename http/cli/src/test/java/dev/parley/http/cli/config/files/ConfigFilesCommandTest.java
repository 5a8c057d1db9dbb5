package dev.parley.http.cli.config.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.cli.CommandTree;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import dev.parley.store.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config plan} and {@code apply} against a node in memory. */
@Tag("slow")
final class ConfigFilesCommandTest {
    private record Result(int exitCode, String out, String err) {}

    private final TestServer server = TestServer.start();

    @TempDir
    Path directory;

    @BeforeEach
    void raiseTheFormatLevel() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private Result config(String... words) {
        return config(server, new ByteArrayOutputStream(), words);
    }

    private static Result config(TestServer node, ByteArrayOutputStream err, String... words) {
        var out = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                Map.of(Endpoint.VARIABLE, "http://127.0.0.1:" + node.port()));
        List<String> line = new ArrayList<>(List.of("config"));
        line.addAll(List.of(words));
        int exitCode = CommandTree.of(terminal, line).run(line.toArray(String[]::new));
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    private String succeeds(String... words) {
        Result result = config(words);
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        return result.out();
    }

    private void failsWithoutAChange(int exitCode, String cause, String... words) {
        long before = server.revision();
        Result result = config(words);
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue(result.err().contains(cause), result::toString);
        assertEquals(before, server.revision());
    }

    private String stored() {
        return server.get("/v1/config").body();
    }

    @Test
    void aDirectoryIsPlannedAndThenAppliedOnce() throws IOException {
        write("application.yml", "log:\n  level: info\n");
        write("orders.yml", "db:\n  pool: 10\n");
        write("orders-prod.yml", "db:\n  pool: 20\n");
        write("README.md", "");
        write(".gitlab-ci.yml", "stages: [test]");
        Files.createDirectory(directory.resolve("old"));
        write("old/orders.yml", "old: true");
        String files = directory.toString();
        long before = server.revision();

        assertEquals(
                new Result(0, """
            application.yml -> application/_base/
              + log/level  "info"
            orders.yml -> orders/_base/
              + db/pool  10
            orders-prod.yml -> orders/prod/
              + db/pool  20
            effect on applications
              orders (default, prod)  + db.pool, + log.level
            3 to add, 0 to change, 0 to delete, as of revision\s""" + before + "\n", "skipped .gitlab-ci.yml\nskipped README.md\nskipped old/\n"),
                config("plan", files, "--env", "prod"));
        failsWithoutAChange(1, "the files differ", "plan", files, "--env", "prod", "--exit-code");

        // A release takes one revision for its proposal and one for its commit.
        String revision = (before + 2) + "\n";
        assertEquals(revision, succeeds("apply", files, "--env", "prod", "--comment", "abc123 First"));
        assertEquals(
                "{\"application/_base/log/level\":\"info\",\"orders/_base/db/pool\":10,\"orders/prod/db/pool\":20}",
                stored());
        assertTrue(succeeds("history").contains("abc123 First"));

        assertEquals(revision, succeeds("apply", files, "--env", "prod"));
        assertEquals("", succeeds("apply", files, "--env", "prod", "--stage", "50%:1m"));
        succeeds("plan", files, "--env", "prod", "--exit-code");
        assertEquals(before + 2, server.revision());
    }

    @Test
    void onlyPruningDeletesAndOnlyInTheNamedLayers() throws IOException {
        server.put("/v1/config/a/_base/old", "1");
        server.put("/v1/config/a/dev/other", "2");
        String file = write("a.yml", "k: 3");

        assertEquals(
                "a/_base/old is not in the files; --prune deletes it\n",
                config("apply", file).err());
        assertEquals("{\"a/_base/k\":3,\"a/_base/old\":1,\"a/dev/other\":2}", stored());
        succeeds("apply", file, "--prune");
        assertEquals("{\"a/_base/k\":3,\"a/dev/other\":2}", stored());
    }

    @Test
    void theLayerOfADeletedFileIsListedAndOnlyPruneLayersDeletesIt() throws IOException {
        for (String layer : List.of("a/prod", "a/dev", "application/prod", "other/prod")) {
            server.put("/v1/config/" + layer + "/k", "1");
        }
        write("a.yml", "k: 2");
        String all = directory.toString();

        JsonNode applied = RandomValues.json(succeeds("apply", all, "--env", "prod,test", "--prune", "--json"));
        assertEquals(
                "[\"a/dev/\",\"a/prod/\",\"application/prod/\",\"other/\"]",
                applied.at("/plan/unfilled").toString());
        succeeds("plan", all, "--env", "prod", "--exit-code");
        failsWithoutAChange(
                1, "a/prod/ is stored, but has no file", "plan", all, "--env", "prod", "--prune", "--exit-code");

        succeeds("apply", all, "--env", "prod", "--prune-layers");
        assertEquals("{\"a/_base/k\":2,\"a/dev/k\":1,\"application/prod/k\":1,\"other/prod/k\":1}", stored());
        succeeds("plan", all, "--env", "prod", "--prune", "--exit-code");
    }

    @Test
    void aDeletedSchemaAndAnApplicationWithoutFilesAreListedAndKept() throws IOException {
        write("a.yml", "k: 1");
        List<String> deleted = List.of(write("a.schema.json", "{\"required\":[\"k\"]}"), write("b.yml", "k: 2"));
        succeeds("apply", directory.toString());
        assertEquals("", config("plan", directory.toString(), "--prune").err());
        String before = stored();
        for (String file : deleted) {
            Files.delete(Path.of(file));
        }

        String notes = config("apply", directory.toString(), "--prune", "--prune-layers")
                .err();
        assertTrue(notes.contains("there is no a.schema.json") && notes.contains("have no files: b/;"), notes);
        assertEquals(before, stored());
    }

    @Test
    void aPlanWithoutChangesRepeatsTheWarningsThatStillApply() throws IOException {
        write("application.yml", "db: {pool: 1}");
        write("a.yml", "x-y: 1\nx.y: 2\npassword: plain");
        write("a-prod.env", "DB_POOL=2");
        List<String> warnings = config("apply", directory.toString(), "--env", "prod")
                .err()
                .lines()
                .filter(line -> !line.startsWith("warning: the change "))
                .toList();
        assertEquals(3, warnings.size(), warnings::toString);
        assertEquals(
                warnings,
                config("plan", directory.toString(), "--env", "prod")
                        .err()
                        .lines()
                        .toList());
    }

    @Test
    void anExportThatPythonDotenvWouldMisreadGetsAWarning() throws IOException {
        succeeds("apply", write("a.yml", "share: '\\\\host'\nplain: text"));
        Result export = config("get", "--service", "a", "--as", "env");
        assertEquals("SHARE='\\\\host'\nPLAIN='text'\n", export.out());
        assertTrue(export.err().contains("python-dotenv") && export.err().contains(" in SHARE;"), export::err);
    }

    @Test
    void filesOfOneNameInTwoFoldersNeedALayout() throws IOException {
        Files.createDirectory(directory.resolve("live"));
        Files.createDirectory(directory.resolve("qa"));
        failsWithoutAChange(64, "--folders", "apply", write("live/a.yml", "k: 1"), write("qa/a.yml", "k: 2"));
        succeeds("apply", directory.toString(), "--folders", "env");
        assertEquals("{\"a/live/k\":1,\"a/qa/k\":2}", stored());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        k: 1                         | a.prod.json  | {"k":2}   | {"k":2}
        spring.config.import: .b.yml | .b.yml       | k: 2      | {"k":2}
        max-size: 1                  | a.properties | maxSize=2 | {"max-size":2,"maxSize":"2"}
        """)
    void aSecondFileReachesTheApplication(String base, String name, String text, String merged) throws IOException {
        write("a.yml", base);
        write(name, text);
        succeeds("apply", directory.toString(), "--env", "prod,test");
        assertEquals(merged, server.get("/v1/config-apps/a?profiles=prod").body());
    }

    @Test
    void theFilesOfAProfileAloneDoNotDeleteTheBaseLayer() throws IOException {
        server.put("/v1/config/a/_base/k", "1");

        succeeds("apply", write("a-prod.yml", "k: 2"), "--env", "prod", "--prune-layers");
        succeeds("apply", directory.toString(), "--env", "prod", "--prune-layers");

        assertEquals("{\"a/_base/k\":1,\"a/prod/k\":2}", stored());
    }

    @Test
    void textThatCannotKeepTheStoredTypeGetsAWarning() throws IOException {
        server.put("/v1/config/a/_base/debug", "true");

        assertTrue(config("apply", write("a.env", "DEBUG=auto")).err().contains("a/_base/debug"));

        server.put("/v1/config/flags/debug", "true");
        assertTrue(config("apply", write("a.env", "DEBUG=auto"), "--to", "flags/")
                .err()
                .contains("a.env: debug becomes a string"));
    }

    @Test
    void jsonOutputCarriesThePlanAndItsWarnings() throws IOException {
        server.put("/v1/config/a/_base/k", "true");
        String file = write("a.yml", "k: no");
        String plan = """
            {"revision":%d,"add":0,"change":1,"delete":0,"layers":[{"prefix":"a/_base/","files":["a.yml"],"entries":\
            [{"type":"change","path":"k","from":true,"file":"a.yml","to":false}]}],\
            "effect":{"affected":[{"application":"a","profile":"default","differences":1,"added":[],"changed":["k"],"removed":[],\
            "problems":[],"warnings":[]}],"unaffected":0,"omitted":0},"skipped":[],"unfilled":[],\
            "warnings":["a.yml, line 1: no is read as false; quote it to keep the text"]}""".formatted(server.revision());

        assertEquals(new Result(0, plan + "\n", ""), config("plan", file, "--json"));
        JsonNode applied = RandomValues.json(succeeds("apply", file, "--json"));
        assertEquals("[\"a/_base/k\"]", applied.path("paths").toString());
        assertEquals(server.revision(), applied.path("revision").asLong());
        assertEquals(plan, applied.path("plan").toString());
    }

    @Test
    void stagesMakeOneRolloutThatNeedsEvidence() throws IOException {
        String file = write("a.yml", "x: 1\ny: 2");

        String id = succeeds("apply", file, "--stage", "zone=a:5m", "--stage", "50%:10m")
                .strip();

        JsonNode rollout =
                RandomValues.json(server.get("/v1/config-rollouts/" + id).body());
        assertEquals(
                "[\"a/_base/x\",\"a/_base/y\",\"a/_base/" + KeyOrder.ENTRY + "\"]",
                rollout.path("paths").toString());
        assertEquals(2, rollout.path("stages").size());
        assertEquals("50%", rollout.at("/stop_when/silent").asString());
        assertEquals("{}", stored());
        failsWithoutAChange(1, "409", "plan", file);
    }

    @Test
    void aPlanNamesUntriedTargetsOnlyForARollout() throws IOException {
        succeeds("apply", write("a-prod.yml", "x: 1"), "--env", "prod");
        String file = write("a-prod.yml", "x: 2");

        assertFalse(succeeds("plan", file, "--env", "prod").contains("untried"));
        String staged = succeeds("plan", file, "--env", "prod", "--stage", "1:5m");
        assertTrue(staged.contains("no instance can try the change: a/prod\n"), staged);
    }

    @Test
    void ofTwoAppliesAtOneRevisionTheSecondIsRefusedEvenAfterAMereDeletion() throws IOException {
        succeeds("apply", write("a.yml", "x: 1\ny: 1"));
        String revision = Long.toString(server.revision());

        succeeds("apply", write("a.yml", "x: 1"), "--prune", "--if-revision", revision);

        failsWithoutAChange(1, "412", "apply", write("a.yml", "x: 2"), "--if-revision", revision);
        failsWithoutAChange(1, "412", "apply", write("a.yml", "x: 2"), "--if-revision", revision, "--stage", "5%:1m");
        failsWithoutAChange(
                64, "later than the current revision", "apply", write("a.yml", "x: 2"), "--if-revision", "999");
    }

    @Test
    void anApplyThatIsOvertakenAfterItsComparisonIsRefused() throws IOException {
        succeeds("apply", write("a.yml", "x: 1\ny: 1"));
        String deletesY = write("a.json", "{\"x\": 1}");
        // The command lists y on standard error after it has compared and before it writes.
        var overtaking = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (size() == 0) {
                    succeeds("apply", deletesY, "--prune");
                }
                super.write(bytes, offset, length);
            }
        };

        Result overtaken = config(server, overtaking, "apply", write("a.yml", "x: 2"));

        assertTrue(overtaken.exitCode() == 1 && overtaken.err().contains("412"), overtaken::toString);
        assertEquals("{\"a/_base/x\":1}", stored());
    }

    @Test
    void aSchemaViolationNamesFileAndKey() throws IOException {
        server.put("/v1/config-schemas/a/prod/db/pool", "{\"maximum\":100}");
        write("a.yml", "db: {pool: 5000}");
        write("a-prod.yml", "db: {pool: 5000}");
        write("a-prod.properties", "other=1");

        for (String command : List.of("plan", "apply")) {
            failsWithoutAChange(1, "\n  a-prod.yml: db/pool: ", command, directory.toString(), "--env", "prod");
        }
    }

    @Test
    void aPlanOfASharedLayerNamesTheProfilesThatGetAnotherValue() throws IOException {
        server.put("/v1/config/a/prod/level", "1");
        server.put("/v1/config/b/_base/level", "1");
        server.put("/v1/config/c/_base/x", "\"\\u0000\"");
        Result plan = config("plan", write("application.yml", "level: 2"));
        assertTrue(plan.out().contains("""
            effect on applications
              a (default)  + level
              c (default)  + level, cannot be delivered
              no value changes in 2 profiles
            """), plan::toString);
        assertTrue(plan.err().contains("c/_base/x contains a NUL character"), plan::toString);
    }

    @Test
    void aSchemaFileIsAppliedInOneReleaseWithTheValuesThatItRequires() throws IOException {
        String[] apply = {"apply", directory.toString(), "--env", "dev,prod"};
        write("a.schema.json", "{\"required\":[\"url\"]}");
        write("a-dev.yml", "url: d");
        write("a-prod.yml", "pool: 1");
        failsWithoutAChange(1, "a-prod.yml: url: a, environment prod: url: required", apply);
        write("a-prod.yml", "url: p");
        String revision = (server.revision() + 2) + "\n";
        assertEquals(revision, succeeds(apply));
        assertEquals(revision, succeeds(apply));
        failsWithoutAChange(1, "a.schema.json", "delete", "a/prod/url");
    }

    @Test
    void aSchemaThatExistingValuesViolateIsRefusedWithTheirPathsAndTheFlag() {
        server.put("/v1/config/a/prod/k", "true");
        failsWithoutAChange(
                1,
                "a/prod/k: $: boolean found, integer expected; use --force",
                "schema",
                "set",
                "a/",
                "{\"type\":\"integer\"}");
    }

    @Test
    void numericKeysOfAMapAreNotTheTailOfAList() throws IOException {
        succeeds("apply", write("a.properties", "page[404]=a"));
        succeeds("apply", write("a.properties", "page[503]=b"));
        assertEquals("{\"a/_base/page[404]\":\"a\",\"a/_base/page[503]\":\"b\"}", stored());
    }

    @Test
    void moreLayersThanOneConditionCanNameAreOneRelease() throws IOException {
        List<String> profiles = IntStream.range(0, 101).mapToObj(i -> "p" + i).toList();
        for (int i = 0; i < 10; i++) {
            write("a" + i + ".yml", "k: 1\nspring.config.activate.on-profile: " + String.join(",", profiles));
        }
        String revision = (server.revision() + 2) + "\n";
        assertEquals(revision, succeeds("apply", directory.toString()));
        assertEquals(revision, succeeds("apply", directory.toString()));
    }

    @Test
    void badInputChangesNothing() throws IOException {
        server.put("/v1/config/a/_base/k", "1");
        String all = directory.toString();
        String file = write("a.yml", "# nothing yet");
        failsWithoutAChange(64, "found no file with entries", "apply", all, "--prune");
        write("a.yml", "k: 2");
        write("b.yml", "k: [");
        failsWithoutAChange(64, "b.yml, line 1", "apply", all);
        failsWithoutAChange(64, "missing.yml does not exist", "apply", file, all + "/missing.yml");
        failsWithoutAChange(64, "--to takes exactly one file", "apply", all, "--to", "x/");
        failsWithoutAChange(64, "--prune cannot be combined with --to /", "apply", file, "--to", "/", "--prune");
        failsWithoutAChange(64, "--prune cannot be combined with --to /", "apply", file, "--to", "", "--prune");
        failsWithoutAChange(64, "an environment must be", "apply", file, "--env", "a/b");
        failsWithoutAChange(64, "require --stage", "apply", file, "--silent", "1");
        failsWithoutAChange(64, "--stage must have the form", "apply", file, "--stage", "5%");
        failsWithoutAChange(64, "c.env: the path", "apply", write("c.env", "K".repeat(1_024) + "=1"));
        failsWithoutAChange(64, "comes from c.env", "apply", write("c.env", "K=" + "v".repeat(1_000_000)));
        failsWithoutAChange(64, "c.env: at least 10001 changes", "apply", write("c.env", variables(10_001)));
        Result together = config("plan", write("c.env", variables(10_000)), file);
        assertTrue(together.out().isEmpty() && together.err().contains("make 10001 changes"), together::err);
        server.put("/v1/config/c/_base/db", "{\"pool\":1}");
        failsWithoutAChange(64, "c.env: at least 10001 changes", "apply", write("c.env", variables(10_002)));
    }

    private static String variables(int count) {
        return IntStream.range(0, count).mapToObj(i -> "K" + i + "=v\n").collect(Collectors.joining());
    }

    @Test
    void aLargeFileIsOneRelease() throws IOException {
        long before = server.revision();

        assertEquals((before + 2) + "\n", succeeds("apply", write(".env", variables(1_354)), "--to", "chart"));
        assertEquals("\"v\"", server.get("/v1/config/chart/K1353").body());
    }

    @Test
    @Tag("extended")
    void theExportOfARandomTreeShowsNoDifference() throws IOException {
        int lineForms = 0;
        for (int seed = 0; seed < Tier.seeds(30); seed++) {
            String prefix = "tree" + seed + "/";
            ObjectNode release = Endpoint.JSON.createObjectNode();
            ArrayNode changes = release.putArray("changes");
            changes.addObject().put("path", prefix + "fixed").set("value", RandomValues.json("[null,1e3,{}]"));
            addEntries(prefix, new RandomValues(seed), 2, changes);
            assertEquals(
                    200, server.post("/v1/config-releases", release.toString()).status());
            long before = server.revision();

            for (String form : List.of("yaml", "tree", "properties", "env")) {
                var export = server.get("/v1/config?relative=true&as=" + form + "&prefix=" + prefix);
                boolean isLineForm = form.equals("properties") || form.equals("env");
                // These two forms cannot tell all names apart, and the node then refuses the export.
                if (!isLineForm || export.status() == 200) {
                    lineForms += isLineForm ? 1 : 0;
                    String file = write("export." + (form.equals("tree") ? "json" : form), export.body());
                    succeeds("apply", file, "--to", prefix, "--prune");
                    assertEquals(before, server.revision(), "seed " + seed + " as " + form + "\n" + export.body());
                }
            }
            String whole = write(
                    "whole.yml",
                    server.get("/v1/config?as=yaml&prefix=" + prefix).body());
            succeeds("apply", whole, "--to", "/");
            assertEquals(before, server.revision(), "seed " + seed);
        }
        assertTrue(lineForms >= Tier.seeds(20), "only " + lineForms + " exports as properties or env");
    }

    private static void addEntries(String prefix, RandomValues random, int depth, ArrayNode changes) {
        for (String key :
                IntStream.range(0, 3).mapToObj(i -> random.text()).distinct().toList()) {
            String path = prefix + PropertyNames.escape(key);
            if (depth > 0 && random.below(3) == 0) {
                addEntries(path + "/", random, depth - 1, changes);
            } else {
                changes.addObject().put("path", path).set("value", random.value(2));
            }
        }
    }
}
