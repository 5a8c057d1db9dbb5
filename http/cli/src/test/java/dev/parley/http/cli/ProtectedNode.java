package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An in-memory node whose profile {@code prod} is protected. Its users are {@code admin}, the writer {@code dev} and the approver {@code lead}. */
final class ProtectedNode implements AutoCloseable {
    private final TestServer server = TestServer.start();
    private final Path directory;

    ProtectedNode(Path directory) throws IOException {
        this.directory = directory;
        server.node().useNewestFormat();
        server.put("/v1/config/orders/prod/pool", "10");
        server.put("/v1/config/orders/prod/pool", "20");
        for (String role : List.of("developers", "leads")) {
            server.put("/v1/access/roles/" + role, "{\"permissions\":[\"read config *\",\"write config *\"]}");
        }
        addUser("admin", "root");
        addUser("dev", "developers");
        addUser("lead", "leads");
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
        ParleyProcess.await("enforcement", () -> server.get("/v1/status").status() == 401);
        output("admin", "config protect --profile prod --approvers leads");
    }

    private void addUser(String name, String role) throws IOException {
        server.put("/v1/access/users/" + name, "{\"roles\":[\"" + role + "\"]}");
        String token = server.post("/v1/access/tokens", "{\"user\":\"" + name + "\"}")
                .json()
                .required("token")
                .asText();
        Files.writeString(directory.resolve(name), "Authorization: Bearer " + token);
    }

    TestServer server() {
        return server;
    }

    String header(String user) throws IOException {
        return Files.readString(directory.resolve(user));
    }

    /** Runs a command whose standard input is {@code hunter2}. */
    CommandRun run(String user, String line) {
        return new CommandRun(
                Map.of(
                        "PARLEY_ENDPOINT",
                        "127.0.0.1:" + server.port(),
                        "PARLEY_ACCESS_FILE",
                        directory.resolve(user).toString()),
                line,
                "hunter2".getBytes(StandardCharsets.UTF_8));
    }

    String output(String user, String line) {
        return run(user, line).output().strip();
    }

    @Override
    public void close() {
        server.close();
    }
}
