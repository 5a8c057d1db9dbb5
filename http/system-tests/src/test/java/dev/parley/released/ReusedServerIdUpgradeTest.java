package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a restore, version 1.4 gives a promoted node the server id of a lost founder. Such a cluster is upgraded under writes. */
@Tag("extended")
@Tag("exhaustive")
final class ReusedServerIdUpgradeTest {
    private static final ReleasedDataFixture BACKUP = ReleasedDataFixture.of("157ce3aa");
    private static final int LOST_FOUNDER = 4;

    @TempDir
    Path directory;

    @Test
    void theFoundersFollowThePromotedNodeAfterTheUpgrade() throws IOException {
        String today = ReleasedDataNode.today();
        try (var cluster = new ReleasedDataCluster(directory, BACKUP)) {
            restoreAndPromote(cluster, ReleasedJars.built("7f7f2fdb").toString());

            try (var load = new ReleasedDataLoad(cluster.clients())) {
                load.awaitProgress();
                for (int node = 1; node <= ReleasedDataCluster.NODES; node++) {
                    cluster.restart(node, today);
                    load.awaitProgress();
                    cluster.allHoldTheSame("after the upgrade of n" + node);
                }

                cluster.start(LOST_FOUNDER, today);
                String refusal = assertThrows(AssertionError.class, cluster.node(LOST_FOUNDER)::ready)
                        .getMessage();
                assertTrue(refusal.contains("server id 3 belongs to a node that was promoted"), refusal);

                // With newer data than n2, the promoted node must win the next election.
                cluster.node(2).stop();
                awaitWrite(cluster.client(3));
                cluster.node(1).close();
                cluster.start(2, today);
                awaitWrite(cluster.node(2).ready());
                cluster.restart(1, today);

                load.awaitProgress();
                load.finish();
                assertEquals(List.of(), load.violations());
                cluster.allHoldTheSame("at the end");
            }
        }
    }

    private void restoreAndPromote(ReleasedDataCluster cluster, String released) throws IOException {
        BACKUP.unpackBackup(directory.resolve("backup"));
        cluster.restore(released, directory.resolve("backup"), "n1");
        cluster.loseLastFounder();
        for (int node = 1; node <= ReleasedDataCluster.NODES; node++) {
            cluster.start(node, released);
            cluster.node(node).ready();
        }
        ReleasedDataClient first = cluster.client(1);
        ReleasedDataNode.await(
                "second voter", () -> first.get("/v1/status").at("/voters/live").asInt() == 2);
        ReleasedDataNode.await(
                "promotion", () -> first.send("POST", "/v1/members/n3:promote").status() == 204);
        assertTrue(Files.readString(directory.resolve("n3/identity/ensemble")).startsWith("server-id 3\n"));
    }

    private static void awaitWrite(ReleasedDataClient node) {
        ReleasedDataNode.await(
                "write", () -> node.sendJson("PUT", "/v1/kv/newest", "1").status() / 100 == 2);
    }
}
