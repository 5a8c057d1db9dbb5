package dev.parley.released;

import static dev.parley.released.ReleasedDataPermissions.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.DirectoryContents;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.released.ReleasedDataCluster.Build;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator upgrades a cluster of version 1.4, and makes every mistake on the way. */
@Tag("extended")
@Tag("exhaustive")
final class Version14UpgradeTest {
    @Test
    void aRollingUpgradeIsRefusedAndALateOldNodeCanBeRemoved(@TempDir Path directory) throws IOException {
        try (var cluster = new ReleasedDataCluster(directory, ReleasedDataFixture.of("7f7f2fdb"))) {
            ReleasedDataClient first = cluster.client(1);
            cluster.startAll(Build.RELEASED);
            ReleasedDataWrites.createAdministrator(first);
            assertEquals(201, first.sendJson("PUT", "/v1/kv/kept", "1").status());
            assertEquals(
                    204,
                    first.sendJson("PUT", "/v1/access", "{\"mode\":\"enforce\"}", as("ann"))
                            .status());

            cluster.stop(1);
            var before = DirectoryContents.ofNode(directory.resolve("n1"));
            String refusal = assertThrows(StartFailure.class, () -> cluster.start(1, Build.TODAY))
                    .getMessage();
            assertTrue(refusal.contains("runs version 1.4.0") && refusal.contains("stop all nodes"), refusal);
            assertEquals(before, DirectoryContents.ofNode(directory.resolve("n1")));

            cluster.stop(2);
            cluster.stop(3);
            cluster.start(1, Build.TODAY);
            cluster.start(2, Build.TODAY);
            cluster.start(3, Build.RELEASED);
            cluster.awaitReady(3);
            ReleasedDataNode.await(
                    "remedy",
                    () -> first.send("GET", "/v1/status", as("ann")).body().contains("without n3; start"));
            assertEquals(
                    201,
                    cluster.client(3)
                            .sendJson("PUT", "/v1/kv/late", "2", as("ann"))
                            .status());
            assertFalse(first.isReady());
            assertEquals(409, first.send("DELETE", "/v1/members/n3", as("ann")).status());

            cluster.stop(3);
            assertEquals(401, first.send("DELETE", "/v1/members/n3").status());
            ReleasedDataNode.await(
                    "removal",
                    () -> first.send("DELETE", "/v1/members/n3", as("ann")).status() / 100 == 2);
            cluster.awaitReady(1);
            assertEquals("1", first.send("GET", "/v1/kv/kept", as("ann")).body());
            assertEquals("2", first.send("GET", "/v1/kv/late", as("ann")).body());
        }
    }
}
