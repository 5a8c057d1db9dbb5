package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Protections, reviews and freezes over HTTP. Requests are written with single quotes in place of double quotes. */
final class ProtectedConfigTest {
    private static final String PROTECT = "PUT /v1/config-protections?profiles=prod,eu&allow=unknown-scope ";
    private static final String POOL = "/v1/config/orders/prod/pool";
    private static final String CHANGE = "'changes':[{'path':'orders/prod/pool','value':2}]";
    private static final String STAGES = "'stages':[{'labels':'zone=a','for':'1h'}],'stop_when':{'silent':'50%'}";

    /** The routes that can change what a profile gets, each with a body that does. */
    private static final Map<String, String> CHANGING_ROUTES = Map.of(
            "PUT /v1/config/<path>",
            "2",
            "DELETE /v1/config/<path>",
            "",
            "POST /v1/config-releases",
            "{" + CHANGE + "}",
            "POST /v1/config-rollbacks",
            "{'prefix':'orders/','revision':1}",
            "POST /v1/config-rollouts",
            "{'changes':[{'path':'application/_base/a','value':2}]," + STAGES + "}",
            "POST /v1/config-rollouts/<id>:continue",
            "",
            "POST /v1/config-rollouts/<id>:finish",
            "",
            "PUT /v1/config-schemas/<prefix>",
            "{}",
            "DELETE /v1/config-schemas/<prefix>",
            "");

    /** The routes of the configuration that only report, stop or revert, or that belong to the protections themselves. */
    private static final Set<String> ALLOWED_ROUTES = Set.of(
            "POST /v1/config-acks",
            "POST /v1/config-trials",
            "POST /v1/config-plans",
            "POST /v1/config-seals",
            "POST /v1/config-rollouts/<id>:pause",
            "POST /v1/config-rollouts/<id>:abort",
            "POST /v1/config-reviews",
            "POST /v1/config-reviews/<id>:approve",
            "POST /v1/config-reviews/<id>:reject",
            "PUT /v1/config-protections",
            "DELETE /v1/config-protections",
            "PUT /v1/config-freezes",
            "DELETE /v1/config-freezes");

    /** The subjects whose data is separate from the configuration. ProtectionTest verifies that for their commands. */
    private static final String OTHER_SUBJECTS =
            "/(internal|v3[a-z]*|v1/(access|backup|bulk|channels|chat|compact|elections|groups|hooks|kv|leader|leases"
                    + "|ledgers|locks|members|processes|quotas|restore|scrub|semaphores|singletons|txn))([/:].*)?";

    private final EnforcedServer server = new EnforcedServer();
    private final String root = server.root();
    private final String dora = server.user("dora", "read config *", "write config *");
    private final String lea = server.user("lea", "read config *", "write config *");

    @BeforeEach
    void fill() {
        ok(root, "PUT " + POOL + " 1");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply send(String user, String request) {
        return server.send(request.replace('\'', '"'), user);
    }

    private HttpReply ok(String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        return reply;
    }

    private void refused(String problem, String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(problem, reply.status() < 400 ? reply.body() : reply.problem(), request);
    }

    /** Returns the path of the new review. */
    private String open(String user, String fields) {
        JsonNode review = ok(user, "POST /v1/config-reviews {" + fields + "}").json();
        return "/v1/config-reviews/" + review.path("id").asString();
    }

    private static String fields(JsonNode json, String... pointers) {
        return Stream.of(pointers)
                .map(pointer -> json.at("/" + pointer).asString("-"))
                .collect(Collectors.joining(" "));
    }

    private JsonNode lastChange() {
        return server.done("GET /v1/config-history?prefix=orders/").at("/items/0");
    }

    @Test
    void everyRouteThatChangesProductionIsRefusedExceptInAnEmergency() {
        Set<String> writing = new TreeSet<>();
        TestServer.routes().stream()
                .filter(route -> !route.template().matches(OTHER_SUBJECTS))
                .forEach(route ->
                        route.handlers().keySet().forEach(method -> writing.add(method + " " + route.template())));
        writing.removeIf(route -> route.matches("(GET|HEAD) .*") || ALLOWED_ROUTES.contains(route));
        assertEquals(new TreeSet<>(CHANGING_ROUTES.keySet()), writing, "classify the new route in this test");

        ok(root, "PUT /v1/config-schemas/orders/prod/pool {}");
        JsonNode rollout = ok(
                        dora,
                        "POST /v1/config-rollouts {'changes':[{'path':'billing/prod/a','value':1}]," + STAGES + "}")
                .json();
        Function<String, Stream<String>> requests = query -> writing.stream()
                .map(route ->
                        route.replace("<id>", rollout.path("id").asString()).replaceAll("<.*>", "orders/prod/pool")
                                + query + " " + CHANGING_ROUTES.get(route));
        ok(root, PROTECT + "{}");
        requests.apply("").forEach(request -> refused("needs-review", root, request));
        ok(root, "PUT /v1/config-freezes?profiles=prod&comment=sale");
        requests.apply("").forEach(request -> refused("frozen", root, request));
        requests.apply("?emergency=outage").forEach(request -> refused("forbidden", dora, request));

        ok(root, "PUT /v1/kv/orders/prod/pool 2");
        ok(root, "POST /v3/kv/deleterange {'key':'AA==','range_end':'AA=='}");
        ok(root, "POST /v1/restore {'prefix':'orders/','revision':1}");
        assertEquals("1", ok(dora, "GET " + POOL).body());
        ok(dora, "PUT /v1/config/orders/staging/pool 2");

        requests.apply("?emergency=outage").forEach(request -> ok(root, request));
        assertEquals("2 outage ann", fields(lastChange(), "value", "emergency", "emergency_by"));
        try (StateView view = server.server().node().replica().view().orElseThrow()) {
            assertEquals(
                    writing.size(),
                    ClusterEvents.from(view, 1).stream()
                            .filter(event -> event.name().equals("config_emergency"))
                            .count());
        }
    }

    @Test
    void anApprovedRolloutReachesTheCanaryAndTheHistoryNamesBothUsers() {
        ok(root, PROTECT + "{'approvers':['lea'],'staged':true}");
        assertEquals(
                "eu prod 1m",
                fields(
                        ok(dora, "GET /v1/config-protections").json(),
                        "items/0/profile",
                        "items/1/profile",
                        "items/1/min_duration"));
        refused("needs-rollout", dora, "POST /v1/config-reviews {" + CHANGE + "}");
        String review = open(dora, CHANGE + "," + STAGES);
        refused("not-an-approver", dora, "POST " + review + ":approve");
        assertEquals(
                "open 1 true 1 2",
                fields(
                        ok(lea, "GET " + review).json(),
                        "state",
                        "approvals_missing",
                        "may_approve",
                        "changes/0/current",
                        "changes/0/value"));

        JsonNode approved = ok(lea, "POST " + review + ":approve").json();

        assertEquals(
                "2",
                server.server().get(POOL, dora, "Parley-Client: canary,zone=a").body());
        assertEquals("1", ok(dora, "GET " + POOL).body());
        assertEquals("rollout dora lea", fields(lastChange(), "type", "author", "approved_by/0"));
        String finish = "POST /v1/config-rollouts/" + fields(approved, "rollout") + ":finish";
        refused("needs-rollout", lea, finish);
        ok(root, finish + "?emergency=outage");
        assertEquals("put dora lea ann", fields(lastChange(), "type", "author", "approved_by/0", "emergency_by"));
    }

    @Test
    void simultaneousApprovalsMakeOneRelease() {
        ok(root, PROTECT + "{}");
        String approval = "POST " + open(dora, CHANGE) + ":approve";
        var first = CompletableFuture.supplyAsync(() -> send(lea, approval).status());
        assertEquals(
                List.of(200, 409),
                Stream.of(send(root, approval).status(), first.join()).sorted().toList());
        assertEquals("2 dora", fields(lastChange(), "version", "author"));
    }

    @Test
    void aRepeatedApprovalSucceedsAgainWithItsIdempotencyKey() {
        String approval = open(dora, CHANGE) + ":approve";
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    "applied",
                    fields(
                            server.server()
                                    .post(approval, "", lea, "Idempotency-Key: once")
                                    .json(),
                            "state"));
        }
        refused("review-closed", lea, "POST " + approval);
    }

    @Test
    void aChangeOfItsEntryOutdatesAReviewAndARollbackCanBeReviewed() {
        String before = fields(lastChange(), "revision");
        ok(root, PROTECT + "{}");
        String review = open(dora, CHANGE);
        ok(lea, "POST " + open(dora, "'changes':[{'path':'orders/prod/pool','value':3}]") + ":approve");
        refused("review-outdated", lea, "POST " + review + ":approve");
        assertEquals(
                1,
                server.done("GET /v1/config-reviews?state=outdated")
                        .path("items")
                        .size());
        assertEquals(
                "rejected lea stale -",
                fields(
                        ok(lea, "POST " + review + ":reject?comment=stale").json(),
                        "state",
                        "rejected_by",
                        "reason",
                        "changes/0/value"));

        ok(lea, "POST " + open(dora, "'rollback':{'prefix':'orders/','revision':" + before + "}") + ":approve");
        assertEquals("put orders/prod/pool lea", fields(lastChange(), "type", "path", "approved_by/0"));
    }

    @Test
    void aSchemaIsReviewedAndThenAppliesToOpenReviews() {
        ok(root, PROTECT + "{'staged':true}");
        String review = open(dora, CHANGE + "," + STAGES);
        String schema = "'changes':[{'path':'orders/_schema','value':{'properties':{'pool':{'maximum':1}}}}]";
        refused("forbidden", dora, "POST /v1/config-reviews {" + schema + "}");
        ok(lea, "POST " + open(root, schema) + ":approve");

        refused("rejected", lea, "POST " + review + ":approve");
        refused("rejected", dora, "POST /v1/config-reviews {" + CHANGE + "," + STAGES + "}");
    }

    @Test
    void onlyReadersSeeValuesAndOnlyManagersOfTheWholeScopeChangeAProtection() {
        String owner = server.user("owner", "write config orders/*", "manage config orders/*", "read config other");
        assertFalse(ok(owner, "GET " + open(owner, CHANGE)).json().has("changes"));
        ok(owner, "PUT /v1/config-protections?prefix=orders/ {}");
        ok(root, PROTECT + "{}");
        HttpReply rollback = send(owner, "POST /v1/config-rollbacks {'prefix':'orders/','revision':1}");
        assertEquals("needs-review", rollback.problem());
        assertFalse(rollback.body().contains("pool"), rollback::body);
        refused("forbidden", owner, "DELETE /v1/config-protections?profiles=prod");
    }

    @Test
    void mistakesAreRefused() {
        for (String scope : List.of(
                "",
                "?profiles=",
                "?profiles=a/b",
                "?profiles=a&prefix=b",
                "?prefix=*/prod/",
                "?prefix=%00",
                "?prefix=" + "x".repeat(1_001))) {
            refused("malformed-parameter", root, "PUT /v1/config-freezes" + scope);
        }
        for (String policy : List.of(
                "{'approvals':0}",
                "{'approvals':6}",
                "{'min_duration':'1m'}",
                "{'approvers':['a b']}",
                "{'except':['']}")) {
            refused("malformed-field", root, PROTECT + policy);
        }
        for (String reason : List.of("", "=", "=false", "=" + "x".repeat(501))) {
            refused("malformed-parameter", root, "PUT " + POOL + "?emergency" + reason + " 2");
        }
        refused("no-such-role", root, PROTECT + "{'approvers':['leeds']}");
        refused("no-such-user", root, PROTECT + "{'except':['nobody']}");
        refused("no-such-freeze", root, "DELETE /v1/config-freezes?profiles=prod");
    }
}
