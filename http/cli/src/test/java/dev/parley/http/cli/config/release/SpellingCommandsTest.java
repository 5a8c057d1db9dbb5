package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** No way of writing leaves a layer with two values for one name, and a promotion says what stays different. */
@Tag("slow")
final class SpellingCommandsTest {
    private static final String PROMOTE = "config promote shop --from test --to live ";

    @TempDir
    Path directory;

    private ProtectedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
        admin("config unprotect --env prod");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    private void assertNotes(String user, String line, String... notes) {
        CommandRun run = node.run(user, line);
        Stream.of(notes).forEach(note -> run.assertFails(ExitCode.OK, note));
    }

    private String stored() {
        return admin("config get shop/live/ --relative");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        db/pool 5          | DB_POOL "50"                 | {"DB_POOL":5}
        DB_POOL "5"        | db {"pool":50,"url":"l"}     | {"db":{"pool":5,"url":"l"}}
        timeout 5          | TIMEOUT "50"                 | {"TIMEOUT":5}
        db/max-size 5      | db/maxSize 50                | {"db/maxSize":5}
        hosts ["a"]        | HOSTS_0 "x";HOSTS_1 "y"      | {"hosts":["a"]}
        HOSTS_1 "a"        | hosts ["x","y"]              | {"hosts":["x","a"]}
        hosts[0] "a"       | hosts ["x","y"]              | {"hosts[0]":"a"}
        pages[404] "a"     | pages[500] "x"               | {"pages[404]":"a","pages[500]":"x"}
        db/pool 5          | db {"url":"l"}               | {"db":{"url":"l","pool":5}}
        retry [1]          | RETRY_2_DELAY "9"            | {"RETRY_2_DELAY":"9","retry":[1]}
        größe 1            | grüße 2                      | {"größe":1,"grüße":2}
        """)
    void aPromotionChangesTheStoredSpelling(String source, String target, String expected) {
        admin("config set shop/test/" + source);
        Stream.of(target.split(";")).forEach(entry -> admin("config set shop/live/" + entry));

        admin(PROMOTE + "--all");
        assertEquals(expected, stored());
        assertNotes("admin", PROMOTE + "--all", "no entry needs to change");
    }

    @Test
    void twoVariablesThatDifferOnlyInCaseKeepTheirTwoValuesInAPromotion() throws IOException {
        for (String entry : List.of("test/http_proxy 1", "test/HTTP_PROXY 2", "live/HTTP_PROXY 3")) {
            node.server()
                    .put(
                            "/v1/config/shop/" + entry.split(" ")[0] + "?allow=other-spelling",
                            entry.split(" ")[1],
                            node.header("dev"));
        }

        admin(PROMOTE + "--all");
        assertEquals("{\"HTTP_PROXY\":2,\"http_proxy\":1}", stored());
    }

    @Test
    void aSourceThatGivesOneNameTwoValuesIsNotCopiedAsAWhole() throws IOException {
        admin("config set shop/test/DB_POOL 1");
        node.server().put("/v1/config/shop/test/db/pool?allow=other-spelling", "2", node.header("dev"));

        node.run("dev", PROMOTE + "--all").assertFails(ExitCode.FAILED, "Promote only one of them");
        admin(PROMOTE + "db.pool");
        assertEquals("{\"db/pool\":2}", stored());
    }

    @Test
    void aPromotionAlsoStoresTheNameThatAWeakerLayerDefines() {
        Stream.of("_base/db/pool 1", "test/db/pool 5", "live/DB_POOL 50")
                .forEach(entry -> admin("config set shop/" + entry));

        admin(PROMOTE + "db.pool");
        assertEquals("{\"DB_POOL\":5,\"db/pool\":5}", stored());
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "set --applied all", "set --if-revision 0", "rollout start --stage 100%:1h"})
    void aNewValueReachesTheOtherSpellingsOfItsName(String command) {
        admin("config set shop/live/DB_POOL 50");

        assertNotes("dev", "config " + command + " shop/live/db/pool 5", "also applies to shop/live/DB_POOL");
        assertEquals("DB_POOL='5'", admin("config get --service shop --env live --as env --instance a"));
    }

    @Test
    void aValueWithOtherSpellingsKeepsItsConditionAndTheMembersOfItsResult() {
        admin("config set shop/live/DB_POOL 50");

        node.run("dev", "config set shop/live/db/pool 5 --if-revision 3").assertFails(ExitCode.FAILED, "412");
        assertTrue(admin("config set shop/live/db/pool 5 --json")
                .startsWith("{\"path\":\"shop/live/db/pool\",\"value\":5,"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /v1/config-releases | ''
        /v1/config-rollouts | ,"stages":[{"percent":5,"for":"1h"}]
        """)
    void aRequestThatInsistsStoresOnlyWhatItNamesAndWarns(String url, String stages) throws IOException {
        admin("config set shop/live/DB_POOL 50");
        String body = "{\"changes\":[{\"path\":\"shop/live/db.pool\",\"value\":5}]" + stages + "}";

        for (JsonNode response : List.of(
                node.server()
                        .put("/v1/config/shop/live/db/pool?allow=other-spelling", "5", node.header("dev"))
                        .json(),
                node.server()
                        .post(url + "?allow=other-spelling", body, node.header("dev"))
                        .json())) {
            assertTrue(response.at("/warnings/0/message").asString().contains("shop/live/DB_POOL"), response::toString);
        }
        assertEquals("50", admin("config get shop/live/DB_POOL"));
    }

    @Test
    void aPromotionNamesWhatStaysDifferent() {
        Stream.of(
                        "_base/routes/home 1",
                        "test/routes/shop 1",
                        "test/size 1",
                        "live/routes/shop 1",
                        "live/routes/retired 2",
                        "live/routes/home 3")
                .forEach(entry -> admin("config set shop/" + entry));

        assertNotes("dev", PROMOTE + "routes", "only live has routes.retired", "stays different in routes.home");
        String plan = admin(PROMOTE + "routes --plan");
        assertTrue(plan.contains("? routes.retired  2  only in the target"), plan);
        assertTrue(plan.contains("? size  not set, not 1  not selected"), plan);
        assertFalse(plan.contains("routes.shop"), plan);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "set --review", "set --stage 1:1h", "rollout start --stage 1:1h"})
    void aTextThatAShellHasUnquotedIsRefusedWithTheWayToStoreIt(String command) {
        String line = "config " + command + " shop/live/timeout 15s";

        node.run("dev", line).assertFails(ExitCode.FAILED, "add --string or write '\"15s\"'");
        node.output("dev", line + " --string");
    }

    private void store(String entries) throws IOException {
        ObjectNode release = Endpoint.JSON.createObjectNode();
        Endpoint.JSON.readTree(entries).forEachEntry((path, value) -> release.withArrayProperty("changes")
                .addObject()
                .put("path", "shop/live/" + path)
                .set("value", value));
        assertEquals(
                2,
                node.server()
                                .post("/v1/config-releases", release.toString(), node.header("dev"))
                                .status()
                        / 100);
    }

    private String applying(String prefix, String yaml) throws IOException {
        return "config apply --to " + prefix + " " + Files.writeString(directory.resolve("values.yml"), yaml);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"DB_POOL":10}                | db: {pool: 20}    | {"DB_POOL":20,"db/pool":20}
            {"db":{"pool":10,"url":"l"}}  | DB_POOL: 20       | {"DB_POOL":20,"db":{"pool":20,"url":"l"}}
            {"db":{"max-size":1}}         | db: {maxSize: 2}  | {"db":{"max-size":2,"maxSize":2}}
            {"HOSTS_0":"x","HOSTS_1":"y"} | hosts: [a]        | {"hosts":["a"]}
            {"DB_URL":"pg"}               | db.url: ${DB_URL} | {"DB_URL":"pg","db.url":"${DB_URL}"}
            {"m/a-b":1,"m/aB":2}          | m: {aB: 3}        | {"m/a-b":1,"m/aB":3}
            """)
    void aFileReachesTheOtherSpellingsOfItsNames(String before, String yaml, String after) throws IOException {
        store(before);
        admin(applying("shop/live/", yaml));
        assertEquals(after, stored());
    }

    @Test
    void aCommandThatCannotKeepTheSpellingsInStepChangesNothing() throws IOException {
        node.addLimitedUser("writer", "write config shop/*");
        store("{\"DB_POOL\":10}");
        long revision = node.server().revision();

        node.run("dev", applying("shop/live/", "{DB_POOL: 10, db.pool: 20}"))
                .assertFails(ExitCode.FAILED, "one environment variable");
        node.run("dev", applying("shop/live/db/", "pool: 20")).assertFails(ExitCode.FAILED, "one environment variable");
        // The right guess is refused like a wrong one.
        for (int value : List.of(10, 20)) {
            node.run("writer", "config set shop/live/db/pool " + value)
                    .assertFails(ExitCode.FAILED, "another spelling");
        }

        assertEquals(revision, node.server().revision());
        node.output("writer", "config set shop/live/DB_POOL 20");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"DB_POOL":1}               | db.pool=2         | {"DB_POOL":2}
            {"db":{"a":1,"b":1}}        | db.a db.c=2       | {"db":{"b":1,"c":2}}
            {"db":{"a-b":1,"aB":1}}     | db.aB=2           | {"db":{"a-b":2,"aB":2}}
            {"log":1}                   | log.level=2       | {"log":1,"log.level":2}
            {"log/level":1}             | log=2 log.level   | {"log":2}
            {"a":1}                     | m[x.y].z=2        | {"a":1,"m[x.y]/z":2}
            {"IN_BASE":1}               | in.base=2         | {"IN_BASE":2,"in/base":2}
            {"log/level":1}             | log=2             | path-conflict
            {"A_B":1,"a/b":1}           | A_B=2 a.b=3       | path-conflict
            """)
    void aValueIsAssignedWhereverItsLayerStoresTheName(String before, String edits, String after) throws IOException {
        admin("config set shop/_base/in/base 0");
        store(before);
        ObjectNode intent = Endpoint.JSON.createObjectNode();
        for (String edit : edits.split(" ", -1)) {
            String[] parts = edit.split("=", 2);
            ObjectNode value = intent.withArray("/assign/values")
                    .addObject()
                    .put("layer", "shop/live/")
                    .put("name", parts[0]);
            if (parts.length == 1) {
                value.put("delete", true);
            } else {
                value.put("value", Integer.parseInt(parts[1]));
            }
        }

        var plan = node.server().post("/v1/config-plans", intent.toString(), node.header("dev"));
        if (plan.status() == 200) {
            node.server()
                    .post("/v1/config-releases", plan.json().path("release").toString(), node.header("dev"));
        }

        assertEquals(after, plan.status() == 200 ? stored() : plan.problem());
    }

    @Test
    void theSpellingsOfASecretStayEqualWhenItIsSealedForAnotherLayer() {
        admin("config set shop/test/db/key --secret");
        admin("config set shop/test/DB_KEY --secret");

        admin(PROMOTE + "db.key DB_KEY");
        admin("service rename shop store");

        assertEquals(admin("config get store/live/DB_KEY"), admin("config get store/live/db/key"));
    }
}
