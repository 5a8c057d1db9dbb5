package dev.parley.http.api.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpringResourceTest {
    private static TestServer server;
    private static long revision;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        revision = server.post("/v1/config-releases", """
            {"changes":[
              {"path":"application/_base/log/level","value":"info"},
              {"path":"orders/_base/hosts","value":["a",{"port":1}]},
              {"path":"orders/_base/cors/[~1**]","value":{"none":null,"list":[],"map":{}}},
              {"path":"orders/prod/db/pool","value":20},
              {"path":"mail/default/spring/profiles/include","value":["extras"]},
              {"path":"web-shop/prod/db.url","value":"${hosts[0]}:${db.port:5432}"},
              {"path":"web-shop/prod/hosts[0]","value":"a"},
              {"path":"web-shop/prod/log.level.shop","value":"debug"},
              {"path":"pools/_base/db","value":{"max-size":10,"read-hosts":["a","b"],"limit":"${db.max-size}"}},
              {"path":"pools/prod/db","value":{"maxSize":20,"readHosts":["c"]}},
              {"path":"codes/_base/results/-1","value":"declined"},
              {"path":"codes/_base/errors","value":{"404":"base","503":"busy"}},
              {"path":"codes/_base/groups/404","value":["a","b"]},
              {"path":"codes/_base/headers","value":{}},
              {"path":"codes/_base/routes","value":[{"headers":{}},{"headers":{},"rates":{"0.5":1}}]},
              {"path":"codes/prod/errors[404]","value":"prod"},
              {"path":"codes/prod/groups[404][0]","value":"c"},
              {"path":"billing/default/port","value":0},
              {"path":"billing/prod/rate","value":1.10}]}""").revision();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void eachLayerIsAFlatSourceAndTheStrongestComesFirst() {
        HttpReply reply =
                server.get("/spring/orders/prod", "Accept: application/vnd.spring-cloud.config-server.v2+json");
        assertEquals("""
                {"name":"orders","profiles":["prod"],"label":null,"version":"%d","state":null,"propertySources":[\
                {"name":"parley:orders-prod","source":{"db.pool":20}},\
                {"name":"parley:orders","source":{"cors[/**].list":"","cors[/**].none":"","hosts[0]":"a","hosts[1].port":1}},\
                {"name":"parley:application","source":{"log.level":"info"}}]}""".formatted(revision), reply.body());
        assertEquals(Optional.of("application/json"), reply.header("Content-Type"));
        assertEquals(Optional.of("no-store"), reply.header("Cache-Control"));
    }

    @Test
    void theDefaultLayerTellsSpringBootToIgnoreItUnderOtherProfiles() {
        assertEquals(
                "{\"port\":0,\"spring.config.activate.on-profile\":\"default\"}",
                server.get("/spring/billing/default")
                        .json()
                        .at("/propertySources/0/source")
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders,billing/prod        | parley:billing-prod parley:orders-prod parley:orders parley:application
        orders/eu%2Cprod/main      | parley:orders-prod parley:orders parley:application
        application/default/master | parley:application
        unknown/prod               | parley:application
        orders/a,b,c,d,e,f,g,h,prod | parley:orders-prod parley:orders parley:application
        orders/a+b,k%C3%B6ln,prod  | parley:orders-prod parley:orders parley:application
        Ticket%20Desk/prod         | parley:application
        orders/prod%2Fdb           | parley:orders parley:application
        """)
    void applicationsAndProfilesAreLayeredInTheirOrder(String target, String sources) {
        assertEquals(
                List.of(sources.split(" ")),
                server.get("/spring/" + target).json().path("propertySources").findValuesAsString("name"));
    }

    @ParameterizedTest
    @CsvSource({
        "orders/prod/v2, 404",
        "orders.yml, 404",
        "orders-prod.xml, 404",
        "v2/orders-prod.yml, 404",
        "main/orders.yml, 404"
    })
    void otherRequestsAreRefused(String target, int status) {
        assertEquals(status, server.get("/spring/" + target).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing/default,prod", "mail/default"})
    void theDefaultLayerHasNoConditionWhereBootWouldDropOrRefuseIt(String target) {
        String body = server.get("/spring/" + target).body();
        assertTrue(body.contains("-default"), body);
        assertFalse(body.contains("on-profile"), body);
    }

    @Test
    void aFileIsNestedAtEveryDotAndHasItsPlaceholdersResolved() {
        assertEquals(
                "{\"db\":{\"url\":\"a:5432\"},\"hosts\":[\"a\"],\"log\":{\"level\":\"info\",\"level.shop\":\"debug\"}}",
                server.get("/spring/web-shop-prod.json").body());
        assertTrue(server.get("/spring/main/web-shop-prod.yml").body().contains("\"db\":\n  \"url\": \"a:5432\"\n"));
        assertTrue(server.get("/spring/web-shop-prod.properties?resolvePlaceholders=false")
                .body()
                .contains("db.url=${hosts[0]}:${db.port:5432}\n"));
    }

    @Test
    void aPropertiesFileGivesEverySpellingTheValueOfTheStrongerLayer() {
        assertEquals(
                List.of(
                        "db.limit=20",
                        "db.max-size=20",
                        "db.maxSize=20",
                        "db.read-hosts[0]=c",
                        "db.readHosts[0]=c",
                        "log.level=info"),
                server.get("/spring/pools-prod.properties")
                        .body()
                        .lines()
                        .sorted()
                        .toList());
    }

    @Test
    void keysThatSpringWouldMisreadAreInBracketsAndEmptyMapsAreOmitted() {
        assertEquals(
                """
                {"errors.404":"base","errors.503":"busy","groups.404[0]":"a","groups.404[1]":"b",\
                "results[-1]":"declined","routes[0].headers":"","routes[1].rates[0.5]":1}""",
                server.get("/spring/codes/dev")
                        .json()
                        .at("/propertySources/0/source")
                        .toString());
        String own = server.get("/v1/config-apps/codes?as=properties").body();
        assertTrue(own.contains("\nheaders=\n") && own.contains("\nresults.-1=declined\n"), own);
    }

    @Test
    void aFileGivesBothSpellingsOfANumberTheValueOfTheStrongerLayer() {
        assertEquals(
                List.of("errors.404=prod", "errors.503=busy", "errors[404]=prod", "groups[404][0]=c"),
                server.get("/spring/codes-prod.properties")
                        .body()
                        .lines()
                        .filter(line -> line.matches("(errors|groups).*"))
                        .toList());
    }

    @Test
    void withoutAMajorityOnlyANodeThatAllowsStaleReadsAnswers() {
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of());
        try (TestServer lenient = TestServer.start(config.withStaleSpringReads(true));
                TestServer strict = TestServer.start(lenient.node().replica(), SealingKeys.NONE)) {
            lenient.put("/v1/config/orders/prod/pool", "20");
            lenient.node().disconnect();
            lenient.node().awaitNotReady(Duration.ofMinutes(1));
            HttpReply stale = lenient.get("/spring/orders-prod.json");
            assertEquals("{\"pool\":20}", stale.body());
            assertEquals(Optional.of("stale"), stale.header("Parley-Consistency"));
            assertEquals(503, strict.get("/spring/orders/prod").status());
            lenient.node().reconnect();
            await().until(() -> lenient.get("/spring/orders/prod")
                    .header("Parley-Consistency")
                    .equals(Optional.of("linearizable")));
        }
    }
}
