package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The reason for a rejection can quote any value of its roll-out, so only a user who may read all of those values sees it. */
class HiddenRejectionReasonsTest {
    private static final String REASON = "cannot reach billing-db";
    private static final String PLAN = """
            {"changes":[{"path":"orders/prod/pool","value":2},{"path":"billing/prod/host","value":"billing-db"}],
             "stages":[{"labels":"zone=a","for":"1h"}],"stop_when":{"rejected":2}}""";

    private final EnforcedServer enforced = new EnforcedServer();
    private final String partialReader = enforced.user("orders", "read config orders/*", "write config *");

    @AfterEach
    void stop() {
        enforced.close();
    }

    private HttpReply start() {
        return enforced.server().post("/v1/config-rollouts", PLAN, partialReader, "Idempotency-Key: start");
    }

    private static String report(String id, String client, String status, String reason) {
        return """
                POST /v1/config-trials {"rollout":%s,"client":"%s,zone=a","session":"s","status":"%s","reason":"%s"}""".formatted(id, client, status, reason);
    }

    @Test
    void readsAndReportsHideTheReason() {
        String id = start().json().get("id").asString();
        enforced.done("GET /v1/config-apps/orders?profiles=prod&client=web-1,zone=a");
        enforced.done(report(id, "web-1", "rejected", REASON));

        for (String request : List.of("GET /v1/config-instances/orders", report(id, "web-1", "trying", ""))) {
            assertEquals(List.of(REASON), enforced.done(request).findValuesAsString("reason"));
            assertEquals(
                    List.of("it rejected roll-out " + id),
                    enforced.send(request, partialReader).json().findValuesAsString("reason"));
        }
        enforced.done(report(id, "web-2", "rejected", REASON));
        for (String request : List.of(
                "GET /v1/config-rollouts", "GET /v1/config-rollouts/" + id, "GET /v1/config-history?prefix=orders/")) {
            assertTrue(enforced.done(request).toString().contains(REASON), request);
            assertFalse(enforced.send(request, partialReader).body().contains(REASON), request);
        }
    }

    @Test
    void aRepeatedStartHidesTheReason() {
        String id = start().json().get("id").asString();
        enforced.done(report(id, "web-1", "rejected", REASON));
        enforced.done(report(id, "web-2", "rejected", REASON));

        HttpReply repeated = start();

        assertEquals("stopped", repeated.json().path("state").asString(), repeated::body);
        assertFalse(repeated.body().contains(REASON), repeated::body);
    }
}
