package dev.parley.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NodeRequest;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.manual.ManualSetup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that need a whole node: events, the output of processes, and draining. */
final class EventsAndLogsCommandsTest {
    private final int port = TestPorts.free(10);

    private CommandRun run(String line) {
        return new CommandRun(port, line, new byte[0]);
    }

    @Test
    void eventsAndOutputAreListedOrFollowedUntilTheNodeStops(@TempDir Path directory) {
        Runnable stop = ManualSetup.ONE_NODE.start(directory, port);
        CommandRun events;
        try {
            assertTrue(run("events --category Leadership").output().contains(" dev leader_elected "));
            assertEquals(1, run("events --count 1").output().lines().count());
            run("events --category gossip").assertFails(ExitCode.FAILED, "category must be");
            events = run("events --category system --follow");
            events.awaitLine(1);

            // A heartbeat has output only when its writes are refused.
            byte[] guard = "{\"prefix\":\"beat\"}".getBytes(StandardCharsets.UTF_8);
            new NodeRequest(
                            NodeUrl.parseList("node", "127.0.0.1:" + port, false),
                            "PUT",
                            "/v1/locks/a/guards/a",
                            guard,
                            AskingCommand.JSON)
                    .send(NodeAnswer::read, FailureMessages::refused);
            run("process start beat heartbeat --arguments {\"key\":\"beat\"}").output();
            await().atMost(CommandRun.TIMEOUT)
                    .until(() -> run("process logs beat").output().contains("was refused"));
            assertEquals(1, run("process logs beat --lines 1").output().lines().count());
            run("process logs missing").assertFails(ExitCode.FAILED, "404");
            run("process logs beat --follow").awaitLine(1);

            assertEquals("draining dev\n", run("members drain dev").output());
            await().atMost(CommandRun.TIMEOUT).until(() -> events.outputSoFar().contains(" dev draining "));
        } finally {
            stop.run();
        }
        events.assertFails(ExitCode.UNAVAILABLE, "the stream ended because");
    }
}
