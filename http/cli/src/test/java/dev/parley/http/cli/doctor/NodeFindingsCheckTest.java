package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.log.EnsembleSurvey;
import dev.parley.http.cli.shared.client.SharedJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

final class NodeFindingsCheckTest {
    private static JsonNode json(String text) {
        return SharedJson.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static Function<String, JsonNode> responding(Map<String, String> answers) {
        return path -> json(answers.getOrDefault(path, "{'status':404}"));
    }

    static CollectedDiagnoses collected(Map<String, String> answers) {
        return CollectedDiagnoses.collect(responding(answers), () -> 0);
    }

    @Test
    void clocksDifferOnlyIfSlowResponsesCannotExplainIt() {
        Map<String, String> answers = Map.of(
                "/v1/diagnosis", "{'node':'n1','epoch_millis':0,'peers':[{'id':'n2','reachable':true}]}",
                "/v1/members/n2/diagnosis", "{'epoch_millis':60000}");
        assertEquals(
                "the nodes' clocks differ; compared with this machine's clock: n1 +0 s, n2 +60 s",
                ClockCheck.of(collected(answers)).orElseThrow().what());

        var slowPeer = List.of(0L, 0L, 0L, 55_000L).iterator();
        assertTrue(ClockCheck.of(CollectedDiagnoses.collect(responding(answers), slowPeer::next))
                .isEmpty());
    }

    @Test
    void aRunningVoterIsNeitherReplacedNorRemoved() {
        String rejects = "{'address':'http://n2:7070','cause':'wrong_secret'}";
        Map<String, String> responds = Map.of(
                "/v1/diagnosis", "{'peers':[{'id':'n2','reachable':true}]}",
                "/v1/members/n2/diagnosis", "{'findings':[]}");
        Map<String, String> hearsNobody = Map.of("/v1/diagnosis", "{'findings':[{'kind':'unreachable'}]}");

        assertTrue(advisesReplacement("", Map.of()));
        assertTrue(advisesReplacement(rejects.replace("n2", "n3"), Map.of()));
        assertFalse(advisesReplacement(rejects, Map.of()));
        assertFalse(advisesReplacement("", responds));
        assertFalse(advisesReplacement("", hearsNobody));
    }

    @Test
    void theSummaryDoesNotCountACutOffVoterAsDown() {
        JsonNode status = json("{'node':'n1','ready':true,'voters':{'total':3,'live':2,'missing':['n2']}}");
        JsonNode members = json(
                "{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'away'},{'id':'n3','state':'ready'}]}");
        Map<String, String> responds = Map.of(
                "/v1/diagnosis", "{'peers':[{'id':'n2','reachable':true}]}",
                "/v1/members/n2/diagnosis", "{'findings':[]}");

        List<Diagnosis> found = new MemberCheck(status, members, collected(responds)).findings();

        assertEquals(
                List.of(
                        "the voter n2 is running, but is cut off from ZooKeeper's quorum",
                        "2 of 3 members are connected (n2 is cut off)",
                        "2 of 3 voters are in the quorum (n2 is cut off), and one more failure stops all writes"),
                found.stream().map(finding -> finding.what().split(";", 2)[0]).toList());
        assertTrue(found.stream().allMatch(finding -> finding.remedy().startsWith("fix the conn")), found::toString);
    }

    private static boolean advisesReplacement(String failure, Map<String, String> answers) {
        JsonNode status = json("{'ready':true,'voters':{'missing':['n2']},'failures':[" + failure + "]}");
        JsonNode members = json("{'members':[{'id':'n2','state':'away','url':'http://n2:7070'}]}");
        return new MemberCheck(status, members, collected(answers))
                .findings().stream().anyMatch(finding -> finding.remedy().contains("parley members"));
    }

    @Test
    void theFindingsAndSettingsOfOtherNodesAreWarnings() {
        Map<String, String> answers = Map.of(
                "/v1/members/n2/diagnosis",
                        "{'findings':[{'kind':'disk-full','what':'is full'}],'settings':{'a':'2','b':'1'}}",
                "/v1/members/n2/health", "{'findings':[{'what':'chat lags'}]}",
                "/v1/diagnosis",
                        "{'node':'n1','settings':{'a':'1','b':'1'},"
                                + "'peers':[{'id':'n2','reachable':true},{'id':'older','reachable':true}]}");

        List<Diagnosis> found = NodeFindingsCheck.of(collected(answers), responding(answers));

        assertEquals(
                List.of(
                        "WARNING n2 is full",
                        "WARNING n2: chat lags",
                        "WARNING a differs between the nodes: 1 on n1; 2 on n2"),
                found.stream()
                        .map(finding -> finding.level() + " " + finding.what())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'waiting_for':'no majority'",
                "'problem':'log-behind-replica'",
                "'problem':'segment-missing'",
                "'rebuild':{'state':'waiting'}",
                "'zookeeper':{'state':'connected'},'waiting_for':'ZooKeeper is empty'"
            })
    void dataIsRiskedOnlyWhenNoHarmlessCauseIsKnown(String state) {
        String closedPort = ",'failures':[{'port':'election','cause':'refused'}]";
        assertTrue(risksData(state + closedPort, "{'reachable':false}"));
        assertFalse(risksData(state + closedPort, "{'reachable':true}"));
        assertFalse(risksData(state + ",'failures':[{'port':'http','cause':'wrong_secret'}]", "{'reachable':false}"));
        assertFalse(risksData(state, "{'reachable':true,'ready':true}"));
    }

    private static boolean risksData(String state, String peer) {
        JsonNode status = json("{" + state + "}");
        PeerEvidence evidence = PeerEvidence.of(status, json("{'peers':[" + peer + "]}"));
        return ReadinessCheck.explain("n1", json("{}"), status, false, evidence)
                .remedy()
                .matches(".*parley (recover|restore).*");
    }

    @Test
    void aNodeThatReachesNoZooKeeperServerCouldNotServe() {
        List<Diagnosis> found = ExternalEnsembleCheck.of(Map.of("zk1", new EnsembleSurvey.Silent()), 1);
        assertEquals(Diagnosis.Level.ERROR, found.getLast().level());
    }
}
