package dev.parley.http.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import dev.parley.http.api.access.RightsMatrix;
import dev.parley.http.api.access.RightsMatrix.Row;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.TestServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What each call of the etcd API gives each kind of client, as {@code access/etcd-matrix.csv} says. In its messages, text in angle brackets
 * stands for its base64, {@code NEW} for a name that was not used yet, and {@code LEASE} for a lease of the application. Beside {@code ok},
 * 401 and 403, a client can get a watch that is {@code canceled} for lack of a right, or a stream that stays open and {@code silent}.
 */
@Tag("slow")
final class EtcdRightsMatrixTest {
    private static final String TABLE = "etcd-matrix.csv";
    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");
    private static final Duration SILENCE = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TestServer server = TestServer.start();
    private final Map<String, EtcdCall> calls = new TreeMap<>();
    private int names;

    /** One way to make a call. */
    private interface Transport {
        /** @param message empty for none. @return what it gives, in the words of the table */
        String call(EtcdCall call, String message, String token, Duration patience) throws Exception;
    }

    @BeforeEach
    void findCalls() {
        var node = TestEtcdNodes.of(server.node().replica());
        EtcdCalls.of(node).forEach(call -> calls.put(call.path(), call));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void everyCallHasARowAndEveryStreamAnotherWithoutAMessage() throws IOException {
        TreeSet<String> wanted = new TreeSet<>(calls.keySet());
        calls.values().stream()
                .filter(EtcdRightsMatrixTest::isStream)
                .forEach(call -> wanted.add(call.path() + " without a message"));
        assertEquals(
                wanted,
                new TreeSet<>(RightsMatrix.rows(TABLE).stream()
                        .map(EtcdRightsMatrixTest::name)
                        .toList()));
    }

    private static boolean isStream(EtcdCall call) {
        return call.serving() instanceof EtcdCall.Serving.Stream;
    }

    /** The others end by themselves. */
    private static boolean lasts(EtcdCall call) {
        return call.path().equals("watch") || call.path().equals("election/observe");
    }

    private static String name(Row row) {
        return row.fields().get(0) + (row.fields().get(1).isEmpty() ? " without a message" : "");
    }

    @Test
    void asJson() throws Exception {
        compare(this::json);
    }

    @Test
    void byGrpc() throws Exception {
        try (GrpcClient client = new GrpcClient(server.port())) {
            compare((call, message, token, patience) ->
                    grpc(client.callAs(call.rpc(), token), call, message, patience));
        }
    }

    private void compare(Transport transport) throws Exception {
        server.node().useNewestFormat();
        RightsMatrix matrix = new RightsMatrix(server);
        matrix.done("root", "PUT /v1/kv/app/e/2 leads");
        matrix.done("root", "PUT /v1/kv//2 leads"); // in the election without a name
        List<String> wrong = new ArrayList<>();
        // The node closes a gRPC connection that has shown no valid token for ten seconds, so the users come first.
        List<String> clients = new ArrayList<>(RightsMatrix.CLIENTS);
        clients.add(clients.remove(clients.indexOf("anonymous")));
        // Those with a wrong token come last, because their address is then held back.
        clients.add(clients.remove(clients.indexOf("wrong_token")));
        for (String client : clients) {
            matrix.prepareFor(client);
            String lease = matrix.done("app_inside", "POST /v1/leases {\"ttl\":\"1h\"}")
                    .json()
                    .path("id")
                    .asString();
            for (Row row : RightsMatrix.rows(TABLE)) {
                String expected = row.expected(client);
                EtcdCall call = calls.get(row.fields().get(0));
                Duration patience = expected.equals("silent") ? SILENCE : PATIENCE;
                String got = transport.call(call, message(row, lease), matrix.token(client), patience);
                if (!got.equals(expected)) {
                    wrong.add(name(row) + " for " + client + ": " + got + " instead of " + expected);
                }
                if (call.path().endsWith("able") && got.equals("ok")) {
                    matrix.prepareFor(client); // the call has changed the mode
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    private String message(Row row, String lease) {
        String text =
                row.fields().get(1).replace('\'', '"').replace("LEASE", lease).replace("NEW", "n" + names++);
        return BYTES.matcher(text).replaceAll(found -> Base64.getEncoder()
                .encodeToString(found.group(1).getBytes(StandardCharsets.UTF_8)));
    }

    /** A call that fails for what it asks for, and not for who asks, has got past the rights. */
    private static String ofFailure(int code, String text) {
        return switch (code) {
            case 16 -> "401";
            case 3 ->
                switch (text) {
                    case "etcdserver: user name is empty" -> "401";
                    case "etcdserver: key is not provided" -> "ok"; // the caller was admitted, but sent no message
                    default -> text;
                };
            case 7 -> "403";
            case 8 -> "429";
            case 0, 5, 9, 11, 12 -> "ok";
            default -> text.startsWith("election: ") ? "ok" : text;
        };
    }

    private static String ofWatch(String cancelReason) {
        return switch (cancelReason) {
            case "" -> "ok";
            case "rpc error: code = PermissionDenied desc = etcdserver: permission denied" -> "canceled";
            default -> cancelReason;
        };
    }

    private String json(EtcdCall call, String message, String token, Duration patience) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v3/" + call.path()))
                .POST(HttpRequest.BodyPublishers.ofString(message));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        // A reused connection without a valid token could be closed just as the request is sent.
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        CompletableFuture<HttpResponse<InputStream>> answer =
                http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        try {
            JsonNode first =
                    JSON.readTree(answer.thenApplyAsync(begun -> firstLine(call, begun), Thread::startVirtualThread)
                            .get(patience.toMillis(), TimeUnit.MILLISECONDS));
            if (first.has("status")) { // a problem, from before the call was looked at
                return first.path("status").asString();
            }
            JsonNode error = first.path("error");
            if (error.isMissingNode()) {
                return ofWatch(first.at("/result/cancel_reason").asString());
            }
            return error.isObject()
                    ? ofFailure(
                            error.path("grpc_code").asInt(),
                            error.path("message").asString())
                    : ofFailure(first.path("code").asInt(), error.asString(""));
        } catch (TimeoutException nothing) {
            return "silent";
        } finally {
            http.shutdownNow();
        }
    }

    private static String firstLine(EtcdCall call, HttpResponse<InputStream> answer) {
        try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            List<String> read = lasts(call)
                    ? lines.lines().limit(1).toList()
                    : lines.lines().toList();
            return read.isEmpty() ? "{}" : read.getFirst();
        } catch (IOException cut) {
            throw new UncheckedIOException(cut);
        }
    }

    private static String grpc(GrpcClient.Call open, EtcdCall call, String message, Duration patience)
            throws Exception {
        if (!message.isEmpty()) {
            Message first = JsonMessages.next(
                            JsonMessages.parser(message.getBytes(StandardCharsets.UTF_8)), call.request())
                    .orElseThrow();
            open.send(first);
        }
        open.finish();
        try {
            await().atMost(patience)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> open.ended().isDone() || (lasts(call) && open.hasMessage()));
        } catch (ConditionTimeoutException nothing) {
            open.cancel();
            return "silent";
        }
        if (lasts(call) && open.hasMessage()) {
            open.cancel();
            return call.path().equals("watch")
                    ? ofWatch(open.next(WatchResponse.getDefaultInstance()).getCancelReason())
                    : "ok";
        }
        HttpFields end = open.end();
        int code = Integer.parseInt(end.get("grpc-status"));
        return code != 0 && open.hasMessage()
                ? "a message, and then " + code
                : ofFailure(code, String.valueOf(end.get("grpc-message")));
    }
}
