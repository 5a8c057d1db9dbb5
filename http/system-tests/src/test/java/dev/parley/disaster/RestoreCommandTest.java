package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.TableStore;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator must choose for a restored cluster, and learns about it. The backups are those of released builds. */
final class RestoreCommandTest {
    private static final String WITH_TOKENS = "7c754ca1";
    private static final String WITHOUT_TOKENS = "e7c9db6";

    @TempDir
    Path directory;

    private CommandRun restore(String release, String data, String flags) throws IOException {
        CommandRun run = tryRestore(release, data, flags);
        assertEquals(0, run.exitCode(), run::errors);
        return run;
    }

    private CommandRun tryRestore(String release, String data, String flags) throws IOException {
        Path backup = directory.resolve(data + ".backup");
        try (InputStream in = new GZIPInputStream(
                Objects.requireNonNull(getClass().getResourceAsStream("/released/" + release + "/backup.gz")))) {
            Files.copy(in, backup, StandardCopyOption.REPLACE_EXISTING);
        }
        // Without --above, the result would depend on the clock of the machine that took the backup.
        return new CommandRun(
                Map.of(), "restore " + backup + " --above 1000 --data " + directory.resolve(data) + flags, new byte[0]);
    }

    @Test
    void aRestoreWithoutAChoiceLeavesNothingBehind() throws IOException {
        CommandRun refused = tryRestore(WITH_TOKENS, "data", "");
        refused.assertFails(1, "the backup has hooks and processes and tokens");
        assertTrue(refused.errors().contains("--cluster.id parley")
                && refused.errors().contains("--copy"));
        assertFalse(Files.exists(directory.resolve("data")));

        Path volume = Files.createDirectories(directory.resolve("data/lost+found"));
        tryRestore(WITH_TOKENS, "data", "").assertFails(1, "nothing was restored");
        try (Stream<Path> files = Files.list(volume.getParent())) {
            assertEquals(List.of(volume), files.toList());
        }
        restore(WITH_TOKENS, "data", " --copy");
    }

    @Test
    void aClockThatIsBehindStopsAReplacementButNoCopy() throws IOException {
        restore(WITH_TOKENS, "unpacked", " --copy");
        var archive = ArchiveFile.plain(directory.resolve("unpacked.backup"));
        var maintenance = new OfflineMaintenance(NodeEnvironment.real());
        Path data = directory.resolve("data");
        var behind = new RevisionFloor(0, 0);

        String refusal = assertThrows(
                        StartFailure.class,
                        () -> maintenance.restore(
                                archive, new OfflineMaintenance.Target(data, Optional.of("parley"), behind, false)))
                .getMessage();
        assertTrue(refusal.contains("--above"), refusal);
        assertFalse(Files.exists(data));

        maintenance.restore(
                archive,
                new OfflineMaintenance.Target(data, Optional.of("parley"), new RevisionFloor(1_000, 0), false));
        maintenance.restore(
                archive, new OfflineMaintenance.Target(directory.resolve("copy"), Optional.empty(), behind, true));
    }

    @Test
    void aWarningAppearsOnlyIfTokensBecomeInvalid() throws IOException {
        String warning = restore(WITH_TOKENS, "new", " --cluster.id new").errors();
        assertTrue(warning.contains("refuses all existing tokens"), warning);
        assertTrue(warning.contains("--cluster.id parley to keep them"), warning);

        assertEquals("", restore(WITH_TOKENS, "same", " --cluster.id parley").errors());
        assertEquals("", restore(WITHOUT_TOKENS, "none", " --cluster.id new").errors());

        CommandRun json = restore(WITH_TOKENS, "json", " --json --copy");
        assertEquals("", json.errors());
        assertEquals(1, Endpoint.JSON.readTree(json.output()).path("warnings").size());
    }

    @Test
    void aRestoreNamesTheKeyThatItsSecretsNeed() throws IOException {
        String warning = restore("cdb01ceb", "sealed", " --copy").errors();
        assertTrue(warning.matches("(?s).*secrets need the key [0-9a-f]{12}, which is not in the backup.*"), warning);
        assertTrue(warning.contains("the file that config.key-file names in a node's configuration"), warning);
        assertTrue(warning.contains("config.key in the data directory of parley dev and parley cluster"), warning);
    }

    @Test
    void aRestoreSaysWhatWillStartAndACopyStartsNothing() throws IOException {
        String plain = restore(WITH_TOKENS, "plain", " --cluster.id parley").output();
        assertTrue(plain.contains("need --join unless zookeeper.embedded.peers lists them"), plain);
        assertTrue(plain.contains("will call these hooks") && plain.contains("(--copy stops them): beat"), plain);

        String copy = restore(WITH_TOKENS, "copy", " --copy").output();
        assertTrue(copy.contains("stopped these processes: beat"), copy);
        try (TableStore store = OfflineTables.open(directory.resolve("copy/tables"));
                StateView state = store.view()) {
            long revision = state.position().revision();
            assertEquals(0, Hooks.count(state));
            assertEquals(0, state.count(Keyspace.HOOK, KeyRange.ALL, revision));
            assertFalse(Processes.find(state, "beat").orElseThrow().run());
            assertEquals(RevisionTree.recompute(state, revision), new RevisionTree(state).digest(revision));
        }
    }

    @Test
    void theOldClusterIdIsRefusedWithARemedyThatKeepsTheRestoredData() throws IOException {
        restore(WITHOUT_TOKENS, "data", " --cluster.id other");

        try (var restored = NodeDirectory.open(directory.resolve("data"))) {
            String message = assertThrows(
                            StartFailure.class, () -> restored.identity().cluster(Optional.of("parley"), ""))
                    .getMessage();
            assertTrue(
                    message.endsWith("restored under another id, so set cluster.id to other or remove it on every node,"
                            + " or restore again with --cluster.id"),
                    message);
        }
    }
}
