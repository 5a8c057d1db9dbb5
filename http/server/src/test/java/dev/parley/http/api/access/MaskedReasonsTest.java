package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node removes secrets from the reasons of all three kinds of report. */
@Tag("slow")
final class MaskedReasonsTest {
    private static final String ORDERS = "/v1/config-apps/orders?profiles=prod&client=web-1";

    private final EnforcedServer enforced = new EnforcedServer();

    @BeforeEach
    void fill() {
        enforced.done("PUT /v1/config/orders/_base/url " + seal("orders/_base/", "pg://app:blue-heron@db"));
        enforced.done("PUT /v1/config/application/prod/pins [" + seal("application/prod/", "4/7 1") + "]");
    }

    @AfterEach
    void stop() {
        enforced.close();
    }

    private String seal(String layer, String secret) {
        return enforced.done("POST /v1/config-seals {\"layer\":\"%s\",\"value\":\"%s\"}".formatted(layer, secret))
                .path("sealed")
                .toString();
    }

    @Test
    void aReportOnASharedLayerMasksTheSecretsOfTheReportersOwnLayers() {
        String orders =
                enforced.user("own", "read config orders/*", "read secret orders/*", "read config application/*");
        String report =
                "{'client':'web-1','prefix':'application/prod/','revision':1,'status':'rejected','reason':'denied: blue-heron'}";

        enforced.send("POST /v1/config-acks " + report.replace('\'', '"'), orders);

        assertEquals(
                "denied: ***",
                enforced.done("GET /v1/config-acks").at("/items/0/reason").asString());
    }

    private String rollOutSecret() {
        String plan = "{'changes':[{'path':'orders/prod/key','value':%s}],'stages':[{'percent':100,'for':'1h'}]}";
        return enforced.done("POST /v1/config-rollouts "
                        + plan.formatted(seal("orders/prod/", "grey-crane")).replace('\'', '"'))
                .path("id")
                .asString();
    }

    private List<String> reasons(String path) {
        return enforced.done("GET " + path).findValuesAsString("reason").stream()
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "*, cannot reach pg://app:blue-heron@db today, cannot reach *** today",
        "*, wrong password BLUE-HERON, wrong password ***",
        "*, pin 4/7 1 or 4%2F7+1, pin *** or ***",
        "*, the pool is too small, the pool is too small",
        "billing/*, is it blue-heron?, is it blue-heron?"
    })
    void anAckLosesTheSecretsThatItsSenderMayRead(String readable, String sent, String stored) {
        String ack = "{'client':'web-1','prefix':'orders/prod/','revision':1,'status':'rejected','reason':'%s'}";
        enforced.send(
                "POST /v1/config-acks " + ack.formatted(sent).replace('\'', '"'),
                enforced.user("app", "read config *", "read secret " + readable));
        assertEquals(List.of(stored), reasons("/v1/config-acks"));
    }

    @Test
    void aPollLosesTheSecretOfARolloutThatHasJustEnded() {
        String id = rollOutSecret();
        String tag = enforced.server()
                .get(ORDERS, enforced.root(), "Parley-Session: s", "Parley-Verdict: trying")
                .header("ETag")
                .orElseThrow();
        enforced.done("POST /v1/config-rollouts/" + id + ":abort");
        enforced.server()
                .get(
                        ORDERS,
                        enforced.root(),
                        "Parley-Session: s",
                        "Parley-Verdict: rejected",
                        "If-None-Match: " + tag,
                        "Parley-Reason: bad%20grey-crane");
        assertEquals(List.of("bad ***"), reasons("/v1/config-acks?status=rejected"));
        assertEquals(List.of("bad ***"), reasons("/v1/config-instances/orders"));
    }

    @Test
    void theReportOfATrialLosesThemToo() {
        String id = rollOutSecret();
        String report =
                "{'rollout':%s,'client':'web-1','session':'s','status':'rejected','reason':'grey-crane, blue-heron'}";
        enforced.done("POST /v1/config-trials " + report.formatted(id).replace('\'', '"'));
        assertEquals(List.of("web-1 rejected it: ***, ***"), reasons("/v1/config-rollouts"));
    }
}
