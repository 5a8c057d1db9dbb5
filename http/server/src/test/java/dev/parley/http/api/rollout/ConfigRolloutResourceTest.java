package dev.parley.http.api.rollout;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.TargetSurvey;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ConfigRolloutResourceTest {
    private static final String ZONE_A = "Parley-Client: web-1, zone=a";
    private static final String ZONE_B = "Parley-Client: web-2, zone=b";

    private static TestServer server;
    private static long epoch;
    private static long clockMillis =
            System.currentTimeMillis() + Duration.ofHours(1).toMillis();

    @BeforeAll
    static void start() {
        server = TestServer.start();
        // The node registers as a member a little later than it serves.
        await().until(() -> outcome(new MemberCommand.ClaimLeadership("n1", new UUID(4, 4))) instanceof Outcome.Done);
        try (StateView view = server.node().replica().view().orElseThrow()) {
            epoch = Leadership.in(view).orElseThrow().epoch();
        }
        submit(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        tick();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void submit(Command command) {
        assertInstanceOf(Outcome.Done.class, outcome(command));
    }

    private static Outcome outcome(Command command) {
        Result result = server.node().replica().submit(Submission.of(command), Duration.ofSeconds(5));
        return assertInstanceOf(Result.Decided.class, result).outcome();
    }

    /** What the leader does every second, after five of them. */
    private static void tick() {
        clockMillis += 5_000;
        submit(new LeaderCommand.Tick(epoch, clockMillis));
        try (StateView view = server.node().replica().view().orElseThrow()) {
            for (long id : Rollouts.underWay(view)) {
                Rollout rollout = Rollouts.find(view, id).orElseThrow();
                TargetSurvey.update(view, view.position().revision(), rollout, new LiveInstances(Map.of(), true), epoch)
                        .ifPresent(ConfigRolloutResourceTest::submit);
            }
        }
        submit(new LeaderCommand.Tick(epoch, clockMillis));
    }

    private static JsonNode begin(String path, String value, String stages) {
        HttpReply begun = server.post(
                "/v1/config-rollouts",
                "{\"changes\":[{\"path\":\"" + path + "\",\"value\":" + value + "}],\"stages\":" + stages
                        + ",\"stop_when\":{\"rejected\":1,\"silent\":\"50%\"},\"comment\":\"larger\"}");
        assertEquals(201, begun.status(), begun::toString);
        assertEquals(
                "/v1/config-rollouts/" + begun.json().get("id").asString(),
                begun.header("Location").orElseThrow());
        return begun.json();
    }

    private static String value(String path, String... headers) {
        return server.get("/v1/config/" + path, headers).body();
    }

    private static JsonNode rollout(JsonNode begun) {
        return server.get("/v1/config-rollouts/" + begun.get("id").asString()).json();
    }

    @Test
    void aChangeReachesTheClientsInStagesAndThenEverybody() {
        server.put("/v1/config/good/pool", "20");
        JsonNode begun =
                begin("good/pool", "50", "[{\"labels\":\"zone=a\",\"for\":\"5s\"},{\"percent\":100,\"for\":\"5s\"}]");
        assertEquals("running", begun.get("state").asString());
        assertEquals("50", begun.at("/changes/0/value").asString());
        HttpReply first = server.get("/v1/config/good/pool", ZONE_A);
        assertEquals("50", first.body());
        assertEquals(
                "\"" + begun.at("/stages/0/revision").asString() + "\"",
                first.header("ETag").orElseThrow());
        assertEquals(
                "50", server.get("/v1/config/good/pool?client=web-3,zone=a").body());
        assertEquals("20", value("good/pool", ZONE_B));
        assertEquals("20", value("good/pool"));
        assertEquals(
                "{\"good/pool\":50}",
                server.get("/v1/config?prefix=good/", ZONE_A).body());
        assertEquals("{\"good/pool\":20}", server.get("/v1/config?prefix=good/").body());

        HttpReply other = server.put("/v1/config/good/pool", "30");
        assertEquals(409, other.status());
        assertEquals("in-rollout", other.problem());
        assertEquals(begun.get("id"), other.json().get("rollout"));
        assertEquals("in-rollout", server.put("/v1/config/good/pool/max", "1").problem());
        assertEquals("in-rollout", server.put("/v1/config-schemas/good/", "{}").problem());

        await().until(() -> rollout(begun).at("/clients/read").asInt() == 2);
        report("web-1", "good/pool", first, "applied", "");
        report("web-3", "good/pool", first, "applied", "");
        tick();
        assertEquals("50", value("good/pool", ZONE_B));
        assertEquals("20", value("good/pool"));
        await().until(() -> rollout(begun).at("/clients/read").asInt() == 3);
        tick();
        assertEquals("finished", rollout(begun).get("state").asString());
        assertEquals("50", value("good/pool"));
        assertEquals(
                first.header("ETag"),
                server.get("/v1/config/good/pool", ZONE_A).header("ETag"),
                "who has it already is told nothing");
        assertEquals(200, server.put("/v1/config/good/pool", "60").status());
        assertEquals("60", value("good/pool", ZONE_A));
    }

    private static void report(String client, String path, HttpReply read, String status, String reason) {
        String revision = read.header("ETag").orElseThrow().replace("\"", "");
        HttpReply reported = server.post(
                "/v1/config-acks",
                "{\"client\":\"" + client + "\",\"path\":\"" + path + "\",\"revision\":" + revision + ",\"status\":\""
                        + status + "\",\"reason\":\"" + reason + "\"}");
        assertTrue(reported.status() < 300, reported::toString);
    }

    @Test
    void aClientThatRejectsItTakesItBackFromAll() {
        server.put("/v1/config/bad/pool", "20");
        try (SseClient stable = SseClient.open(server, "/v1/config-watch?path=bad/pool");
                SseClient named = SseClient.open(server, "/v1/config-watch?path=bad/pool&prev=true", ZONE_A)) {
            assertEquals("bookmark", stable.next().name());
            assertEquals("bookmark", named.next().name());
            JsonNode begun = begin("bad/pool", "5000", "[{\"labels\":\"zone=a\",\"for\":\"1h\"}]");
            SseClient.Message given = named.next();
            assertEquals(5000, given.data().at("/events/0/value").asInt());
            assertEquals(20, given.data().at("/events/0/prev/value").asInt());
            report("web-1", "bad/pool", server.get("/v1/config/bad/pool", ZONE_A), "rejected", "too many");
            SseClient.Message back = named.next();
            assertEquals(20, back.data().at("/events/0/value").asInt());
            JsonNode stopped = rollout(begun);
            assertEquals("stopped", stopped.get("state").asString());
            assertEquals("web-1 rejected it: too many", stopped.get("reason").asString());
            assertEquals(
                    "[{\"client\":\"web-1\",\"status\":\"rejected\",\"since\":"
                            + begun.at("/stages/0/revision").asString() + "}]",
                    stopped.get("reports").toString());
            JsonNode history =
                    server.get("/v1/config-history?path=bad/pool").json().at("/items/0");
            assertEquals("rollout", history.get("type").asString());
            assertEquals("web-1 rejected it: too many", history.get("reason").asString());
            server.put("/v1/config/bad/pool", "30");
            assertEquals(30, stable.next().data().at("/events/0/value").asInt(), "the stable value changed once");
            assertEquals(30, named.next().data().at("/events/0/value").asInt());
            String end = "/v1/config-rollouts/" + begun.get("id").asString() + ":finish";
            assertEquals("superseded", server.post(end, "").problem());
        }
    }

    @Test
    void clientsThatSayNothingStopIt() {
        JsonNode begun = begin("quiet/pool", "1", "[{\"percent\":100,\"for\":\"5s\"}]");
        assertEquals("1", value("quiet/pool", ZONE_A));
        assertEquals(404, server.get("/v1/config/quiet/pool").status());
        await().until(() -> rollout(begun).at("/clients/silent").asInt() == 1);
        tick();
        assertEquals("stopped", rollout(begun).get("state").asString());
        assertEquals(404, server.get("/v1/config/quiet/pool", ZONE_A).status());
    }

    @Test
    void aRolloutIsPausedContinuedAndAborted() {
        JsonNode begun = begin("paused/pool", "1", "[{\"percent\":100,\"for\":\"5s\"}]");
        String id = "/v1/config-rollouts/" + begun.get("id").asString();
        HttpReply paused = server.post(id + ":pause?comment=lunch", "");
        assertEquals("paused", paused.json().get("state").asString());
        assertEquals("lunch", paused.json().get("reason").asString());
        tick();
        assertEquals("5s", server.get(id).json().get("stage_left").asString());
        assertEquals(
                "running", server.post(id + ":continue", "").json().get("state").asString());
        assertEquals(
                "aborted", server.post(id + ":abort", "").json().get("state").asString());
        assertEquals(404, server.get("/v1/config/paused/pool", ZONE_A).status());
        assertTrue(server.get("/v1/config-rollouts").json().get("items").size() > 0);
        assertEquals(
                "no-such-rollout",
                server.post("/v1/config-rollouts/999999:abort", "").problem());
        assertEquals("no-such-rollout", server.get("/v1/config-rollouts/x").problem());
    }

    @Test
    void aWaitingReadOfANamedClientEndsWithItsStage() {
        server.put("/v1/config/wait/pool", "1");
        String tag = server.get("/v1/config/wait/pool", ZONE_A).header("ETag").orElseThrow();
        var reply = java.util.concurrent.CompletableFuture.supplyAsync(
                () -> server.get("/v1/config/wait/pool", ZONE_A, "If-None-Match: " + tag, "Prefer: wait=20"));
        await().until(() -> server.get("/v1/status").status() == 200);
        JsonNode begun = begin("wait/pool", "2", "[{\"labels\":\"zone=a\",\"for\":\"1h\"}]");
        assertEquals("2", reply.join().body());
        server.post("/v1/config-rollouts/" + begun.get("id").asString() + ":finish", "");
        assertEquals("2", value("wait/pool"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|/changes",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}]}|/stages",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}],\"stages\":[{\"for\":\"1m\"}]}|/stages/0",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}],\"stages\":[{\"percent\":101,\"for\":\"1m\"}]}|/stages/0/percent",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}],\"stages\":[{\"percent\":5,\"for\":\"0s\"}]}|/stages/0/for",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}],\"stages\":[{\"labels\":\"a\",\"for\":\"1m\"}]}|/stages/0/labels",
                "{\"changes\":[{\"path\":\"x\",\"value\":1}],\"stages\":[{\"percent\":5,\"for\":\"1m\"}],\"stop_when\":{\"silent\":\"x%\"}}|/stop_when/silent"
            })
    void whatIsNoRolloutIsRefusedByItsField(String body, String field) {
        HttpReply refused = server.post("/v1/config-rollouts", body);
        assertEquals(400, refused.status(), refused::toString);
        assertTrue(refused.body().contains("\"" + field + "\""), refused::toString);
    }

    @ParameterizedTest
    @CsvSource({"-x", "web 1", "'web-1,zone'", "','"})
    void whoeverIsNoClientIsRefused(String client) {
        assertEquals(400, server.get("/v1/config", "Parley-Client: " + client).status());
        assertEquals(
                400,
                server.get("/v1/config-watch?prefix=&client="
                                + java.net.URLEncoder.encode(client, java.nio.charset.StandardCharsets.UTF_8))
                        .status());
    }

    private static HttpReply reportTrial(JsonNode begun, String client, String status) {
        return server.post(
                "/v1/config-trials",
                "{\"rollout\":%s,\"client\":\"%s\",\"session\":\"s1\",\"status\":\"%s\"}"
                        .formatted(begun.get("id"), client, status));
    }

    @Test
    void aSessionLearnsWhenItsTrialBeginsAndEnds() {
        String app = "/v1/config-apps/trial?profiles=prod";
        String session = "Parley-Session: s1";
        JsonNode begun = begin("trial/prod/pool", "2", "[{\"labels\":\"zone=a\",\"for\":\"5s\"}]");
        HttpReply during = server.get(app, ZONE_A, session);
        assertEquals(
                begun.get("id").asString(), during.header("Parley-Rollouts").orElseThrow());
        assertEquals(
                "none",
                server.get(app, ZONE_B, session).header("Parley-Rollouts").orElseThrow());
        assertEquals(
                begun.get("id").asString(),
                server.get("/v1/config-trials?path=trial/prod/pool", ZONE_A)
                        .json()
                        .at("/rollouts/0")
                        .asString());
        assertEquals(
                "not-in-trial", reportTrial(begun, "web-2,zone=b", "rejected").problem());

        await().until(() -> rollout(begun).at("/clients/read").asInt() == 1);
        reportTrial(begun, "web-1,zone=a", "healthy");
        tick();
        assertEquals(
                "running",
                reportTrial(begun, "web-1,zone=a", "healthy")
                        .json()
                        .get("state")
                        .asString());
        tick();

        HttpReply after = server.get(
                app, ZONE_A, session, "If-None-Match: " + during.header("ETag").orElseThrow());
        assertEquals(during.body(), after.body());
        assertEquals("none", after.header("Parley-Rollouts").orElseThrow());
    }

    @Test
    void anEmptyHeaderNamesNoClient() {
        assertEquals(
                200, server.get("/spring/orders/default", "Parley-Client: ").status());
    }
}
