package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionsTest {
    private static TestServer server;
    private String current;
    private long revision;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.put("/v1/kv/first", "revision 1, which no test means");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void oneKey() {
        revision = server.put("/v1/kv/here", "x").revision();
        current = "\"" + revision + "\"";
        server.delete("/v1/kv/missing");
    }

    @Test
    void aMatchingTagLetsAWriteThroughAndAnotherDoesNot() {
        HttpReply written = server.put("/v1/kv/here", "y", "If-Match: " + current);
        assertEquals(200, written.status());
        HttpReply late = server.put("/v1/kv/here", "z", "If-Match: " + current);
        assertEquals(412, late.status());
        assertEquals("precondition-failed", late.problem());
        assertEquals("If-Match", late.json().get("field").asString());
        assertEquals("not-applied", late.json().get("outcome").asString());
        assertEquals(written.revision(), late.json().get("revision").asLong());
        assertEquals(server.revision(), late.revision());
        assertEquals("y", server.get("/v1/kv/here").body());
    }

    @Test
    void aListMatchesWhenOneOfItDoes() {
        assertEquals(
                200,
                server.put("/v1/kv/here", "y", "If-Match: \"1,2\", W/\"8\", , " + current)
                        .status());
    }

    @Test
    void severalLinesAreOneList() {
        assertEquals(
                200,
                server.put("/v1/kv/here", "y", "If-Match: \"zzz\"", "If-Match: " + current)
                        .status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"zzz\"", "\"\"", "\"0\"", "\"007\"", "\"+5\"", "\"99999999999999999999\"", "\"ä\""})
    void aTagThatIsNotOursDoesNotMatch(String tag) {
        assertEquals(412, server.put("/v1/kv/here", "y", "If-Match: " + tag).status());
        assertEquals(
                200, server.put("/v1/kv/here", "y", "If-None-Match: " + tag).status());
    }

    @Test
    void aWeakTagNeverMatchesStronglyAndAlwaysWeakly() {
        assertEquals(
                412, server.put("/v1/kv/here", "y", "If-Match: W/" + current).status());
        assertEquals(
                412,
                server.put("/v1/kv/here", "y", "If-None-Match: W/" + current).status());
        assertEquals(
                304, server.get("/v1/kv/here", "If-None-Match: W/" + current).status());
    }

    @Test
    void aRefusalSaysThatAWeakTagNeverMatches() {
        for (HttpReply refused : List.of(
                server.put("/v1/kv/here", "y", "If-Match: W/" + current),
                server.delete("/v1/kv/here", "If-Match: W/" + current),
                server.get("/v1/kv/here", "If-Match: \"1\", W/" + current))) {
            String detail = refused.json().get("detail").asString();
            assertEquals(412, refused.status());
            assertTrue(detail.contains("revision " + revision) && detail.contains("weak"), detail);
        }
        HttpReply strong = server.put("/v1/kv/here", "y", "If-Match: \"W/\"", "If-None-Match: W/\"1\"");
        assertFalse(strong.json().get("detail").asString().contains("weak"), strong::toString);
    }

    @Test
    void aStarStandsForAnyExistingKey() {
        assertEquals(412, server.put("/v1/kv/here", "y", "If-None-Match: *").status());
        assertEquals(412, server.put("/v1/kv/missing", "y", "If-Match: *").status());
        assertEquals(
                0,
                server.put("/v1/kv/missing", "y", "If-Match: *")
                        .json()
                        .get("revision")
                        .asLong());
        assertEquals(201, server.put("/v1/kv/missing", "y", "If-None-Match: *").status());
        assertEquals(200, server.put("/v1/kv/here", "y", "If-Match: *").status());
    }

    @Test
    void bothHeadersMustHold() {
        assertEquals(
                412,
                server.put("/v1/kv/here", "y", "If-Match: " + current, "If-None-Match: *")
                        .status());
        assertEquals(
                200,
                server.put("/v1/kv/here", "y", "If-Match: " + current, "If-None-Match: \"1\"")
                        .status());
    }

    @Test
    void aDeleteTakesThemTooAndAMissingKeyFailsIfMatch() {
        assertEquals(412, server.delete("/v1/kv/here", "If-Match: \"1\"").status());
        assertEquals(412, server.delete("/v1/kv/missing", "If-Match: *").status());
        assertEquals(412, server.delete("/v1/kv/missing", "If-Match: \"5\"").status());
        assertEquals(204, server.delete("/v1/kv/here", "If-Match: " + current).status());
    }

    @Test
    void aReadThatTheClientHasAlreadyIsNotModified() {
        HttpReply reply = server.get("/v1/kv/here", "If-None-Match: \"1\", " + current);
        assertEquals(304, reply.status());
        assertEquals(current, reply.header("ETag").orElseThrow());
        assertEquals(server.revision(), reply.revision());
        assertEquals("linearizable", reply.header("Parley-Consistency").orElseThrow());
        assertTrue(reply.header("Content-Type").isEmpty());
        assertEquals(304, server.get("/v1/kv/here", "If-None-Match: *").status());
        assertEquals(
                304,
                server.send("HEAD", "/v1/kv/here", "", "If-None-Match: " + current)
                        .status());
        assertEquals(200, server.get("/v1/kv/here", "If-None-Match: \"1\"").status());
    }

    @Test
    void aReadCanDemandAState() {
        assertEquals(200, server.get("/v1/kv/here", "If-Match: " + current).status());
        HttpReply reply = server.get("/v1/kv/here", "If-Match: \"1\"");
        assertEquals(412, reply.status());
        assertEquals(revision, reply.json().get("revision").asLong());
        assertEquals(404, server.get("/v1/kv/missing", "If-Match: *").status());
        assertEquals(404, server.get("/v1/kv/missing", "If-None-Match: \"0\"").status());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "5",
                "\"5",
                "5\"",
                "\"5\" \"6\"",
                "*, \"5\"",
                "\"5\", *",
                ",",
                "w/\"5\"",
                "W/5",
                "\"a b\"",
                "W/ \"5\""
            })
    void aMalformedHeaderIsRefused(String value) {
        long before = server.revision();
        for (String header : new String[] {"If-Match", "If-None-Match"}) {
            HttpReply reply = server.put("/v1/kv/here", "y", header + ": " + value);
            assertEquals(400, reply.status(), reply::toString);
            assertEquals("malformed-header", reply.problem());
            assertEquals(header, reply.json().get("field").asString());
            assertEquals(400, server.get("/v1/kv/here", header + ": " + value).status());
        }
        assertEquals(before, server.revision());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        /v1/hooks/h          | 200 | {"event":"*","url":"http://127.0.0.1/"}
        /v1/config-schemas/s | 304 | {"type":"integer"}
        """)
    void whatHasATagIsReadAndWrittenOnAConditionOfIt(String path, int statusIfKnown, String body) {
        assertEquals(404, server.get(path, "If-Match: *").status());
        assertEquals(404, server.delete(path, "If-Match: *").status());
        assertEquals(412, server.put(path, body, "If-Match: *").status());
        HttpReply stored = server.put(path, body, "If-None-Match: *");
        assertEquals(201, stored.status(), stored::toString);
        String tag = stored.header("ETag").orElseThrow();
        assertEquals(tag, server.get(path).header("ETag").orElseThrow());
        for (HttpReply refused : List.of(
                server.put(path, body, "If-None-Match: *"),
                server.put(path, body, "If-Match: \"1\""),
                server.delete(path, "If-Match: \"1\""),
                server.get(path, "If-Match: \"1\""))) {
            assertEquals(412, refused.status(), refused::toString);
            assertEquals(stored.revision(), refused.json().get("revision").asLong());
            assertEquals(server.revision(), refused.revision());
        }
        assertEquals(statusIfKnown, server.get(path, "If-None-Match: " + tag).status());
        assertEquals(200, server.get(path, "If-Match: " + tag).status());
        assertEquals(200, server.put(path, body, "If-Match: " + tag).status());
        assertEquals(412, server.delete(path, "If-Match: " + tag).status());
        assertEquals(204, server.delete(path, "If-Match: *").status());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        DELETE | /v1/kv?prefix=here            | ``
        POST   | /v1/txn                       | {"success":[{"put":{"key":"here","value":"y"}}]}
        POST   | /v1/bulk                      | {"put":{"key":"here","value":"y"}}
        POST   | /v1/restore                   | {"prefix":"here","revision":1}
        POST   | /v1/leases                    | {"ttl":"30s"}
        POST   | /v1/locks/l                   | {"owner":"a","ttl":"30s"}
        PUT    | /v1/locks/l/guards/g          | {"prefix":"x"}
        POST   | /v1/ledgers/l/entries         | {"key":"k","value":""}
        POST   | /v1/leader:resign             | ``
        PUT    | /v1/groups/g/members/m        | ``
        POST   | /v1/chat/rooms/r/messages     | {"text":"x"}
        """)
    void aWriteThatTakesNoPreconditionIsNotDoneWithout(String method, String target, String body) {
        long before = server.revision();
        for (String header : List.of("If-Match", "If-None-Match")) {
            HttpReply reply = server.send(method, target, body, header + ": \"7\"");
            assertEquals(400, reply.status(), reply::toString);
            assertEquals("malformed-header", reply.problem());
            assertEquals(header, reply.json().get("field").asString());
        }
        assertEquals(before, server.revision());
    }

    @Test
    void aRangeHeaderIsIgnored() {
        HttpReply reply = server.get("/v1/kv/here", "Range: bytes=0-0");
        assertEquals(200, reply.status());
        assertEquals("x", reply.body());
    }
}
