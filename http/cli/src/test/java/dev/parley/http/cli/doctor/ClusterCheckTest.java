package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.doctor.Diagnosis.Level;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

final class ClusterCheckTest {
    private static final String READY = "{'ready':true}";
    private static final String STATUS = "{'node':'n1','ready':true,'zookeeper':{'state':'connected'}}";
    private static final String NO_QUORUM =
            STATUS.replace("connected", "suspended").replace("true", "false");
    private static final String THREE =
            "{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'ready'},{'id':'n3','state':'ready'}]}";
    private static final String ENFORCED = "{'mode':'enforce'}";

    @Test
    void aHealthyClusterHasNothingToMend() throws IOException {
        assertEquals(List.of(), troubles(READY, STATUS, THREE, ENFORCED));
    }

    @ParameterizedTest
    @CsvSource({"off, security.md", "observe, parley access enforce"})
    void aModeThatRefusesNothingGetsAWarning(String mode, String remedy) throws IOException {
        List<Diagnosis> found = troubles(READY, STATUS, THREE, ENFORCED.replace("enforce", mode));

        assertEquals(
                List.of(Level.WARNING), found.stream().map(Diagnosis::level).toList());
        assertTrue(found.getFirst().remedy().contains(remedy), found::toString);
    }

    @Test
    void aHeldFormatLevelIsShownByEveryNode() throws IOException {
        String holding = STATUS.replace("'node'", "'format_level_max':16,'node'");
        String levels = THREE.replace("'state'", "'format_level':%d,'state'");

        assertEquals(
                "the format level is held at 16 by n1, n2, n3",
                troubles(READY, holding, levels.formatted(16, 16, 16), ENFORCED)
                        .getFirst()
                        .what());
        assertEquals(
                "the format level is held at 16 by n3",
                troubles(READY, STATUS, levels.formatted(17, 17, 16), ENFORCED)
                        .getFirst()
                        .what());
        assertEquals(
                "cluster.format-level-max is 16 on n1, but the cluster already uses level 17",
                troubles(READY, holding, levels.formatted(17, 17, 17), ENFORCED)
                        .getFirst()
                        .what());
        assertEquals(List.of(), troubles(READY, STATUS, levels.formatted(17, 17, 17), ENFORCED));
    }

    @Test
    void whatKeepsANodeFromServingIsAnError() throws IOException {
        assertEquals(
                List.of(Diagnosis.error(
                        "n1 has no quorum: its ZooKeeper connection is suspended",
                        "start the other nodes, or check that they can reach each other's ZooKeeper ports; if a majority is lost for good,"
                                + " stop all nodes and run parley recover --new-log on the most up-to-date one")),
                troubles("{'detail':'no'}", NO_QUORUM, "{}", ENFORCED));
        assertEquals(
                "n1 refuses writes: 100 MiB are free in /data, but storage.reserve requires 256 MiB",
                troubles(
                                "{'ready':true,'disk':{'directory':'/data','free_bytes':104857600,'reserve_bytes':268435456}}",
                                STATUS,
                                THREE,
                                ENFORCED)
                        .getFirst()
                        .what());
    }

    @Test
    void aFullDiskIsExplainedWithItsHistoryAndTheRoomThatIsMissing() throws IOException {
        String ready = "{'ready':true,'disk':{'directory':'/data','free_bytes':104857600,'reserve_bytes':314572800,"
                + "'rewrite_bytes':46137344,'history_bytes':52428800,'compacted_bytes':209715200,'needed_bytes':419430401}}";

        Diagnosis found = troubles(ready, STATUS, THREE, ENFORCED).getFirst();

        assertEquals(
                "n1 refuses writes: 100 MiB are free in /data, but storage.reserve requires 256 MiB, and the node keeps 44 MiB"
                        + " more to rewrite its tables. A compaction would free about 50 MiB of history. To free about 200 MiB"
                        + " of compacted history, the node needs 301 MiB more free space",
                found.what());
        assertEquals(
                "free the space that the node needs, enlarge the disk, or delete more keys and compact again",
                found.remedy());
    }

    @Test
    void aMissingNodeNamesTheCommandThatForgetsIt() throws IOException {
        String away = THREE.replace("'n3','state':'ready'", "'n3','state':'away'");

        List<Diagnosis> found =
                troubles(READY, STATUS.replace("'node'", "'trim_held_by':['n3'],'node'"), away, ENFORCED);

        assertEquals(2, found.size());
        assertEquals(
                "start it, or remove it from the cluster: parley members remove n3",
                found.getFirst().remedy());
        assertTrue(
                found.getFirst().what().startsWith("n3 is down or disconnected, and the log grows"), found::toString);
    }

    @Test
    void threeMembersDoNotHideAMissingVoter() throws IOException {
        String status = STATUS.replace(
                "'node'",
                "'peers_overridden':true,'voters':{'total':3,'live':2,'failures_tolerated':0,'missing':['n0']},'node'");

        assertEquals(
                List.of(
                        "n1 uses the list of voters stored in its data directory, which differs from zookeeper.embedded.peers",
                        "the voter n0 is down",
                        "2 of 3 voters are up, and one more failure stops all writes"),
                troubles(READY, status, THREE, ENFORCED).stream()
                        .map(Diagnosis::what)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'rebuild':{'state':'waiting','why':'page 3 is damaged'} | page 3 is damaged     | parley restore
            'rebuild':{'state':'fetching','from':'http://n2'}       | tables of http://n2   | resumes automatically
            'problem':'log-behind-replica'                          | log-behind-replica    | parley recover --new-log
            'problem':'entry-of-newer-format'                       | entry-of-newer-format | start the version
            'problem':'no-access'                                   | no-access             | --secret-file
            'problem':'segment-missing: entry 7'                    | segment-missing       | is damaged
            'problem':'internal-error'                              | internal-error        | report a bug
            'waiting_for':'ZooKeeper is empty'                      | ZooKeeper is empty    | parley recover --new-log
            """)
    void aStateThatLastsIsNamedWithItsRemedy(String field, String what, String remedy) throws IOException {
        Diagnosis found = troubles("{}", STATUS.replace("'node'", field + ",'node'"), THREE, ENFORCED)
                .getFirst();

        assertEquals(Level.ERROR, found.level());
        assertTrue(found.what().contains(what) && found.remedy().contains(remedy), found::toString);
    }

    @Test
    void damageThatWasRepairedAndALogThatCannotBeTrimmedAreReported() throws IOException {
        String status = STATUS.replace("'node'", "'set_aside':['tables.damaged-1'],'node'");
        String members = "{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'away'}]}";

        assertEquals(
                List.of(
                        "n1 has moved damaged tables to tables.damaged-1",
                        "n2 is down or disconnected",
                        "only 1 of 2 members are running, so the configuration cannot be changed, and all writes stop when the log is full"),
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
                List.of("the component hooks of n1 has failed", "at noon, n1 and n2 differ"),
                IncidentCheck.of(ready, crashed, diverged).stream()
                        .map(Diagnosis::what)
                        .toList());
        assertEquals(
                "restart the node to put it back into service",
                IncidentCheck.of(ready, json("{'status':'leaving'}"), none)
                        .getFirst()
                        .remedy());
        assertEquals(List.of(), IncidentCheck.of(json("{'ready':false}"), crashed, none));
    }

    /** Each letter stands for one of n1, n2, …: V is a voter and M is another member, in lower case if the node is down. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VVV     | true  | false | 1 may fail                                | parley members
            VVVm    | true  | false | members remove n4                         | may fail
            VVVVVm  | true  | false | 1 may fail                                | replace
            VVvmm   | true  | true  | only 2 of 5 members are running           | promote
            VVv     | true  | false | replace n3 <new>                          | promote
            VVvM    | true  | false | replace n3 n4 && parley members remove n3 | --join
            VVVvvM  | true  | false | replace n5 <new>                          | replace n5 n6
            VMM     | true  | false | promote n2                                | --join
            V       | true  | false | without --join; otherwise add two nodes   | may fail
            VV      | true  | false | without --join; otherwise add a node      | voters; add a node
            Vvvm    | false | true  | recover --new-log                         | parley members
            VVv     | false | true  | ZooKeeper ports                           | recover
            VVV     | false | true  | enough nodes are running                  | may fail
            """)
    void theAdviceFitsTheState(String nodes, boolean hasQuorum, boolean fails, String expected, String unexpected)
            throws IOException {
        var status = (ObjectNode) json(hasQuorum ? STATUS : NO_QUORUM);
        ArrayNode missing = status.putObject("voters")
                .put("total", nodes.replaceAll("[Mm]", "").length())
                .put("live", nodes.replaceAll("[^V]", "").length())
                .putArray("missing");
        ObjectNode listing = status.objectNode();
        for (int number = 1; number <= nodes.length(); number++) {
            char node = nodes.charAt(number - 1);
            listing.withArray("members")
                    .addObject()
                    .put("id", "n" + number)
                    .put("state", Character.isUpperCase(node) ? "ready" : "away")
                    .put("voter", node == 'V' || node == 'v');
            if (node == 'v') {
                missing.add("n" + number);
            }
        }
        List<Diagnosis> found = ClusterCheck.of(
                json(hasQuorum ? READY : "{}"),
                status,
                listing,
                json(ENFORCED),
                PeerEvidence.NONE,
                NodeFindingsCheckTest.collected(Map.of()));

        assertEquals(fails, found.stream().anyMatch(finding -> finding.level() == Level.ERROR), found::toString);
        assertTrue(found.toString().contains(expected), found::toString);
        assertFalse(found.toString().contains(unexpected), found::toString);
    }

    @Test
    void aFullLogIsAnErrorAlthoughTheNodeIsReady() throws IOException {
        JsonNode status = json(STATUS.replace("'node'", "'log_full':true,'node'"));
        Diagnosis first = ClusterCheck.of(
                        json(READY),
                        status,
                        json(THREE),
                        json(ENFORCED),
                        PeerEvidence.NONE,
                        NodeFindingsCheckTest.collected(Map.of()))
                .getFirst();

        assertEquals(Level.ERROR, first.level());
        assertEquals("n1 refuses writes: the log is full", first.what());
    }

    @Test
    void neitherANewNodeNorAnUnreachableExternalZooKeeperCallsForARecovery() throws IOException {
        for (String status : List.of(
                NO_QUORUM.replace("'node'", "'waiting_for':'all peers must be running at the first start','node'"),
                NO_QUORUM.replace("'state'", "'mode':'external','state'"))) {
            String remedy = troubles("{}", status, "{}", ENFORCED).getFirst().remedy();
            assertFalse(remedy.contains("parley recover"), remedy);
        }
    }

    private static List<Diagnosis> troubles(String ready, String status, String members, String access)
            throws IOException {
        return ClusterCheck.of(
                        json(ready),
                        json(status),
                        json(members),
                        json(access),
                        PeerEvidence.NONE,
                        NodeFindingsCheckTest.collected(Map.of()))
                .stream()
                .filter(finding -> finding.level() != Level.OK)
                .toList();
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
