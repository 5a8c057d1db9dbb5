package dev.parley.http.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Schemas as every route that changes the configuration enforces them. JSON is written with single quotes. */
final class ApplicationGateTest {
    private static final String NOT_BOTH = "{'not':{'required':['x','y']}}";

    private final TestServer server = TestServer.start();

    @BeforeEach
    void raiseTheFormatLevel() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply put(String path, String json, String... headers) {
        return server.put("/v1/config/" + path, json.replace('\'', '"'), headers);
    }

    private HttpReply post(String route, String json) {
        return server.post("/v1/config-" + route, json.replace('\'', '"'));
    }

    private HttpReply rollOut(String change) {
        return post("rollouts", "{'changes':[" + change + "],'stages':[{'percent':50,'for':'1h'}]}");
    }

    private static void accepted(HttpReply reply) {
        assertEquals(2, reply.status() / 100, reply.body());
    }

    private static void rejected(String cause, HttpReply reply) {
        assertTrue(reply.status() == 422 && reply.body().contains(cause), reply.body());
    }

    @Test
    void noRouteCanRemoveARequiredKey() {
        accepted(put("shop/_base/pool", "1"));
        long before = server.revision();
        rejected("shop, environment default: url: required", put("shop/_schema", "{'required':['url']}"));
        accepted(put("shop/prod/url", "'u'"));
        accepted(put("shop/_schema", "{'required':['url']}"));

        String cause = "shop, environment prod: url: required";
        String deletion = "{'path':'shop/prod/url','delete':true}";
        rejected(cause, server.delete("/v1/config/shop/prod/url"));
        rejected(cause, post("releases", "{'changes':[" + deletion + "]}"));
        rejected(cause, post("releases?dry_run=true", "{'changes':[" + deletion + "]}"));
        rejected(cause, rollOut(deletion));
        rejected("to delete the environment", server.delete("/v1/config/shop/prod/url"));
        rejected(cause, post("rollbacks", "{'prefix':'shop/prod/','revision':" + before + "}"));
        accepted(post("rollbacks", "{'prefix':'shop/','revision':" + before + "}"));
    }

    @Test
    void onlyTheListedProfilesMustBeComplete() {
        accepted(put("shop/prod/url", "'u'"));
        accepted(put("shop/eu/zone", "'z'"));
        rejected("environment eu: url", put("shop/_schema", "{'required':['url','zone']}"));
        rejected("x-profiles must be", put("shop/_schema", "{'x-profiles':'prod'}"));
        rejected("not a valid JSON Schema", put("shop/_schema", "{'type':'nothing'}"));
        accepted(put("shop/_schema", "{'required':['url','zone'],'x-profiles':['prod,eu']}"));
        rejected("environment prod,eu: zone", server.delete("/v1/config/shop/eu/zone"));
    }

    @Test
    void aRunningRolloutCountsWithBothItsValues() {
        accepted(put("shop/_schema", NOT_BOTH));
        accepted(put("shop/dev/x", "1"));
        accepted(rollOut("{'path':'shop/prod/x','value':1}"));
        accepted(rollOut("{'path':'shop/dev/x','delete':true}"));

        rejected("environment prod, with roll-out", put("application/prod/y", "1"));
        rejected("environment dev: ", put("shop/dev/y", "1"));
        accepted(put("shop/test/y", "1"));
    }

    @Test
    void ofTwoConcurrentChangesThatAreInvalidTogetherOneIsRejectedAndOthersSucceed() throws Exception {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 10; round++) {
                String application = "shop" + round;
                accepted(put(application + "/_schema", NOT_BOTH));
                List<Future<Integer>> statuses = Stream.of("/_base/x", "/prod/y", "/prod/z")
                        .map(entry -> application + entry)
                        .map(path -> clients.submit(() -> put(path + "?timeout=60s", "1", "Idempotency-Key: " + path)
                                .status()))
                        .toList();
                assertEquals(
                        List.of(201, 422),
                        Stream.of(statuses.get(0).get(), statuses.get(1).get())
                                .sorted()
                                .toList());
                assertEquals(201, statuses.get(2).get());
            }
        }
    }

    @Test
    void aNumberWithAHugeExponentIsRefusedWhereItCannotBeHandled() {
        HttpReply malformed = put("shop/prod/pool", "1e9999999999");
        assertTrue(
                malformed.status() == 400 && malformed.body().contains("the exponent is out of range"),
                malformed.body());
        accepted(put("shop/_schema", "{'properties':{'pool':{'multipleOf':3}}}"));
        rejected("too many steps", put("shop/prod/pool", "1e999999999"));
        accepted(put("shop/prod/other", "1e999999999"));
    }

    @Test
    void aRepeatedRequestGetsItsFirstAnswer() {
        accepted(put("shop/_schema", NOT_BOTH));
        accepted(put("shop/prod/x", "1", "Idempotency-Key: k"));
        accepted(post(
                "releases", "{'changes':[{'path':'shop/prod/x','delete':true},{'path':'shop/prod/y','value':1}]}"));
        accepted(put("shop/prod/x", "1", "Idempotency-Key: k"));
        assertEquals(404, server.get("/v1/config/shop/prod/x").status());
    }

    @Test
    void theSchemaOfAPrefixCoversEveryProfileOfAStarAndEverySpelling() {
        String route = "/v1/config-schemas/shop/*/db/max-size";
        String schema = "{\"type\":\"integer\",\"maximum\":100}";
        accepted(put("shop/dev/db.maxSize", "500"));
        HttpReply conflict = server.put(route, schema);
        assertTrue(conflict.status() == 409 && conflict.body().contains("shop/dev/db.maxSize: "), conflict.body());
        accepted(server.put(route + "?force=true", schema));

        for (String entry : List.of("db/max-size", "db.max-size", "db/max_size", "DB_MAX_SIZE", "DB_MAXSIZE")) {
            rejected("maximum", put("shop/prod/" + entry, "500"));
        }
        rejected("maximum", put("shop/prod/db", "{'maxSize':500}"));
        rejected("maximum", put("shop/prod/DB_MAX_SIZE", "'500'"));
        accepted(put("shop/prod/DB_MAX_SIZE", "'50'"));
        accepted(put("shop/prod/DB_MAX_SIZE_UNIT", "'MB'"));
        accepted(put("other/prod/db/max-size", "500"));
    }
}
