package dev.parley.http.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Dry runs, conditional and large releases, and the history after a compaction. */
class ConfigReleaseResourceTest {
    private static final String RELEASES = "/v1/config-releases";
    private static final String ROLLOUTS = "/v1/config-rollouts";
    private static final String STAGES = ",'stages':[{'percent':50,'for':'1h'}]";

    /** On a busy machine, 10,000 changes can take longer than the default timeout. */
    private static final String LONG_TIMEOUT = "?timeout=60s";

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Posts JSON that is written with single quotes. */
    private static HttpReply post(String target, String json) {
        return server.post(target, json.replace('\'', '"'));
    }

    private static String body(String path, String value, String rest) {
        return "{'changes':[{'path':'" + path + "','value':" + value + "}]" + rest + "}";
    }

    private static String unchanged(String prefix, long since) {
        return ",'unchanged':{'prefixes':['" + prefix + "'],'since':" + since + "}";
    }

    private static String many(String prefix, int count, String value, String rest) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{'path':'" + prefix + i + "','value':" + value + "}")
                .collect(Collectors.joining(",", "{'changes':[", "]" + rest + "}"));
    }

    private static long set(String path, String value) {
        return server.put("/v1/config/" + path, value, "Parley-Author: ci")
                .json()
                .get("revision")
                .asLong();
    }

    private static void compact() {
        server.put("/v1/kv/later", "1");
        assertEquals(
                200,
                post("/v1/compact", "{'revision':" + server.revision() + "}").status());
    }

    @Test
    void aDryRunChecksEverythingAndMakesNoRevision() {
        long since = set("dry/db", "1");
        server.put("/v1/config-schemas/dry/port", "{\"type\":\"integer\"}");
        post(ROLLOUTS, body("dry/staged", "1", STAGES));
        set("dry/late", "1");
        long revision = server.revision();

        for (String target : List.of(RELEASES + "?dry_run=true", ROLLOUTS + "?dry_run=true")) {
            String rest = target.startsWith(ROLLOUTS) ? STAGES : "";
            HttpReply good = post(target, body("dry/port", "80", rest + unchanged("dry/", revision)));
            assertEquals(200, good.status(), good::toString);
            assertEquals("[\"dry/port\"]", good.json().get("paths").toString());
            assertEquals("[]", good.json().get("warnings").toString());
            assertEquals(target.startsWith(ROLLOUTS) ? 4 : 3, good.json().size());

            HttpReply invalid = post(target, body("dry/port", "'http'", rest));
            assertEquals(422, invalid.status());
            assertEquals("dry/port", invalid.json().at("/errors/0/field").asString());
            assertEquals(
                    "path-conflict",
                    post(target, body("dry/db/host", "1", rest)).problem());
            assertEquals(
                    "in-rollout", post(target, body("dry/staged", "2", rest)).problem());
            assertEquals(
                    412,
                    post(target, body("dry/port", "80", rest + unchanged("dry/", since)))
                            .status());
            assertEquals(
                    "quorum-too-large",
                    post(target + "&quorum=2", body("dry/port", "80", rest)).problem());
        }
        assertEquals(revision, server.revision());
    }

    @Test
    void ofTwoReleasesAtOneRevisionTheSecondIsRefusedEvenAfterADeletionAndACompaction() {
        long since = set("race/a", "1");
        HttpReply first =
                post(RELEASES, "{'changes':[{'path':'race/a','delete':true}]" + unchanged("race/", since) + "}");
        assertEquals(200, first.status(), first::toString);
        compact();

        HttpReply second = post(RELEASES, body("race/b", "2", unchanged("race/", since)));
        assertEquals(412, second.status(), second::toString);
        assertEquals("race/a", second.json().get("path").asString());
        assertEquals(first.json().get("revision"), second.json().get("revision"));
        assertEquals(
                412,
                post(ROLLOUTS, body("race/b", "2", STAGES + unchanged("race/", since)))
                        .status());
        assertEquals(404, server.get("/v1/config/race/b").status());
        assertEquals(
                201,
                post(ROLLOUTS, body("race/b", "2", STAGES + unchanged("calm/", since)))
                        .status());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "7|/unchanged",
                "{'since':1}|/unchanged/prefixes",
                "{'prefixes':[1],'since':1}|/unchanged/prefixes/0",
                "{'prefixes':['a']}|/unchanged/since",
                "{'prefixes':['a'],'since':-1}|/unchanged/since",
                "{'prefixes':['a'],'since':999999999}|/unchanged/since",
                "{'prefix':'a','since':1}|/unchanged/prefix"
            })
    void aBadConditionIsRefusedByItsField(String condition, String field) {
        HttpReply refused = post(RELEASES, body("bad", "1", ",'unchanged':" + condition));
        assertEquals(4, refused.status() / 100, refused::toString);
        assertEquals(field, refused.json().get("field").asString());
    }

    @Test
    @Tag("slow")
    void tenThousandChangesAreReleasedRolledOutAndRolledBack() {
        long before = set("large-marker", "1");
        assertEquals(
                10_000,
                post(RELEASES + LONG_TIMEOUT, many("large/", 10_000, "1", ""))
                        .json()
                        .get("paths")
                        .size());

        JsonNode rollout = post(ROLLOUTS + LONG_TIMEOUT, many("large/", 10_000, "2", STAGES))
                .json();
        assertEquals(1, rollout.at("/changes/9999/previous").asInt());
        assertEquals(
                200,
                post(ROLLOUTS + "/" + rollout.get("id").asString() + ":finish" + LONG_TIMEOUT, "")
                        .status());
        assertEquals("2", server.get("/v1/config/large/9999").body());
        compact();

        assertEquals(
                10_000,
                server.get("/v1/config-history?prefix=large/")
                        .json()
                        .get("items")
                        .size());
        HttpReply back = post("/v1/config-rollbacks" + LONG_TIMEOUT, "{'prefix':'large/','revision':" + before + "}");
        assertEquals(10_000, back.json().get("paths").size());
        assertEquals("{}", server.get("/v1/config?prefix=large/").body());
    }

    @Test
    void aReleaseBeyondALimitIsRefusedWhole() {
        long revision = server.revision();
        assertEquals(400, post(RELEASES, many("over/", 10_001, "1", "")).status());
        assertEquals(
                413,
                post(RELEASES, many("over/", 10_000, "'" + "v".repeat(99) + "'", ""))
                        .status());
        assertEquals(
                413,
                post(RELEASES, body("over", "'" + "v".repeat(1_000_000) + "'", ""))
                        .status());
        assertEquals(413, post(RELEASES, many("p".repeat(100), 10_000, "1", "")).status());
        assertEquals(
                413,
                post(RELEASES, many("over/", 10_000, "1", ",'comment':'" + "€".repeat(1_000) + "'"))
                        .status());
        assertEquals(revision, server.revision());
    }

    @Test
    void theHistoryReadsTheSameAfterACompaction() {
        long first = set("old/pool", "10");
        set("old/host", "\"a\"");
        server.delete("/v1/config/old/host?comment=unused");
        String id =
                post(ROLLOUTS, body("old/pool", "20", STAGES)).json().get("id").asString();
        JsonNode finished = post(ROLLOUTS + "/" + id + ":finish", "").json();
        assertEquals(
                "[{\"path\":\"old/pool\",\"value\":20,\"previous\":10}]",
                finished.get("changes").toString());
        assertEquals(finished.at("/stages/0/at"), finished.get("started_at"));
        List<JsonNode> history = historyInPagesOfTwo("old/");
        assertEquals(5, history.size());

        compact();

        assertEquals(history, historyInPagesOfTwo("old/"));
        assertEquals(
                finished.get("changes"), server.get(ROLLOUTS + "/" + id).json().get("changes"));
        assertEquals("10", server.get("/v1/config/old/pool?revision=" + first).body());
        assertEquals(404, server.get("/v1/config/old/host?revision=" + first).status());
        assertEquals(
                410,
                server.get("/v1/config/old/pool?client=web-1&revision=" + first).status());
        assertEquals(410, server.get("/v1/kv/later?revision=" + first).status());
        assertEquals(
                200,
                post("/v1/config-rollbacks", "{'prefix':'old/','revision':" + first + "}")
                        .status());
        assertEquals("{\"old/pool\":10}", server.get("/v1/config?prefix=old/").body());
    }

    private static List<JsonNode> historyInPagesOfTwo(String prefix) {
        List<JsonNode> items = new ArrayList<>();
        String target = "/v1/config-history?limit=2&prefix=" + prefix;
        JsonNode page = server.get(target).json();
        page.get("items").forEach(items::add);
        while (page.get("more").asBoolean()) {
            page = server.get(target + "&before=" + page.get("next")).json();
            page.get("items").forEach(items::add);
        }
        return items;
    }

    @ParameterizedTest
    @CsvSource({"'db/port: must be an integer', db/port", "'db: x: too long', 'db: x'", "'no path here', db/host"})
    void aRejectionByAnotherMemberNamesThePathOfItsReason(String reason, String path) {
        var changes = Stream.of("db/host", "db", "db: x", "db/port")
                .map(name -> new ConfigCommand.ConfigChange(Key.of(name), Optional.empty()))
                .toList();
        assertEquals(path, ChangeProblems.rejectedPath(changes, reason));
    }

    @Test
    void aRollbackWithAFalseFenceAbortsNoRollout() {
        long good = set("fenced/pool", "1");
        String rollout = ROLLOUTS + "/"
                + post(ROLLOUTS, body("fenced/pool", "2", STAGES))
                        .json()
                        .get("id")
                        .asString();
        String rollback = "{\"prefix\":\"fenced/\",\"abort_rollouts\":true,\"revision\":" + good + "}";

        assertEquals(
                409,
                server.post("/v1/config-rollbacks", rollback, "Parley-Fence: nobodys:1")
                        .status());
        assertEquals("running", server.get(rollout).json().get("state").asString());
        assertEquals(200, server.post("/v1/config-rollbacks", rollback).status());
        assertEquals("aborted", server.get(rollout).json().get("state").asString());
    }

    @Test
    void aPlanRefusesAValueThatNoEntryCanHold() {
        String set = "{\"set\":{\"path\":\"huge\",\"value\":\"%s\"}}";
        assertEquals(
                413,
                server.post("/v1/config-plans", set.formatted("x".repeat(1_100_000)))
                        .status());
        assertEquals(
                200,
                server.post("/v1/config-plans", set.formatted("x".repeat(900_000)))
                        .status());
    }
}
