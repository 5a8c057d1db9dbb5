package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import tools.jackson.databind.JsonNode;

/** Checks a roll-out that a released build started, and whose first stage consists of the clients in zone a. */
final class ReleasedDataRollout {
    private static final String ROLLOUTS = "/v1/config-rollouts";

    private ReleasedDataRollout() {}

    /** Waits until the cluster has agreed on a format level with roll-outs; it answers 503 and does nothing until then. */
    static void start(ReleasedDataClient node, String path, String value) {
        String plan = """
                {"changes":[{"path":"%s","value":%s}],"stages":[{"labels":"zone=a","for":"720h"}]}""".formatted(path, value);
        ReleasedDataNode.await(
                "start of the roll-out",
                () -> node.sendJson("POST", ROLLOUTS, plan, "Idempotency-Key", path)
                                .status()
                        != 503);
        assertUnderWay(node, path, value);
    }

    static void assertUnderWay(ReleasedDataClient node, String path, String value) {
        assertEquals(value, read(node, path, "web-1,zone=a"), "a client of the first stage");
        assertNotEquals(value, read(node, path, "web-2,zone=b"), "a client outside of the first stage");
    }

    /** Reads and reports as today's clients do, and returns the status of the report. */
    static int reportWithSession(ReleasedDataClient node, String path) {
        String[] headers = {"Parley-Client", "web-1,zone=a", "Parley-Session", "s1"};
        assertEquals(200, node.send("GET", "/v1/config?prefix=" + path, headers).status());
        String report = "{\"rollout\":" + id(node, path) + ",\"session\":\"s1\",\"status\":\"healthy\"}";
        return node.sendJson("POST", "/v1/config-trials", report, headers).status();
    }

    static void assertFinishes(ReleasedDataClient node, String path, String value) {
        assertUnderWay(node, path, value);
        var finished = node.send("POST", ROLLOUTS + "/" + id(node, path) + ":finish");
        assertEquals(200, finished.status(), finished.body());
        assertEquals(value, read(node, path, "web-2,zone=b"), "every client after the roll-out");
    }

    private static long id(ReleasedDataClient node, String path) {
        for (JsonNode rollout : node.get(ROLLOUTS).path("items")) {
            if (rollout.at("/paths/0").asString().equals(path)) {
                return rollout.path("id").asLong();
            }
        }
        throw new AssertionError("no roll-out of " + path);
    }

    private static String read(ReleasedDataClient node, String path, String client) {
        return node.send("GET", "/v1/config/" + path, "Parley-Client", client).body();
    }
}
