package dev.parley.released;

import static dev.parley.released.ReleasedDataPermissions.as;
import static org.junit.jupiter.api.Assertions.assertEquals;

import tools.jackson.databind.JsonNode;

/** Continues the trial and the review that a release left unfinished. Permissions must be enforced. */
final class ReleasedDataTeams {
    private ReleasedDataTeams() {}

    /** The roll-out stops at the third rejection, and the release has stored the first. */
    static void assertTrialContinues(ReleasedDataClient node) {
        long rollout = node.send("GET", "/v1/config-trials?path=cart/prod/pool&client=cart-1,zone=a", as("ann"))
                .json()
                .at("/rollouts/0")
                .asLong();
        assertEquals("running", reject(node, rollout, "cart-1"));
        assertEquals("stopped", reject(node, rollout, "cart-4"));
        assertEquals(
                "1",
                node.send("GET", "/v1/config/cart/prod/pool?client=cart-1,zone=a", as("ann"))
                        .body());
    }

    /** Returns the state of the roll-out. */
    private static String reject(ReleasedDataClient node, long rollout, String client) {
        String report = """
                {"rollout":%d,"client":"%s,zone=a","session":"of-%s","status":"rejected","reason":"no"}""".formatted(rollout, client, client);
        var answer = node.sendJson("POST", "/v1/config-trials", report, as("ann"));
        assertEquals(200, answer.status(), answer.body());
        return answer.json().path("state").asString();
    }

    /** The review needs two approvals from the role leads, and the release has stored the one by lea. Its author is dave. */
    static void assertReviewCompletes(ReleasedDataClient node) {
        JsonNode open =
                node.send("GET", "/v1/config-reviews?state=open", as("ann")).json();
        JsonNode review = open.path("items")
                .valueStream()
                .filter(item -> item.path("author").asString().equals("dave"))
                .findFirst()
                .orElseThrow();
        String approve = "/v1/config-reviews/" + review.path("id").asString() + ":approve";
        assertEquals(403, node.send("POST", approve, as("dave")).status(), "the author");
        assertEquals(403, node.send("POST", approve, as("ann")).status(), "a user without the role");
        var approved = node.send("POST", approve, as("max"));
        assertEquals("applied", approved.json().path("state").asString(), approved.body());
        JsonNode change = node.send("GET", "/v1/config-history?path=shop/live/pool", as("ann"))
                .json()
                .at("/items/0");
        assertEquals(4, change.path("value").asInt());
        assertEquals("dave", change.path("author").asString());
        assertEquals("[\"lea\",\"max\"]", change.path("approved_by").toString());
    }
}
