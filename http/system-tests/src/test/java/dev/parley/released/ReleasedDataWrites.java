package dev.parley.released;

import static dev.parley.released.ReleasedDataPermissions.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Writes of every kind, which today's build takes while the format level is held, and which the release must find after a downgrade. */
final class ReleasedDataWrites {
    /** The value of {@code processes.commands} that the nodes need for the cron job. */
    static final String COMMAND = "succeed=[\"/bin/sh\",\"-c\",\"exit 0\"]";

    /** The method, the path and the body. Protections and reviews need enforced access control. */
    private static final String WRITES = """
            PUT /v1/kv/NAME/leased?lease=LEASE "leased"
            POST /v1/txn {"success":[{"put":{"key":"NAME/txn","value":"committed"}}]}
            POST /v3/kv/put {"key":"BASE64","value":"ZXRjZA=="}
            PUT /v1/kv/once-per/NAME {"start":60,"instance":"NAME","claim":"first"}
            PUT /v1/quotas/NAME/* {"keys":10}
            POST /v1/locks/NAME-lock {"owner":"holder-1","lease":"LEASE"}
            POST /v1/semaphores/NAME-pool {"owner":"holder-2","lease":"LEASE","limit":3}
            POST /v1/elections/NAME-vote {"candidate":"holder-3","lease":"LEASE"}
            POST /v1/ledgers/NAME/entries {"key":"order","value":"paid"}
            PUT /v1/config-schemas/NAME/prod/pool {"type":"integer"}
            POST /v1/config-releases {"changes":[{"path":"NAME/prod/pool","value":1},{"path":"NAME/prod/timeout","value":1}]}
            PUT /v1/access {"mode":"enforce"}
            PUT /v1/config-protections?prefix=NAME/live/ {"approvals":1}
            POST /v1/config-reviews {"changes":[{"path":"NAME/live/pool","value":1}]}
            POST /v1/chat/rooms/NAME/messages {"user":"bob","text":"spoken for bob"}
            PUT /v1/access {"mode":"observe"}
            PUT /v1/hooks/NAME {"event":"config_changed","prefix":"NAME/quiet/","url":"http://127.0.0.1:9/"}
            PUT /v1/access/roles/NAME {"permissions":["read config NAME/*"]}
            PUT /v1/access/users/NAME {"roles":["root"],"password":"password-of-NAME"}
            POST /v1/access/tokens {"user":"NAME"}
            POST /v1/singletons {"name":"NAME","kind":"cron","arguments":JOB}
            """;

    /** The path, and a part of the response. */
    private static final String READS = """
            /v1/leases/LEASE NAME/leased
            /v1/kv/NAME/txn committed
            /v1/kv/NAME etcd
            /v1/kv/once-per/NAME "claim":"first"
            /v1/quotas NAME/
            /v1/locks/NAME-lock holder-1
            /v1/semaphores/NAME-pool holder-2
            /v1/elections/NAME-vote holder-3
            /v1/ledgers/NAME/entries paid
            /v1/config-schemas/NAME/prod/pool integer
            /v1/config-history?prefix=NAME/ NAME/prod/timeout
            /v1/config-protections NAME/live/
            /v1/config-reviews?state=open NAME/live/pool
            /v1/chat/rooms/NAME/messages spoken for bob
            /v1/hooks/NAME NAME/quiet/
            /v1/access/roles read config NAME/*
            /v1/access/users NAME
            /v1/access/tokens NAME
            /v1/processes/NAME */5
            """;

    /** The job hardly catches up, so restarts also make it miss runs. */
    private static final String JOB = """
            {"schedule":"*/%d * * * * *","command":"succeed","catch_up_ms":1000,"history":1000}""";

    private final String name;
    private final ReleasedDataClient node;
    private final String lease;
    private List<String> runs = List.of();

    private ReleasedDataWrites(String name, ReleasedDataClient node) {
        this.name = name;
        this.node = node;
        lease = send("ann", "POST /v1/leases {\"ttl\":\"24h\"}").path("id").asString();
    }

    /** @param name of all items, and of a service whose profile {@code prod} has the values that {@link ReleasedDataInstance} needs */
    static ReleasedDataWrites through(ReleasedDataClient node, String name) {
        var writes = new ReleasedDataWrites(name, node);
        writes.write();
        return writes;
    }

    /** A new cluster refuses users until it has agreed on its format level. */
    static void createAdministrator(ReleasedDataClient node) {
        String user = "{\"roles\":[\"root\"],\"password\":\"password-of-ann\"}";
        ReleasedDataNode.await(
                "administrator",
                () -> node.sendJson("PUT", "/v1/access/users/ann", user).status() / 100 == 2);
        assertEquals(
                204,
                node.sendJson("PUT", "/v1/access", "{\"mode\":\"observe\"}", as("ann"))
                        .status());
    }

    private void write() {
        expand(WRITES).lines().forEach(request -> send("ann", request));
        awaitAnotherRun();
        // An update by another user stores the user of the running instance.
        send(name, "POST /v1/processes/" + name + ":update {\"kind\":\"cron\",\"arguments\":" + JOB.formatted(5) + "}");
        runs = successfulRuns();
    }

    void assertKept() {
        for (String line : expand(READS).lines().toList()) {
            String[] read = line.split(" ", 2);
            var answer = node.send("GET", read[0]);
            assertTrue(answer.status() == 200 && answer.body().contains(read[1]), line + ": " + answer);
        }
        JsonNode audit = node.send("GET", "/v1/audit?user=" + name, as("ann")).json();
        assertFalse(audit.path("entries").isEmpty(), audit::toString);
        assertEquals(0, audit.path("damaged").asInt(), audit::toString);
        awaitAnotherRun();
        assertTrue(successfulRuns().containsAll(runs), () -> successfulRuns() + " lacks one of " + runs);
    }

    private void awaitAnotherRun() {
        List<String> before = successfulRuns();
        var requested = node.send("POST", "/v1/processes/" + name + ":run", as("ann"));
        assertEquals(2, requested.status() / 100, requested::body);
        ReleasedDataNode.await("run of " + name, () -> !before.containsAll(successfulRuns()));
    }

    private List<String> successfulRuns() {
        return node.get("/v1/processes/" + name)
                .path("runs")
                .valueStream()
                .filter(run -> run.path("state").asString().equals("done"))
                .map(run -> run.path("at").asString())
                .toList();
    }

    private JsonNode send(String user, String request) {
        String[] parts = request.split(" ", 3);
        var answer = node.sendJson(parts[0], parts[1], parts[2], as(user));
        assertEquals(2, answer.status() / 100, request + ": " + answer);
        return answer.json();
    }

    private String expand(String template) {
        return template.replace("NAME", name)
                .replace("LEASE", lease)
                .replace("JOB", JOB.formatted(2))
                .replace("BASE64", Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)));
    }
}
