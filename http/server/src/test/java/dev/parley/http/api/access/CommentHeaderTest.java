package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The header Parley-Comment stands in for a request's own comment. Bodies are written with single quotes in place of double quotes. */
final class CommentHeaderTest {
    private static final String CHANGE = "'changes':[{'path':'a/b','value':2}]";

    private final EnforcedServer enforced = new EnforcedServer();

    @AfterEach
    void stop() {
        enforced.close();
    }

    private HttpReply commented(String method, String path, String body) {
        HttpReply reply =
                enforced.server().send(method, path, body.replace('\'', '"'), enforced.root(), "Parley-Comment: why");
        assertEquals(2, reply.status() / 100, reply::body);
        return reply;
    }

    private String firstItem(String path, String field) {
        return enforced.done("GET " + path).at("/items/0/" + field).asString("");
    }

    @Test
    void aChangeAndAFreezeUseItUnlessTheyHaveTheirOwn() {
        commented("PUT", "/v1/config/a/b", "1");
        assertEquals("why", firstItem("/v1/config-history?path=a/b", "comment"));
        commented("POST", "/v1/config-releases", "{" + CHANGE + ",'comment':'own'}");
        assertEquals("own", firstItem("/v1/config-history?path=a/b", "comment"));
        commented("PUT", "/v1/config-freezes?prefix=a/", "");
        assertEquals("why", firstItem("/v1/config-freezes", "comment"));
    }

    @Test
    void aRolloutAndAReviewUseItWhenTheyBeginAndEnd() {
        JsonNode review =
                commented("POST", "/v1/config-reviews", "{" + CHANGE + "}").json();
        commented("POST", "/v1/config-reviews/" + review.path("id").asString() + ":reject", "");
        JsonNode rollout = commented(
                        "POST", "/v1/config-rollouts", "{" + CHANGE + ",'stages':[{'labels':'zone=a','for':'1h'}]}")
                .json();
        commented("POST", "/v1/config-rollouts/" + rollout.path("id").asString() + ":abort", "");

        JsonNode rejected =
                enforced.done("GET /v1/config-reviews/" + review.path("id").asString());
        assertEquals("why", rejected.path("comment").asString());
        assertEquals("why", rejected.path("reason").asString());
        assertEquals("why", firstItem("/v1/config-rollouts", "comment"));
        assertEquals("why", firstItem("/v1/config-rollouts", "reason"));
    }
}
