package dev.parley.http.cli.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Commands that wait without a limit, while the cluster has no quorum for some of their requests. */
final class EndlessWaitTest {
    private static final String NO_QUORUM =
            "{\"type\":\"urn:parley:problem:no-quorum\",\"status\":503,\"outcome\":\"not-applied\"}";

    /** Runs a command against a node that gives these responses in turn, and then repeats the last one. */
    private static CommandRun run(String line, String... responses) throws IOException {
        var count = new AtomicInteger();
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                String body = responses[Math.min(count.getAndIncrement(), responses.length - 1)];
                byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(body.equals(NO_QUORUM) ? 503 : 200, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        });
        node.start();
        try {
            var command = new CommandRun(node.getAddress().getPort(), line, new byte[0]);
            command.exitCode();
            return command;
        } finally {
            node.stop(0);
        }
    }

    @Test
    void aLockIsAwaitedAlthoughTheFirstRequestsFail() throws IOException {
        String grant = "{\"lease\":\"1\",\"token\":7}";

        assertEquals(
                "7",
                run("locks acquire a", NO_QUORUM, NO_QUORUM, grant).output().strip());
        run("locks acquire a --wait 100ms", NO_QUORUM).assertFails(ExitCode.UNAVAILABLE, "503");
    }

    @Test
    void aRunIsAwaitedThroughAnOutage() throws IOException {
        String done = "{\"runs\":[{\"manual\":true,\"at\":\"now\",\"state\":\"done\",\"result\":\"ok\"}]}";

        CommandRun command = run("process run a --wait", "{}", "{}", NO_QUORUM, done);

        assertEquals("the run of a succeeded: ok", command.output().strip());
    }
}
