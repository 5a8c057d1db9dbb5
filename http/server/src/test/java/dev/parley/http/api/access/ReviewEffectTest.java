package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.store.data.Limits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What a review's effect covers, and reviews of schemas. Requests are written with single quotes in place of double quotes. */
@Tag("slow")
final class ReviewEffectTest {
    private static final String REVIEWS = "POST /v1/config-reviews ";
    private static final String DELETE_HOST = "'changes':[{'path':'orders/prod/db/host','delete':true}]";
    private static final String POOL_SCHEMA = "/v1/config-schemas/orders/prod/pool";
    private static final String TEXT_POOL = "'schemas':[{'prefix':'orders/prod/pool','schema':{'type':'string'}}]";

    private final EnforcedServer server = new EnforcedServer();
    private final String root = server.root();
    private final String dora = server.user("dora", "read config *", "write config *", "write schema *");
    private final String lea = server.user("lea", "read config *", "write config *");

    @BeforeEach
    void fill() {
        write("orders/_base/db/host 'localhost'");
        write("orders/prod/db/host 'prod-db'");
        write("orders/prod/pool 1");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply send(String user, String request) {
        return server.send(request.replace('\'', '"'), user);
    }

    private JsonNode ok(String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        return reply.body().startsWith("{") ? reply.json() : MissingNode.getInstance();
    }

    private void refused(String problem, String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(problem, reply.status() < 400 ? reply.body() : reply.problem(), request);
    }

    /** @param entry a path and a value, or only a path to delete it */
    private void write(String entry) {
        ok(root, (entry.contains(" ") ? "PUT" : "DELETE") + " /v1/config/" + entry);
    }

    private String open(String user, String fields) {
        return "/v1/config-reviews/"
                + ok(user, REVIEWS + "{" + fields + "}").path("id").asString();
    }

    private String state(String review) {
        return ok(root, "GET " + review).path("state").asString();
    }

    private String unchanged(String prefix) {
        long revision = ok(root, "GET /v1/config-reviews").path("revision").asLong();
        return ",'unchanged':{'prefixes':['" + prefix + "'],'since':" + revision + "}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        orders/prod/pool 2              | open
        orders/prod/other 2             | open
        orders/_base/pool 2             | open
        orders/staging/db/host 'x'      | open
        application/_base/db/host 'x'   | open
        billing/prod/db/host 'x'        | open
        orders/prod/db/host 'prod-db'   | open
        orders/prod/db/host 'other-db'  | outdated
        orders/_base/db/host 'other-db' | outdated
        orders/_base/db/host            | outdated
        application/prod/db/host 'x'    | outdated
        """)
    void aReviewIsOutdatedOnlyIfItsEffectChanges(String written, String expected) {
        String review = open(dora, DELETE_HOST + unchanged("orders/prod/"));
        write(written);

        JsonNode listed = ok(lea, "GET /v1/config-reviews").at("/items/0");
        assertEquals(expected, listed.path("state").asString());
        assertEquals(expected.equals("open"), listed.path("may_approve").asBoolean());
        assertEquals(
                expected.equals("open"),
                ok(lea, "GET /v1/config-overview").toString().contains("\"reviews\":[\""));
        HttpReply approval = send(lea, "POST " + review + ":approve");
        assertEquals(expected.equals("open") ? 200 : 409, approval.status(), approval::body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            orders/prod/pool 2             | false | open
            orders/staging/db/host 'x'     | false | open
            orders/prod/db/host 'other-db' | false | outdated
            orders/prod/pool 2             | true  | open
            orders/prod/db/host 'other-db' | true  | outdated
            """)
    void aReviewCoversInstancesThatCombineProfiles(String written, boolean compacts, String expected) {
        write("orders/eu/db/host 'localhost'");
        String review = open(dora, "'changes':[{'path':'orders/eu/db/host','delete':true}]");
        write("orders/eu/currency 'EUR'");
        ok(root, "GET /v1/config-apps/orders?profiles=prod,eu&client=web-1");
        assertEquals("open", state(review), "a new instance does not outdate the review");
        JsonNode affected = ok(
                        lea, "POST /v1/config-plans?values=true {'review':'" + review.replaceFirst(".*/", "") + "'}")
                .at("/effect/affected/0");
        assertEquals("prod,eu", affected.path("profile").asString());
        assertEquals("prod-db", affected.at("/values/0/to").asString());

        write(written);
        if (compacts) {
            ok(root, "POST /v1/compact {'revision':" + server.server().revision() + "}");
        }

        assertEquals(expected, state(review));
        assertEquals(
                expected.equals("open") ? 200 : 409,
                send(lea, "POST " + review + ":approve").status());
    }

    /** The model compares the effects of dry runs, which share no cache with reviews. */
    @Test
    @Tag("shift-2")
    void aReviewIsOpenExactlyWhileADryRunShowsTheSameEffect() {
        var random = new SplittableRandom(62);
        Map<String, String> effects = new HashMap<>();
        Map<String, String> paths = new HashMap<>();
        for (int step = 0; step < 60; step++) {
            String path = List.of("application", "a", "b").get(random.nextInt(3)) + "/"
                    + List.of("_base", "prod").get(random.nextInt(2)) + "/k" + random.nextInt(3);
            if (step % 6 == 5) {
                String review = open(dora, setting(path));
                paths.put(review, path);
                effects.put(review, effectOfSetting(path));
            } else {
                send(
                        root,
                        random.nextInt(4) == 0
                                ? "DELETE /v1/config/" + path
                                : "PUT /v1/config/" + path + " " + random.nextInt(2));
            }
            paths.forEach((review, reviewed) -> assertEquals(
                    effectOfSetting(reviewed).equals(effects.get(review)) ? "open" : "outdated",
                    state(review),
                    reviewed));
        }
    }

    private static String setting(String path) {
        return "'changes':[{'path':'" + path + "','value':9}]";
    }

    private String effectOfSetting(String path) {
        HttpReply stored = send(root, "GET /v1/config/" + path);
        return ok(root, "POST /v1/config-releases?dry_run=true&effect=true&values=true {" + setting(path) + "}")
                        .at("/effect/affected")
                + (stored.status() == 200 ? stored.body() : "");
    }

    @Test
    void theEffectIncludesLayersThatNeitherAuthorNorApproverMayRead() {
        String author = server.user("author", "write config orders/prod/*");
        String approver = server.user("approver", "read config orders/prod/*", "write config orders/prod/*");
        String review = open(author, DELETE_HOST);
        write("orders/prod/pool 2");
        assertEquals("open", ok(approver, "GET " + review).path("state").asString());
        write("orders/_base/db/host 'other-db'");
        refused("review-outdated", approver, "POST " + review + ":approve");
    }

    @Test
    void aReviewIsApprovableOnlyForUsersWhoseApprovalIsMissingAndWouldSucceed() {
        String reader = server.user("reader", "read config *");
        ok(root, "PUT /v1/config-protections?profiles=prod {'approvals':2}");
        String review = open(dora, DELETE_HOST);
        ok(root, "PUT /v1/config-freezes?profiles=prod");
        assertEquals(List.of(0, 0, 1, 1), countApprovable(dora, reader, lea, root));

        ok(lea, "POST " + review + ":approve");
        refused("frozen", root, "POST " + review + ":approve");
        assertEquals(List.of(0, 0), countApprovable(lea, root));
        ok(root, "DELETE /v1/config-freezes?profiles=prod");
        assertEquals(List.of(0, 1), countApprovable(lea, root));

        write("orders/_base/db/host?emergency=outage 'other-db'");
        assertEquals(List.of(0), countApprovable(root));
    }

    private List<Integer> countApprovable(String... users) {
        return Stream.of(users)
                .map(user -> ok(user, "GET /v1/config-reviews?approvable=true")
                        .path("items")
                        .size())
                .toList();
    }

    @Test
    void theConditionUnchangedMustHoldWhenTheReviewIsOpened() {
        String condition = unchanged("orders/prod/");
        write("orders/prod/pool 2");
        assertEquals(
                412, send(dora, REVIEWS + "{" + DELETE_HOST + condition + "}").status());
    }

    @Test
    void aNewEntryOutdatesTheDeletionOfItsApplication() {
        write("old/prod/a 1");
        String review = open(dora, "'changes':[{'path':'old/prod/a','delete':true}]" + unchanged("old/"));
        write("old/prod/b 1");
        assertEquals("outdated", state(review));
    }

    @Test
    void aReviewWhoseEffectChangedMakesRoomForANewOne() {
        open(dora, setting("orders/prod/pool"));
        String outdated = open(dora, DELETE_HOST);
        for (int i = 2; i < Limits.REVIEWS_OPEN_PER_AUTHOR_MAX; i++) {
            open(dora, setting("orders/prod/pool"));
        }
        refused("limit-reached", dora, REVIEWS + "{" + DELETE_HOST + "}");
        write("orders/_base/db/host 'other-db'");
        open(dora, DELETE_HOST);
        assertEquals("rejected", state(outdated));
    }

    @Test
    void valuesAreCheckedAgainstTheSchemasAsTheyWillBe() {
        ok(root, "PUT " + POOL_SCHEMA + " {'type':'integer'}");
        ok(root, "PUT /v1/config-protections?profiles=prod {}");
        String text = "'changes':[{'path':'orders/prod/pool','value':'large'}]";
        refused("rejected", dora, REVIEWS + "{" + text + "}");
        refused("schema-violated", dora, REVIEWS + "{" + TEXT_POOL + "}");
        refused("rejected", dora, REVIEWS + "{" + setting("orders/prod/pool") + "," + TEXT_POOL + "}");

        String review = open(dora, text + "," + TEXT_POOL);
        assertEquals(
                "integer",
                ok(lea, "GET " + review).at("/schemas/0/current/type").asString());
        JsonNode applied = ok(lea, "POST " + review + ":approve");
        assertFalse(applied.at("/schemas/0").has("schema"));
        assertEquals("string", ok(lea, "GET " + POOL_SCHEMA).path("type").asString());
        assertEquals(applied.path("revision"), ok(lea, "GET /v1/config-schemas").at("/items/0/mod_revision"));
    }

    @Test
    void aReviewedSchemaObeysProtectionsFreezesAndLaterChanges() {
        String body = "'schemas':[{'prefix':'orders/prod/','schema':{'not':{'const':5}}}]";
        String review = open(dora, body);
        String second = open(dora, body);
        write("orders/prod/pool 5");
        refused("schema-violated", lea, "POST " + review + ":approve");
        write("orders/prod/pool 6");

        ok(root, "PUT /v1/config-protections?profiles=prod {'approvers':['lea']}");
        refused("needs-review", dora, "PUT /v1/config-schemas/orders/prod/ {}");
        refused("not-an-approver", root, "POST " + review + ":approve");
        ok(root, "PUT /v1/config-freezes?profiles=prod");
        refused("frozen", lea, "POST " + review + ":approve");
        ok(root, "DELETE /v1/config-freezes?profiles=prod");
        assertEquals(
                "applied", ok(lea, "POST " + review + ":approve").path("state").asString());
        assertEquals("outdated", state(second));
    }

    @Test
    void writersOfValuesCannotChangeASchemaAndStrangersDoNotSeeItsReview() {
        String loose = "'schemas':[{'prefix':'orders/prod/','schema':{}}]";
        refused("forbidden", lea, REVIEWS + "{" + loose + "}");
        refused("forbidden", lea, "PUT " + POOL_SCHEMA + " {}");
        refused("forbidden", lea, "DELETE " + POOL_SCHEMA);
        String blind = server.user("blind", "write config *", "write schema *");
        refused("forbidden", blind, REVIEWS + "{" + loose + "}");
        refused("forbidden", blind, "PUT " + POOL_SCHEMA + " {}");
        ok(dora, "PUT " + POOL_SCHEMA + " {}");

        String review = open(dora, loose);
        String stranger =
                server.user("stranger", "read config billing/*", "write config billing/*", "manage config billing/*");
        assertTrue(ok(stranger, "GET /v1/config-reviews").path("items").isEmpty());
        refused("no-such-review", stranger, "POST " + review + ":approve");
        refused("no-such-review", stranger, "POST " + review + ":reject");
        String plan = "POST /v1/config-plans {'review':'" + review.replaceFirst(".*/", "") + "'}";
        refused("no-such-review", stranger, plan);
        assertTrue(ok(lea, plan).path("entries").isEmpty());
        String owner = server.user("owner", "read config *", "write config *", "write schema orders/*");
        refused("forbidden", owner, REVIEWS + "{'schemas':[{'prefix':'*/prod/','schema':{}}]}");

        server.role("dora", "read config *", "write config *");
        refused("review-outdated", lea, "POST " + review + ":approve");
    }

    @ParameterizedTest
    @CsvSource({"abort, 200", "finish, 404"})
    void aRolloutDeletesASchemaOnlyWhenItFinishes(String end, int status) {
        ok(root, "PUT " + POOL_SCHEMA + " {'type':'integer'}");
        String review = open(
                dora,
                "'changes':[{'path':'orders/prod/pool','delete':true}],'stages':[{'labels':'zone=a','for':'1h'}],"
                        + "'schemas':[{'prefix':'orders/prod/pool','delete':true}]");
        String rollout = ok(lea, "POST " + review + ":approve").path("rollout").asString();
        ok(lea, "GET " + POOL_SCHEMA);
        ok(root, "POST /v1/config-rollouts/" + rollout + ":" + end);
        assertEquals(status, send(lea, "GET " + POOL_SCHEMA).status());
    }

    @Test
    void mistakesInSchemasAreRefused() {
        String item = "{'prefix':'a/','schema':{}}";
        for (String fields : List.of(
                "'schemas':[]",
                "'schemas':[{'prefix':'a/'}]",
                "'schemas':[{'prefix':'','schema':{}}]",
                "'schemas':[{'prefix':'a/','schema':{},'delete':true}]",
                "'schemas':[" + item + "," + item + "]",
                "'schemas':[" + item + "],'stages':[]")) {
            assertEquals(400, send(dora, REVIEWS + "{" + fields + "}").status(), fields);
        }
        refused("rejected", dora, REVIEWS + "{'schemas':[{'prefix':'a/','schema':{'type':5}}]}");
        assertEquals(
                404,
                send(dora, REVIEWS + "{'schemas':[{'prefix':'a/','delete':true}]}")
                        .status());
    }
}
