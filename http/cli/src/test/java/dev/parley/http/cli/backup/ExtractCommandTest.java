package dev.parley.http.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code parley extract} prints goes back into a running node unchanged. */
final class ExtractCommandTest {

    @TempDir
    Path directory;

    @TempDir
    Path scratch;

    private final int port = TestPorts.free(1);

    @Test
    @Tag("slow")
    void aDeletedPrefixComesBackFromABackupOrADataDirectory() throws IOException {
        Path data = directory.resolve("data");
        Path backup = directory.resolve("backup");
        var sources = new ConfigSources()
                .environment(BusyMachine.ENVIRONMENT)
                .flag("http.port", Integer.toString(port))
                .flag("data.directory", data.toString());
        String keys;
        try (Node node = Node.open(NodeConfig.from(sources), "test", NodeEnvironment.real())) {
            assertTrue(node.awaitReady(BusyMachine.TIMEOUT), node::missing);
            run("config set shop/db/price 1.50").output();
            run("config set shop/a~1b [1,null]").output();
            run("config set shopping true").output();
            run("kv put other 1").output();
            run("kv put orders/instance 1 --ttl 1h").output();
            run("kv put orders/binary", (byte) 0xff, (byte) 0).output();
            String before = run("kv put orders/größe 一").output().strip();
            keys = run("kv export orders/").output();
            run("kv delete orders/binary").output();
            run("config delete shop/db/price").output();
            run("config delete shop/a~1b").output();
            run("backup --out " + backup).output();

            String extract = "extract " + backup + " --to-revision " + before;
            run("kv load -", run(extract + " --prefix orders/").output().getBytes(StandardCharsets.UTF_8))
                    .output();
            assertEquals(keys, run("kv export orders/").output());

            Path file = Files.writeString(
                    directory.resolve("shop.json"),
                    run(extract + " --config --prefix shop").output());
            run("config apply " + file + " --to shop").output();
            assertEquals("1.50", run("config get shop/db/price").output().strip());
            assertEquals("[1,null]", run("config get shop/a~1b").output().strip());

            assertEquals(
                    "{\"delete\":{\"key\":\"orders/binary\"}}\n",
                    run("extract " + backup + " --changed-after " + before).output());
            String changes = " --changed-after " + before;
            run("extract " + backup + changes + " --config").assertFails(1, "the deletion of shop/db/price");
            run("extract " + backup + changes + " --config --prefix other").output();
            String last = run("kv put other 2").output().strip();
            run("kv compact " + last).output();
            Path compacted = directory.resolve("compacted");
            run("backup --out " + compacted).output();
            CommandRun incomplete = run("extract " + compacted + changes);
            incomplete.assertFails(1, "lacks any deletions up to revision " + last);
            assertTrue(incomplete.outputSoFar().contains("other"));
            run("extract " + compacted + " --changed-after " + last).output();
            run(extract + " --prefix odrers/").assertFails(1, "has no keys below odrers/");
            run(extract + " --prefix orders/*").assertFails(64, "is not a wildcard");
            CommandRun leased = run(extract + " --prefix orders/instance");
            assertEquals("", leased.output());
            assertTrue(leased.errors().contains("left out 1 key with a lease"), leased::errors);
            assertTrue(run(extract + " --include-leased").output().contains("orders/instance"));
            run(extract + "000").assertFails(1, "holds revisions 0 to");
            run("extract " + data).assertFails(1, "is in use");
        }
        assertEquals(keys, run("extract " + data + " --prefix orders/").output());
        try (Stream<Path> left = Files.list(scratch)) {
            assertEquals(List.of(), left.toList());
        }
    }

    private CommandRun run(String line, byte... input) {
        return new CommandRun(
                Map.of(Endpoint.VARIABLE, "127.0.0.1:" + port, "TMPDIR", scratch.toString()), line, input);
    }
}
