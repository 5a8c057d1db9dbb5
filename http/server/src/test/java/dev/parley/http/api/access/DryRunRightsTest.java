package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A pull request checks its changes with a token that can only read. */
class DryRunRightsTest {
    private static String release(String query, String path, String rest) {
        return "POST /v1/config-releases" + query + " {\"changes\":[{\"path\":\"" + path + "\",\"value\":1}]" + rest
                + "}";
    }

    @Test
    void aDryRunAndAConditionNeedTheRightToReadAndAReleaseTheRightToWrite() {
        try (EnforcedServer enforced = new EnforcedServer()) {
            String reader = enforced.user("reader", "read config app/*");
            assertEquals(
                    200,
                    enforced.send(release("?dry_run=true", "app/a", ""), reader).status());
            assertEquals(
                    403,
                    enforced.send(release("?dry_run=true", "other/a", ""), reader)
                            .status());
            assertEquals(
                    403,
                    enforced.send(release("?dry_run=false", "app/a", ""), reader)
                            .status());

            var refusal = enforced.send(release("", "app/a", ""), reader).json();
            assertEquals("write config *", refusal.get("missing").asString());
            assertTrue(refusal.get("detail").asString().contains("for only the names"), refusal::toString);

            String writer = enforced.user("writer", "read config app/*", "write config *");
            String since = "\"],\"since\":" + enforced.server().revision() + "}";
            assertEquals(
                    403,
                    enforced.send(release("", "app/a", ",\"unchanged\":{\"prefixes\":[\"other/" + since), writer)
                            .status());
            assertEquals(
                    200,
                    enforced.send(release("", "app/a", ",\"unchanged\":{\"prefixes\":[\"app/" + since), writer)
                            .status());
        }
    }

    @Test
    void theEffectHasInheritedValuesOnRequestAndOnlyFromReadableLayers() {
        try (EnforcedServer enforced = new EnforcedServer()) {
            enforced.server().node().useNewestFormat();
            String owner = enforced.user("owner", "read config *", "write config *");
            enforced.send("PUT /v1/config/app/_base/db {\"pool\":20,\"ca\":\"" + "x".repeat(20_000) + "\"}", owner);
            String query = "?dry_run=true&effect=true&values=true";
            String values = "/effect/affected/0/values";

            assertEquals(
                    "[{\"name\":\"db.pool\",\"from\":20,\"to\":1}]",
                    enforced.send(release(query, "app/prod/db/pool", ""), owner)
                            .json()
                            .at(values)
                            .toString());
            assertEquals(
                    "[{\"name\":\"db.ca\",\"from_omitted\":true,\"to\":1}]",
                    enforced.send(release(query, "app/prod/db/ca", ""), owner)
                            .json()
                            .at(values)
                            .toString());
            assertTrue(enforced.send(release("?dry_run=true&effect=true", "app/prod/db/pool", ""), owner)
                    .json()
                    .at(values)
                    .isMissingNode());
            assertEquals(
                    400,
                    enforced.send(release("?values=true", "app/prod/db/pool", ""), owner)
                            .status());

            String limited = enforced.user("limited", "read config app/prod/*");
            assertEquals(
                    "[]",
                    enforced.send(release(query, "app/prod/db/pool", ""), limited)
                            .json()
                            .at("/effect/affected")
                            .toString());
        }
    }

    @Test
    void schemasAndEffectsRevealNoLayerThatTheCallerMayNotRead() {
        try (EnforcedServer enforced = new EnforcedServer()) {
            enforced.server().node().useNewestFormat();
            String admin = enforced.user("owner", "read config *", "write config *", "manage config *");
            String schema = "{\"not\":{\"required\":[\"x\"]}}";
            assertEquals(
                    201, enforced.send("PUT /v1/config/hidden/prod/k 1", admin).status());
            assertEquals(
                    201,
                    enforced.send("PUT /v1/config/hidden/_schema " + schema, admin)
                            .status());

            String writer = enforced.user("writer", "read config *", "write config *");
            assertEquals(
                    403,
                    enforced.send("DELETE /v1/config/hidden/_schema", writer).status());
            String schemaReader = enforced.user("schema-reader", "read config hidden/_schema");
            assertEquals(
                    403,
                    enforced.send(release("?dry_run=true", "hidden/_schema", "").replace(":1}", ":{}}"), schemaReader)
                            .status());

            String platform = enforced.user("platform", "read config application/*", "write config application/*");
            var refused = enforced.send(release("", "application/_base/x", ""), platform);
            assertTrue(refused.status() == 422 && !refused.body().contains("hidden"), refused.body());
            assertEquals(
                    "{\"affected\":[],\"unaffected\":0,\"omitted\":2}",
                    enforced.send(release("?dry_run=true&effect=true", "application/_base/y", ""), platform)
                            .json()
                            .path("effect")
                            .toString());
            assertEquals(
                    200,
                    enforced.send(release("", "application/_base/y", ""), platform)
                            .status());
        }
    }
}
