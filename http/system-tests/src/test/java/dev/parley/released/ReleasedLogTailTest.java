package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.replica.Applier;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The state machine keeps the rules of every format level. Each recorded node was killed while the tail of its log was missing from its
 * tables, and applying that tail must give the state that the release had. No node is started.
 */
final class ReleasedLogTailTest {
    @TempDir
    Path directory;

    static List<String> recordings() throws IOException {
        try (Stream<Path> files = Files.walk(Recordings.FOLDER)) {
            return files.filter(file -> file.endsWith("data.zip"))
                    .map(file -> Recordings.FOLDER.relativize(file.getParent()).toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void theTailGivesTheStateOfTheRelease(String recording) throws IOException {
        ReleasedDataFixture release = ReleasedDataFixture.of(recording);
        release.unpackData(directory);
        List<Path> nodes = Stream.of("", "n1", "n2", "n3")
                .map(directory::resolve)
                .filter(node -> Files.isDirectory(node.resolve("tables")))
                .toList();
        assertFalse(nodes.isEmpty(), "the recording has no tables");

        ReleasedDataAnswers answers = release.dataAnswers();
        for (Path node : nodes) {
            try (TableStore tables = OfflineTables.open(node.resolve("tables"))) {
                assertTrue(tables.position().revision() < answers.revision(), "the tables lack no revision");
                applyTail(zooKeeperOf(node), tables);
                assertState(answers, tables, recording + "/" + directory.relativize(node));
            }
        }
    }

    /** Returns ZooKeeper's data directory: inside the node's directory if ZooKeeper was embedded, and beside it if external. */
    private Path zooKeeperOf(Path node) {
        Path external = directory.resolve("zookeeper");
        return Files.isDirectory(external) ? external : node.resolve("zookeeper");
    }

    private static void applyTail(Path zooKeeper, TableStore tables) throws IOException {
        StoredLog log = StoredLog.in(zooKeeper, tables.log().orElseThrow()).orElseThrow();
        var applier = new Applier(tables, Applier.Machine.real());
        for (long index = tables.position().applied().value() + 1; index <= log.lastIndex(); index++) {
            OfflineTables.apply(applier, log.entry(index).orElseThrow());
        }
    }

    private static void assertState(ReleasedDataAnswers answers, TableStore tables, String node) {
        long revision = answers.revision();
        assertEquals(revision, tables.position().revision(), "the revision of " + node);
        try (StateView state = tables.view()) {
            // The root covers every change of every revision, so it also pins a recording that has no digest.
            assertEquals(
                    answers.hash("root").orElseThrow(),
                    new RevisionTree(state).root(revision).root().hex(),
                    "the root of " + node);
            answers.hash("digest")
                    .ifPresent(digest -> assertEquals(
                            digest, RevisionTree.recompute(state, revision).hex(), "the digest of " + node));
        }
    }
}
