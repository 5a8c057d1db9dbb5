package dev.parley.http.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.client.SharedJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

final class StatusTextTest {
    private static final String SOUND = """
        {"node":"n1","cluster":"shop","version":"1.5","role":"leader","ready":true,"revision":17,"uptime_seconds":7500,
         "zookeeper":{"state":"connected","mode":"embedded"},"trim_held_by":[],"disk_io":{"state":"working"},
         "voters":{"total":3,"live":3,"failures_tolerated":1,"missing":[]}}""";

    private static String text(String changedFields) {
        var status = (ObjectNode) SharedJson.read(SOUND.getBytes(UTF_8));
        status.setAll((ObjectNode) SharedJson.read(("{" + changedFields + "}").getBytes(UTF_8)));
        return String.join("\n", StatusText.lines(status));
    }

    @Test
    void aSoundNodeTakesAFewLines() {
        assertEquals("""
            state     ready
            node      n1, leader, up for 2 h 5 min
            cluster   shop
            voters    3 of 3 up; the cluster tolerates 1 failure
            revision  17
            version   1.5

            For all fields, add --output table.""", text(""));
    }

    @Test
    void aNodeWithoutAQuorumClaimsNothingThatItOnlyRemembers() {
        assertEquals("""
            state     no quorum; writes and linearizable reads fail on this node
            node      n1, up for 2 h 5 min
            cluster   shop
            voters    3, of which a quorum needs 2
            revision  17, possibly out of date
            version   1.5

            For causes and remedies, run: parley doctor""", text("\"zookeeper\":{\"state\":\"suspended\"}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "ready":false                                      | not ready; writes
        "problem":"BAD_ROOT"                               | the store has stopped: BAD_ROOT
        "log_full":true                                    | ready, but writes are refused
        "disk":{"directory":"/d","free_bytes":2097152}     | the disk of /d has only 2 MiB free
        "disk_io":{"state":"stepped_aside"}                | the disk has stalled
        "rebuild":{"from":"n2","why":"behind"}             | copying the tables of n2: behind
        "history_conflicts":[{}]                           | history conflicts
        "failures":[{"what":"n2 refuses connections"}]     | problem   n2 refuses connections
        "trim_held_by":["n3"]                              | trimmed: n3
        "voters":{"total":3,"live":2,"missing":["n3"]}     | 2 of 3 up (missing: n3); the cluster tolerates no failure
        """)
    void everyProblemIsNamedAndLeadsToTheDoctor(String field, String words) {
        String text = text(field);
        assertTrue(text.contains(words) && text.endsWith("parley doctor"), text);
    }
}
