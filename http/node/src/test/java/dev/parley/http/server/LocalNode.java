package dev.parley.http.server;

import dev.parley.store.command.Command;
import dev.parley.store.command.Submission;
import java.time.Duration;

/** A cluster of one node in memory with an HTTP server, for tests of other packages. */
public final class LocalNode implements AutoCloseable {
    private final TestServer server = TestServer.start();

    public String url() {
        return "http://127.0.0.1:" + server.port();
    }

    /** The body of a GET. */
    public String get(String target) {
        return server.get(target).body();
    }

    public void put(String target, byte[] body) {
        server.send("PUT", target, body);
    }

    /** Submits a command and waits for its outcome. */
    public void submit(Command command) {
        server.node().replica().submit(Submission.of(command), Duration.ofSeconds(10));
    }

    @Override
    public void close() {
        server.close();
    }
}
