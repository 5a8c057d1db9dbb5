package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.api.access.RightsMatrix.Row;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.http.server.TestServer;
import dev.parley.store.turns.LockedWaitCheck;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * What each method of each route gives each kind of client, as {@code access/matrix.csv} says.
 *
 * <p>The columns {@code kind}, {@code verb} and {@code on} describe the required permission to the reader, and the test ignores them. Each
 * further column is a client. {@code off} has no token and calls while access control is off. {@code app_inside} may read and write the
 * names that begin with {@code app}, which the requests use, and {@code app_outside} only the names that begin with {@code other}.
 *
 * <p>Beside {@code ok}, 401 and 403, a client can get {@code nothing}: an answer that tells nothing of the application, such as a filtered
 * list.
 */
@ExtendWith(LockedWaitCheck.class)
final class RightsMatrixTest {
    private static final String TABLE = "matrix.csv";
    private static final Pattern OF_APPLICATION = Pattern.compile("\\bapp\\b");

    private static final Map<String, String> QUERIES = Map.ofEntries(
            Map.entry("GET /v1/kv", "prefix=app/"),
            Map.entry("DELETE /v1/kv", "prefix=app/"),
            Map.entry("DELETE /v1/access/tokens", "user=somebody"),
            Map.entry("DELETE /v1/access/users/<name>/holdings", "kind=leases"),
            Map.entry("GET /v1/calendar", "schedule=@daily"),
            Map.entry("GET /v1/export", "prefix=app/"),
            Map.entry("GET /v1/watch", "prefix=app/"),
            Map.entry("GET /v1/config", "prefix=app/"),
            Map.entry("GET /v1/config-trials", "prefix=app/"),
            Map.entry("GET /v1/config-secrets", "prefix=app/"),
            Map.entry("GET /v1/config-diff", "prefix=app/&from=0"),
            Map.entry("GET /v1/config-history", "prefix=app/"),
            Map.entry("GET /v1/config-watch", "prefix=app/"),
            Map.entry("PUT /v1/config-protections", "prefix=app/prod/"),
            Map.entry("DELETE /v1/config-protections", "prefix=app/prod/"),
            Map.entry("PUT /v1/config-freezes", "prefix=app/prod/"),
            Map.entry("DELETE /v1/config-freezes", "prefix=app/prod/"),
            Map.entry("GET /v1/proof", "revision=1"),
            Map.entry("GET /v1/proof/consistency", "from=0&to=1"),
            Map.entry("GET /v1/access/check", "permission=read%20key%20a"));

    private static final String PROCESS = "'kind':'heartbeat','arguments':{'key':'app/beat'}";
    private static final String STAGES = "'stages':[{'percent':100,'for':'1h'}]";

    private static final Map<String, String> BODIES = Map.ofEntries(
            Map.entry("POST /v1/txn", "{'success':[{'put':{'key':'app/t','value':'x'}}]}"),
            Map.entry("POST /v1/bulk", "{'put':{'key':'app/b','value':'x'}}\n"),
            Map.entry("POST /v1/leases", "{'ttl':'1h'}"),
            Map.entry("POST /v1/restore", "{'prefix':'app/','revision':1}"),
            Map.entry("POST /v1/locks/<name>", "{'owner':'b','ttl':'5s'}"),
            Map.entry("POST /v1/ledgers/<context>/entries", "{'key':'k','value':'v'}"),
            Map.entry("POST /v1/config-acks", "{'client':'b','prefix':'app/','revision':1,'status':'applied'}"),
            Map.entry("POST /v1/config-trials", "{'rollout':<rollout>,'client':'b','session':'s','status':'rejected'}"),
            Map.entry("POST /v1/config-releases", "{'changes':[{'path':'app/2','value':1}]}"),
            Map.entry("POST /v1/config-reviews", "{'changes':[{'path':'app/3','value':1}]}"),
            Map.entry("POST /v1/config-seals", "{'layer':'app/prod/','value':'x'}"),
            Map.entry("POST /v1/config-plans", "{'rollback':{'prefix':'app/','revision':1}}"),
            Map.entry("POST /v1/config-rollbacks", "{'prefix':'app/','revision':1}"),
            Map.entry("POST /v1/config-rollouts", "{'changes':[{'path':'app/2','value':2}]," + STAGES + "}"),
            Map.entry("POST /v1/processes:batch", "{'items':[{'name':'app-b'," + PROCESS + "}]}"),
            Map.entry("POST /v1/singletons", "{'name':'app-s','wait_for':'registered'," + PROCESS + "}"),
            Map.entry("PUT /v1/access", "{'mode':'enforce','force':true}"),
            Map.entry("POST /v1/access/tokens", "{'user':'somebody'}"));

    /** What the application has that no revision records. */
    private static final List<String> WITHOUT_REVISION =
            List.of("/v1/groups/app", "/v1/chat/rooms/app/messages", "/v1/channels/app/messages");

    /** What stands for the placeholder of a path, by how the path begins; otherwise app does. */
    private final Map<String, String> names = new HashMap<>(Map.of("/v1/members/", "n9", "/v1/hooks/", "h1"));

    private ProcessNode node;
    private RightsMatrix matrix;

    private record Got(int status, String body) {}

    @BeforeEach
    void start(@TempDir Path output) {
        node = new ProcessNode(output);
        matrix = new RightsMatrix(node.server());
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static String name(Row row) {
        return row.fields().get(0) + " " + row.fields().get(1);
    }

    @Test
    void theMatrixHasARowForEachMethodOfEachRoute() throws IOException {
        Set<String> listed = new TreeSet<>();
        RightsMatrix.rows(TABLE).forEach(row -> listed.add(name(row)));
        Set<String> missing = new TreeSet<>();
        TestServer.routes().stream()
                .filter(route -> !route.template().startsWith("/internal/")
                        && !route.template().startsWith("/v3"))
                .forEach(route -> route.handlers().keySet().stream()
                        .filter(method -> !method.equals("HEAD"))
                        .map(method -> method + " " + route.template())
                        .filter(name -> !listed.contains(name))
                        .forEach(missing::add));
        assertEquals(Set.of(), missing, "nobody has said what these routes take");
    }

    @Test
    void everyRouteGivesEachClientWhatTheMatrixSays() throws Exception {
        List<String> wrong = new ArrayList<>();
        for (String client : RightsMatrix.CLIENTS) {
            if (client.equals("app_outside")) {
                continue; // has a test of its own, in which the application has something to lose
            }
            matrix.prepareFor(client);
            for (Row row : RightsMatrix.rows(TABLE)) {
                compare(row, client, wrong);
                if (name(row).equals("PUT /v1/access")) {
                    matrix.prepareFor(client);
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    @Test
    @Tag("slow")
    void theRightKindWithAnotherNameTellsAndChangesNothingOfTheApplication() throws Exception {
        matrix.prepareFor("app_outside");
        fillApplication();
        List<String> wrong = new ArrayList<>();
        List<String> before = withoutRevision();
        for (Row row : RightsMatrix.rows(TABLE)) {
            if (name(row).equals("GET /v1/config-instances")) {
                // An instance is counted only for a few seconds after its request.
                matrix.done("app_inside", "GET /v1/config-apps/app?client=a");
            }
            long revision = revision();
            compare(row, "app_outside", wrong);
            String expected = row.expected("app_outside");
            if (!expected.equals("ok") && revision() != revision) {
                wrong.add(name(row) + " has changed something");
            }
            if (expected.equals("nothing") && name(row).startsWith("GET ") && !tells(send(row, "app_inside"))) {
                wrong.add(name(row) + " has nothing to leave out");
            }
        }
        assertEquals("", String.join("\n", wrong));
        assertEquals(before, withoutRevision());
    }

    private long revision() {
        return matrix.done("root", "GET /v1/kv/app/1").revision();
    }

    private List<String> withoutRevision() {
        return WITHOUT_REVISION.stream()
                .map(path -> matrix.done("root", "GET " + path).body())
                // A room's position changes to a shorter encoding about a second after the last message.
                .map(body -> body.replaceAll("\"position\":\"[^\"]*\"", ""))
                .toList();
    }

    private String idOf(String request) {
        return matrix.done("app_inside", request.replace('\'', '"'))
                .json()
                .path("id")
                .asString();
    }

    /** Gives the application one thing of each kind. */
    private void fillApplication() {
        String lease = idOf("POST /v1/leases {'ttl':'1h'}");
        matrix.done("root", "PUT /v1/quotas/app/* {\"keys\":100}");
        matrix.done("root", "PUT /v1/config-schemas/app/1 {}");
        for (String request : List.of(
                "PUT /v1/kv/app/1?lease=" + lease + " x",
                "PUT /v1/config/app/1 1",
                "PUT /v1/config/app/_base/pool 1",
                "POST /v1/config-acks {'client':'a','prefix':'app/','revision':1,'status':'applied'}",
                "POST /v1/locks/app-l {'owner':'a','ttl':'1h'}",
                "POST /v1/semaphores/app-p {'owner':'a','ttl':'1h','limit':2}",
                "POST /v1/elections/app-e {'candidate':'a','ttl':'1h'}",
                "POST /v1/ledgers/app/entries {'key':'k','value':'v'}",
                "PUT /v1/processes/app {" + PROCESS + "}",
                "PUT /v1/groups/app/members/app?ttl=1h",
                "POST /v1/channels/app/messages {'data':1}",
                "POST /v1/chat/rooms/app/messages {'user':'a','text':'x'}")) {
            matrix.done("app_inside", request.replace('\'', '"'));
        }
        matrix.done("root", "PUT /v1/config-protections?prefix=app/prod/ {}");
        matrix.done("root", "PUT /v1/config-freezes?prefix=app/prod/");
        names.put("/v1/config-reviews/", idOf("POST /v1/config-reviews {'changes':[{'path':'app/3','value':1}]}"));
        String rollout = idOf("POST /v1/config-rollouts {'changes':[{'path':'app/1','value':2}]," + STAGES + "}");
        names.putAll(Map.of("/v1/leases/", lease, "/v1/config-rollouts/", rollout, "/v1/config-proposals/", rollout));
    }

    private static boolean tells(Got got) {
        return OF_APPLICATION.matcher(got.body()).find();
    }

    private void compare(Row row, String client, List<String> wrong) throws Exception {
        String expected = row.expected(client);
        Got got = send(row, client);
        int status = got.status();
        boolean isAnswered = status != 401 && status != 403 && (status < 500 || status == 503);
        boolean fits =
                switch (expected) {
                    case "ok" -> isAnswered;
                    // The answer to a change may repeat the names in its request.
                    case "nothing" ->
                        (status / 100 == 2 || status == 404) && !(tells(got) && !BODIES.containsKey(name(row)));
                    default -> expected.equals(Integer.toString(status));
                };
        if (!fits) {
            wrong.add(row.fields().get(0) + " " + target(row) + " for " + client + ": " + got + " instead of "
                    + expected + " (a request gets its query from QUERIES and its body from BODIES)");
        }
    }

    private String target(Row row) {
        String route = row.fields().get(1);
        String name = names.entrySet().stream()
                .filter(entry -> route.startsWith(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("app");
        String path = route.replaceFirst("(?<=/quotas/)<prefix>", "app/*")
                .replaceFirst("<(key|path|prefix)>", "app/1")
                .replaceAll("<(token|sequence)>", "1")
                .replace("<label>", "main")
                .replace("/spring/<file>", "/spring/app-app.yml")
                .replaceAll("<[a-z]+>", name);
        return QUERIES.containsKey(name(row)) ? path + "?" + QUERIES.get(name(row)) : path;
    }

    /** Uses a new connection, because the node closes one that has shown no valid token for ten seconds, even between two requests. */
    private Got send(Row row, String client) throws IOException {
        String method = row.fields().get(0);
        String body = method.equals("GET") || method.equals("DELETE")
                ? ""
                : BODIES.getOrDefault(name(row), "{}")
                        .replace("<rollout>", names.getOrDefault("/v1/config-rollouts/", "1"))
                        .replace('\'', '"');
        String token = matrix.token(client);
        String request = method + " " + target(row) + " HTTP/1.1\r\nHost: localhost\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n")
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
        try (Socket socket = node.server().connect()) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            InputStream in = new BufferedInputStream(socket.getInputStream());
            HttpReply head = HttpReply.read(in, true);
            boolean neverEnds = head.header("Content-Type").orElse("").startsWith("text/event-stream");
            return new Got(head.status(), neverEnds ? "" : head.withBodyFrom(in).body());
        }
    }
}
