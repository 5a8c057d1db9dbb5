package dev.parley.http.cli.moving.consul;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Tag("slow")
final class ImportConsulCommandTest {
    private static TestServer server;

    @TempDir
    Path directory;

    private final ArrayNode export = Endpoint.JSON.createArrayNode();

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private ObjectNode add(String key, String value) {
        return export.addObject().put("key", key).put("flags", 0).put("value", value.getBytes(UTF_8));
    }

    /** The export arrives on standard input, as PowerShell would save it. */
    private CommandRun run(String line) {
        return new CommandRun(server.port(), line, export.toPrettyString().getBytes(UTF_16));
    }

    private static String served(String application, String profile) {
        return server.get("/v1/config-apps/" + application + "?as=properties&profiles=" + profile)
                .body();
    }

    @Test
    void keysAreCopiedOnceAndOtherKeysStay() {
        server.put("/v1/kv/copy/own", "1");
        add("copy/", "");
        add("copy/folder/", "with a value");
        add("copy/é", "ü").put("flags", 42);
        add("copy/null", "").putNull("value");
        add("copy/binary", "").put("value", new byte[] {0, -1, -2});
        long revision = server.revision();
        run("import consul").assertFails(ExitCode.FAILED, "the flags of 1 key (\"copy/é\"); use --drop-flags");
        assertEquals(revision, server.revision());
        CommandRun first = run("import consul --drop-flags");
        assertEquals("4 added, 0 replaced, 0 unchanged, 1 folder skipped\n", first.output());
        assertTrue(run("kv export copy/binary").output().contains("\"value_base64\":\"AP/+\""));
        assertEquals("ü", server.get("/v1/kv/copy/%C3%A9").body());

        String before = server.get("/v1/kv?prefix=copy/").json().path("items").toString();
        assertEquals(
                "0 added, 0 replaced, 4 unchanged, 1 folder skipped\n",
                run("import consul - --drop-flags").output());
        assertEquals(
                before, server.get("/v1/kv?prefix=copy/").json().path("items").toString());
        assertTrue(before.contains("copy/own"));
    }

    @Test
    void replacingAFolderDoesNotOverwriteItsNeighbour() {
        server.put("/v1/kv/shop-api/a", "own");
        add("shop/a", "new");
        add("shop-api/a", "new");
        run("import consul --replace --prefix shop").assertFails(ExitCode.USAGE, "but also shop-api/");
        run("import consul --replace --prefix shop/").output();
        assertEquals("own", server.get("/v1/kv/shop-api/a").body());
        run("import consul --replace --prefix shop --literal").output();
        assertEquals("new", server.get("/v1/kv/shop-api/a").body());
    }

    @Test
    void aConflictOrABadEntryAtTheEndChangesNothing() {
        for (int i = 0; i < 300; i++) {
            add("late/" + i, "new");
        }
        server.put("/v1/kv/late/z", "old");
        ObjectNode last = add("late/z", "new");
        run("import consul").assertFails(ExitCode.FAILED, "other values for 1 key (\"late/z\"); use --replace");
        last.put("value", "?");
        run("import consul --replace").assertFails(ExitCode.USAGE, "entry 301 (\"late/z\"): the value is not base64");
        run("import consul --prefix lte/").assertFails(ExitCode.FAILED, "has no keys with the prefix lte/");
        assertEquals(404, server.get("/v1/kv/late/0").status());

        last.put("value", "bmV3");
        assertEquals(
                "300 added, 1 replaced, 0 unchanged\n",
                run("import consul --replace").output());
    }

    @Test
    void storedValuesThatExceedOneResponseAreCompared() {
        for (int i = 0; i < 10; i++) {
            add("large/" + i, "x".repeat(512 << 10));
        }
        assertEquals("10 added, 0 replaced, 0 unchanged\n", run("import consul").output());
        export.forEach(entry -> ((ObjectNode) entry).put("value", ""));
        assertEquals(
                "0 added, 10 replaced, 0 unchanged\n",
                run("import consul --replace").output());
    }

    @Test
    void anImportThatStoppedSaysHowFarItCameAndCanBeRepeated() {
        for (int i = 0; i < 300; i++) {
            add("quota/" + i, "");
        }
        run("quota put quota/* --keys 200").output();
        run("import consul")
                .assertFails(ExitCode.FAILED, "at least 128 of 300 keys were written; run the command again");
        run("quota put quota/* --keys 300").output();
        assertEquals(
                "172 added, 0 replaced, 128 unchanged\n", run("import consul").output());
    }

    @Test
    void aWriteAfterTheComparisonIsNotOverwritten() {
        var copier = new KeyCopier(transaction ->
                (ObjectNode) server.post("/v1/txn", transaction.toString()).json());
        List<KeyCopier.Write> writes = copier.compare(List.of(new ConsulEntry(1, "race", new byte[1], false)));
        server.put("/v1/kv/race", "theirs");
        assertThrows(CommandFailure.class, () -> copier.write(writes));
        assertEquals("theirs", server.get("/v1/kv/race").body());
    }

    @Test
    void permissionsForTheImportedKeysAreEnough() throws IOException {
        add("team/a", "1");
        add("web/a", "1");
        Path file = Files.writeString(directory.resolve("export.json"), export.toString());
        try (var node = new ProtectedNode(directory)) {
            node.addLimitedUser("team", "read key team/*", "write key team/*");
            node.run("team", "import consul " + file).assertFails(ExitCode.FAILED, "web/a");
            assertEquals(
                    "1 added, 0 replaced, 0 unchanged", node.output("team", "import consul --prefix team/ " + file));
        }
    }

    @Test
    void otherCommandsNameTheRightOne() {
        add("a", "1");
        run("kv load").assertFails(ExitCode.FAILED, "load it with parley import consul");
        run("config apply - --format json --to a/").assertFails(ExitCode.USAGE, "load it with parley import consul");
    }

    @Test
    void applicationsGetWhatSpringCloudConsulGaveThem() {
        add("config/", "");
        add("config/application/region", "eu");
        add("config/application,prod/db/pool", "99");
        add("config/application,prod/hosts[0]", "shared");
        add("config/orders/db/pool", "10");
        add("config/orders/text", " a=b\n\\é");
        add("config/orders,common/text", "only for that profile");
        add("config/shop/data", "# The shop\nhosts: [a, b]\n");
        add("config/shop/ignored", "1");
        add("config/shop::prod/data", "url=http://a: b");
        add("config/../data", "a: 1");
        add("other/key", "1");
        Path files = directory.resolve("files");
        run("import consul --to-files " + files).assertFails(ExitCode.USAGE, "entry 11 (\"config/../data\")");
        assertFalse(Files.exists(files));

        export.remove(10);
        CommandRun conversion = run("import consul --to-files " + files);
        conversion.output();
        String said = conversion.errors();
        assertTrue(said.contains("left out 1 key (\"config/shop/ignored\")"), said);
        run(said.substring(said.indexOf("config apply")).strip()).output();
        assertEquals("region=eu\ndb.pool=10\ntext=\\ a=b\\n\\\\\\u00E9\nhosts[0]=shared\n", served("orders", "prod"));
        assertEquals("region=eu\ndb.pool=99\nhosts[0]=a\nurl=http://a: b\nhosts[1]=b\n", served("shop", "prod"));
        assertEquals(404, server.get("/v1/kv/other/key").status());
        run("import consul --to-files " + files).assertFails(ExitCode.FAILED, "not an empty directory");
    }

    @Test
    void filesThatAreStoredAsKeysKeepTheirNames() throws IOException {
        add("git/web-prod.yml", "a: 1");
        add("git/master.ref", "abc");
        assertEquals(
                "web-prod.yml\n",
                run("import consul --prefix /git --to-files " + directory).output());
        assertEquals("a: 1", Files.readString(directory.resolve("web-prod.yml")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders/prod/data     | --env-separator /                       | orders/prod
            orders/eu/data       | --env-separator /                       | orders/eu
            orders/prod          | --env-separator /                       | orders/prod
            shop-api-prod/data   | --env-separator -                       | shop-api/prod
            shop-api/data        | --env-separator -                       | shop-api/_base
            shop-prod-eu/data    | --env-separator - --env eu,prod-eu | shop/prod-eu
            shop@eu/data         | --env-separator @                       | shop/eu
            shop:dev/settings    | --data-key data --data-key settings         | shop/dev
            apps::dev/data       | --default-context apps                      | application/dev
            """)
    void springsOptionsSelectTheLayerOfADocument(String key, String options, String layer) {
        add("config/" + key, "\ufeff# The database\r\ndb:\r\n  pool: 1\r\n");
        assertEquals(
                layer + "/application.yml\n",
                run("import consul " + options + " --to-files " + directory).output());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop-prod/data       | a: 1  | --env-separator - --env prod
            application_eu/pool  | 1     | --env-separator _ --env eu
            shop/prod/db/pool    | 1     | --env-separator / --env prod
            shop/settings        | a.b=1 | --data-key "settings"
            prod/shop/data       | a: 1  | --prefix config/prod/
            """)
    void aSuspectedLayoutIsNamed(String key, String value, String advice) {
        add("config/" + key, value);
        run("import consul --to-files " + directory).assertFails(ExitCode.OK, advice);
    }

    @Test
    void theDocumentOfAnEnvironmentStaysOutOfTheBaseLayer() {
        add("config/orders/dev/data", "password=a");
        add("config/orders/prod/data", "password=b");
        Path files = directory.resolve("files");
        String command = "import consul --to-files " + files;
        run(command).assertFails(ExitCode.USAGE, "--env-separator / --env dev,prod");
        run(command + " --env-separator / --env dev,prd").assertFails(ExitCode.USAGE, "add prod to --env");
        assertFalse(Files.exists(files));
        assertEquals(
                "orders/_base/application.properties\n",
                run(command + " --env-separator ,").output());
    }

    @Test
    void ordinaryValuesRaiseNoSuspicion() {
        add("config/shop/ca", "-----BEGIN CERTIFICATE-----\nAAAA\n");
        add("config/shop/test", "true");
        add("config/shop-api/ldap/base", "dc=example,dc=org");
        add("config/shop-api/db/url", "jdbc:mysql://db/shop?ssl=true");
        assertFalse(run("import consul --json --to-files " + directory).output().contains("warning"));
    }

    @Test
    void everySeparatorGivesTheFilesThatTheCommaGives() {
        Random random = new Random(1);
        List<String> profiles = List.of("prod", "eu", "eu-prod", "v1.2");
        List<String> keys = IntStream.range(0, 100)
                .mapToObj(n -> "config/"
                        + List.of("application", "shop", "shop-api", "a.b_c").get(random.nextInt(4))
                        + (random.nextBoolean() ? "" : "," + profiles.get(random.nextInt(4)))
                        + "/db".repeat(random.nextInt(3)) + "/key" + n)
                .toList();
        Function<String, Map<String, String>> filesWith = separator -> SpringConsulFiles.of(
                keys.stream()
                        .map(key -> new ConsulEntry(1, key.replace(",", separator), key.getBytes(UTF_8), false))
                        .toList(),
                new SpringConsulLayout("config/", Optional.of(separator), profiles, List.of("data"), "application"),
                Assertions::fail);
        for (String separator : List.of("/", "-", "--", "_", ".", ":", "::", "@")) {
            assertEquals(filesWith.apply(","), filesWith.apply(separator), separator);
        }
    }
}
