package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class DiskCheckTest {
    private static final String WORKING = disk("working", "", 0, 1_200);

    private static String disk(String state, String files, long oldestCall, long fsync) {
        return "{'state':'%s','stalled_files':[%s],'oldest_call_micros':%d,'fsync_mean_micros':%d,'fsync_max_micros':%d}"
                .formatted(state, files, oldestCall, fsync, 2 * fsync);
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    /** Asks n1. The node n3 runs an earlier release. */
    private static List<String> findings(String first, String second) throws IOException {
        boolean ready = !first.contains("stepped_aside");
        boolean secondStalled = second.contains("stepped_aside");
        JsonNode status = json("{'node':'n1','ready':" + ready + ",'zookeeper':{'state':'"
                + (ready ? "connected" : "suspended") + "','leader':'n3'},'disk_io':" + first
                + ",'voters':{'total':3,'live':" + (secondStalled ? "2,'missing':['n2']" : "3") + "}}");
        JsonNode members = json("{'members':[{'id':'n1','state':'ready'},{'id':'n2','state':'"
                + (secondStalled ? "stalled" : "ready") + "','disk_io':" + second + "},{'id':'n3','state':'ready'}]}");
        return ClusterCheck.of(
                        json("{'ready':" + ready + "}"),
                        status,
                        members,
                        json("{}"),
                        PeerEvidence.NONE,
                        NodeFindingsCheckTest.collected(Map.of()))
                .stream()
                .map(finding -> finding.level() + " " + finding.what())
                .toList();
    }

    @Test
    void workingDisksShowTheirFsyncsAndTheLeader() throws IOException {
        assertEquals(
                List.of(
                        "OK the mean time of an fsync is 1.2 ms on n1, 1.2 ms on n2",
                        "OK ZooKeeper's leader runs on n3"),
                findings(WORKING, WORKING).subList(1, 3));
    }

    @Test
    void aStalledVoterIsNotCalledDownAndNoFurtherFailureIsTolerated() throws IOException {
        assertEquals(
                List.of(
                        "OK n1 serves reads and writes",
                        "WARNING the disk of n2 has stalled (zookeeper; the oldest call has taken 7,000.0 ms), so the node has stepped aside",
                        "OK ZooKeeper's leader runs on n3",
                        "WARNING 2 of 3 members are running; after one more failure, the configuration cannot be changed, and all writes stop when the log is full",
                        "WARNING 2 of 3 voters are up, and one more failure stops all writes"),
                findings(WORKING, disk("stepped_aside", "'zookeeper'", 7_000_000, 1_200)));
    }

    @Test
    void aNodeThatHasSteppedAsideIsNotAdvisedToRecoverALostQuorum() throws IOException {
        assertEquals(
                List.of(
                        "ERROR the disk of n1 has stalled (tables; the oldest call has taken 3,000.0 ms), so the node has stepped aside",
                        "OK ZooKeeper's leader runs on n3"),
                findings(disk("stepped_aside", "'tables'", 3_000_000, 1_200), WORKING));
    }

    @Test
    void aSlowDiskAndAStalledLogAreWarnings() throws IOException {
        assertEquals(
                List.of(
                        "WARNING n1 serves requests, but cannot write these files: log",
                        "WARNING the disk of n2 is slow: an fsync takes 300.0 ms on average and up to 600.0 ms"),
                findings(disk("working", "'log'", 0, 1_200), disk("working", "", 0, 300_000))
                        .subList(1, 3));
    }
}
