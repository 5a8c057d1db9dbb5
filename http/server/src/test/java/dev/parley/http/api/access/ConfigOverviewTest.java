package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.read.PipelineWrites;
import dev.parley.http.server.HttpReply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The requests behind the console's pages for services, as a developer who may read only a part of the configuration. */
class ConfigOverviewTest {
    private static final String STAGING = "GET /v1/config-overview/orders?profiles=staging";

    private final EnforcedServer enforced = new EnforcedServer();
    private final String developer =
            enforced.user("dora", "read config orders/staging/*", "read config orders/_base/*");

    @AfterEach
    void stop() {
        enforced.close();
    }

    @Test
    void unreadableLayersAndTheirInstancesAreLeftOut() {
        for (String path : List.of(
                "application/_base/a", "orders/_base/b", "orders/staging/c", "orders/prod/d", "billing/staging/e")) {
            enforced.done("PUT /v1/config/" + path + " 1");
        }
        assertEquals(
                List.of("_base", "staging"), read("GET /v1/config-overview").findValuesAsString("profile"));
        assertEquals(List.of("b", "c"), read(STAGING).findValuesAsString("name"));
        assertEquals(
                "[\"application/_base/\"]", read(STAGING).get("hidden_layers").toString());
        assertEquals(List.of("b", "c"), read(STAGING + ",prod").findValuesAsString("name"));
        assertEquals(
                403,
                enforced.send("GET /v1/config-overview/orders?profiles=prod", developer)
                        .status());

        for (String instance : List.of("orders?profiles=prod", "billing?profiles=staging", "orders?profiles=staging")) {
            enforced.done("GET /v1/config-apps/" + instance + "&client=web-1");
        }
        assertEquals(List.of("1"), read("GET /v1/config-instances").findValuesAsString("current"));
    }

    @Test
    void aNameIsFoundInAnySpellingButOnlyInReadableLayersAndNeverInAValue() {
        for (String entry : List.of(
                "orders/_base/db/pool 1",
                "orders/staging/db {\"pool\":2,\"poolSize\":3}",
                "orders/staging/ADB_POOL 4",
                "orders/staging/note \"db.pool\"",
                "orders/prod/db/pool 5",
                "billing/staging/db/pool 6")) {
            enforced.done("PUT /v1/config/" + entry);
        }

        JsonNode found = read("GET /v1/config-names?find=DB_POOL");
        assertEquals(List.of("db.pool", "ADB_POOL", "db.poolSize"), found.findValuesAsString("name"));
        assertEquals("[\"_base\",\"staging\"]", found.at("/items/0/profiles").toString());
        assertFalse(found.get("truncated").asBoolean());
        assertEquals(List.of(), read("GET /v1/config-names?find=orders").findValuesAsString("name"));

        JsonNode best = enforced.done("GET /v1/config-names?find=pool&limit=1");
        assertEquals(List.of("billing"), best.findValuesAsString("application"));
        assertTrue(best.get("truncated").asBoolean());
        assertEquals(
                List.of("billing"),
                enforced.done("GET /v1/config-names?find=pool%20bill").findValuesAsString("application"));
    }

    @Test
    @Tag("slow")
    void aSearchStopsAtItsBudgetAndBeginsWithTheServiceThatItNames() {
        for (int i = 0; i < 70; i++) {
            enforced.done("PUT /v1/config/big/prod/text" + i + " \"" + "x".repeat(500_000) + "\"");
        }
        enforced.done("PUT /v1/config/orders/prod/pool 1");

        JsonNode cut = enforced.done("GET /v1/config-names?find=pool");
        assertEquals(List.of(), cut.findValuesAsString("name"));
        assertTrue(cut.get("truncated").asBoolean());
        assertEquals(
                List.of("pool"),
                enforced.done("GET /v1/config-names?find=pool%20orders").findValuesAsString("name"));
    }

    @Test
    void restrictionsAreShownEvenIfTheyCoverMoreThanTheCallerMayRead() {
        enforced.done("PUT /v1/config/orders/_base/a 1");
        enforced.done("PUT /v1/config/orders/staging/a 1");
        enforced.done("PUT /v1/config-protections?profiles=prod&allow=unknown-scope {}");
        enforced.done("PUT /v1/config-freezes?prefix=orders/s");
        JsonNode layers = read("GET /v1/config-overview?application=orders");
        assertEquals(List.of("true", "false"), layers.findValuesAsString("protected"));
        assertEquals(List.of("false", "true"), layers.findValuesAsString("frozen"));
    }

    @Test
    void aStoppedRolloutIsShownUntilItsLayerChanges() {
        String id = enforced.done("""
                POST /v1/config-rollouts {"changes":[{"path":"orders/staging/a","value":2}],"stages":[{"percent":100,"for":"1h"}]}""").get("id").asString();
        assertEquals(List.of("running"), read("GET /v1/config-overview").findValuesAsString("state"));
        enforced.done("""
                POST /v1/config-trials {"rollout":%s,"client":"web-1","session":"s","status":"rejected"}""".formatted(id));
        assertEquals(List.of("stopped"), read("GET /v1/config-overview").findValuesAsString("state"));
        enforced.done("PUT /v1/config/orders/staging/a 3");
        assertEquals(List.of(), read("GET /v1/config-overview").findValuesAsString("state"));
    }

    @Test
    void aPipelinesWriteIsFoundAfterItWasOverwrittenAndCompacted() {
        enforced.done("PUT /v1/config/orders/staging/a 1");
        assertFalse(read(STAGING).has("pipeline"));
        enforced.done("PUT /v1/config/orders/staging/a?comment=" + PipelineWrites.COMMENT.replace(" ", "%20") + " 2");
        assertEquals("ann", read(STAGING).at("/pipeline/author").asString());

        long deployed = enforced.send(
                        "PUT /v1/config/orders/staging/a?comment=merged 3", enforced.user("pipeline", "write config *"))
                .revision();
        enforced.done("PUT /v1/config/orders/staging/a 4");
        assertEquals(deployed, read(STAGING).at("/pipeline/revision").asLong());
        enforced.done("POST /v1/compact {\"revision\":" + read(STAGING).get("revision") + "}");
        assertEquals(deployed, read(STAGING).at("/pipeline/revision").asLong());
    }

    private JsonNode read(String request) {
        HttpReply reply = enforced.send(request, developer);
        assertEquals(200, reply.status(), reply::body);
        return reply.json();
    }
}
