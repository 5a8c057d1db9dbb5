package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tables that say what each kind of client gets, and those clients on one server. The application's things are called app. */
public final class RightsMatrix {
    /** The last columns of a table. The first is a client without a token while rights are off. */
    public static final List<String> CLIENTS = List.of(
            "off",
            "anonymous",
            "wrong_token",
            "user_without_role",
            "app_inside",
            "app_outside",
            "cluster_reader",
            "cluster_operator",
            "root");

    private static final List<String> KINDS =
            List.of("key", "config", "lock", "process", "ledger", "channel", "group", "chat");

    private final TestServer server;
    private final Map<String, String> tokens = new HashMap<>();

    /** One line of a table. */
    public record Row(List<String> fields) {
        public String expected(String client) {
            return fields.get(fields.size() - CLIENTS.size() + CLIENTS.indexOf(client));
        }
    }

    /** Makes the users, and leaves rights off. The password of root is "right". @param server whose node leads, or is about to */
    public RightsMatrix(TestServer server) {
        this.server = server;
        await().until(() -> server.put("/v1/access/users/root", "{\"roles\":[\"root\"],\"password\":\"right\"}")
                        .status()
                == 201);
        makeToken("root");
        done("root", "PUT /v1/access/users/user_without_role {\"roles\":[]}");
        makeToken("user_without_role");
        makeUser("app_inside", below("app"));
        makeUser("app_outside", below("other"));
        makeUser("cluster_reader", List.of("read cluster"));
        makeUser("cluster_operator", List.of("read cluster", "write cluster"));
        tokens.put("wrong_token", token("root") + "0");
    }

    /** @param table a file in {@code access} */
    public static List<Row> rows(String table) throws IOException {
        try (InputStream in = RightsMatrix.class.getResourceAsStream("/access/" + table)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(RightsMatrix::row)
                    .toList();
        }
    }

    private static Row row(String line) {
        String commaOutsideOfQuotes = ",(?=([^\"]*\"[^\"]*\")*[^\"]*$)";
        return new Row(Stream.of(line.split(commaOutsideOfQuotes, -1))
                .map(field -> field.replace("\"", ""))
                .toList());
    }

    private static List<String> below(String prefix) {
        List<String> permissions = new ArrayList<>();
        for (String kind : KINDS) {
            permissions.add("read " + kind + " " + prefix + "*");
            permissions.add("write " + kind + " " + prefix + "*");
        }
        return permissions;
    }

    private void makeUser(String name, List<String> permissions) {
        done(
                "root",
                "PUT /v1/access/roles/" + name + " {\"permissions\":[\"" + String.join("\",\"", permissions) + "\"]}");
        done("root", "PUT /v1/access/users/" + name + " {\"roles\":[\"" + name + "\"]}");
        makeToken(name);
    }

    private void makeToken(String user) {
        HttpReply made = server.post("/v1/access/tokens", "{\"user\":\"" + user + "\"}");
        assertEquals(201, made.status(), made::body);
        tokens.put(user, made.json().path("token").asString());
    }

    /** Empty for those who show none. */
    public String token(String client) {
        return tokens.getOrDefault(client, "");
    }

    /** Sets the mode that a column is about. */
    public void prepareFor(String client) {
        String mode = client.equals("off") ? "off" : "enforce";
        done("root", "PUT /v1/access {\"mode\":\"" + mode + "\",\"force\":true}");
    }

    /** Asks for something that the client gets. @param request a method, a path and perhaps a body */
    public HttpReply done(String client, String request) {
        String[] parts = request.split(" ", 3);
        HttpReply answer = server.send(
                parts[0], parts[1], parts.length < 3 ? "" : parts[2], "Authorization: Bearer " + token(client));
        assertEquals(2, answer.status() / 100, () -> request + ": " + answer.body());
        return answer;
    }
}
