package dev.parley.http.cli.kv;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for many keys, for the history and for schemas. */
final class KeyCommandsTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandRun run(String line, String input) {
        return new CommandRun(server.port(), line, input.getBytes(StandardCharsets.UTF_8));
    }

    private static String printed(String line) {
        return run(line, "").output();
    }

    private static String put(String key, String value) {
        return "{\"put\":{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}}\n";
    }

    @Test
    void anExportLoadsIntoAnotherClusterUnchanged() {
        var random = new Random(7);
        var lines = new StringBuilder(put("copy/text", "Grüße\\r\\n") + put("copy/empty", ""));
        for (int i = 0; i < 1_100; i++) {
            byte[] value = new byte[random.nextInt(40)];
            random.nextBytes(value);
            lines.append(binaryPut(("copy/" + i).getBytes(StandardCharsets.UTF_8), value));
        }
        lines.append(binaryPut("copy/\0".getBytes(StandardCharsets.UTF_8), new byte[900_000]));
        lines.append(binaryPut("copy/\u00ff".getBytes(StandardCharsets.ISO_8859_1), new byte[] {-1}));
        assertEquals(
                "1104 applied, 0 refused\n", run("kv load", lines.toString()).output());
        printed("kv put copy/page <p> --content-type text/html");

        try (TestServer other = TestServer.start()) {
            other.node().useNewestFormat();
            byte[] export = printed("kv export copy/").getBytes(StandardCharsets.UTF_8);
            assertEquals("1105 applied, 0 refused\n", new CommandRun(other.port(), "kv load -", export).output());
            assertEquals(
                    server.get("/v1/export?prefix=copy/&base64").body(),
                    other.get("/v1/export?base64").body());
        }
    }

    private static String binaryPut(byte[] key, byte[] value) {
        return "{\"put\":{\"key_base64\":\"%s\",\"value_base64\":\"%s\",\"content_type\":\"application/octet-stream\"}}\n"
                .formatted(
                        Base64.getEncoder().encodeToString(key),
                        Base64.getEncoder().encodeToString(value));
    }

    @Test
    void aLoadNamesEachRefusedLineByItsNumberInTheFile(@TempDir Path directory) throws IOException {
        String text = "\uFEFF" + put("load/a", "1") + "\n".repeat(10_000) + "{oops\n"
                + put("load/b", "2").strip();
        Path file = Files.writeString(directory.resolve("keys.ndjson"), text.replace("\n", "\r\n"));

        CommandRun load = run("kv load " + file, "");

        load.assertFails(ExitCode.FAILED, "line 10002: Each line must be one JSON object.");
        assertEquals("2 applied, 1 refused\n", load.outputSoFar());
        assertEquals("load/a\n1\nload/b\n2\n", printed("kv get --prefix load/"));
        run("kv load " + directory.resolve("missing"), "").assertFails(ExitCode.FAILED, "missing does not exist");
    }

    @Test
    void aLoadTakesWhatPowerShellSaves(@TempDir Path directory) throws IOException {
        // In UTF-16, U+0A0A consists of two line-feed bytes, so splitting lines before decoding would cut it.
        String text = "\uFEFF" + put("wide/a", "größe\u0a0a😀") + put("wide/b", "2");
        Path file = Files.writeString(directory.resolve("keys"), text.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);

        assertEquals("2 applied, 0 refused\n", printed("kv load " + file));
        assertEquals("größe\u0a0a😀", printed("kv get wide/a"));
    }

    @Test
    void aStrayByteAfterTheFirstBatchRefusesAFileAndStopsAPipe(@TempDir Path directory) throws IOException {
        byte[] content = (put("stray/a", "1") + "\n".repeat(10_000) + " ".repeat(100_000) + put("stray/b", "ä"))
                .getBytes(StandardCharsets.ISO_8859_1);
        Path file = Files.write(directory.resolve("keys"), content);
        long before = server.revision();

        run("kv load " + file, "").assertFails(ExitCode.FAILED, file + " is not UTF-8; save the file as UTF-8");
        assertEquals(before, server.revision());

        new CommandRun(server.port(), "kv load", content)
                .assertFails(ExitCode.FAILED, "as UTF-8; of the first 10000 lines: 1 applied");
        assertEquals("stray/a\n", printed("kv ls stray/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv load", "kv txn", "config set a", "config set a --string", "config schema set a/"})
    void textWithNulsChangesNothing(String command) {
        long before = server.revision();
        var refused = new CommandRun(server.port(), command, put("nul", "1").getBytes(StandardCharsets.UTF_16LE));

        refused.assertFails(
                command.equals("kv load") ? ExitCode.FAILED : ExitCode.USAGE,
                "standard input contains a NUL character");
        assertEquals(before, server.revision());
    }

    @Test
    void aLineThatIsTooLongIsRefusedAndTheLoadContinues() {
        run("kv load", put("long/a", "x".repeat(10 << 20)) + put("long/b", "2"))
                .assertFails(ExitCode.FAILED, "line 1: A line must be at most");
        assertEquals("long/b\n", printed("kv ls long/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aTransactionForEtcdctlRunsTheBranchThatItsComparisonsChoose(String charset) {
        byte[] text =
                "\uFEFFver(\"K\") = \"0\"\r\n\r\nput K \"a \\\"b\\\"\"\r\nget K\r\n\r\nget K --prefix\r\ndel K\r\n\r\n\r\n"
                        .replace("K", charset)
                        .getBytes(Charset.forName(charset));

        String created = new CommandRun(server.port(), "kv txn", text).output();
        assertEquals("SUCCESS\n\n" + server.revision() + "\n\n" + charset + "\na \"b\"\n", created);

        var again = new CommandRun(server.port(), "kv txn", text);
        assertEquals(ExitCode.FAILED, again.exitCode());
        assertEquals("FAILURE\n\n" + charset + "\na \"b\"\n\n1\n", again.outputSoFar());
    }

    @Test
    void aTransactionCanBeJson() {
        String outcome = run("kv txn --json", "\uFEFF\r\n{\"success\":[" + put("json/a", "1") + "]}")
                .output();
        assertTrue(outcome.startsWith("{\"succeeded\":true"), outcome);
        assertEquals("1", printed("kv get json/a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ;;                       | 64 | the transaction is empty
        put a 1                  | 64 | line 1: expected a comparison
        lease("a") = "1"         | 64 | line 1: the target of a comparison must be value
        mod("a") > "x"           | 64 | line 1: mod must be compared with a number
        ;put a 1;put b two words | 64 | line 3: put takes a key, a value
        ;put a "1                | 64 | line 2: a quote is not closed
        ;put a 1;;;put b 1       | 64 | line 5: there are too many empty lines; a transaction has three sections
        ;get a --rev=3           | 64 | line 2: get takes a key
        {"success":[}            | 1  | 400
        """)
    void aMalformedTransactionChangesNothing(String lines, int exitCode, String message) {
        long revision = server.revision();
        run("kv txn", lines.replace(';', '\n')).assertFails(exitCode, message);
        assertEquals(revision, server.revision());
    }

    @Test
    void theHistoryCanBeListedRestoredAndCompacted() {
        String first = printed("kv put past/a 1").strip();
        printed("kv put past/a 2");
        printed("kv put past/b 3");

        assertEquals("1 restored, 1 deleted\n", printed("kv restore past/ --revision " + first));
        assertEquals(
                List.of("put 1", "put 2", "put 1"),
                printed("kv history past/a")
                        .lines()
                        .map(line -> line.split(" ", 4)[3])
                        .toList());
        assertEquals(1, printed("kv history past/a --limit 1 --json").lines().count());
        assertEquals(1, printed("kv export past/ --revision " + first).lines().count());

        printed("kv compact " + server.revision());
        run("kv get --prefix past/ --revision " + first, "").assertFails(ExitCode.FAILED, "410");
    }

    @Test
    void aSchemaGuardsItsPrefixUntilItIsDeleted() {
        run("config schema set pool/", "\uFEFF{\"type\":\"integer\"}\r\n").output();

        assertEquals("{\"type\":\"integer\"}\n", printed("config schema get pool/"));
        assertEquals("pool/\n", printed("config schema list"));
        run("config set pool/size true", "").assertFails(ExitCode.FAILED, "422");
        run("config schema set pool/ {", "").assertFails(ExitCode.FAILED, "400");
        printed("config schema delete pool/");
        run("config schema get pool/", "").assertFails(ExitCode.FAILED, "404");
    }

    @Test
    void commandsSendTheTokenAndReportAMissingPermission(@TempDir Path directory) throws IOException {
        try (TestServer secured = TestServer.start()) {
            secured.node().useNewestFormat();
            secured.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            secured.put("/v1/access/roles/own", "{\"permissions\":[\"write key bob/*\",\"read lock bob\"]}");
            secured.put("/v1/access/users/bob", "{\"roles\":[\"own\"]}");
            Path file = directory.resolve("bob.access");
            AccessFile.write(
                    file,
                    secured.post("/v1/access/tokens", "{\"user\":\"bob\"}")
                            .json()
                            .path("token")
                            .asString());
            secured.put("/v1/access", "{\"mode\":\"enforce\"}");
            await().atMost(CommandRun.TIMEOUT)
                    .until(() -> secured.get("/v1/status").status() == 401);
            Map<String, String> bob =
                    Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + secured.port(), AccessFile.VARIABLE, file.toString());

            byte[] lines = (put("bob/a", "1") + put("ann/a", "1")).getBytes(StandardCharsets.UTF_8);
            new CommandRun(bob, "kv load", lines).assertFails(ExitCode.FAILED, "1 applied, 1 refused");
            new CommandRun(bob, "election observe bob --count 1", lines).output();
            for (String line :
                    List.of("kv export", "kv compact 1", "events --follow", "locks acquire bob", "members drain n1")) {
                new CommandRun(bob, line, lines).assertFails(ExitCode.FAILED, "403");
            }
        }
    }

    @Test
    void anUnreachableNodeIsExitCode69() throws IOException {
        // A socket that is bound but does not listen refuses connections, and keeps other tests off its port.
        try (var unused = new Socket()) {
            unused.bind(new InetSocketAddress("127.0.0.1", 0));
            for (String line : List.of("kv load", "kv export", "lease keep-alive 1", "events --follow")) {
                new CommandRun(unused.getLocalPort(), line, put("a", "1").getBytes(StandardCharsets.UTF_8))
                        .assertFails(ExitCode.UNAVAILABLE, "no node answers");
            }
        }
    }
}
