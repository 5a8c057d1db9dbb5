package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.http.cli.doctor.Diagnosis.Level;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterCheckTest {
    private static final String READY = "{'ready':true}";
    private static final String STATUS = "{'node':'n1','zookeeper':{'state':'connected'}}";
    private static final String THREE =
            "{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'ready'},{'id':'n3','state':'ready'}]}";
    private static final String ENFORCED = "{'mode':'enforce'}";

    @Test
    void aHealthyClusterHasNothingToMend() throws IOException {
        assertEquals(List.of(), troubles(READY, STATUS, THREE, ENFORCED));
    }

    @Test
    void whatKeepsANodeFromServingIsAnError() throws IOException {
        assertEquals(
                List.of(Diagnosis.error(
                        "n1 has no quorum: its ZooKeeper is suspended",
                        "start the other nodes, or see whether they reach each other's ZooKeeper ports; if a majority is lost for good,"
                                + " stop all nodes and run parley recover --new-log on the most advanced one")),
                troubles("{'detail':'no'}", STATUS.replace("connected", "suspended"), THREE, ENFORCED));
        assertEquals(
                "n1 refuses writes: 100 MiB are free in /data, and storage.reserve asks for 256 MiB",
                troubles(
                                "{'ready':true,'disk':{'directory':'/data','free_bytes':104857600,'reserve_bytes':268435456}}",
                                STATUS,
                                THREE,
                                ENFORCED)
                        .getFirst()
                        .what());
    }

    @Test
    void aMissingNodeNamesTheCommandThatForgetsIt() throws IOException {
        String away = THREE.replace("'n3','state':'ready'", "'n3','state':'away'");

        List<Diagnosis> found =
                troubles(READY, STATUS.replace("'node'", "'trim_held_by':['n3'],'node'"), away, ENFORCED);

        assertEquals(2, found.size());
        assertEquals(
                "start it, or forget it: parley members remove n3",
                found.getFirst().remedy());
        assertEquals("n3 is away", found.getLast().what());
    }

    @Test
    void threeMembersDoNotHideAMissingVoter() throws IOException {
        String status = STATUS.replace(
                "'node'",
                "'peers_overridden':true,'voters':{'total':3,'live':2,'failures_tolerated':0,'missing':['n0']},'node'");

        assertEquals(
                List.of(
                        "n1 runs in its stored ensemble, which differs from zookeeper.embedded.peers",
                        "the voter n0 is down",
                        "2 of 3 voters are up, and one more failure stops all writes"),
                troubles(READY, status, THREE, ENFORCED).stream()
                        .map(Diagnosis::what)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'rebuild':{'state':'waiting','why':'page 3 is damaged'} | page 3 is damaged     | parley restore
            'rebuild':{'state':'fetching','from':'http://n2'}       | tables of http://n2   | continues by itself
            'problem':'log-behind-replica'                          | log-behind-replica    | parley recover --new-log
            'problem':'entry-of-newer-format'                       | entry-of-newer-format | start the version
            'problem':'no-access'                                   | no-access             | --secret-file
            'problem':'segment-missing'                             | segment-missing       | is damaged
            'problem':'internal-error'                              | internal-error        | report the fault
            'waiting_for':'ZooKeeper is empty'                      | ZooKeeper is empty    | parley recover --new-log
            """)
    void aStateThatLastsIsNamedWithItsRemedy(String field, String what, String remedy) throws IOException {
        Diagnosis found = troubles("{}", STATUS.replace("'node'", field + ",'node'"), THREE, ENFORCED)
                .getFirst();

        assertEquals(Level.ERROR, found.level());
        assertTrue(found.what().contains(what) && found.remedy().contains(remedy), found::toString);
    }

    @Test
    void damageThatWasRepairedAndALogThatCannotBeTrimmedAreWarnings() throws IOException {
        String status = STATUS.replace("'node'", "'set_aside':['tables.damaged-1'],'node'");
        String members = "{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'away'}]}";

        assertEquals(
                List.of(
                        "n1 has set damaged tables aside in tables.damaged-1",
                        "only 1 of 2 members run, so the log is not trimmed, and writes stop when it is full",
                        "n2 is away"),
                troubles(READY, status, members, ENFORCED).stream()
                        .map(Diagnosis::what)
                        .toList());
    }

    @Test
    void aNodeThatHasJustJoinedIsNotBlamedForTheLog() throws IOException {
        assertEquals(
                List.of(), troubles(READY, STATUS.replace("'node'", "'trim_held_by':['n3'],'node'"), THREE, ENFORCED));
    }

    @Test
    void aDrainACrashedPartAndDivergedDataAreNamed() throws IOException {
        JsonNode ready = json("{'node':'n1','ready':true}");
        JsonNode crashed = json("{'status':'degraded','failed':['hooks']}");
        JsonNode diverged = json("{'events':[{'at':'noon','data':{'what':'n1 and n2 differ'}}]}");
        JsonNode none = json("{'events':[]}");

        assertEquals(
                List.of("the part hooks of n1 has failed", "at noon, n1 and n2 differ"),
                IncidentCheck.of(ready, crashed, diverged).stream()
                        .map(Diagnosis::what)
                        .toList());
        assertEquals(
                "restart it",
                IncidentCheck.of(ready, json("{'status':'leaving'}"), none)
                        .getFirst()
                        .remedy());
        assertEquals(List.of(), IncidentCheck.of(json("{'ready':false}"), crashed, none));
    }

    private static List<Diagnosis> troubles(String ready, String status, String members, String access)
            throws IOException {
        return ClusterCheck.of(json(ready), json(status), json(members), json(access)).stream()
                .filter(finding -> finding.level() != Level.OK)
                .toList();
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
