package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestCluster;
import dev.parley.released.ReleasedDataCluster.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of the newest release are replaced by today's, one after the other, while clients write, read and change the configuration,
 * and that release's clients watch and take part in roll-outs. Until the last node is replaced, a node can go back to the release.
 */
@Tag("extended")
final class ReleasedDataUpgradeTest {
    private static final String ROLLED_OUT = "upgrade/pool";

    @TempDir
    Path directory;

    private final ReleasedDataFixture release = ReleasedDataFixture.newest();
    private final ReleasedDataAnswers answers = release.restoredAnswers().lasting();
    private ReleasedDataCluster cluster;
    private int replacements;

    @BeforeEach
    void open() throws IOException {
        cluster = new ReleasedDataCluster(directory, release);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private ReleasedDataClient client(int node) {
        return cluster.client(node);
    }

    @Test
    void aClusterIsUpgradedNodeByNodeWhileItServes() throws IOException {
        Path backup = directory.resolve("backup");
        release.unpackBackup(backup);
        cluster.restore(backup, "n1");
        cluster.startAll(Build.RELEASED);
        try (var fleet = new ReleasedDataFleet(directory, cluster.clients())) {
            fleet.startWithTargets(cluster.releasedJar());
            upgradeUnderLoad();
            fleet.assertGoodRolloutFinishes();
            fleet.assertCrashStopsBadRollout();
        }
        cluster.assertWholeChat();
        ReleasedDataNode.await("trial", () -> ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT) == 200);
        ReleasedDataRollout.assertFinishes(client(2), ROLLED_OUT, "50");
        ReleasedDataPermissions.assertEnforceable(client(3));
        ReleasedDataTeams.assertReviewCompletes(client(3));
        aVoterFromBeforeTheUpgradeCannotSplitTheCluster();
    }

    private void upgradeUnderLoad() throws IOException {
        // The restore has ended the roll-outs of the fixture.
        ReleasedDataRollout.start(client(1), ROLLED_OUT, "50");
        try (var changes = new ReleasedDataChanges(cluster.clients());
                var watchers =
                        new ReleasedDataWatchers(directory, cluster, cluster.releasedJar(), changes.firstRevision());
                var load = new ReleasedDataLoad(cluster.clients())) {
            load.awaitProgress();
            changes.awaitProgressBeside(watchers::awaitWatching);
            cluster.say("released");

            replace(1, Build.TODAY, load, changes);
            replace(2, Build.TODAY, load, changes);
            cluster.say("mixed");
            assertEquals(200, ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT), "an upgraded node");
            assertEquals(200, ReleasedDataRollout.reportWithSession(client(3), ROLLED_OUT), "a released node");

            replace(2, Build.RELEASED, load, changes);
            cluster.stop(2);
            copy(directory.resolve("n2"), directory.resolve("n2-before-upgrade"));
            replace(2, Build.TODAY, load, changes);
            replace(3, Build.TODAY, load, changes);
            changes.awaitProgressBeside(() -> cluster.say("upgraded"));

            load.finish();
            assertEquals(List.of(), load.violations());
            watchers.assertNothingMissed(changes.finish());
        }
        cluster.allHoldTheSame("after the last change");
    }

    /** Stops one node, starts another build on its directory, and finds everything there through it. */
    private void replace(int node, Build build, ReleasedDataLoad load, ReleasedDataChanges changes) {
        cluster.start(node, build);
        cluster.awaitReady(node);
        replacements++;
        String where = "replacement " + replacements + ", node " + node + " with " + build;
        changes.awaitProgressBeside(() -> {
            load.awaitProgress();
            answers.assertSame(client(node), where);
            answers.awaitProcess(client(node));
        });
        ReleasedDataRollout.assertUnderWay(client(node), ROLLED_OUT, "50");
        cluster.allHoldTheSame("after " + where);
        assertEquals(List.of(), load.violations(), where);
    }

    /** Node 2 forgets a write and forms a majority with node 3, which missed that write. Only node 1 still has it. */
    private void aVoterFromBeforeTheUpgradeCannotSplitTheCluster() throws IOException {
        // A node that has not joined its cluster cannot check the permissions of users.
        String[] admin = {"Parley-Cluster-Secret", TestCluster.SECRET};
        cluster.stop(3);
        ReleasedDataNode.await(
                "write",
                () -> client(1).sendJson("PUT", "/v1/kv/forgotten", "1", admin).status() / 100 == 2);
        cluster.stop(1);
        cluster.stop(2);
        Files.move(directory.resolve("n2"), directory.resolve("n2-lost"));
        Files.move(directory.resolve("n2-before-upgrade"), directory.resolve("n2"));

        cluster.start(2, Build.TODAY);
        cluster.start(3, Build.TODAY);
        cluster.awaitReady(2);
        cluster.awaitReady(3);
        cluster.start(1, Build.TODAY);

        ReleasedDataNode.await(
                "alarm", () -> client(3).send("GET", "/v1/status", admin).json().has("history_conflicts"));
        ReleasedDataNode.await("stop", () -> client(1)
                .send("GET", "/v1/status", admin)
                .json()
                .path("problem")
                .asString()
                .startsWith("history-conflict"));
        assertEquals(503, client(1).send("GET", "/v1/kv/forgotten", admin).status());
        ReleasedDataNode.await(
                "write",
                () -> client(3).sendJson("PUT", "/v1/kv/later", "1", admin).status() / 100 == 2);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
