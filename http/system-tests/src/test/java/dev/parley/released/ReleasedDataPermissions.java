package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Checks that the users, passwords and roles of a fixture still allow and refuse what they did in the release. */
final class ReleasedDataPermissions {
    private ReleasedDataPermissions() {}

    /** Turns enforcement on, so later requests to the cluster need a user. */
    static void assertEnforceable(ReleasedDataClient node) {
        // The releases' data has processes and hooks without an owner.
        assertEquals(
                204,
                node.sendJson("PUT", "/v1/access", "{\"mode\":\"enforce\",\"force\":true}", as("ann"))
                        .status());
        assertEquals(401, node.send("GET", "/v1/config/db/port").status());
        assertEquals(
                "5434", node.send("GET", "/v1/config/db/port", as("orders")).body());
        assertEquals(403, node.send("GET", "/v1/config/limits", as("orders")).status());
        assertEquals(
                403,
                node.sendJson("PUT", "/v1/config/db/port", "1", as("orders")).status());
        assertEquals(
                200,
                node.sendJson("PUT", "/v1/config/pool/running", "1", as("orders"))
                        .status());
    }

    /** The header with the password of a user of the fixture. */
    static String[] as(String user) {
        byte[] credentials = (user + ":password-of-" + user).getBytes(StandardCharsets.UTF_8);
        return new String[] {"Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials)};
    }
}
