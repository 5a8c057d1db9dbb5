package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With several nodes a command works while one of them serves, and nothing is written twice. */
final class NodeRequestTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer right;
    private String gone = "";

    @BeforeEach
    void start() throws IOException {
        right = server(200, "hello");
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            gone = "127.0.0.1:" + socket.getLocalPort();
        }
    }

    @AfterEach
    void stop() {
        right.stop(0);
    }

    private HttpServer server(int status, String body) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestMethod() + " " + status);
                exchange.getRequestBody().readAllBytes();
                if (status > 0) {
                    respond(exchange, status, body.length());
                    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        // On a slow machine, a command probes the node while it waits.
        server.createContext("/readyz", exchange -> {
            try (exchange) {
                respond(exchange, 200, -1);
            }
        });
        server.createContext("/livez", exchange -> {
            try (exchange) {
                respond(exchange, 200, -1);
            }
        });
        server.start();
        return server;
    }

    /** The JDK's server closes a connection on request without saying so, and the client might then reuse it. */
    private static void respond(HttpExchange exchange, int status, long length) throws IOException {
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, length);
    }

    private static String address(HttpServer server) {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private int run(String endpoints, String... arguments) {
        return run(StreamKind.OTHER, endpoints, arguments);
    }

    private int run(StreamKind errKind, String endpoints, String... arguments) {
        out.reset();
        err.reset();
        asked.clear();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                errKind,
                Map.of(Endpoint.VARIABLE, endpoints));
        return Main.run(List.of(arguments), terminal);
    }

    @Test
    void a401ToAWriteIsExplainedAlthoughJavaDiscardsItsBody() throws IOException {
        HttpServer refusing = server(401, "{}");
        try {
            assertEquals(ExitCode.FAILED, run(address(refusing), "members", "promote", "n2"));
            assertTrue(err.toString().startsWith("parley: The token is missing, "), err.toString());
            assertTrue(err.toString().contains("Set PARLEY_ACCESS_FILE"), err.toString());
            assertEquals(List.of("POST 401"), asked);
            assertEquals(ExitCode.FAILED, run(address(refusing), "kv", "get", "k"));
            assertTrue(err.toString().contains("Set PARLEY_ACCESS_FILE"), "a read gets the same advice: " + err);
        } finally {
            refusing.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        404 | {"title":"Not found","detail":"There is no key k."} | There is no key k. (HTTP 404)
        409 | {"title":"Frozen","outcome":"not-applied"}          | Frozen. This request changed nothing. (HTTP 409)
        504 | {"title":"Late","outcome":"unknown"}                | Late. This request may or may not have taken effect. (HTTP 504)
        422 | {"title":"Rejected","detail":"pool: too large"}     | Rejected: pool: too large. (HTTP 422)
        503 | {}                                                  | The request failed. (HTTP 503)
        """)
    void aProblemIsPrintedAsSentencesWithItsOutcome(int status, String problem, String message) {
        var refusal = new NodeRequest.Refusal(status, problem.getBytes(StandardCharsets.UTF_8));
        assertEquals(message, FailureMessages.refused(refusal).getMessage());
    }

    @Test
    void aPlainConnectionThatEndsWithoutAResponseSuggestsTls() throws IOException {
        HttpServer closing = server(0, "");
        try {
            assertEquals(ExitCode.UNAVAILABLE, run(address(closing), "kv", "get", "k"));
            String hint = "(if the node requires TLS, use https://" + address(closing) + ")";
            assertTrue(err.toString().contains(hint), err.toString());
        } finally {
            closing.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE", "PARLEY_ACCESS_FILE"})
    void aMissingFileIsReportedWithItsVariable(String variable) {
        var environment = Map.of(Endpoint.VARIABLE, address(right), variable, "tls//missing");
        new CommandRun(environment, "kv get k", new byte[0])
                .assertFails(ExitCode.FAILED, "tls/missing does not exist (set in " + variable + ")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE"})
    void aCaFileOrACertificateMakesHttpsTheDefaultScheme(String variable) {
        assertEquals("[https://n1:7070, http://n2:7070]", nodes("n1:7070,http://n2:7070", Map.of(variable, "a.pem")));
        assertEquals("[https://127.0.0.1:7070]", nodes("", Map.of(variable, "a.pem")));
        assertEquals("[http://n1:7070]", nodes("n1:7070", Map.of(variable, "")));
    }

    @Test
    void aCaFileThatACommandFindsByItselfMakesHttpsTheDefaultScheme() {
        var withAuthority = Endpoint.at("");
        withAuthority.otherwise(List.of("n1:7070"), List.of(Path.of("ca.pem")), Optional.empty());
        assertEquals("[https://n1:7070]", nodes(withAuthority, Map.of()));
    }

    @Test
    void theBenchmarkHasTheSameDefaultScheme() {
        new CommandRun(Map.of("PARLEY_CA_FILE", "a.pem"), List.of("bench", "--target", gone + ",http://" + gone))
                .assertFails(ExitCode.USAGE, "must have the same scheme");
    }

    private String nodes(String endpoint, Map<String, String> environment) {
        return nodes(Endpoint.at(endpoint), environment);
    }

    private String nodes(Endpoint endpoint, Map<String, String> environment) {
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                environment);
        return endpoint.nodes(terminal).toString();
    }

    @Test
    void whoCannotBeReachedIsPassedOver() {
        assertEquals(ExitCode.OK, run(gone + ", http://" + address(right), "kv", "get", "k"), err.toString());
        assertEquals("hello", out.toString());
        assertEquals(ExitCode.OK, run(gone + "," + address(right), "kv", "put", "k", "1"), err.toString());
        assertEquals(List.of("PUT 200"), asked);
        assertEquals(ExitCode.UNAVAILABLE, run(gone + ",http://" + gone + "/b", "kv", "get", "k"));
        assertTrue(
                err.toString().contains(gone + "; no node answers at http://" + gone + "/b; if Parley runs"),
                err.toString());
    }

    @Test
    void onlyARequestThatIsSafeToRepeatGoesOnAtTheNextNode() throws IOException {
        HttpServer starting = server(503, "{}");
        HttpServer broken = server(0, "");
        try {
            String all = address(starting) + "," + address(broken) + "," + address(right);
            assertEquals(ExitCode.OK, run(all, "kv", "get", "k"), err.toString());
            assertEquals("GET 200", asked.getLast());
            assertEquals(ExitCode.UNAVAILABLE, run(address(broken) + "," + address(right), "members", "promote", "n2"));
            assertEquals(List.of("POST 0"), asked);
            assertTrue(err.toString().endsWith("; the request may or may not have taken effect\n"), err.toString());
        } finally {
            starting.stop(0);
            broken.stop(0);
        }
    }

    @Test
    void anErrorThatAnotherNodeWouldRepeatIsTheAnswer() throws IOException {
        HttpServer missing = server(404, "{\"title\":\"Not found\",\"status\":404}");
        try {
            assertEquals(ExitCode.FAILED, run(address(missing) + "," + address(right), "kv", "get", "k"));
            assertEquals(List.of("GET 404"), asked);
        } finally {
            missing.stop(0);
        }
    }

    @Test
    void aTerminalIsToldWhichResponseIsLateAndAScriptIsNot() throws Exception {
        var script = new ByteArrayOutputStream();
        var scriptTerminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(script, StreamKind.OTHER),
                script,
                StreamKind.PIPE,
                Map.of());
        String notice = "parley: waiting for http://" + address(right) + " to respond to GET /v1/kv/slow\n";
        right.createContext("/v1/kv/slow", exchange -> {
            try (exchange) {
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> err.toString()
                        .endsWith(notice));
                exchange.sendResponseHeaders(200, 1);
                exchange.getResponseBody().write('v');
            }
        });

        // This wait begins earlier and ends later than the one that the terminal is told about.
        WaitNotice longerWait = WaitNotice.start(scriptTerminal, "a node");
        int exitCode = run(StreamKind.TERMINAL, address(right), "kv", "get", "slow", "--stale");
        longerWait.close();

        assertEquals(ExitCode.OK, exitCode, err.toString());
        assertEquals("v", out.toString());
        assertTrue(err.toString().endsWith(notice), err.toString());
        assertEquals("", script.toString());
    }

    @Test
    void aTlsHandshakeThatTimesOutIsNotANodeThatIsDown() throws IOException {
        // The kernel completes the connection, and nobody ever reads from it.
        try (var silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            var node =
                    NodeUrl.parse("https://127.0.0.1:" + silent.getLocalPort()).orElseThrow();
            var request = new NodeRequest(List.of(node), "GET", "/", new byte[0], Map.of(), Duration.ofSeconds(1));

            // On a stalled machine, the short timeout may expire before the connection is made.
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                var failure = assertThrows(
                        CommandFailure.class, () -> request.send(NodeAnswer::read, FailureMessages::refused));
                String message = String.valueOf(failure.getMessage());
                assertTrue(
                        message.startsWith(
                                "cannot establish a TLS connection to " + node + " (the handshake timed out)"),
                        message);
            });
        }
    }

    @Test
    void aNameThatNobodyKnowsIsNotANodeThatIsDown() {
        var node = NodeUrl.parse("node.example:7070").orElseThrow();
        assertEquals(
                "cannot resolve the host name in http://node.example:7070; check --endpoint or PARLEY_ENDPOINT",
                UrlExchange.describeUnreachable(node, new UnknownHostException("node.example")));
    }

    @Test
    void anExpiredCertificateIsNotBlamedOnTheCaFile() {
        String advice = UrlExchange.describeUnreachable(
                NodeUrl.parse("https://127.0.0.1:7070").orElseThrow(),
                new SSLException(new CertificateExpiredException()));
        assertTrue(advice.contains("renew the certificate"), advice);
    }
}
