package dev.parley.http.cli.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.parley.http.audit.AuditEntry;
import dev.parley.http.audit.AuditLevel;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditCommandsTest {
    private static final String SET = "Set orders/prod/a\\u000a\\u001b[2J";

    @TempDir
    Path directory;

    /** Returns standard output and standard error together. */
    private static List<String> run(TestServer server, int exitCode, String... words) {
        Map<String, String> environment = Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port());
        var printed = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(printed, StreamKind.OTHER),
                printed,
                environment);
        int code = Main.run(List.of(words), terminal);
        String text = printed.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, text);
        return text.lines().toList();
    }

    @Test
    void entriesArePrintedOnOneLineEachAndAMissingNodeIsReported() throws IOException {
        try (AuditWriter audit = AuditWriter.open(
                        directory, "n1", Optional.of(AuditLevel.ALL), WhenFull.DROP, () -> "f", () -> 0);
                TestServer server = TestServer.start(audit);
                Socket notListening = new Socket()) {
            server.node().useNewestFormat();
            server.put("/v1/config/orders/prod/a%0A%1B%5B2J", "1");
            for (int i = 0; i < 3; i++) {
                server.get("/v1/config-apps/orders?profiles=prod");
            }

            assertLinesMatch(
                    List.of(
                            ".*Z n1 - \\Q" + SET + "\\E",
                            ".*Z n1 - Read the configuration of orders in prod \\(3 times\\)"),
                    run(server, ExitCode.OK, "audit", "search", "orders"));
            assertLinesMatch(
                    List.of(".* in prod", ".* in prod", "Older entries were left out.*"),
                    run(server, ExitCode.OK, "audit", "search", "orders", "--every-read", "--limit=2"));
            assertLinesMatch(
                    List.of(".* 201 PUT /v1/config/<path> write config orders/prod/[^ ]*", ">> reads >>"),
                    run(server, ExitCode.OK, "audit", "show", directory.toString()));

            // The node's log has both copies here, as the merged logs of two nodes would.
            var ended = new AuditEntry.Happened(0, "c-9", "Roll-out 27 of a finished");
            audit.addEvent(ended);
            audit.addEvent(ended);
            assertLinesMatch(
                    List.of(".*Z n1 - Roll-out 27 of a finished"),
                    run(server, ExitCode.OK, "audit", "search", "roll-out 27"));
            audit.addEvent(new AuditEntry.Happened(System.currentTimeMillis(), "c-10", "Roll-out 28 of a finished"));
            assertLinesMatch(
                    List.of(".* Roll-out 28 .*"),
                    run(server, ExitCode.OK, "audit", "search", "finished", "--since=1h"));
            run(server, ExitCode.USAGE, "audit", "search", "--since=yesterday");

            server.put("/v1/config/mail/prod/port", "1");
            List<String> changes = IntStream.range(0, 900)
                    .mapToObj(n -> "{\"path\":\"shop/prod/" + n + "\",\"value\":1}")
                    .toList();
            server.post("/v1/config-releases", "{\"changes\":" + changes + "}");
            assertLinesMatch(
                    List.of(
                            ".* Set mail/prod/port",
                            ".* Changed 900 values .*\\(possible match\\)",
                            "Some entries are only possible.*"),
                    run(server, ExitCode.OK, "audit", "search", "prod/port"));
            assertLinesMatch(
                    List.of(".* Set mail/prod/port", "Possible matches or older entries were left out.*"),
                    run(server, ExitCode.OK, "audit", "search", "prod/port", "--limit=1"));

            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            String url = "http://127.0.0.1:" + notListening.getLocalPort();
            var member = new MemberCommand.RegisterMember("n7", new UUID(7, 7), url, EntryCodec.FORMAT_LEVEL);
            server.node().replica().submit(Submission.of(member), Duration.ofSeconds(60));
            assertLinesMatch(
                    List.of(
                            ".*\\Q" + SET + "\\E",
                            ">> the possible match >>",
                            "parley: the list is incomplete: the log of node n7 could not be read.*"),
                    run(server, ExitCode.FAILED, "audit", "search", "set orders"));
        }
    }
}
