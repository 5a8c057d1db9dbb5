package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The permissions {@code incident} and {@code schema} over HTTP. Requests are written with single quotes in place of double quotes. */
@Tag("slow")
final class IncidentPermissionTest {
    private static final String RELEASE = "POST /v1/config-releases";
    private static final String OLD_POOL = "{'path':'orders/prod/pool','value':1}";

    private final EnforcedServer server = new EnforcedServer();
    private final String root = server.root();
    private final String lea =
            server.user("lea", "read config *", "write config *", "write schema *", "write incident *");
    private long good;

    @BeforeEach
    void fill() {
        ok(root, "PUT /v1/config/orders/prod/host 'db'");
        good = ok(root, "PUT /v1/config/orders/prod/pool 1").path("revision").asLong();
        ok(root, "PUT /v1/config/orders/prod/pool 2");
        ok(root, "PUT /v1/config-protections?profiles=prod {'staged':true}");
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
        return reply.body().isEmpty() ? MissingNode.getInstance() : reply.json();
    }

    private void refused(String problem, String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(problem, reply.status() < 400 ? reply.body() : reply.problem(), request);
    }

    private static String restoring(long revision, String... changes) {
        return " {'restores':" + revision + ",'changes':[" + String.join(",", changes) + "]}";
    }

    private static String deletion(String path) {
        return "{'path':'" + path + "','delete':true}";
    }

    /** Makes a change despite the protection, and returns its revision. */
    private long force(String... changes) {
        return ok(root, RELEASE + "?emergency=test {'changes':[" + String.join(",", changes) + "]}")
                .path("revision")
                .asLong();
    }

    private JsonNode lastChange() {
        return server.done("GET /v1/config-history?prefix=orders/").at("/items/0");
    }

    private long rollbackEvents() {
        try (StateView view = server.server().node().replica().view().orElseThrow()) {
            return ClusterEvents.from(view, 1).stream()
                    .filter(event -> event.name().equals("config_rolled_back"))
                    .count();
        }
    }

    @Test
    void aLeadFreezesAndRollsBackAndEverybodyCanSeeIt() {
        ok(lea, "PUT /v1/config-freezes?profiles=prod");
        String dryRun = RELEASE + "?dry_run=true&effect=true" + restoring(good, OLD_POOL);
        assertEquals(3, ok(root, dryRun).path("obstacles").size());
        assertEquals(0, ok(lea, dryRun).path("obstacles").size());
        refused("frozen", lea, RELEASE + " {'changes':[" + OLD_POOL + "]}");

        ok(lea, RELEASE + restoring(good, OLD_POOL));
        assertEquals("lea", lastChange().path("author").asString());
        assertEquals(good, lastChange().path("restores").asLong());
        assertEquals(1, rollbackEvents());
        ok(lea, "DELETE /v1/config-freezes?profiles=prod");
        refused("forbidden", lea, "DELETE /v1/config-protections?profiles=prod");
        refused("forbidden", lea, "PUT /v1/config/orders/prod/pool?emergency=outage 3");
    }

    @Test
    void aRollbackThatPassesNothingIsAnOrdinaryRelease() {
        ok(root, "DELETE /v1/config-protections?profiles=prod");
        ok(lea, RELEASE + restoring(good, OLD_POOL));
        assertFalse(lastChange().has("restores"));
        assertEquals(0, rollbackEvents());
    }

    @Test
    void aRollbackMayLackTrailingZeroesAsJavaScriptPassesItOn() {
        long revision = force("{'path':'orders/prod/limits','value':{'ratio':1.50}}");
        force("{'path':'orders/prod/limits','value':{'ratio':2}}");
        ok(lea, RELEASE + restoring(revision, "{'path':'orders/prod/limits','value':{'ratio':1.5}}"));
        assertEquals(revision, lastChange().path("restores").asLong());
    }

    @Test
    void noOtherPermissionPassesAProtection() {
        String manager = server.user("max", "read config *", "write config *", "manage config *");
        String staging = server.user("sam", "read config *", "write config *", "write incident@staging *");
        for (String user : List.of(root, manager, staging)) {
            refused("needs-review", user, RELEASE + restoring(good, OLD_POOL));
        }
        refused("forbidden", staging, "PUT /v1/config-freezes?profiles=prod");
        refused("forbidden", staging, "PUT /v1/config-freezes?prefix=orders/");
        ok(staging, "PUT /v1/config-freezes?profiles=staging&allow=unknown-scope");
        refused(
                "forbidden",
                server.user("ivy", "read config *", "write incident *"),
                RELEASE + restoring(good, OLD_POOL));
        ok(
                server.user("pam", "read config *", "write config *", "write incident@prod *"),
                RELEASE + restoring(good, OLD_POOL));
    }

    @Test
    void onlyStableValuesOfThatRevisionAreRestored() {
        String tried = "{'path':'orders/prod/pool','value':9}";
        String stages = "'stages':[{'percent':100,'for':'1h'}]";
        JsonNode rollout =
                ok(root, "POST /v1/config-rollouts?emergency=test {'changes':[" + tried + "]," + stages + "}");
        ok(lea, "POST /v1/config-rollouts/" + rollout.path("id").asString() + ":abort");
        for (String body : List.of(
                restoring(rollout.path("revision").asLong(), tried),
                restoring(good, OLD_POOL, "{'path':'orders/prod/new','value':1}"),
                restoring(good, deletion("orders/prod/host")),
                restoring(0, OLD_POOL))) {
            refused("malformed-field", lea, RELEASE + body);
            refused("malformed-field", lea, RELEASE + "?dry_run=true" + body);
        }
        assertEquals(400, send(lea, RELEASE + restoring(1_000_000, OLD_POOL)).status());
        refused(
                "needs-review",
                lea,
                "POST /v1/config-rollouts {'restores':" + good + ",'changes':[" + OLD_POOL + "]," + stages + "}");
    }

    @Test
    void aLayerCannotBeEmptiedAtOnceOrPieceByPiece() {
        String pool = deletion("orders/prod/pool");
        for (String body : List.of(restoring(1, pool, deletion("orders/prod/host")), restoring(1, pool))) {
            refused("needs-review", lea, RELEASE + body);
            assertTrue(send(lea, RELEASE + body).body().contains("because orders/prod/ was empty"));
        }
        force("{'path':'orders/prod/extra','value':1}");
        ok(lea, RELEASE + restoring(good, deletion("orders/prod/extra")));

        force("{'path':'orders/prod/extra','value':1}", pool, deletion("orders/prod/host"));
        refused("needs-review", lea, RELEASE + restoring(good, deletion("orders/prod/extra")));
    }

    @Test
    void aLeadRestoresADeletedServiceWithItsSchemaAndSecrets() {
        JsonNode sealed = ok(root, "POST /v1/config-seals {'layer':'orders/prod/','value':'hunter2'}")
                .path("sealed");
        String[] entries = {
            "{'path':'orders/_schema','value':{'required':['pool'],'type':'object'}}",
            "{'path':'orders/prod/host','value':'db'}",
            "{'path':'orders/prod/password','value':" + sealed + "}",
            OLD_POOL
        };
        long complete = force(entries);
        force(Stream.of("_schema", "prod/host", "prod/password", "prod/pool")
                .map(name -> deletion("orders/" + name))
                .toArray(String[]::new));
        ok(lea, RELEASE + restoring(complete, entries));
        assertEquals(sealed, ok(lea, "GET /v1/config/orders/prod/password"));
    }

    @Test
    void aClaimDoesNotTestAGuessOfAHiddenValue() {
        String writer = server.user("wes", "write config *", "write incident *");
        JsonNode sealed = ok(root, "POST /v1/config-seals {'layer':'orders/prod/','value':'2'}")
                .path("sealed");
        String wrong = "{'path':'orders/prod/pool','value':7}";
        refused("needs-review", writer, RELEASE + restoring(good, OLD_POOL));
        refused("needs-review", writer, RELEASE + restoring(good, wrong));
        force("{'path':'orders/prod/pool','value':" + sealed + "}");
        refused("needs-review", lea, RELEASE + "?unseal=true" + restoring(good, OLD_POOL));
        refused("needs-review", lea, RELEASE + "?unseal=true" + restoring(good, wrong));
    }

    @Test
    void theSchemaPermissionChangesSchemasAndNothingElse() {
        String dora = server.user("dora", "read config *", "write config@staging *", "write schema orders/*");
        refused("needs-review", dora, "PUT /v1/config/orders/_schema {}");
        refused("forbidden", dora, "PUT /v1/config/orders/_schema?emergency=outage {}");
        ok(root, "DELETE /v1/config-protections?profiles=prod");
        ok(dora, "PUT /v1/config/orders/_schema {}");
        for (String path : List.of("billing/_schema", "orders/_schema2", "orders/_base/a", "orders/prod/pool")) {
            refused("forbidden", dora, "PUT /v1/config/" + path + " {}");
        }
        refused("forbidden", dora, "PUT /v1/config-freezes?prefix=orders/");
    }
}
