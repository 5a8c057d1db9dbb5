package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two teams inherit a shared layer, and an instance of billing rejects a change of it with a reason that quotes billing's value. */
final class SharedLayerReasonsTest {
    private static final String TEXT = "billing-db";
    private static final String LOG = "application/prod/log";
    private static final String SHARED = "read config application/*";

    private final EnforcedServer enforced = new EnforcedServer();
    private final String billing = enforced.user("billing", "read config billing/*", SHARED);
    private final String orders =
            enforced.user("orders", "read config orders/*", "write config application/prod/url", SHARED);
    private final String colleague = enforced.user("colleague", "read config billing/prod/*", SHARED);
    private final String platform = enforced.user("platform", "write config " + LOG, SHARED);

    @BeforeEach
    void fill() {
        for (String path : List.of("orders/prod/db", "billing/prod/db", "application/prod/url", LOG)) {
            enforced.done("PUT /v1/config/" + path + " 1");
        }
    }

    @AfterEach
    void stop() {
        enforced.close();
    }

    private HttpReply read(String user, String service, String... headers) {
        String[] all = Stream.concat(Stream.of(user, "Parley-Client: host-1"), Stream.of(headers))
                .toArray(String[]::new);
        HttpReply reply = enforced.server().get("/v1/config-apps/" + service + "?profiles=prod", all);
        assertTrue(reply.status() == 200 || reply.status() == 304, reply::toString);
        return reply;
    }

    private void reject(String way, String rollout) {
        if (way.equals("poll")) {
            String version = read(billing, "billing", "Parley-Session: s", "Parley-Verdict: trying")
                    .header("ETag")
                    .orElseThrow();
            read(
                    billing,
                    "billing",
                    "Parley-Session: s",
                    "Parley-Verdict: rejected",
                    "If-None-Match: " + version,
                    "Parley-Reason: " + TEXT);
            return;
        }
        long revision = read(billing, "billing").revision();
        String request = way.equals("ack")
                ? "POST /v1/config-acks {'prefix':'application/prod/','revision':" + revision
                : "POST /v1/config-trials {'session':'s','rollout':" + rollout;
        HttpReply reply = enforced.send(
                (request + ",'client':'host-1','status':'rejected','reason':'" + TEXT + "'}").replace('\'', '"'),
                billing);
        assertEquals(2, reply.status() / 100, reply::toString);
    }

    private String startRollout(int rejections) {
        String plan =
                "{'changes':[{'path':'%s','value':2}],'stages':[{'percent':100,'for':'1h'}],'stop_when':{'rejected':%d}}";
        return enforced.done("POST /v1/config-rollouts "
                        + plan.formatted(LOG, rejections).replace('\'', '"'))
                .path("id")
                .asString();
    }

    private void assertOnlyState(String request, String state) {
        String body = enforced.send(request, orders).body();
        assertTrue(body.contains(state), () -> request + ": " + body);
        assertFalse(body.contains(TEXT), () -> request + ": " + body);
    }

    private void assertTextStaysWithBillingAndTheWriter(String request, String state) {
        assertOnlyState(request, state);
        for (String user : List.of(billing, colleague, platform, enforced.root())) {
            String body = enforced.send(request, user).body();
            assertTrue(body.contains(TEXT), () -> request + ": " + body);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"poll", "ack"})
    void reportsAndInstancesOfTheSameName(String way) {
        reject(way, "");
        read(orders, "orders");

        assertTextStaysWithBillingAndTheWriter("GET /v1/config-acks?prefix=application/", "rejected");
        assertOnlyState("GET /v1/config-instances/orders", "rejected");
        assertTrue(enforced.send("GET /v1/config-instances/billing", billing)
                .body()
                .contains(TEXT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"poll", "ack", "trial"})
    void aStoppedRolloutAndItsHistory(String way) {
        String id = startRollout(1);
        reject(way, id);
        await().until(() -> enforced.done("GET /v1/config-rollouts/" + id)
                .path("state")
                .asString()
                .equals("stopped"));

        for (String request : List.of(
                "GET /v1/config-rollouts",
                "GET /v1/config-rollouts/" + id,
                "GET /v1/config-history?prefix=application/")) {
            assertTextStaysWithBillingAndTheWriter(request, "host-1 rejected it");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"poll", "trial"})
    void aRolloutThatGoesOn(String way) {
        String id = startRollout(2);
        reject(way, id);
        read(orders, "orders");

        assertTextStaysWithBillingAndTheWriter("GET /v1/config-rollouts/" + id, "it rejected roll-out");
        String report = "POST /v1/config-trials {'rollout':%s,'client':'host-1','session':'t','status':'trying'}";
        assertTextStaysWithBillingAndTheWriter(report.formatted(id).replace('\'', '"'), "it rejected roll-out");
        assertOnlyState("GET /v1/config-instances/orders", "rejected");
    }
}
