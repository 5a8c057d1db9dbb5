package dev.parley.released;

import static dev.parley.released.ReleasedDataCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.released.ReleasedDataCluster.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the format level held, all nodes go from the newest release to today's build, take writes of every kind, and go back. */
@Tag("extended")
final class ReleasedDataDowngradeTest {
    private static final String SERVICE = "upgraded";
    private static final String ROLLED_OUT = SERVICE + "/prod/pool";

    @TempDir
    Path directory;

    @Test
    void anUpgradeIsRevertedWithoutLoss() throws IOException {
        try (var cluster = new ReleasedDataCluster(directory, ReleasedDataFixture.newest())) {
            cluster.startAll(Build.RELEASED);
            ReleasedDataClient first = cluster.client(1);
            ReleasedDataWrites.createAdministrator(first);
            ReleasedDataNode.await(
                    "registration of all nodes", () -> formatLevels(first).size() == NODES);
            List<String> levels = formatLevels(first);
            Map<String, String> hold = Map.of("cluster.format-level-max", levels.getFirst());

            replace(cluster, 1, Build.TODAY, hold);
            var mixed = ReleasedDataWrites.through(first, "mixed");
            replace(cluster, 2, Build.TODAY, hold);
            replace(cluster, 3, Build.TODAY, hold);
            assertEquals(levels, formatLevels(first));
            assertEquals(
                    levels.getFirst(),
                    first.get("/v1/status").path("format_level_max").asString());

            cluster.say("held");
            String position =
                    first.get(ReleasedDataCluster.CHAT).path("position").asString();
            var upgraded = ReleasedDataWrites.through(cluster.client(2), SERVICE);
            try (var changes = new ReleasedDataChanges(cluster.clients())) {
                changes.awaitProgressBeside(() -> cluster.allHoldTheSame("under parallel changes"));
            }
            awaitAllCurrent(cluster);
            Path backup = directory.resolve("backup");
            first.download("/v1/backup", backup);
            goBackDuringRollout(cluster);
            rebuildTables(cluster);

            mixed.assertKept();
            upgraded.assertKept();
            cluster.say("reverted");
            cluster.assertWholeChat();
            assertEquals(
                    cluster.clients().stream()
                            .map(node -> "reverted through " + node.port())
                            .toList(),
                    first.get(ReleasedDataCluster.CHAT + "?after=" + position).findValuesAsString("text"),
                    "the release resumes from a position of today's build");
            assertChatWasReadable(cluster);
            cluster.restore(backup, "restored");
        }
    }

    /** A node that could not read its chat would copy it from the others, which would hide the incompatibility. */
    private static void assertChatWasReadable(ReleasedDataCluster cluster) throws IOException {
        for (int node = 1; node <= NODES; node++) {
            assertEquals(
                    List.of(),
                    cluster.releasedOutput(node).stream()
                            .filter(line -> line.matches(".*level=(WARN|ERROR) .*logger=ChatHistory .*"))
                            .toList());
        }
    }

    private void goBackDuringRollout(ReleasedDataCluster cluster) throws IOException {
        try (var canary = new ReleasedDataInstance(
                        directory.resolve("canary"),
                        ReleasedDataNode.today(),
                        cluster.endpoints(),
                        SERVICE + "/prod",
                        "zone=a");
                var load = new ReleasedDataLoad(cluster.clients())) {
            canary.awaitRunning("1-1");
            ReleasedDataRollout.start(cluster.client(1), ROLLED_OUT, "2");
            canary.awaitRunning("2-1");

            for (int node = NODES; node >= 1; node--) {
                replace(cluster, node, Build.RELEASED, Map.of());
            }
            load.awaitProgress();
            load.finish();
            assertEquals(List.of(), load.violations());
            ReleasedDataRollout.assertFinishes(cluster.client(1), ROLLED_OUT, "2");
            assertEquals(List.of("1-1", "2-1"), canary.ran());
        }
    }

    /** The release must also rebuild its tables from what today's build has written. */
    private void rebuildTables(ReleasedDataCluster cluster) throws IOException {
        cluster.stop(3);
        Files.move(directory.resolve("n3/tables"), directory.resolve("n3-tables"));
        replace(cluster, 3, Build.RELEASED, Map.of());
        cluster.allHoldTheSame("after node 3 has rebuilt its tables");
    }

    private void replace(ReleasedDataCluster cluster, int node, Build build, Map<String, String> settings) {
        cluster.start(node, build, settings);
        cluster.awaitReady(node);
        awaitAllCurrent(cluster);
        cluster.allHoldTheSame("after the " + (build == Build.TODAY ? "upgrade" : "downgrade") + " of node " + node);
    }

    /** A linearizable read shows that a node is past any election, and has applied all earlier writes. */
    private static void awaitAllCurrent(ReleasedDataCluster cluster) {
        for (ReleasedDataClient client : cluster.clients()) {
            ReleasedDataNode.await(
                    "read on port " + client.port(),
                    () -> client.send("GET", "/v1/kv/absent").status() == 404);
        }
    }

    private static List<String> formatLevels(ReleasedDataClient node) {
        return node.get("/v1/members?all=true").findValuesAsString("format_level");
    }
}
