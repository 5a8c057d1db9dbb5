package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.table.TableMigration;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers a stopped node that has a key, a hook and a process. */
@Tag("slow")
final class RecoverCommandTest {
    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(2, directory).set("hooks.hosts", "127.0.0.1");
        start(1);
        run(1, "kv put colour red");
        run(1, "hook put chat --event digest_differs --url " + cluster.url(1) + "/hook");
        try (var client = new KvClient()) {
            var saved = client.send(
                    cluster.port(1),
                    "POST",
                    "/v1/singletons",
                    "{\"name\":\"beat\",\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"beat\"}}");
            assertTrue(saved.status() < 300, saved::body);
        }
        cluster.stop(1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aCopyRunsBesideTheOriginalWithoutItsHooksAndProcesses() throws IOException {
        try (Stream<Path> files = Files.walk(cluster.data(1))) {
            for (Path file : files.toList()) {
                Files.copy(file, cluster.data(2).resolve(cluster.data(1).relativize(file)));
            }
        }
        var members = new MemberFile(cluster.data(2).resolve("gossip"));
        members.write(List.of(new PeerAddress("original", cluster.url(1))));

        run(2, "recover --new-log --copy --data " + cluster.data(2));

        assertHasHooksAndProcesses(false, 2);
        assertEquals(List.of(), identity(2).formerLogs());
        assertEquals(List.of(), members.readWithFormer());
        assertNotEquals(identity(1).knownCluster(), identity(2).knownCluster());
        start(1);
        start(2);
        assertEquals("red", run(2, "kv get colour").strip());
        run(2, "kv put colour blue");
        assertEquals("red", run(1, "kv get colour").strip());
    }

    @Test
    void aClockThatIsBehindNeedsTheHighestRevision() {
        Path data = cluster.data(1);
        var before = TableMigration.inspect(data.resolve("tables")).log();
        String refusal = assertThrows(
                        StartFailure.class,
                        () -> SurvivorRecovery.run(data, new RevisionFloor(0, 0), NodeEnvironment.real()))
                .getMessage();
        assertTrue(refusal.contains("--above"), refusal);
        assertEquals(before, TableMigration.inspect(data.resolve("tables")).log());
        NodeDirectory.open(data).close();

        SurvivorRecovery.run(data, new RevisionFloor(1_000, 0), NodeEnvironment.real());
        assertHasHooksAndProcesses(true, 1);
        assertFalse(identity(1).formerLogs().isEmpty());
    }

    @Test
    void aCopyNeedsNoCorrectClock() {
        SurvivorRecovery.run(
                cluster.data(1), new RevisionFloor(0, 0), OptionalLong.empty(), true, NodeEnvironment.real());
        assertHasHooksAndProcesses(false, 1);
    }

    private void assertHasHooksAndProcesses(boolean expected, int node) {
        try (var store = OfflineTables.open(cluster.data(node).resolve("tables"));
                var state = store.view()) {
            long revision = state.position().revision();
            assertEquals(expected, !Hooks.all(state, revision).isEmpty());
            assertEquals(expected, Processes.find(state, "beat").orElseThrow().run());
            assertEquals(RevisionTree.recompute(state, revision), new RevisionTree(state).digest(revision));
        }
    }

    private NodeIdentity identity(int node) {
        return new NodeIdentity(cluster.data(node).resolve("identity"));
    }

    private void start(int node) {
        cluster.start(node, Map.of("node.id", "n1"));
        cluster.awaitReady(node);
    }

    private String run(int node, String line) {
        return new CommandRun(cluster.port(node), line, new byte[0]).output();
    }
}
