package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class EvidenceTest {
    private final HistoryBuilder builder = new HistoryBuilder();

    private Verdict check(String model) {
        History history = builder.history();
        return Evidence.require(
                model, history, Checkers.named(model).orElseThrow().check(history, SearchLimits.standard()));
    }

    @Test
    void aHistoryInWhichEverythingFailedProvesNothing() {
        builder.addOperation(0, "generate", Json.NULL, Type.FAIL, Json.NULL);

        assertEquals(Validity.UNKNOWN, check("unique-ids").answer());
    }

    @Test
    void aRegisterNeedsARead() {
        builder.addOperation(0, "write", Json.of(1), Type.OK, Json.of(1));
        assertEquals(Validity.UNKNOWN, check("register").answer());

        builder.addOperation(0, "read", Json.NULL, Type.OK, Json.of(1));
        assertEquals(Validity.VALID, check("register").answer());
    }

    @Test
    void aBankNeedsARead() {
        Json transfer = JsonParser.parse("{\"from\":0,\"to\":1,\"amount\":1}");
        builder.addOperation(0, "transfer", transfer, Type.OK, transfer);

        assertEquals(Validity.UNKNOWN, check("bank").answer());
    }

    @Test
    void aFailoverThatTheClientGaveUpOnIsNotJudged() {
        failover("{\"happened\":false,\"healthy_ms\":29999}");
        assertEquals(Validity.UNKNOWN, check("singletons").answer());

        succeed("owner", "{'token':4}");
        assertEquals(Validity.VALID, check("singletons").answer());
        assertEquals(
                Map.of("no-failover", Json.of(0), "still-running", Json.of(0)),
                check("singletons").applications());

        failover("{\"happened\":false,\"healthy_ms\":30000}");
        assertEquals(Validity.INVALID, check("singletons").answer());
        assertEquals(
                Map.of("no-failover", Json.of(1), "still-running", Json.of(0)),
                check("singletons").applications());
    }

    @Test
    void anInstanceOnANodeThatIsCutOffMustEndWithinTheSessionTimeout() {
        succeed("owner", "{'token':4}");
        succeed("cut-off", "{'ran_ms':0,'session_ms':4000,'decided':false}");
        assertEquals(Json.of(0), check("singletons").applications().get("still-running"));

        succeed("cut-off", "{'ran_ms':3999,'session_ms':4000,'decided':true}");
        assertEquals(Validity.VALID, check("singletons").answer());
        assertEquals(Json.of(1), check("singletons").applications().get("still-running"));

        succeed("cut-off", "{'ran_ms':4000,'session_ms':4000,'decided':true}");
        assertEquals("still-running", check("singletons").findings().getFirst().kind());
    }

    static Set<String> models() {
        return Checkers.all().keySet();
    }

    @ParameterizedTest
    @MethodSource("models")
    void noModelCallsAnEmptyHistoryValid(String model) {
        assertEquals(Validity.UNKNOWN, check(model).answer());
    }

    /** The model {@code stats} judges any operation that succeeds. */
    @ParameterizedTest
    @MethodSource("models")
    void noModelCallsTheOperationsOfAnotherModelValid(String model) {
        succeed("ping", "null");
        succeed("ping", "null");

        assertEquals(model.equals("stats"), isValid(model));
    }

    @ParameterizedTest
    @MethodSource("models")
    void onlyModelsOfRegistersCallTheHistoryOfARegisterValid(String model) {
        builder.addOperation(0, "write", Json.of(1), Type.OK, Json.of(1));
        succeed("read", "1");

        assertEquals(
                Set.of("register", "cas-register", "versioned-register", "stats")
                        .contains(model),
                isValid(model));
    }

    private boolean isValid(String model) {
        try {
            return check(model).answer() == Validity.VALID;
        } catch (MalformedHistoryException refused) {
            return false;
        }
    }

    @Test
    void fencedWritesNeedATokenWithAWriteOrASecondHold() {
        succeed("hold", "{'token':4,'revisions':[],'held':{'from':1,'until':2}}");
        Finding reason = check("fenced-writes").findings().getFirst();
        assertEquals("no-evidence", reason.kind());
        assertTrue(reason.sentence().startsWith("No hold has returned a token"), reason::sentence);

        succeed("hold", "{'token':5,'revisions':[],'held':{'from':3,'until':4}}");
        assertEquals(Validity.VALID, check("fenced-writes").answer());
        assertEquals(Json.of(1), check("fenced-writes").applications().get("overlapping-holds"));
    }

    @Test
    void aLeaseCountsOnlyForTheRulesThatItsResponsesCouldHaveBroken() {
        live("{'requested':0,'renewed':[]}");
        assertEquals(Validity.UNKNOWN, check("leases").answer());

        live("{'requested':0,'renewed':[5]}");
        live("{'requested':0,'renewed':[5],'read_after_revocation':9}");
        succeed("expire", "{'happened':false,'healthy_ms':0,'partly':false}");
        assertEquals(
                json("{'early':2,'outlived':1,'endless':0,'partly-expired':0,'ignored-renewal':0,'revived-lease':0}")
                        .members(),
                check("leases").applications());
    }

    @Test
    void theModelOfProbesListsExactlyTheRulesThatTheProbesTry() throws IOException {
        Set<String> tried = new TreeSet<>();
        try (var sources =
                Files.newDirectoryStream(Path.of("src/main/java/dev/parley/consistency/workload"), "*Probes.java")) {
            for (Path source : sources) {
                Pattern.compile("Rule\\.([A-Z_]+)")
                        .matcher(Files.readString(source))
                        .results()
                        .forEach(use -> tried.add(Rule.valueOf(use.group(1)).toString()));
            }
        }

        assertEquals(tried, new TreeSet<>(check("probes").applications().keySet()));
    }

    private void live(String lease) {
        builder.add(0, Type.INVOKE, "live", "k", Json.NULL);
        builder.add(0, Type.OK, "live", "k", Json.of("as-promised"), Map.of("lease", json(lease)));
    }

    private void succeed(String f, String result) {
        builder.addOperation(0, f, Json.NULL, Type.OK, json(result));
    }

    private static Json json(String singleQuoted) {
        return JsonParser.parse(singleQuoted.replace('\'', '"'));
    }

    private void failover(String wait) {
        builder.addOperation(0, "failover", Json.of("n1"), Type.OK, JsonParser.parse(wait));
    }
}
