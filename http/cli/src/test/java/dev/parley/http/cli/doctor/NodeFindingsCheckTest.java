package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.zookeeper.log.EnsembleSurvey;
import dev.parley.http.cli.shared.client.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeFindingsCheckTest {
    private static JsonNode json(String text) {
        return Endpoint.readJson(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theFindingsAndSettingsOfOtherNodesAreWarnings() {
        Map<String, String> answers = Map.of(
                "/v1/members/n2/diagnosis",
                        "{'findings':[{'kind':'disk-full','what':'is full'}],'settings':{'a':'2','b':'1'}}",
                "/v1/members/n2/health", "{'findings':[{'what':'chat lags'}]}");
        JsonNode own = json("{'node':'n1','settings':{'a':'1','b':'1'},"
                + "'peers':[{'id':'n2','reachable':true},{'id':'older','reachable':true}]}");

        List<Diagnosis> found = NodeFindingsCheck.of(own, path -> json(answers.getOrDefault(path, "{'status':404}")));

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
