package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Services that nobody can try, under a protection that requires roll-outs. Dora is a developer, Lea a lead, and deploy needs no review. */
@Tag("slow")
final class UntriedTargetsTest {
    private static final String JOB = "'changes':[{'path':'reports/prod/pool','value':2}]";
    private static final String STAGES = "'stages':[{'instances':1,'for':'1s'}],'stop_when':{'silent':1}";

    private final EnforcedServer server = new EnforcedServer();
    private final String root = server.root();
    private final String dora = server.user("dora", "read config *", "write config *");
    private final String lea = server.user("lea", "read config *", "write config *");
    private final String deploy = server.user("deploy", "read config *", "write config *");

    @BeforeEach
    void protect() {
        ok(root, "PUT /v1/config/reports/prod/pool 1");
        String sealed = seal(root, "{'layer':'reports/prod/','value':'hunter2'}");
        ok(root, "PUT /v1/config/reports/prod/password '" + sealed + "'");
        ok(
                root,
                "PUT /v1/config-protections?profiles=prod {'approvers':['lea'],'except':['deploy'],'staged':true,'min_duration':'1s',"
                        + "'stages':[{'instances':1,'for':'1s'}]}");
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
        return reply.status() == 204 ? MissingNode.getInstance() : reply.json();
    }

    private String seal(String user, String body) {
        return ok(user, "POST /v1/config-seals " + body).path("sealed").asString();
    }

    private String start(String user, String query, String fields) {
        return "/v1/config-rollouts/"
                + ok(user, "POST /v1/config-rollouts" + query + " {" + fields + "}")
                        .path("id")
                        .asString();
    }

    private JsonNode awaitRest(String rollout) {
        return await().until(
                        () -> ok(root, "GET " + rollout),
                        shown -> !shown.path("state").asString().equals("running"));
    }

    @Test
    void aReviewWithDefaultStagesListsTheJobAndItsApprovalAcceptsIt() {
        JsonNode review = ok(dora, "POST /v1/config-reviews {" + JOB + "}");
        assertEquals(
                "reports/prod untried",
                review.at("/targets/items/0/name").asString() + " "
                        + review.at("/targets/items/0/state").asString());
        String id = ok(lea, "POST /v1/config-reviews/" + review.path("id").asString() + ":approve")
                .path("rollout")
                .asString();

        JsonNode rollout = awaitRest("/v1/config-rollouts/" + id);
        assertEquals(
                "finished review",
                rollout.path("state").asString() + " "
                        + rollout.at("/targets/items/0/covered_by").asString());
        assertTrue(ok(dora, "GET /v1/config-history?path=reports/prod/pool")
                .toString()
                .contains("\"untried_accepted_by\":[\"lea\"]"));
    }

    @Test
    void onlySomebodyWhoMayApproveOrSkipAReviewAcceptsAnUntriedTarget() {
        String rollout = start(deploy, "", JOB + "," + STAGES);
        assertEquals("untried", awaitRest(rollout).path("cause").asString());
        ok(dora, "POST " + rollout + ":continue");
        assertEquals("untried", awaitRest(rollout).path("cause").asString());
        assertEquals(
                "not-an-approver",
                send(dora, "POST " + rollout + ":continue?untried=reports").problem());
        assertEquals(
                400, send(lea, "POST " + rollout + ":continue?untried=reprots").status());

        ok(lea, "POST " + rollout + ":continue?untried=reports/prod");
        JsonNode finished = awaitRest(rollout);
        assertEquals(
                "finished lea",
                finished.path("state").asString() + " "
                        + finished.at("/targets/items/0/accepted_by").asString());
    }

    @Test
    void anEmergencyOverridesOnlyWhatStoodInItsWay() {
        String rollout = start(deploy, "", JOB + ",'stages':[{'instances':1,'for':'2s'}],'stop_when':{'silent':1}");
        ok(root, "PUT /v1/config-freezes?profiles=prod");
        boolean wasFrozen = awaitRest(rollout).path("cause").asString().equals("freeze");
        ok(root, "POST " + rollout + ":continue?emergency=outage");
        // On a busy machine, the stage may have ended before the freeze, and the emergency then overrides the untried
        // target.
        assertEquals(
                wasFrozen ? "untried" : "", awaitRest(rollout).path("cause").asString());
        if (wasFrozen) {
            ok(root, "POST " + rollout + ":continue?emergency=outage");
            assertEquals("finished", awaitRest(rollout).path("state").asString());
        }
    }

    @Test
    void firstValuesNeedApprovalButNoRolloutUnlessAnInstanceIsRunning() {
        String first = "{'changes':[{'path':'returns/prod/pool','value':1},{'path':'returns/_base/a','value':1}]}";
        assertEquals(
                List.of("needs-review"),
                send(dora, "POST /v1/config-releases " + first)
                        .json()
                        .path("obstacles")
                        .findValuesAsString("type"));
        JsonNode review = ok(dora, "POST /v1/config-reviews " + first);
        assertFalse(review.has("stages"));
        ok(lea, "POST /v1/config-reviews/" + review.path("id").asString() + ":approve");
        assertEquals(
                "needs-rollout",
                send(deploy, "PUT /v1/config/returns/prod/other 1").problem());

        ok(dora, "GET /v1/config-apps/mail?profiles=prod&client=mail-1");
        assertEquals(
                "needs-rollout",
                send(deploy, "PUT /v1/config/mail/prod/port 25").problem());
        assertEquals(
                "needs-rollout",
                send(deploy, "PUT /v1/config/application/prod/port 25").problem());
    }

    @Test
    void resealingNeedsNoRolloutAndTellsNobodyElseThatTheSecretIsEqual() {
        String same = "PUT /v1/config/reports/prod/password '"
                + seal(deploy, "{'layer':'reports/prod/','value':'hunter2'}") + "'";
        assertEquals("needs-rollout", send(deploy, same).problem());
        server.role("deploy", "read config *", "write config *", "read secret *");
        String other = seal(deploy, "{'layer':'reports/prod/','value':'hunter3'}");
        assertEquals(
                "needs-rollout",
                send(deploy, "PUT /v1/config/reports/prod/password '" + other + "'")
                        .problem());
        ok(deploy, same);
    }

    @Test
    void aRefusalNamesEverythingThatTheChangeLacks() {
        ok(root, "PUT /v1/config-freezes?profiles=prod");
        JsonNode refusal = send(dora, "PUT /v1/config/reports/prod/pool 2").json();
        assertEquals(
                List.of("frozen", "needs-review", "needs-rollout"),
                refusal.path("obstacles").findValuesAsString("type"));
        assertTrue(refusal.path("detail").asString().matches(".*freeze.*approve.*roll-out.*"), refusal::toString);
    }

    @Test
    void servicesThatTheReaderMayNotReadAreCountedAndNotNamed() {
        String shared = server.user("shared", "read config application/*", "read cluster");
        String rollout = start(deploy, "", "'changes':[{'path':'application/prod/level','value':2}]," + STAGES);
        awaitRest(rollout);
        JsonNode shown = ok(shared, "GET " + rollout);
        assertEquals(
                "{\"items\":[],\"untried\":1,\"omitted\":1}",
                shown.path("targets").toString());
        assertFalse(shown.toString().contains("reports/"), shown::toString);
    }
}
