package dev.parley.http.cli.run;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.http.cli.run.StepResult.StepFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ProgramUrlTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    private ServerSocket program;

    @BeforeEach
    void listen() throws IOException {
        program = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    }

    @AfterEach
    void close() throws IOException {
        program.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET  | HTTP/1.1 200 OK     |
        POST | HTTP/1.1 204 Done   |
        GET  | HTTP/1.1 503 secret | HTTP 503
        POST | HTTP/1.1 401 secret | HTTP 401
        GET  | HTTP/1.1 302 Found  | HTTP 302 (redirects are not followed)
        POST | HTTP/1.1 307 Moved  | HTTP 307 (redirects are not followed)
        GET  | +OK secret          | the response is not HTTP
        """)
    void onlyASuccessCountsAndNoReasonQuotesTheResponse(String method, String status, String reason) throws Exception {
        CompletableFuture<StepResult> result = send("http", method, Optional.empty());

        try (Socket socket = program.accept()) {
            String request = readRequest(socket);
            write(socket, status + "\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n");

            assertTrue(request.startsWith(method + " /health?a=1 HTTP/1.1"), request);
            assertFalse(request.contains("Authorization") || request.contains("Parley"), request);
            assertEquals(reason == null ? StepResult.SUCCEEDED : new StepFailed(reason), result.get());
        }
    }

    @Test
    void aClosedPortIsNamed() throws Exception {
        program.close();

        assertEquals(
                new StepFailed("connection refused"),
                send("http", "GET", Optional.empty()).get());
    }

    @Test
    void anEndlessBodyIsCutOff() throws Exception {
        CompletableFuture<StepResult> result = send("http", "GET", Optional.empty());

        try (Socket socket = program.accept()) {
            readRequest(socket);
            write(socket, OK + "\r\n");
            assertThrows(IOException.class, () -> writeUntilClosed(socket, "x".repeat(50_000)));
        }
        assertEquals(StepResult.SUCCEEDED, result.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Slow-Header: ", "\r\n"})
    void cancellingClosesAConnectionThatTrickles(String start) throws Exception {
        CompletableFuture<StepResult> result = send("http", "GET", Optional.empty());

        try (Socket socket = program.accept()) {
            readRequest(socket);
            write(socket, OK + start);

            assertTrue(result.cancel(false));
            assertThrows(IOException.class, () -> writeUntilClosed(socket, "x"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theServersCertificateIsVerified(boolean isTrusted, @TempDir Path directory) throws Exception {
        TestCertificate root = TestCertificate.root("root", 9);
        Path key = directory.resolve("program.pem");
        root.issue("program", Usage.NODE, 9, "127.0.0.1").writeWithKey(key);
        Path authorities = Files.writeString(directory.resolve("ca.pem"), root.pem());
        SSLContext tls = ClientTls.context(Optional.empty(), Optional.of(key), Instant.now());
        program.close();
        program = tls.getServerSocketFactory().createServerSocket(0, 5, program.getInetAddress());

        CompletableFuture<StepResult> result =
                send("https", "GET", Optional.of(authorities).filter(file -> isTrusted));

        try (Socket socket = program.accept()) {
            if (isTrusted) {
                readRequest(socket);
                write(socket, OK + "Content-Length: 0\r\n\r\n");
                assertEquals(StepResult.SUCCEEDED, result.get());
            } else {
                assertThrows(IOException.class, socket.getInputStream()::read);
                assertTrue(
                        result.get().toString().contains("certificate is not trusted"),
                        result.get().toString());
            }
        }
    }

    private CompletableFuture<StepResult> send(String scheme, String method, Optional<Path> authorities) {
        return ProgramUrl.parse(scheme + "://127.0.0.1:" + program.getLocalPort() + "/health?a=1")
                .orElseThrow()
                .send(method, authorities, Duration.ofMinutes(5));
    }

    private static String readRequest(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private static void writeUntilClosed(Socket socket, String text) throws IOException, InterruptedException {
        while (!socket.isClosed()) {
            write(socket, text);
            Thread.sleep(20);
        }
    }
}
