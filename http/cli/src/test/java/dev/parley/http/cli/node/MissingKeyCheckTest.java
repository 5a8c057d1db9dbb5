package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MissingKeyCheckTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);

    private CommandRun run(String... words) {
        return new CommandRun(Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + port), List.of(words));
    }

    private void backUpAndRestore(Path data) {
        String backup = data + ".backup";
        run("backup", "--out", backup).output();
        run("restore", backup, "--data", data.toString()).output();
    }

    @Test
    @Tag("slow")
    void restoredSecretsGetNoNewKeyUnlessTheUserCreatesIt() throws IOException {
        Path plain = directory.resolve("plain");
        Path cluster = Files.createDirectory(directory.resolve("cluster"));
        Path sealed = cluster.resolve("n1");
        Path key = ClusterLayout.sealingKeyFile(directory, new SecureRandom());
        var sources = new ConfigSources()
                .environment(BusyMachine.ENVIRONMENT)
                .flag("http.port", Integer.toString(port))
                .flag("config.key-file", key.toString())
                .flag("data.directory", directory.resolve("original").toString());
        try (Node node = Node.open(NodeConfig.from(sources), "test", NodeEnvironment.real())) {
            assertTrue(node.awaitReady(BusyMachine.TIMEOUT), node::missing);
            run("config", "set", "orders/prod/pool", "1").output();
            backUpAndRestore(plain);
            new CommandRun(port, "config set orders/prod/password --secret", new byte[] {'x'}).output();
            backUpAndRestore(sealed);
        }
        String needed = "need the key "
                + SealingKeys.parse(Files.readAllLines(key)).ids().getFirst();

        assertDoesNotThrow(() -> MissingKeyCheck.run(plain, List.of(plain)));
        // Without this, a broken check would let the commands below start nodes, whose shutdown hooks halt the JVM.
        assertThrows(CommandFailure.class, () -> MissingKeyCheck.run(sealed, List.of(sealed)));
        run("dev", "--data", sealed.toString()).assertFails(ExitCode.FAILED, needed);
        run("cluster", "--data", cluster.toString()).assertFails(ExitCode.FAILED, needed);
        assertFalse(Files.exists(sealed.resolve("config.key")) || Files.exists(cluster.resolve("config.key")));

        ClusterLayout.sealingKeyFile(sealed, new SecureRandom());
        assertDoesNotThrow(() -> MissingKeyCheck.run(sealed, List.of(sealed)));
    }

    @Test
    void anUnfinishedRestoreGetsNoKeyBecauseItMayYetBringSecrets() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("identity")).resolve("unfinished-restore"));

        assertThrows(CommandFailure.class, () -> MissingKeyCheck.run(directory, List.of(directory)));
    }
}
