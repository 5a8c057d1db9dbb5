package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.http.server.HttpReply;
import dev.parley.store.turns.LockedWaitCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reads, freezes, protections and hooks that name a service or an environment without entries. */
@ExtendWith(LockedWaitCheck.class)
final class MistypedNamesTest {
    private static final String PRDO = "/v1/config-apps/orders?profiles=prdo";
    private static final String[] INSTANCE = {"Parley-Client: web-1", "Parley-Session: s", "Parley-Verdict: trying"};

    private static final String ALL_DOUBTS = Doubt.list().replace(" ", "");

    private final EnforcedServer server = new EnforcedServer();
    private final String root = server.root();

    @BeforeEach
    void fill() {
        for (String layer : List.of("orders/_base", "orders/prod", "orders/qa1", "mail/_base")) {
            server.done("PUT /v1/config/" + layer + "/pool 1");
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply get(String target, String... headers) {
        List<String> all = new ArrayList<>(List.of(headers));
        all.add(root);
        return server.server().get(target, all.toArray(String[]::new));
    }

    private static String refusal(String problem, HttpReply reply) {
        assertEquals(409, reply.status(), reply::body);
        assertEquals(problem, reply.problem());
        return reply.json().path("detail").asString();
    }

    private static void assertServed(HttpReply reply) {
        assertEquals(2, reply.status() / 100, reply::body);
    }

    @Test
    void everyWayToReadRefusesANearMissAndNamesTheWayOn() {
        assertEquals(
                "The environment prdo is unknown. Did you mean prod? If prdo is right although it has no entries,"
                        + " declare it with \"parley service declare orders --env prdo\".",
                refusal("mistyped-name", get(PRDO)));
        assertTrue(refusal("mistyped-name", get("/v1/config-apps/ordrs?profiles=prod"))
                .endsWith("\"parley service declare ordrs\"."));
        for (String target : List.of(
                "/v1/config-apps/orders?profiles=kubernetes,production",
                "/v1/config-apps/mail?profiles=prdo",
                "/spring/orders/prdo",
                "/spring/mail,ordrs/prod/main",
                "/spring/orders-prdo.yml")) {
            refusal("mistyped-name", get(target));
        }
    }

    @Test
    void aRefusedInstanceDoesNotMakeItsNameKnown() {
        refusal("mistyped-name", get(PRDO, INSTANCE));
        get(PRDO, "Parley-Client: web-1", "Parley-Session: s", "Parley-Verdict: leaving");
        refusal("mistyped-name", get(PRDO, "Parley-Client: web-2"));
        refusal("mistyped-name", get(PRDO, INSTANCE));
        assertEquals(0, get("/v1/config-instances/orders").json().path("items").size());
    }

    @Test
    void rightlyEmptyNamesAreServed() {
        server.done("POST /v1/config-rollouts?allow=" + ALL_DOUBTS
                + " {\"changes\":[{\"path\":\"mails/canary/pool\",\"value\":1}],"
                + "\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1h\"}]}");
        server.done("PUT /v1/config/orders/_schema {\"x-profiles\":[\"prod,pprod\"]}");
        for (String target : List.of(
                "orders",
                "orders?profiles=prod,kubernetes",
                "orders?profiles=qa2",
                "orders?profiles=prod-eu",
                "orders?profiles=prod,pprod",
                "mail?profiles=prod",
                "mail?profiles=production",
                "mails?profiles=canary",
                "billing?profiles=prod",
                "application")) {
            assertServed(get("/v1/config-apps/" + target));
        }
    }

    @Test
    void aRunningInstanceKeepsGettingItsValuesAndVouchesForItsNames() {
        refusal("mistyped-name", get(PRDO));
        HttpReply poll = get(PRDO, INSTANCE[0], INSTANCE[1], INSTANCE[2], "If-None-Match: \"from-an-older-node\"");
        assertEquals("{\"pool\":1}", poll.body());
        assertServed(get(PRDO));
        assertServed(get("/spring/mail/prdo"));
    }

    @Test
    void anEnvironmentOfAnotherServiceIsNoTypingMistake() {
        server.done("PUT /v1/config/orders/testa/pool 2");
        refusal("mistyped-name", get("/v1/config-apps/orders?profiles=testb"));

        server.done("PUT /v1/config/mail/testb/pool?allow=stray-path 2");
        assertServed(get("/v1/config-apps/orders?profiles=testb"));
    }

    @Test
    void anotherTeamsNameForAnEnvironmentIsNotKnownToAServiceThatHasItsOwn() {
        String production = "/v1/config-apps/orders?profiles=production";
        server.done("PUT /v1/config/mail/production/pool 2");
        assertServed(get("/v1/config-apps/mail?profiles=production", INSTANCE));

        assertTrue(refusal("mistyped-name", get(production)).contains("Did you mean prod?"));
        refusal("doubtful-change", server.send("PUT /v1/config-freezes?prefix=orders/production/", root));
        assertServed(get("/v1/config-apps/orders?profiles=prod,production"));
        assertServed(get("/v1/config-apps/billing?profiles=production"));
        assertServed(get("/spring/orders,mail/production"));

        server.done("PUT /v1/config/application/production/pool 2");
        assertServed(get(production));
        server.done("DELETE /v1/config/application/production/pool");
        get(production, INSTANCE[0], "Parley-Session: t", INSTANCE[2], "If-None-Match: \"from-an-older-node\"");
        assertServed(get(production));
    }

    @Test
    void theRefusalNamesOnlyWhatTheCallerMayRead() {
        String own = server.user("own", "read config orders/_base/*", "read config orders/prod/*");
        String other = server.user("other", "read config mail/*");
        refusal("mistyped-name", server.send("GET " + PRDO, own));
        refusal("mistyped-name", server.send("GET /v1/config-apps/ordrs?profiles=prod", own));
        assertEquals(403, server.send("GET " + PRDO, other).status());
        assertServed(server.send("GET /v1/config-apps/ordrs", other));
        assertServed(server.send("GET /v1/config-apps/mail?profiles=prdo", other));
    }

    @Test
    void theKnownNamesFollowEveryChange() {
        List<String> paths = List.of(
                "shop/blue/a", "cart/blue/a", "cart/_declared/blue", "shop/_declared/bleu", "application/bleu/a");
        Set<String> stored = new HashSet<>();
        var random = new Random(1);
        for (int step = 0; step < 60; step++) {
            String path = paths.get(random.nextInt(paths.size()));
            if (stored.add(path)) {
                server.done("PUT /v1/config/" + path + "?allow=" + ALL_DOUBTS + " true");
            } else {
                stored.remove(path);
                server.done("DELETE /v1/config/" + path);
            }
            boolean isMistyped = stored.stream().anyMatch(each -> each.contains("blue"))
                    && stored.stream().noneMatch(each -> each.contains("bleu"));
            assertEquals(
                    isMistyped ? 409 : 200,
                    get("/v1/config-apps/mail?profiles=bleu").status(),
                    stored::toString);
        }
    }

    @Test
    void aRestrictionOrAHookOfAnUnknownEnvironmentNeedsInsistingOnce() {
        String hook = " {\"event\":\"*\",\"url\":\"http://127.0.0.1:9/\",\"profiles\":[\"%s\"]}";
        for (String request : List.of(
                "PUT /v1/config-freezes?profiles=prod,%s&timeout=30s",
                "PUT /v1/config-protections?profiles=%s&timeout=30s {}", "PUT /v1/hooks/chat?timeout=30s" + hook)) {
            HttpReply refused = server.send(request.formatted("prdo"), root);
            assertTrue(refusal("doubtful-change", refused).contains("Did you mean prod?"));
            assertEquals("unknown-scope", refused.json().path("allow").asString());
            refusal("doubtful-change", server.send(request.formatted("asia"), root));

            server.done(request.formatted("asia").replace("timeout=30s", "allow=unknown-scope"));
            for (String known : List.of("asia", "prod", "default")) {
                server.done(request.formatted(known));
            }
        }
        for (String list : List.of("/v1/config-freezes", "/v1/config-protections", "/v1/hooks")) {
            assertFalse(get(list).body().contains("prdo"));
        }
    }

    @Test
    void aPrefixIsDoubtfulOnlyIfItIsANearMiss() {
        refusal("doubtful-change", server.send("PUT /v1/config-freezes?prefix=orders/prdo/", root));
        refusal("doubtful-change", server.send("PUT /v1/config-freezes?prefix=ordrs/", root));
        server.done("PUT /v1/config-freezes?prefix=orders/prod-eu/");
        server.done("PUT /v1/config-freezes?prefix=flags/");
    }

    @Test
    void aFreezeRevealsNoEnvironmentToACallerWhoMayNotReadIt() {
        String blind = server.user("blind", "write incident *");
        String stranger = server.user("stranger", "read config *", "write incident@qa1 *");
        assertServed(server.send("PUT /v1/config-freezes?profiles=prdo", blind));
        assertEquals(
                403,
                server.send("PUT /v1/config-freezes?profiles=pord", stranger).status());
    }

    @Test
    void aClusterWithoutEnvironmentsAcceptsTheUsualNames() {
        server.done("DELETE /v1/config/orders/prod/pool");
        server.done("DELETE /v1/config/orders/qa1/pool");
        server.done("PUT /v1/config-protections?profiles=prod {}");
        refusal("doubtful-change", server.send("PUT /v1/config-protections?profiles=prdo {}", root));
    }
}
