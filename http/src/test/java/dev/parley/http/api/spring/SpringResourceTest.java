package dev.parley.http.api.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                {"name":"parley:orders","source":{"cors[/**].list":"","cors[/**].map":"","cors[/**].none":"","hosts[0]":"a","hosts[1].port":1}},\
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
        """)
    void applicationsAndProfilesAreLayeredInTheirOrder(String target, String sources) {
        assertEquals(
                List.of(sources.split(" ")),
                server.get("/spring/" + target).json().path("propertySources").findValuesAsText("name"));
    }

    @ParameterizedTest
    @CsvSource({"orders/prod/v2, 404", "orders-prod.yml, 404", "orders/!prod, 400", "or%20ders/prod, 400"})
    void otherRequestsAreRefused(String target, int status) {
        assertEquals(status, server.get("/spring/" + target).status());
    }
}
