package dev.parley.http.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.TestServer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class AuditSentenceTest {
    /** The past tense follows a rule with exceptions, so somebody must have read each form once. */
    @Test
    void everyDeclaredVerbHasAProperPastTense() {
        Set<String> unread = new TreeSet<>();
        TestServer.routes().forEach(route -> route.handlers().keySet().forEach(method -> {
            String phrase = route.action(method).orElseThrow().fill(route.parameterNames(), List.of());
            unread.add(AuditOutcome.DONE.sentence(phrase, 200).split(" ", 2)[0]);
        }));
        unread.removeAll(List.of("""
                Aborted Acknowledged Appended Approved Asked Called Campaigned Changed Checked Cleared Compacted Compared Continued
                Counted Created Deleted Demoted Finished Froze Joined Listed Loaded Looked Marked Migrated Opened Paused Posted Previewed
                Promoted Protected Published Ran Read Registered Rejected Released Removed Renewed Replaced Reported Requested Resealed
                Resigned Restarted Restored Returned Revoked Rolled Saved Sealed Searched Sent Set Showed Signed Started Stopped
                Submitted Tested Unfroze Updated Watched""".split("\\s+")));
        assertEquals(Set.of(), unread, "add these words here, or the correct forms to AuditOutcome");
    }

    @Test
    void aDeclarationNeedsAPhraseWithKnownPlaceholders() {
        assertThrows(IllegalArgumentException.class, () -> AuditAction.of(""));
        assertThrows(IllegalArgumentException.class, () -> new AuditAction("approve review <name>", List.of("id")));
    }

    @Test
    void namesAreBoundedAndStayOnOneLine() {
        var action = new AuditAction("set <key>[ for <objects>]", List.of("key"));
        String phrase = action.fill(List.of("a%0A%1B[2J%E2%80%AE$1<objects>"), List.of());
        assertEquals("Set a\\u000a\\u001b[2J\\u202e$1<objects>", AuditOutcome.DONE.sentence(phrase, 200));
        assertEquals(205, action.fill(List.of("x".repeat(5_000)), List.of()).length());
        assertEquals("a, a, a, a, a, a, a, a, a, a and 990 more", AuditText.list(Collections.nCopies(1_000, "a")));
        assertTrue(AuditOutcome.DONE.sentence("set " + "\n".repeat(900), 200).length() <= 1_001);
    }

    private static String legacy(String request, int status, String... objects) {
        String[] parts = request.split(" ", 2);
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("method", parts[0]).put("route", parts[1]).put("status", status);
        List.of(objects).forEach(line.putArray("objects")::add);
        return LegacySentences.complete(line).path("sentence").asString();
    }

    @Test
    void theLinesOfVersionOneGetTheSentenceThatTheirFieldsAllow() {
        assertEquals(
                "Approved a review of a/prod/x, a/prod/y",
                legacy("POST /v1/config-reviews/<id>:approve", 200, "write config a/prod/x", "write config a/prod/y"));
        assertEquals(
                "Previewed a change of the configuration",
                legacy("POST /v1/config-releases", 200, "read config a/prod/x"));
        assertEquals(
                "Read the secrets in a/prod/*",
                legacy("GET /v1/config-apps/<application>", 200, "read config a/prod/*", "read secret a/prod/*"));
        assertEquals("Created the role app", legacy("PUT /v1/access/roles/<name>", 201, "manage access app"));
        assertEquals(
                "Was not allowed to send PUT to /v1/kv/<key> for a", legacy("PUT /v1/kv/<key>", 403, "write key a"));
        assertEquals(
                "Tried to send POST to /etcdserverpb.KV/Put for a, with an unknown outcome",
                legacy("POST /etcdserverpb.KV/Put", 503, "write key a"));
    }
}
