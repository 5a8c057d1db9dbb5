package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three nodes of a released build are replaced by today's, one after the other, while clients write and read. Until the last
 * one is replaced, a node can be put back to the released build. The upgrade from a recent release also runs under parallel changes of
 * the configuration, which that release's clients watch.
 */
@Tag("extended")
@ParameterizedClass
@MethodSource("releases")
final class ReleasedDataUpgradeTest {
    private static final String ROLLED_OUT = "upgrade/pool";

    @TempDir
    Path directory;

    private final ReleasedDataFixture release;
    private final ReleasedDataAnswers answers;
    private final String released;
    private ReleasedDataCluster cluster;
    private Optional<ReleasedDataChanges> changes = Optional.empty();
    private Optional<ReleasedDataWatchers> watchers = Optional.empty();
    private int replacements;

    ReleasedDataUpgradeTest(ReleasedDataFixture release) {
        this.release = release;
        answers = release.restoredAnswers().lasting();
        released = release.classPath();
    }

    /** The gate upgrades from the newest release, which is the one that is promised. */
    static Stream<Named<ReleasedDataFixture>> releases() {
        return ReleasedDataFixture.all()
                .filter(release -> Tier.isExhaustive() || release.getName().equals(Recordings.RELEASES.getLast()));
    }

    @BeforeEach
    void open() throws IOException {
        cluster = new ReleasedDataCluster(directory, release);
    }

    @AfterEach
    void close() {
        watchers.ifPresent(ReleasedDataWatchers::close);
        cluster.close();
        changes.ifPresent(ReleasedDataChanges::close);
    }

    private ReleasedDataClient client(int node) {
        return cluster.client(node);
    }

    /** The backup of the release, restored by the release itself into the directory of the first node. */
    private void formReleasedCluster() throws IOException {
        Path backup = directory.resolve("backup");
        release.unpackBackup(backup);
        cluster.restore(released, backup, "n1");
        cluster.startAll(released);
    }

    /** Stops one node, starts another build on its directory, and finds everything there through it. */
    private void replace(int node, String build, ReleasedDataLoad load) throws IOException {
        cluster.restart(node, build);
        replacements++;
        String where = "replacement " + replacements + ", node " + node
                + (build.equals(released) ? " of the released build" : " of today's build");
        besideChanges(() -> {
            load.awaitProgress();
            answers.assertSame(client(node), where);
            answers.awaitProcess(client(node));
        });
        if (release.hasUsersAndRollouts()) {
            ReleasedDataRollout.assertUnderWay(client(node), ROLLED_OUT, "50");
        }
        cluster.allHoldTheSame("after " + where);
        assertEquals(List.of(), load.violations(), where);
    }

    private void besideChanges(Runnable checks) {
        changes.ifPresentOrElse(running -> running.awaitProgressBeside(checks), checks);
    }

    @Test
    void aClusterIsUpgradedNodeByNodeWhileItServes() throws IOException {
        String today = ReleasedDataNode.today();
        formReleasedCluster();
        try (var fleet = new ReleasedDataFleet(directory, cluster.clients())) {
            boolean hasFleet = release.folder().endsWith("d2b292a0");
            boolean hasTargets = release.hasTrialsAndReviews() && !hasFleet;
            if (hasFleet) {
                fleet.startBeforeUpgrade(released);
            } else if (hasTargets) {
                fleet.startWithTargets(released);
            }
            upgradeUnderLoad(today);
            if (hasFleet) {
                fleet.assertRolloutsEndByFormerRules();
                fleet.assertReleasedClientsGetTodaysRules();
            } else if (hasTargets) {
                fleet.assertGoodRolloutFinishes();
                if (release.folder().endsWith("d8884408")) {
                    fleet.assertUnknownEndingPausesBadRollout();
                } else {
                    fleet.assertCrashStopsBadRollout();
                }
            }
        }
        cluster.assertWholeChat();
        if (release.hasUsersAndRollouts()) {
            ReleasedDataNode.await("trial", () -> ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT) == 200);
            ReleasedDataRollout.assertFinishes(client(2), ROLLED_OUT, "50");
            ReleasedDataPermissions.assertEnforceable(client(3));
        }
        if (release.hasTrialsAndReviews()) {
            ReleasedDataTeams.assertReviewCompletes(client(3));
        }
        // One release that compares histories and one that does not are enough.
        if (release.folder().endsWith("cdb01ceb") || release.folder().endsWith(Recordings.RELEASES.getLast())) {
            aVoterFromBeforeTheUpgradeCannotSplitTheCluster(today);
        }
    }

    private void upgradeUnderLoad(String today) throws IOException {
        if (release.hasUsersAndRollouts()) {
            // The restore has ended the roll-outs of the fixture.
            ReleasedDataRollout.start(client(1), ROLLED_OUT, "50");
        }
        if (release.isRecent()) {
            changes = Optional.of(new ReleasedDataChanges(cluster.clients()));
            watchers = changes.map(
                    running -> new ReleasedDataWatchers(directory, cluster, released, running.firstRevision()));
        }
        try (var load = new ReleasedDataLoad(cluster.clients())) {
            load.awaitProgress();
            besideChanges(() -> watchers.ifPresent(ReleasedDataWatchers::awaitWatching));
            cluster.say("released");
            replace(1, today, load);
            replace(2, today, load);
            cluster.say("mixed");
            if (release.hasTrialsAndReviews()) {
                assertEquals(200, ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT), "an upgraded node");
                assertEquals(200, ReleasedDataRollout.reportWithSession(client(3), ROLLED_OUT), "a released node");
            } else if (release.hasUsersAndRollouts()) {
                assertEquals(409, ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT), "an upgraded node");
                assertEquals(404, ReleasedDataRollout.reportWithSession(client(3), ROLLED_OUT), "a released node");
            }
            replace(2, released, load);
            cluster.node(2).stop();
            copy(directory.resolve("n2"), directory.resolve("n2-before-upgrade"));
            replace(2, today, load);
            replace(3, today, load);
            changes.ifPresent(ReleasedDataChanges::requireSerialChanges);
            besideChanges(() -> cluster.say("upgraded"));
            load.finish();
            assertEquals(List.of(), load.violations());
        }
        watchers.ifPresent(watching -> {
            watching.assertNothingMissed(changes.orElseThrow().finish());
            watching.close();
            cluster.allHoldTheSame("after the last change");
        });
    }

    /** Node 2 forgets a write and forms a majority with node 3, which missed that write. Only node 1 still has it. */
    private void aVoterFromBeforeTheUpgradeCannotSplitTheCluster(String today) throws IOException {
        // A node that has not joined its cluster cannot check the permissions of users.
        String[] admin = {
            "Parley-Cluster-Secret",
            Files.readString(directory.resolve("secret")).strip()
        };
        cluster.node(3).close();
        ReleasedDataNode.await(
                "write",
                () -> client(1).sendJson("PUT", "/v1/kv/forgotten", "1", admin).status() / 100 == 2);
        cluster.node(1).close();
        cluster.node(2).close();
        Files.move(directory.resolve("n2"), directory.resolve("n2-lost"));
        Files.move(directory.resolve("n2-before-upgrade"), directory.resolve("n2"));
        cluster.start(2, today);
        cluster.start(3, today);
        cluster.node(2).ready();
        cluster.node(3).ready();

        cluster.start(1, today);
        ReleasedDataNode.await(
                "alarm", () -> client(3).send("GET", "/v1/status", admin).json().has("history_conflicts"));
        ReleasedDataNode.await("stop", () -> client(1)
                .send("GET", "/v1/status", admin)
                .json()
                .path("problem")
                .asText()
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
