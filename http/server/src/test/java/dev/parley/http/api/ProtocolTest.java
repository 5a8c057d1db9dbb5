package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the RFCs of HTTP and WebSocket promise to the caches, proxies and browsers between a client and the node. */
class ProtocolTest {
    private static final String HANDSHAKE =
            "GET /v1/watch/ws HTTP/1.1\r\nHost: localhost\r\nConnection: keep-alive, Upgrade\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.put("/v1/kv/here", "x");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/kv/here",
                "/v1/kv/missing",
                "/v1/kv/%ff",
                "/v1/kv?prefix=h",
                "/v1/kv?x",
                "/v1/export",
                "/v1/locks/l",
                "/v1/leader",
                "/v1/nothing",
                "/v1/txn",
                "/livez",
                "/readyz",
                "/chat",
                "/v1/watch/ws"
            })
    void noCacheGivesAnAnswerAgainWithoutAsking(String path) {
        for (String method : List.of("GET", "HEAD")) {
            HttpReply reply = server.send(method, path, "");
            assertEquals(Optional.of("no-cache"), reply.header("Cache-Control"), reply::toString);
        }
    }

    @Test
    void noCacheGivesAgainWhatIsNotModifiedOrMalformed() {
        assertEquals(
                Optional.of("no-cache"),
                server.get("/v1/kv/here", "If-None-Match: *").header("Cache-Control"));
        assertEquals(
                Optional.of("no-cache"),
                server.raw("GET /v1/kv/here HTTP/1.1\r\n\r\n").header("Cache-Control"));
    }

    @Test
    void aLengthIsThatOfTheWholeBodyOrNotGiven() {
        assertEquals(
                Optional.empty(), server.get("/v1/kv/here", "If-None-Match: *").header("Content-Length"));
        assertEquals(Optional.empty(), server.send("HEAD", "/v1/export", "").header("Content-Length"));
        assertEquals(Optional.of("1"), server.send("HEAD", "/v1/kv/here", "").header("Content-Length"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/v1/kv/here", "/v1/config/here", "/v1/ledgers/here/snapshot", "/v1/elections/e/holders/1/value"
            })
    void aPartOfAValueDoesNotReplaceTheWhole(String path) {
        long before = server.revision();
        for (String body : List.of("9", "")) {
            HttpReply reply = server.put(path, body, "Content-Range: bytes 2-2/9");
            assertEquals("malformed-header", reply.problem());
            assertEquals("Content-Range", reply.json().get("field").asString());
        }
        assertEquals(before, server.revision());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        application/json;q=0                      | text/event-stream
        application/json;q=0.5, text/event-stream | text/event-stream
        text/event-stream;q=0, */*                | application/json
        application/*                             | application/json
        application/json, */*                     | application/json
        text/html, */*;q=0.8                      | text/event-stream
        """)
    void aWatchComesInTheFormThatTheClientPrefers(String accept, String type) {
        HttpReply reply = server.send("HEAD", "/v1/watch?key=here&from=0", "", "Accept: " + accept);
        assertEquals(200, reply.status(), reply::toString);
        assertEquals(Optional.of(type), reply.header("Content-Type"));
    }

    /** Where a browser cannot send the header, a library that stands in for its {@code EventSource} sends the parameter. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/watch?key=a&",
                "/v1/config-watch?path=a&",
                "/v1/ledgers/l/watch?",
                "/v1/elections/e/watch?",
                "/v1/events?",
                "/v1/channels/c/messages?",
                "/v1/chat/rooms/r/events?",
                "/v1/groups/g/events?"
            })
    void everyStreamTakesTheLastEventIdAsAParameterToo(String path) {
        HttpReply first = server.send("HEAD", path + "lastEventId=", "", "Accept: text/event-stream");
        assertEquals(200, first.status(), first::toString);
    }

    @Test
    void aLastEventIdMeansTheSameInTheQueryAsInTheHeader() {
        long before = server.revision();
        long written = server.put("/v1/kv/seen", "x").revision();
        String json = "Accept: application/json";
        String path = "/v1/watch?key=seen&wait=0s&from=1&lastEventId=";
        assertEquals(
                written, server.get(path + before, json).json().get("revision").asLong());
        assertTrue(server.get(path + written, json).json().get("events").isEmpty());
        HttpReply header = server.get(path + before, json, "Last-Event-ID: " + written);
        assertTrue(header.json().get("events").isEmpty(), "the header is newer than the address");
        assertEquals(
                "Last-Event-ID",
                server.get(path + "x", json).json().get("field").asString());
        assertEquals(
                "unknown-parameter", server.get("/v1/kv/here?lastEventId=1").problem());
    }

    @Test
    void aRefusalNamesWhatWouldBeTaken() {
        HttpReply coded = server.put("/v1/kv/here", "x", "Content-Encoding: gzip");
        assertEquals(415, coded.status());
        assertEquals(Optional.of("identity"), coded.header("Accept-Encoding"));
        HttpReply version = server.raw(HANDSHAKE + "Upgrade: websocket\r\nSec-WebSocket-Version: 8\r\n\r\n");
        assertEquals(400, version.status());
        assertEquals(Optional.of("13"), version.header("Sec-WebSocket-Version"));
        HttpReply typed = server.post("/v1/txn", "{}", "Content-Type: text/html; charset=utf-8");
        assertEquals(415, typed.status());
        assertTrue(typed.json().get("detail").asString().contains("text/html"), typed::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"websocket", "WebSocket", "websocket, foo", "foo,websocket"})
    void aWebSocketMayBeOneOfSeveralProtocolsThatAreOffered(String offered) {
        HttpReply reply = server.raw(HANDSHAKE + "Upgrade: " + offered + "\r\nSec-WebSocket-Version: 13\r\n\r\n");
        assertEquals(101, reply.status(), reply::toString);
        assertEquals(Optional.of("websocket"), reply.header("Upgrade"));
    }

    @Test
    void anOldClientGetsNoInterimAnswer() throws IOException {
        try (Socket socket = server.connect()) {
            socket.getOutputStream()
                    .write("PUT /v1/kv/old HTTP/1.0\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            socket.setSoTimeout(500);
            assertThrows(
                    SocketTimeoutException.class, () -> socket.getInputStream().read());
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write('x');
            assertEquals(201, HttpReply.read(socket.getInputStream(), false).status());
        }
    }

    @Test
    void aConnectionGoesOnBehindAHeadWithoutALength() throws IOException {
        try (Socket socket = server.connect()) {
            socket.getOutputStream()
                    .write(("HEAD /v1/export HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                    + "GET /v1/kv/here HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: *\r\n\r\n"
                                    + "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            InputStream in = new BufferedInputStream(socket.getInputStream());
            assertEquals(200, HttpReply.read(in, true).status());
            assertEquals(304, HttpReply.read(in, false).status());
            assertEquals("{\"alive\":true}", HttpReply.read(in, false).body());
        }
    }

    /** {@code fetch} gives this type to a body that is a text, whatever it holds. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        /v1/txn     | {"success":[{"put":{"key":"fetched","value":"x"}}]} | 200
        /v1/locks/f | {"owner":"page","ttl":"30s"}                         | 201
        /v1/leases  | {"ttl":"30s"}                                        | 201
        /v1/bulk    | {"put":{"key":"fetched","value":"x"}}                | 200
        """)
    void jsonThatAPageSendsAsATextIsTaken(String path, String body, int status) {
        HttpReply reply = server.post(path, body, "Content-Type: text/plain;charset=UTF-8");
        assertEquals(status, reply.status(), reply::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/hooks/none", "/v1/config-schemas/none", "/v1/kv/none"})
    void noHeaderComesTwice(String path) {
        HttpReply reply = server.get(path);
        assertEquals(404, reply.status());
        List<String> names =
                reply.headers().stream().map(line -> line.split(":")[0]).toList();
        assertEquals(names.stream().distinct().toList(), names);
    }

    @Test
    void anAnswerIsNeverOlderThanTheWriteBeforeIt() {
        for (int i = 0; i < 20; i++) {
            long written = server.put("/v1/kv/here", "x").revision();
            assertTrue(server.get("/v1/kv/here?x").revision() >= written);
            assertTrue(server.post("/v1/bulk", "").revision() >= written);
        }
        server.post("/v1/ledgers/from/entries", "{\"key\":\"k\",\"value\":\"v\"}");
        byte[] archive = server.get("/v1/ledgers/from/snapshot").bytes();
        for (int i = 0; i < 20; i++) {
            HttpReply loaded = server.send("PUT", "/v1/ledgers/to" + i + "/snapshot", archive);
            assertEquals(server.revision(), loaded.revision());
        }
    }
}
