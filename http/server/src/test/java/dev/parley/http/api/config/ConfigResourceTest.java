package dev.parley.http.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ShortTimeout;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.RestoreCleanup;
import dev.parley.store.state.StateMachine;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ConfigResourceTest {
    private TestServer server;

    @BeforeEach
    void start() {
        server = TestServer.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Registers a member that never votes. */
    private void silentMember(String node) {
        server.node()
                .replica()
                .submit(
                        Submission.of(new MemberCommand.RegisterMember(
                                node, UUID.randomUUID(), "http://127.0.0.1:1", EntryCodec.FORMAT_LEVEL)),
                        Duration.ofSeconds(5));
    }

    private static void assertProblem(int status, String name, HttpReply reply) {
        assertEquals(status, reply.status(), reply::toString);
        assertEquals(name, reply.problem(), reply::toString);
        assertTrue(reply.revision() >= 0);
        if (reply.json().has("outcome")) {
            assertEquals("not-applied", reply.json().get("outcome").asString());
        }
    }

    /** Whatever it holds, no browser runs it. */
    private static void assertInert(HttpReply reply) {
        assertEquals("nosniff", reply.header("X-Content-Type-Options").orElseThrow());
        assertEquals("sandbox", reply.header("Content-Security-Policy").orElseThrow());
    }

    private long put(String path, String json) {
        HttpReply reply = server.put("/v1/config/" + path, json);
        assertTrue(reply.status() == 201 || reply.status() == 200, reply::toString);
        return reply.revision();
    }

    @Test
    @DisplayName("a value is agreed on, answered with its votes, and read back as it was sent")
    void aValueIsAgreedOnAndReadBack() {
        HttpReply stored = server.put("/v1/config/db/host", "\"db.example\"", "Parley-Author: me");
        assertEquals(201, stored.status(), stored::toString);
        JsonNode body = stored.json();
        assertEquals("db/host", body.get("path").asString());
        assertEquals("db.example", body.get("value").asString());
        assertEquals(stored.revision(), body.get("revision").asLong());
        assertEquals("\"" + stored.revision() + "\"", stored.header("ETag").orElseThrow());
        assertEquals("/v1/config/db/host", stored.header("Location").orElseThrow());
        assertEquals("ack", body.at("/votes/n1/vote").asString());
        assertEquals(0, body.at("/applied/n1/after_ms").asInt(-1));
        HttpReply read = server.get("/v1/config/db/host");
        assertEquals(200, read.status());
        assertEquals("\"db.example\"", read.body());
        assertEquals("application/json", read.header("Content-Type").orElseThrow());
        assertEquals("1", read.header("Parley-Version").orElseThrow());
        assertEquals(200, server.put("/v1/config/db/host", "{\"a\": 1.50}").status());
        assertEquals("{\"a\": 1.50}", server.get("/v1/config/db/host").body());
        JsonNode proposal = server.get(
                        "/v1/config-proposals/" + body.get("proposal").asString())
                .json();
        assertEquals("committed", proposal.get("state").asString());
        assertEquals(stored.revision(), proposal.get("revision").asLong());
        assertEquals("me", proposal.get("author").asString());
        assertEquals("[\"n1\"]", proposal.get("voters").toString());
    }

    @Test
    void anEntryIsDeletedByAgreement() {
        put("a", "1");
        HttpReply deleted = server.delete("/v1/config/a?comment=not%20needed");
        assertEquals(204, deleted.status());
        assertEquals("1", deleted.header("Parley-Deleted").orElseThrow());
        assertEquals(
                "not needed",
                server.get("/v1/config-history?path=a")
                        .json()
                        .at("/items/0/comment")
                        .asString());
        assertProblem(404, "no-such-path", server.get("/v1/config/a"));
        assertEquals("0", server.delete("/v1/config/a").header("Parley-Deleted").orElseThrow());
        assertProblem(412, "precondition-failed", server.delete("/v1/config/a", "If-Match: *"));
    }

    @Test
    void preconditionsAreThoseOfKeys() {
        long revision = put("a", "1");
        assertEquals(
                304,
                server.get("/v1/config/a", "If-None-Match: \"" + revision + "\"")
                        .status());
        HttpReply failed = server.put("/v1/config/a", "2", "If-Match: \"9999\"");
        assertProblem(412, "precondition-failed", failed);
        assertEquals(revision, failed.json().get("revision").asLong());
        assertEquals("If-Match", failed.json().get("field").asString());
        assertProblem(412, "precondition-failed", server.put("/v1/config/a", "2", "If-None-Match: *"));
        assertEquals(
                200,
                server.put("/v1/config/a", "2", "If-Match: \"" + revision + "\"")
                        .status());
        assertProblem(409, "fenced", server.put("/v1/config/a", "3", "Parley-Fence: l:1", "If-Match: \"1\""));
    }

    @Test
    @DisplayName("without enough votes in time nothing is changed, for good, and the answer says so")
    void withoutEnoughVotesInTimeNothingIsChanged() {
        put("a", "1");
        silentMember("n2");
        HttpReply refused = withOneVote(timeout -> server.put("/v1/config/a?" + timeout, "2"));
        assertProblem(503, "too-few-votes", refused);
        assertTrue(refused.header("Retry-After").isPresent());
        assertEquals("ack", refused.json().at("/votes/n1/vote").asString());
        String proposal = refused.json().get("proposal").asString();
        assertEquals(
                "aborted",
                server.get("/v1/config-proposals/" + proposal)
                        .json()
                        .get("state")
                        .asString());
        assertEquals("1", server.get("/v1/config/a").body());
        assertEquals(200, server.put("/v1/config/a?quorum=1", "3").status());
        assertProblem(422, "quorum-too-large", server.put("/v1/config/a?quorum=3", "3"));
        assertProblem(
                503, "too-few-votes", withOneVote(timeout -> server.put("/v1/config/a?quorum=all&" + timeout, "4")));
        assertProblem(503, "too-few-votes", withOneVote(timeout -> server.delete("/v1/config/a?" + timeout)));
    }

    private static HttpReply withOneVote(Function<String, HttpReply> request) {
        return ShortTimeout.until(reply -> reply.json().at("/votes/n1").has("vote"), request);
    }

    @Test
    void whoHasItNotIsNamedWhenItWasAskedFor() {
        silentMember("n2");
        HttpReply reply =
                ShortTimeout.untilDecided(timeout -> server.put("/v1/config/a?quorum=1&applied=all&" + timeout, "1"));
        assertEquals(202, reply.status(), reply::toString);
        assertEquals("[\"n2\"]", reply.json().get("pending").toString());
        assertEquals("1", server.get("/v1/config/a").body());
    }

    @Test
    @DisplayName("the same request again under its Idempotency-Key is answered, not done again")
    void theSameRequestAgainIsAnsweredNotDoneAgain() {
        HttpReply first = server.put("/v1/config/a", "1", "Idempotency-Key: k");
        put("a", "2");
        HttpReply again = server.put("/v1/config/a", "1", "Idempotency-Key: k");
        assertEquals(201, again.status(), again::toString);
        assertEquals(first.revision(), again.json().get("revision").asLong());
        assertEquals("true", again.header("Idempotent-Replay").orElseThrow());
        assertEquals("2", server.get("/v1/config/a").body());
        assertProblem(422, "idempotency-key-reused", server.put("/v1/config/a", "3", "Idempotency-Key: k"));
    }

    @Test
    void aRefusalIsToldAgainAsSuchUnderItsIdempotencyKey() {
        silentMember("n2");
        var lastTimeout = new AtomicReference<String>();
        HttpReply refused = withOneVote(timeout -> {
            lastTimeout.set(timeout);
            return putOnce(timeout);
        });
        assertProblem(503, "too-few-votes", refused);
        assertFalse(refused.header("Idempotent-Replay").isPresent());
        HttpReply again = putOnce(lastTimeout.get());
        assertProblem(503, "too-few-votes", again);
        assertEquals("true", again.header("Idempotent-Replay").orElseThrow());
        assertEquals(refused.json().get("proposal"), again.json().get("proposal"));
    }

    private HttpReply putOnce(String timeout) {
        return server.put("/v1/config/a?" + timeout, "1", "Idempotency-Key: " + timeout);
    }

    @Test
    void aPreconditionIsAboutOnePath() {
        long revision = put("a", "1");
        String one = "{\"changes\":[{\"path\":\"a\",\"value\":2}]}";
        String two = "{\"changes\":[{\"path\":\"a\",\"value\":2},{\"path\":\"b\",\"value\":2}]}";
        HttpReply several = server.post("/v1/config-releases", two, "If-None-Match: *");
        assertProblem(400, "malformed-header", several);
        assertEquals("If-None-Match", several.json().get("field").asString());
        assertProblem(412, "precondition-failed", server.post("/v1/config-releases", one, "If-None-Match: *"));
        assertEquals("1", server.get("/v1/config/a").body());
        assertEquals(
                200,
                server.post("/v1/config-releases", one, "If-Match: \"" + revision + "\"")
                        .status());
        put("b", "1");
        String back = "{\"prefix\":\"\",\"revision\":" + revision + "}";
        assertProblem(400, "malformed-header", server.post("/v1/config-rollbacks", back, "If-Match: *"));
        assertEquals(200, server.post("/v1/config-rollbacks", back).status());
        assertEquals(0, server.http().faults());
    }

    @Test
    void anEntryCannotBeBelowAnother() {
        put("a/b", "1");
        HttpReply below = server.put("/v1/config/a/b/c", "1");
        assertProblem(409, "path-conflict", below);
        assertEquals("a/b", below.json().get("path").asString());
        assertProblem(409, "path-conflict", server.put("/v1/config/a", "1"));
    }

    @Test
    @DisplayName("a value that a schema forbids is refused before anybody is asked, with every reason")
    void aValueThatASchemaForbidsIsRefused() {
        String schema =
                "{\"type\":\"object\",\"required\":[\"host\"],\"properties\":{\"port\":{\"type\":\"integer\"}}}";
        HttpReply attached = server.put("/v1/config-schemas/db/", schema);
        assertEquals(201, attached.status());
        assertEquals("/v1/config-schemas/db/", attached.header("Location").orElseThrow());
        HttpReply shown = server.get("/v1/config-schemas/db/");
        assertEquals(schema, shown.body());
        assertEquals(attached.header("ETag"), shown.header("ETag"));
        assertInert(shown);
        long before = server.revision();
        HttpReply refused = server.put("/v1/config/db/main", "{\"port\":\"x\"}");
        assertProblem(422, "rejected", refused);
        assertEquals(2, refused.json().get("errors").size(), refused::toString);
        assertEquals("db/main", refused.json().at("/errors/0/field").asString());
        assertEquals(before, server.revision());
        assertEquals(
                201,
                server.put("/v1/config/db/main", "{\"host\":\"h\",\"port\":1}").status());
        assertEquals(201, server.put("/v1/config/other", "1").status());
        assertEquals(
                "db/",
                server.get("/v1/config-schemas").json().at("/items/0/prefix").asString());
        assertEquals(204, server.delete("/v1/config-schemas/db/").status());
        assertProblem(404, "no-such-schema", server.get("/v1/config-schemas/db/"));
        assertProblem(404, "no-such-schema", server.delete("/v1/config-schemas/db/"));
        assertEquals(200, server.put("/v1/config/db/main", "7").status());
    }

    @Test
    void aSchemaThatValuesViolateIsRefusedUnlessItIsForced() {
        put("n/a", "1");
        put("n/b", "\"text\"");
        HttpReply refused = server.put("/v1/config-schemas/n/", "{\"type\":\"integer\"}");
        assertProblem(409, "schema-violated", refused);
        assertEquals("[\"n/b\"]", refused.json().get("paths").toString());
        assertEquals(
                201,
                server.put("/v1/config-schemas/n/?force=true", "{\"type\":\"integer\"}")
                        .status());
        assertProblem(422, "rejected", server.put("/v1/config/n/b", "\"other\""));
        assertProblem(422, "rejected", server.put("/v1/config-schemas/m", "{\"type\":\"nonsense\"}"));
        assertProblem(422, "rejected", server.put("/v1/config-schemas/m", "{\"$ref\":\"http://127.0.0.1:1/schema\"}"));
    }

    @Test
    @DisplayName("a release is all or nothing, in one revision and one event")
    void aReleaseIsAllOrNothing() {
        put("old", "1");
        HttpReply released = server.post(
                "/v1/config-releases",
                "{\"changes\":[{\"path\":\"x\",\"value\":{\"a\":1.10}},{\"path\":\"y\",\"value\":null},{\"path\":\"old\",\"delete\":true}],\"comment\":\"why\"}");
        assertEquals(200, released.status(), released::toString);
        assertEquals("[\"x\",\"y\",\"old\"]", released.json().get("paths").toString());
        long revision = released.json().get("revision").asLong();
        assertEquals("{\"x\":{\"a\":1.10},\"y\":null}", server.get("/v1/config").body());
        JsonNode history = server.get("/v1/config-history?prefix=").json();
        assertEquals(4, history.get("items").size());
        assertEquals(revision, history.at("/items/2/revision").asLong());
        for (int item = 0; item < 3; item++) {
            assertEquals("why", history.at("/items/" + item + "/comment").asString(), "also of what was deleted");
        }
        assertProblem(
                409,
                "path-conflict",
                server.post(
                        "/v1/config-releases",
                        "{\"changes\":[{\"path\":\"z\",\"value\":1},{\"path\":\"x/below\",\"value\":1}]}"));
        assertProblem(404, "no-such-path", server.get("/v1/config/z"));
        for (String bad : new String[] {
            "{}",
            "{\"changes\":[]}",
            "{\"changes\":[{\"path\":\"a\"}]}",
            "{\"changes\":[{\"path\":\"a\",\"value\":1,\"delete\":true}]}",
            "{\"changes\":[{\"path\":\"a\",\"value\":1},{\"path\":\"a\",\"value\":2}]}",
            "{\"changes\":[{\"path\":\"a\",\"vaule\":1}]}"
        }) {
            assertEquals(400, server.post("/v1/config-releases", bad).status(), bad);
        }
    }

    @Test
    void aRollbackIsAnAgreementToo() {
        put("r/a", "1");
        long then = put("r/b", "1");
        put("r/a", "2");
        server.delete("/v1/config/r/b");
        put("r/c", "3");
        put("else", "1");
        HttpReply back = server.post("/v1/config-rollbacks", "{\"prefix\":\"r/\",\"revision\":" + then + "}");
        assertEquals(200, back.status(), back::toString);
        assertEquals("{\"r/a\":1,\"r/b\":1}", server.get("/v1/config?prefix=r/").body());
        assertEquals("1", server.get("/v1/config/else").body());
        HttpReply again = server.post("/v1/config-rollbacks", "{\"path\":\"r/a\",\"revision\":" + then + "}");
        assertEquals(200, again.status());
        assertFalse(again.json().has("proposal"), "what is so already is not proposed");
        assertEquals(back.revision(), again.revision());
        assertEquals(
                400,
                server.post("/v1/config-rollbacks", "{\"path\":\"r/a\",\"revision\":99999}")
                        .status());
        assertEquals(
                400, server.post("/v1/config-rollbacks", "{\"revision\":1}").status());
        HttpReply tooLong =
                server.post("/v1/config-rollbacks", "{\"prefix\":\"" + "x".repeat(1_025) + "\",\"revision\":1}");
        assertProblem(400, "malformed-field", tooLong);
        assertEquals("/prefix", tooLong.json().get("field").asString());
    }

    @Test
    void theSameRollbackUnderItsIdempotencyKeyGetsTheFirstAnswer() {
        long then = put("again", "1");
        put("again", "2");
        String rollback = "{\"path\":\"again\",\"revision\":" + then + "}";
        HttpReply first = server.post("/v1/config-rollbacks", rollback, "Idempotency-Key: back");
        HttpReply again = server.post("/v1/config-rollbacks", rollback, "Idempotency-Key: back");
        assertEquals(first.json(), again.json());
        assertEquals("true", again.header("Idempotent-Replay").orElse(""));
        long changed = put("again", "3");
        assertEquals(
                first.json(),
                server.post("/v1/config-rollbacks", rollback, "Idempotency-Key: back")
                        .json());
        assertEquals(changed, server.revision());
    }

    @Test
    void theConfigurationIsReadInTheFormThatSuits() throws IOException {
        put("app/name", "\"it's\"");
        put("app/db/port", "5432");
        put("app/db/hosts", "[\"a\", \"b\"]");
        assertEquals(
                "{\"app\":{\"db\":{\"hosts\":[\"a\", \"b\"],\"port\":5432},\"name\":\"it's\"}}",
                server.get("/v1/config?as=tree").body());
        HttpReply yaml = server.get("/v1/config?prefix=app/&as=yaml");
        assertEquals("application/yaml", yaml.header("Content-Type").orElseThrow());
        assertInert(yaml);
        JsonNode read = new tools.jackson.dataformat.yaml.YAMLMapper().readTree(yaml.body());
        assertEquals(server.get("/v1/config?as=tree").json(), read);
        Properties properties = new Properties();
        properties.load(new StringReader(server.get("/v1/config?as=properties").body()));
        assertEquals("it's", properties.getProperty("app.name"));
        assertEquals("[\"a\",\"b\"]", properties.getProperty("app.db.hosts"));
        String env = server.get("/v1/config?as=env").body();
        assertTrue(env.contains("APP_DB_PORT='5432'\n"), env);
        assertTrue(env.contains("APP_NAME=\"it's\"\n"), env);
        assertEquals(400, server.get("/v1/config?as=xml").status());
    }

    @Test
    void theDifferenceOfTwoRevisionsIsShown() {
        long first = put("a", "1");
        put("b", "1");
        put("a", "2");
        server.delete("/v1/config/b");
        long last = put("c", "3");
        assertEquals(
                "[{\"path\":\"a\",\"type\":\"changed\",\"from\":1,\"to\":2},{\"path\":\"c\",\"type\":\"added\",\"to\":3}]",
                server.get("/v1/config-diff?from=" + first + "&to=" + last)
                        .json()
                        .get("changes")
                        .toString());
        assertEquals(400, server.get("/v1/config-diff?from=1&to=99999").status());
        assertEquals(400, server.get("/v1/config-diff").status());
    }

    @Test
    void theHistoryGoesOnBelowTheCompactionRevision() {
        put("h", "1");
        put("h", "2");
        long last = put("h", "3");
        server.post("/v1/compact", "{\"revision\":" + last + "}");
        JsonNode page = server.get("/v1/config-history?path=h").json();
        assertEquals(last, page.at("/items/0/revision").asLong());
        assertEquals(List.of("3", "2", "1"), page.findValuesAsString("value"));
    }

    @Test
    void theHistoryGoesOnBelowARestoredBackup() {
        TreeStateMap map = new TreeStateMap();
        Command member =
                new MemberCommand.RegisterMember("n1", UUID.randomUUID(), "http://n1", EntryCodec.FORMAT_LEVEL);
        Command change = new ConfigCommand.Propose(
                List.of(new ConfigChange(Key.of("kept"), Optional.of(Bytes.utf8("7")))),
                new ConfigCommand.Propose.Quorum.All(),
                Command.Precondition.NONE,
                "",
                1_000);
        StateMachine.apply(map, 1, 100, new LogEntry.Open(UUID.randomUUID(), "n1"));
        List<Submission> commands = List.of(Submission.of(member), Submission.of(change));
        StateMachine.apply(map, 2, 100, new LogEntry.Batch(1, 1, 1_000, commands));
        RestoreCleanup.begin(map);
        FixedReplica replica = new FixedReplica(any -> new Result.Unknown(), new Reading.Ready(new FixedView(map), 0));
        try (TestServer restored = TestServer.listen(replica, List.of(), Set.of())) {
            JsonNode page = restored.get("/v1/config-history?path=kept").json();
            assertEquals(7, page.at("/items/0/value").asInt(), page::toString);
        }
    }

    @Test
    @DisplayName("a watcher sees each change with its revision, the value and the one before")
    void aWatcherSeesEachChange() {
        long first = put("w/a", "1");
        try (SseClient watcher =
                SseClient.open(server, "/v1/config-watch?prefix=w/&prev", "Last-Event-ID: " + (first - 1))) {
            assertEquals("bookmark", watcher.next().name());
            SseClient.Message message = watcher.next();
            assertEquals(first, message.revision());
            assertEquals(1, message.data().at("/events/0/value").asInt());
            assertEquals("w/a", message.data().at("/events/0/path").asString());
            server.put("/v1/kv/w/a", "a key is no entry");
            put("elsewhere", "1");
            put("w/a", "{\"deep\":true}");
            SseClient.Message next = watcher.next();
            assertTrue(next.data().at("/events/0/value/deep").asBoolean());
            assertEquals(1, next.data().at("/events/0/prev/value").asInt());
            server.delete("/v1/config/w/a");
            assertEquals("delete", watcher.next().data().at("/events/0/type").asString());
        }
        HttpReply poll = server.get("/v1/config-watch?path=w/a&from=" + first + "&wait=1s", "Accept: application/json");
        assertEquals(first, poll.json().get("revision").asLong());
        assertEquals(400, server.get("/v1/config-watch").status());
        assertEquals(400, server.get("/v1/config-watch?key=a").status());
    }

    @Test
    void aValueOfSeveralLinesIsWatchedAsOneMessage() {
        String indented = "{\n  \"a\": 1\r\n}\n";
        long first = put("lines", indented);
        assertEquals(indented, server.get("/v1/config/lines").body());
        try (SseClient watcher = SseClient.open(server, "/v1/config-watch?path=lines&initial=true&prev")) {
            assertEquals(1, watcher.next().data().at("/items/0/value/a").asInt());
            assertEquals("bookmark", watcher.next().name());
            put("lines", "{\n  \"a\": 2\n}");
            JsonNode event = watcher.next().data().at("/events/0");
            assertEquals(2, event.at("/value/a").asInt());
            assertEquals(first, event.at("/prev/mod_revision").asLong());
        }
    }

    @Test
    void aLongPollAnswersAtTheFirstChange() {
        long revision = put("p", "1");
        CompletableFuture<HttpReply> poll = CompletableFuture.supplyAsync(
                () -> server.get("/v1/config/p", "If-None-Match: \"" + revision + "\"", "Prefer: wait=30"));
        put("p", "2");
        assertEquals("2", poll.join().body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "nonsense", "1 2", "{\"a\":1,\"a\":2}"})
    void whatIsNoJsonIsRefused(String body) {
        assertEquals(400, server.put("/v1/config/bad", body).status());
    }

    @Test
    void aMalformedRequestIsRefused() {
        assertEquals(400, server.put("/v1/config/a?quorum=most", "1").status());
        assertEquals(400, server.put("/v1/config/a?quorum=0", "1").status());
        assertEquals(400, server.put("/v1/config/a?applied=some", "1").status());
        assertEquals(400, server.put("/v1/config/a?aplied=all", "1").status());
        assertEquals(400, server.put("/v1/config/", "1").status());
        assertEquals(
                415, server.put("/v1/config/a", "1", "Content-Type: text/plain").status());
        assertEquals(405, server.post("/v1/config/a", "1").status());
        assertProblem(404, "no-such-proposal", server.get("/v1/config-proposals/99"));
        assertFalse(server.get("/v1/config?prefix=").json().has("a"));
    }
}
