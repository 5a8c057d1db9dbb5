package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevProcessTest {
    /** Shorter than the requests that a stopping node must not wait for. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(45);

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();

    @Test
    void devPrintsFiveLinesServesStopsInTimeAndContinues() throws IOException {
        int port = TestPorts.free(2);
        try (var dev = dev(port)) {
            dev.awaitLine(line -> line.startsWith("try"));
            assertEquals(201, client.put(port, "greeting", "hello").status());
            assertEquals("hello", client.value(port, "greeting"));
            assertEquals(5, dev.out().size(), dev.out().toString());
            assertTrue(dev.out().get(1).contains("(new)"), dev.out().toString());
            assertEquals("url    http://127.0.0.1:" + port, dev.out().get(3));
            assertEquals(List.of(), dev.err());

            dev.terminate();
            assertEquals(0, dev.awaitExit(STOPS_WITHIN));
            assertEquals(5, dev.out().size());
        }
        try (var dev = ParleyProcess.start(
                directory, "dev", "--port", Integer.toString(port), "--log-format", "json", "--log-file", "x.log")) {
            dev.awaitLine(line -> line.startsWith("try"));
            assertTrue(dev.out().get(1).contains("(continued)"), dev.out().toString());
            assertEquals("hello", client.value(port, "greeting"));
            aSecondProcessOnTheSameDirectoryIsRefusedInOneSentence(dev, port);
            for (String line : Files.readAllLines(directory.resolve("x.log"))) {
                assertEquals("dev", Endpoint.JSON.readTree(line).path("node").asString());
            }
        }
        List<String> log = Files.readAllLines(directory.resolve("data/dev/parley.log"));
        assertTrue(log.stream().allMatch(line -> line.matches("at=\\S+Z level=[A-Z]+ node=dev logger=\\S+ msg=.*")));
    }

    private void aSecondProcessOnTheSameDirectoryIsRefusedInOneSentence(ParleyProcess first, int port) {
        try (var second = dev(port + 1)) {
            assertEquals(ExitCode.FAILED, second.awaitExit(ParleyProcess.PATIENCE));
            assertEquals(
                    List.of("parley: the data directory ./data/dev is in use by process " + first.pid()
                            + "; stop that process, or choose another directory with --data"),
                    second.err());
            assertEquals(List.of(), second.out());
        }
        assertEquals(201, client.put(port, "a", "b").status());
    }

    @Test
    void aTakenPortIsOneSentenceThatNamesTheFlagAndLeavesNothingLocked() throws IOException {
        int port = TestPorts.free(1);
        try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertEquals(port, taken.getLocalPort());
            try (var dev = dev(port)) {
                assertEquals(ExitCode.FAILED, dev.awaitExit(ParleyProcess.PATIENCE));
                assertEquals(
                        List.of("parley: port " + port + " of 127.0.0.1 is taken; choose another one with --port"),
                        dev.err());
            }
        }
        int zookeeper = port + 10_000;
        try (var taken = new ServerSocket(zookeeper, 1, InetAddress.getLoopbackAddress())) {
            assertEquals(zookeeper, taken.getLocalPort());
            try (var dev = ParleyProcess.start(
                    directory,
                    "dev",
                    "--port",
                    Integer.toString(port),
                    "--zookeeper.embedded.client-port",
                    Integer.toString(zookeeper))) {
                assertEquals(ExitCode.FAILED, dev.awaitExit(ParleyProcess.PATIENCE));
                assertEquals(1, dev.err().size(), dev.err().toString());
                assertTrue(
                        dev.err().getFirst().startsWith("parley: port " + zookeeper),
                        dev.err().getFirst());
            }
            try (var dev = dev(port)) {
                dev.awaitLine(line -> line.startsWith("try"));
                assertEquals(List.of(), dev.err(), "a port that nobody chose is another one then");
            }
        }
    }

    @Test
    @Tag("extended")
    void aStoppingNodeEndsRunningRequestsAndWaitsForNoClientThatNeverFinishes() throws IOException {
        int port = TestPorts.free(1);
        try (var dev = dev(port)) {
            dev.awaitLine(line -> line.startsWith("try"));
            // A long poll is a running request; it ends with an answer, not with a broken connection.
            var waiting = CompletableFuture.supplyAsync(() -> client.longPoll(port, "never", Duration.ofSeconds(60)));
            try (var endless = new Socket(InetAddress.getLoopbackAddress(), port)) {
                endless.getOutputStream()
                        .write("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
                var sending = CompletableFuture.runAsync(() -> sendUntilCutOff(endless));
                // Curator's latch reports an error when it is closed in the middle of an election.
                ParleyProcess.await(
                        "long poll under way, and a leader",
                        () -> client.get(port, "/v1/status").body().contains("\"role\":\"leader\""));
                dev.terminate();
                KvClient.Answer answer = waiting.join();
                assertEquals(404, answer.status(), answer::toString);
                assertEquals(0, dev.awaitExit(STOPS_WITHIN), () -> dev.err().toString());
                assertEquals(List.of(), dev.err());
                sending.join();
            }
        }
        List<String> log = Files.readAllLines(directory.resolve("data/dev/parley.log"));
        assertTrue(log.getLast().endsWith("msg=stopped"), log.getLast());
        assertEquals(
                List.of(),
                log.stream().filter(line -> line.contains("level=ERROR")).toList());
    }

    private static void sendUntilCutOff(Socket client) {
        try {
            while (true) {
                client.getOutputStream().write('x');
                LockSupport.parkNanos(100_000_000);
            }
        } catch (IOException cutOff) {
            // As it should be.
        }
    }

    private ParleyProcess dev(int port) {
        return ParleyProcess.start(directory, "dev", "--port", Integer.toString(port));
    }
}
