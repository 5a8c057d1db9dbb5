package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** JSON in the encodings that files come in, sent to every resource that takes it. */
class TextBodiesTest {
    private static final ObjectMapper STRICT = new ObjectMapper();
    private static final String WORD = "gr\u00fcn \ud83d\ude00";

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static byte[] encoded(String text, String charset) {
        return text.getBytes(Charset.forName(charset));
    }

    private static JsonNode strict(HttpReply reply) {
        assertEquals(200, reply.status(), reply::toString);
        try {
            return STRICT.readTree(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(java.nio.ByteBuffer.wrap(reply.bytes()))
                    .toString());
        } catch (IOException | JacksonException malformed) {
            throw new AssertionError(reply.toString(), malformed);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PUT  | /v1/config/text              | "§"                                                       | ''
        PUT  | /v1/config-schemas/text/s    | {"const":"§"}                                             | /const
        POST | /v1/config-releases          | {"changes":[{"path":"text/r","value":{"a/b":["§"]}}]}     | /changes/0/value/a~1b/0
        POST | /v1/config-acks              | {"client":"c","path":"a","revision":0,"status":"rejected","reason":"§"} | /reason
        POST | /v1/txn                      | {"success":[{"put":{"key":"text","value":"§"}}]}          | /success/0/put/value
        PUT  | /v1/processes/text           | {"kind":"§","arguments":{}}                               | /kind
        PUT  | /v1/hooks/text               | {"event":"*","url":"http://127.0.0.1/","priority":"§"}    | /priority
        PUT  | /v1/groups/text/members/m    | {"t":"§"}                                                 | /t
        POST | /v1/groups/text:broadcast    | {"data":"§"}                                              | /data
        POST | /v1/channels/text/messages   | {"data":["§"]}                                            | /data/0
        POST | /v1/chat/rooms/text/messages | {"text":"§"}                                              | /text
        POST | /v1/ledgers/text/entries     | {"key":"k","value":"v","metadata":{"t":"§"}}              | /metadata/t
        POST | /v1/elections/text           | {"candidate":"§","ttl":"1h"}                              | /candidate
        POST | /v1/locks/text-lock          | {"owner":"§","ttl":"1h"}                                  | /owner
        POST | /v1/leases                   | {"ttl":"§"}                                               | /ttl
        """)
    void everyResourceReadsTheSameTextsAndRefusesTheSame(String method, String path, String body, String field) {
        String whole = body.replace("§", WORD);
        int expected = server.send(method, path, encoded(whole, "UTF-8")).status() / 100;
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            String fresh = path.replace("text", "text-" + charset);
            HttpReply marked = server.send(method, fresh, encoded("\ufeff" + whole, charset));
            assertEquals(expected, marked.status() / 100, () -> charset + " " + marked);
        }
        long before = server.revision();
        HttpReply cut = server.send(method, path, encoded(body.replace("§", "cut \\ud83d"), "UTF-8"));
        assertEquals(400, cut.status(), cut::toString);
        assertEquals("malformed-field", cut.problem(), cut::toString);
        assertEquals(field, cut.json().get("field").asString());
        for (String charset : List.of("ISO-8859-1", "UTF-16LE", "UTF-32BE")) {
            HttpReply other = server.send(method, path, encoded(body.replace("§", "gr\u00fcn"), charset));
            assertEquals(400, other.status(), other::toString);
            assertTrue(other.json().get("detail").asString().endsWith("as UTF-8."), other::toString);
        }
        assertEquals(before, server.revision());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aConfigurationValueIsStoredAsUtf8WithoutAMark(String charset) {
        String json = "{\"a\": \"" + WORD + "\"}\r\n";
        String path = "/v1/config/encoded/" + charset;
        HttpReply put = server.send("PUT", path, encoded("\ufeff" + json, charset));
        assertEquals(WORD, put.json().at("/value/a").asString(), put::toString);
        assertArrayEquals(encoded(json, "UTF-8"), server.get(path).bytes());
        assertEquals(
                WORD,
                strict(server.get("/v1/config?prefix=encoded/"))
                        .at("/encoded~1" + charset + "/a")
                        .asString());
    }

    @Test
    void aValueThatAFormerBuildStoredAsItCameBreaksNoList() {
        List<Bytes> stored = List.of(
                Bytes.wrap(encoded("\ufeff{\"a\":1}", "UTF-8")),
                Bytes.wrap(encoded("\ufeff\"" + WORD + "\"", "UTF-16LE")),
                Bytes.wrap(encoded("[\"" + WORD + "\"]", "UTF-32BE")),
                Bytes.wrap(new byte[] {'"', (byte) 0xC0, (byte) 0x80, '"'}),
                Bytes.utf8("\"cut \\ud83d\""));
        long first = server.revision() + 1;
        for (int i = 0; i < stored.size(); i++) {
            var change = new ConfigChange(Key.of("former/v" + i), Optional.of(stored.get(i)));
            server.node()
                    .replica()
                    .submit(
                            Submission.of(new ConfigCommand.Propose(
                                    List.of(change),
                                    new ConfigCommand.Propose.Quorum.All(),
                                    Command.Precondition.NONE,
                                    "",
                                    5_000)),
                            Duration.ofSeconds(5));
        }
        JsonNode flat = strict(server.get("/v1/config?prefix=former/"));
        assertEquals(stored.size(), flat.size(), flat::toString);
        assertEquals(1, flat.at("/former~1v0/a").asInt());
        assertEquals(WORD, flat.at("/former~1v1").asString());
        assertEquals(WORD, flat.at("/former~1v2/0").asString());
        assertEquals(1, strict(server.get("/v1/config/former/v0")).get("a").asInt());
        for (String form : List.of("tree", "yaml", "properties", "env")) {
            HttpReply read = server.get("/v1/config?prefix=former/&as=" + form);
            assertEquals(200, read.status(), read::toString);
        }
        assertEquals(
                stored.size(),
                strict(server.get("/v1/config-history?prefix=former/"))
                        .get("items")
                        .size());
        strict(server.get("/v1/config-diff?prefix=former/&from=" + (first - 1)));
        try (SseClient watcher = SseClient.open(server, "/v1/config-watch?prefix=former/&from=" + first)) {
            assertEquals("bookmark", watcher.next().name());
            assertEquals(1, watcher.next().data().at("/events/0/value/a").asInt());
            assertEquals(WORD, watcher.next().data().at("/events/0/value").asString());
        }
    }

    @Test
    void aBulkLoadPassesOverEmptyLinesAndSaysWhatIsWrongWithALineEnd() {
        String put = "{\"put\":{\"key\":\"lines/a\",\"value\":\"1\"}}";
        HttpReply gaps = server.post("/v1/bulk", "\ufeff" + put + "\r\n\r\n \t\n" + put + "\n\n");
        List<String> answers = gaps.body().lines().toList();
        assertEquals(3, answers.size(), gaps::toString);
        assertTrue(answers.get(1).startsWith("{\"line\":4,\"revision\""), gaps::toString);
        assertEquals("{\"lines\":2,\"applied\":2,\"refused\":0,\"unknown\":0}", answers.get(2));

        String classic = server.post("/v1/bulk", put + "\r" + put + "\r").body();
        assertTrue(classic.contains("carriage return") && classic.contains("\"applied\":0"), classic);
        for (String mark : List.of("", "\ufeff")) {
            String wide = server.send("POST", "/v1/bulk", encoded(mark + put + "\r\n" + put, "UTF-16LE"))
                    .body();
            assertTrue(wide.contains("must be UTF-8") && wide.contains("\"applied\":0"), wide);
        }
    }

    @Test
    void theValueOfACandidateIsTakenOutOfItsObjectInEveryEncoding() {
        String path = "/v1/elections/encoded";
        String token = server.post(path, "{\"candidate\":\"a\",\"ttl\":\"1h\"}")
                .json()
                .get("token")
                .asString();
        for (String charset : List.of("UTF-8", "UTF-16LE")) {
            byte[] body = encoded("\ufeff{\"value\":\"" + WORD + charset + "\"}", charset);
            assertEquals(
                    200,
                    server.send("PUT", path + "/holders/" + token + "/value", body)
                            .status());
            assertEquals(
                    WORD + charset, server.get(path).json().at("/leader/value").asString());
        }
        HttpReply cut = server.put(path + "/holders/" + token + "/value", "{\"value\":\"\\ud83d\"}");
        assertEquals("malformed-field", cut.problem(), cut::toString);
        assertEquals(
                200,
                server.put(path + "/holders/" + token + "/value", "{\"url\":\"\"}")
                        .status());
        assertEquals(
                "{\"url\":\"\"}", server.get(path).json().at("/leader/value").asString());
    }

    /** Other readers than those of JavaScript have more digits than a double, all of them know -0.0, and shells know no exponents. */
    @Test
    void numbersAreKeptAsTheyWereWritten() {
        String numbers = "[9007199254740993,1.10,-0.0,0.0000005,0.1234567890123456789012345]";
        server.put("/v1/config/numbers/put", numbers);
        server.post("/v1/config-releases", "{\"changes\":[{\"path\":\"numbers/released\",\"value\":" + numbers + "}]}");
        server.post("/v1/channels/numbers/messages", "{\"data\":" + numbers + "}");
        server.put("/v1/groups/numbers/members/m", numbers);
        server.post(
                "/v1/ledgers/numbers/entries", "{\"key\":\"k\",\"value\":\"v\",\"metadata\":{\"n\":" + numbers + "}}");
        for (String path : List.of(
                "/v1/config/numbers/put",
                "/v1/config/numbers/released",
                "/v1/config?prefix=numbers/",
                "/v1/config?prefix=numbers/&as=tree",
                "/v1/config?prefix=numbers/&as=yaml",
                "/v1/config?prefix=numbers/&as=properties",
                "/v1/config?prefix=numbers/&as=env",
                "/v1/config-history?prefix=numbers/",
                "/v1/channels/numbers/messages",
                "/v1/groups/numbers",
                "/v1/ledgers/numbers/entries/1")) {
            assertTrue(server.get(path).body().contains(numbers), () -> path + " " + server.get(path));
        }
    }

    @Test
    void aParameterThatIsNoTextIsRefused() {
        HttpReply refused = server.put("/v1/config/commented?comment=gr%FCn", "1");
        assertEquals("malformed-parameter", refused.problem(), refused::toString);
        assertEquals("comment", refused.json().get("field").asString());
        assertEquals(404, server.get("/v1/config/commented").status());
    }

    /** Looking for the nearest name must not take memory for each pair of characters. */
    @Test
    void aNameOfMegabytesIsRefusedAsAnyOther() {
        HttpReply refused = server.put("/v1/hooks/long", "{\"event\":\"" + "x".repeat(4 << 20) + "\"}");
        assertEquals("malformed-field", refused.problem());
    }
}
