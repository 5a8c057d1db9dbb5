package dev.parley.http.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An in-memory node that enforces access control. {@link #GREEDY} and {@link #MODEST} may do nearly everything, but are not root. */
final class SharedNode implements AutoCloseable {
    static final String GREEDY = "orders";
    static final String MODEST = "billing";
    static final String ROOT = "admin";

    private static final int COMMANDS_IN_FLIGHT = 1_000;

    private record Connection(Socket socket, InputStream in) {}

    /** Accepts the built-in kinds of processes, and runs none. */
    private static final class Registrar implements ProcessService {
        private final Kinds kinds = InstalledKinds.with(List.of());

        @Override
        public Kinds kinds() {
            return kinds;
        }

        @Override
        public Optional<ProcessHost> host() {
            return Optional.empty();
        }
    }

    private final SingleNode node = SingleNode.start();
    private final AtomicLong leadNanos = new AtomicLong();
    private final TestServer server =
            TestServer.start(node.replica(), () -> System.nanoTime() + leadNanos.get(), new Registrar());
    private final Map<String, String> credentials = new HashMap<>();
    private final Map<String, Connection> connections = new HashMap<>();
    private final Path rootFile;

    SharedNode(Path directory) throws IOException {
        node.useNewestFormat();
        server.put("/v1/access/users/" + ROOT, "{\"roles\":[\"root\"]}");
        addCredential(ROOT, server.post("/v1/access/tokens", "{\"user\":\"" + ROOT + "\"}"));
        rootFile = Files.writeString(directory.resolve(ROOT), credentials.get(ROOT));
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> server.get("/v1/status").status() == 401);
        done(
                ROOT,
                "PUT /v1/access/roles/team {'permissions':['read cluster','read key *','write key *','manage key *',"
                        + "'read config *','write config *','manage config *','write lock *','manage lock *',"
                        + "'read hook *','manage hook *','read process *','write process *','write channel *',"
                        + "'write chat *','manage chat *','write group *','manage access *']}");
        addUser(GREEDY);
        addUser(MODEST);
    }

    void addUser(String name) {
        done(ROOT, "PUT /v1/access/users/" + name + " {'roles':['team']}");
        addCredential(name, done(ROOT, "POST /v1/access/tokens {'user':'" + name + "'}"));
    }

    private void addCredential(String user, HttpReply created) {
        credentials.put(
                user,
                "Authorization: Bearer " + created.json().required("token").asString());
    }

    /** An address of this node that a hook may call. */
    String ownUrl() {
        return "http://127.0.0.1:" + server.port() + "/livez";
    }

    /**
     * Sends a request on the user's own connection, because thousands of connections would use up the machine's ports.
     *
     * @param request a method, a target and perhaps a body, in which a single quote stands for a double one
     */
    HttpReply send(String user, String request, String... headers) {
        String[] parts = request.replace('\'', '"').split(" ", 3);
        String body = parts.length < 3 ? "" : parts[2];
        List<String> lines = new ArrayList<>(List.of(headers));
        lines.addFirst(parts[0] + " " + parts[1] + " HTTP/1.1");
        lines.addAll(List.of("Host: localhost", credentials.get(user), "Content-Length: " + body.length(), "", body));
        try {
            if (!connections.containsKey(user)) {
                Socket socket = server.connect();
                connections.put(user, new Connection(socket, new BufferedInputStream(socket.getInputStream())));
            }
            Connection connection = connections.get(user);
            connection
                    .socket()
                    .getOutputStream()
                    .write(String.join("\r\n", lines).getBytes(UTF_8));
            HttpReply reply = HttpReply.read(connection.in(), false);
            if (reply.header("Connection").filter("close"::equals).isPresent()) {
                connections.remove(user).socket().close();
            }
            return reply;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    HttpReply done(String user, String request, String... headers) {
        HttpReply reply = send(user, request, headers);
        assertEquals(2, reply.status() / 100, () -> user + ": " + request + ": " + reply);
        return reply;
    }

    /** Submits commands past the API, for the limits that single requests would take minutes to fill. */
    void submit(String user, int count, IntFunction<Submission> numbered) {
        disconnect();
        for (int first = 0; first < count; first += COMMANDS_IN_FLIGHT) {
            List<CompletableFuture<Replica.Result>> results = new ArrayList<>();
            for (int number = first; number < Math.min(count, first + COMMANDS_IN_FLIGHT); number++) {
                var result = new CompletableFuture<Replica.Result>();
                node.replica().submit(numbered.apply(number).by(user), Duration.ofMinutes(1), result::complete);
                results.add(result);
            }
            results.stream()
                    .map(CompletableFuture::join)
                    .forEach(result -> assertTrue(
                            result instanceof Replica.Result.Decided decided
                                    && decided.outcome() instanceof Outcome.Done,
                            result::toString));
        }
    }

    void advanceClocks(Duration time) {
        disconnect();
        leadNanos.addAndGet(time.toNanos());
        node.advanceClock(time);
    }

    long revision() {
        return done(ROOT, "GET /v1/kv?limit=1").revision();
    }

    /** The limit's entry in the node's load. */
    JsonNode usage(CountedLimit limit) {
        JsonNode load = done(ROOT, "GET /v1/load").json();
        return Stream.of("limits", "evicting_limits")
                .flatMap(field -> load.path(field).valueStream())
                .filter(usage -> usage.path("limit").asString().equals(limit.text()))
                .findFirst()
                .orElseThrow();
    }

    long used(CountedLimit limit) {
        return usage(limit).required("used").asLong();
    }

    long heldBy(CountedLimit limit, String user) {
        return usage(limit)
                .required("holders")
                .valueStream()
                .filter(holder -> holder.path("user").asString().equals(user))
                .mapToLong(holder -> holder.path("used").asLong())
                .sum();
    }

    /** Runs a command as root. */
    CommandRun run(String line) {
        disconnect();
        return new CommandRun(
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port(), "PARLEY_ACCESS_FILE", rootFile.toString()),
                line,
                new byte[0]);
    }

    /** The warning of {@code parley doctor} about a limit, with its remedy; empty if there is none. */
    String warning(CountedLimit limit) {
        CommandRun doctor = run("doctor --json");
        doctor.exitCode();
        List<JsonNode> findings = new HttpReply(
                        200, List.of(), doctor.outputSoFar().getBytes(UTF_8))
                .json()
                .findParents("what");
        assertFalse(findings.isEmpty(), () -> doctor.outputSoFar() + doctor.errors());
        return findings.stream()
                .filter(finding ->
                        finding.path("what").asString().matches(".* uses \\d+ of \\d+ " + limit.text() + "(;.*)?"))
                .map(finding -> finding.path("what").asString() + "\n"
                        + finding.path("remedy").asString())
                .findFirst()
                .orElse("");
    }

    /** The node closes idle connections, so none is kept during a long step. */
    private void disconnect() {
        for (Connection connection : connections.values()) {
            try {
                connection.socket().close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        connections.clear();
    }

    @Override
    public void close() {
        disconnect();
        server.close();
        node.close();
    }
}
