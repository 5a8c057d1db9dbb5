package dev.parley.http.api.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class OtherNodeResourceTest {
    private static final Map<String, String> ANSWERS = Map.of(
            "/v1/members/self:drain",
            "{\"state\":\"leaving\"}",
            "/v1/load",
            """
            {"node":"n2","table_bytes":1,"until":"2026-03-01T12:00:00Z","interval_seconds":60,"requests":[],"latency_micros":[],
             "revisions":[],"log_bytes":[],"heap_bytes":[]}\
            """,
            "/v1/audit",
            """
            {"entries":[{"n":2,"time":"2026-03-01T12:00:00Z","node":"n2","user":"ann","address":"10.0.0.7","method":"PUT",
             "route":"/v1/config/<path>","objects":["write config a"],"status":200,"revision":3,"request_id":"r","crc":"0"}],
             "damaged":0,"more":false,"next":null}\
            """,
            "/v1/scrub",
            "{\"running\":true,\"files\":0,\"bytes\":0,\"damaged\":[],\"digest\":null}");

    @Test
    void aNodeAnswersItselfAndAsksTheOthersWithTheClustersSecret() throws Exception {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            boolean secret = exchange.getRequestHeaders().containsKey(InternalAnswers.SECRET_HEADER);
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + (secret ? "" : " without secret"));
            byte[] body = ANSWERS.getOrDefault(exchange.getRequestURI().getPath(), "{}")
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            int status = exchange.getRequestMethod().equals("GET") ? 200 : 202;
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        other.start();
        try (TestServer server = TestServer.start()) {
            String url = "http://127.0.0.1:" + other.getAddress().getPort();
            var member = new MemberCommand.RegisterMember("n2", new UUID(2, 2), url, EntryCodec.FORMAT_LEVEL);
            assertInstanceOf(
                    Result.Decided.class, server.node().replica().submit(Submission.of(member), Duration.ofSeconds(5)));

            assertEquals(
                    "n1", server.get("/v1/members/n1/load").json().get("node").asString());
            assertEquals(List.of(), asked);
            HttpReply drained = server.post("/v1/members/n2:drain", "");
            assertEquals("202 {\"state\":\"leaving\"}", drained.status() + " " + drained.body());
            server.get("/v1/members/n2/load");
            server.post("/v1/members/n2/scrub", "");
            assertEquals(List.of("POST /v1/members/self:drain", "GET /v1/load", "POST /v1/scrub"), asked);
            assertEquals(
                    200, server.get("/v1/members/n2/audit?text=a|b%20c&refused").status());
            assertEquals("GET /v1/audit?text=a%7Cb%20c&refused", asked.getLast());

            HttpReply ofAProxy = server.get("/v1/members/n2/health");
            assertEquals("not-ready", ofAProxy.problem());
            assertEquals(
                    "Node n2 is not responding. Something else at its address sent HTTP 200 \"{}\".",
                    ofAProxy.json().path("detail").asString());

            assertEquals("no-such-member", server.get("/v1/members/n3/load").problem());
            assertEquals("malformed-path", server.get("/v1/members/%2E/load").problem());
            other.stop(0);
            assertEquals("not-ready", server.post("/v1/members/n2:drain", "").problem());
        } finally {
            other.stop(0);
        }
    }
}
