package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The machine that takes the backups is often upgraded long after the cluster. */
@Tag("extended")
final class ReleasedBackupCommandTest {
    @ParameterizedTest
    @MethodSource("dev.parley.released.ReleasedDataFixture#recent")
    void aReleaseBacksUpTodaysClusterWithItsChat(ReleasedDataFixture release, @TempDir Path directory)
            throws IOException {
        String released = release.classPath();
        Path backup = directory.resolve("backup");
        try (var cluster = TestCluster.withRoomFor(1, directory);
                var client = new KvClient()) {
            cluster.startFounders(1);
            int port = cluster.port(1);
            assertEquals(
                    201,
                    client.send(port, "POST", "/v1/chat/rooms/lobby/messages", "{\"text\":\"hi\"}")
                            .status());
            ParleyProcess.await(
                    "chat in backups",
                    () -> client.get(port, "/v1/backup").body().contains("lobby"));
            try (var command = ReleasedDataNode.start(
                    released,
                    port,
                    directory.resolve("backup.out"),
                    "backup",
                    "--out=" + backup,
                    "--endpoint=" + cluster.url(1))) {
                command.succeed();
            }
        }
        var restore = new CommandRun(
                Map.of(), "restore " + backup + " --json --data " + directory.resolve("restored"), new byte[0]);
        assertEquals(
                1,
                Endpoint.JSON.readTree(restore.output()).path("chat_messages").asLong());
    }
}
