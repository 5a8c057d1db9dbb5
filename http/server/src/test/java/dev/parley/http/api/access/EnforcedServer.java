package dev.parley.http.api.access;

import static dev.parley.store.GenerousWaits.awaitEagerly;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A server that enforces rights, and an administrator who makes users. */
final class EnforcedServer implements AutoCloseable {
    private final TestServer server;
    private final String root;

    EnforcedServer() {
        this(leading(TestServer.start()));
    }

    /** @param server whose node leads, or is about to */
    EnforcedServer(TestServer server) {
        this.server = server;
        awaitEagerly()
                .until(() -> server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}")
                                .status()
                        == 201);
        root = token("ann");
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
        awaitEagerly().until(() -> server.get("/v1/status").status() == 401);
    }

    static TestServer leading(TestServer server) {
        server.node().useNewestFormat();
        return server;
    }

    /** The token in a header of {@link #token}. */
    static String bare(String header) {
        return header.substring(header.lastIndexOf(' ') + 1);
    }

    TestServer server() {
        return server;
    }

    /** The header of the administrator. */
    String root() {
        return root;
    }

    /** @param headers of who makes it. @return the header by which the user proves who it is */
    String token(String user, String... headers) {
        HttpReply made = server.post("/v1/access/tokens", "{\"user\":\"" + user + "\"}", headers);
        assertEquals(201, made.status(), made::body);
        return "Authorization: Bearer " + made.json().path("token").asString();
    }

    /** Makes a user with a role of the same name. @return as {@link #token} */
    String user(String name, String... permissions) {
        role(name, permissions);
        done("PUT /v1/access/users/" + name + " {\"roles\":[\"" + name + "\"]}");
        return token(name, root);
    }

    void role(String name, String... permissions) {
        done("PUT /v1/access/roles/" + name + " {\"permissions\":[\"" + String.join("\",\"", permissions) + "\"]}");
    }

    /** @param request a method, a path and perhaps a body */
    HttpReply send(String request, String header) {
        String[] parts = request.split(" ", 3);
        return server.send(parts[0], parts[1], parts.length < 3 ? "" : parts[2], header);
    }

    /** Asks for something as the administrator, who gets it. */
    JsonNode done(String request) {
        HttpReply answer = send(request, root);
        assertEquals(2, answer.status() / 100, () -> request + ": " + answer.body());
        return answer.body().startsWith("{") ? answer.json() : MissingNode.getInstance();
    }

    @Override
    public void close() {
        server.close();
    }
}
