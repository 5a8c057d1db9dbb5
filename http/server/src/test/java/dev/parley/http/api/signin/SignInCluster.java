package dev.parley.http.api.signin;

import static dev.parley.store.GenerousWaits.awaitEagerly;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/**
 * Two servers that enforce access control and share only their replicated state, and the issuer {@code corp}. Sign-ins begin on the first
 * server and end on the second. The issuer checks PKCE and the redirect URI, but accepts a code any number of times.
 */
public final class SignInCluster implements AutoCloseable {
    static final String ACCESS_TOKEN = "at.Zm9v-1";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The servers' clock, which moves only when a test moves it. */
    final AtomicLong millis = new AtomicLong(System.currentTimeMillis());

    final SingleNode node = SingleNode.start();
    private final CountingReplica replica = new CountingReplica(node.replica(), new AtomicInteger());
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();

    public final TestServer first = TestServer.start(replica, millis, TestServer::destinations);
    public final TestServer second = TestServer.start(replica, millis, TestServer::destinations);
    final TestProvider provider = new TestProvider();
    final AtomicInteger tokenRequests = new AtomicInteger();
    private final String root;

    volatile String clientAuthorization;
    /** Makes the token endpoint's response from the claims. */
    volatile Function<Map<String, Object>, Response> tokenEndpoint = claims -> Response.of(provider.sign(claims));

    record Response(int status, String body) {
        static Response of(String idToken) {
            return new Response(
                    200, json(Map.of("id_token", idToken, "access_token", ACCESS_TOKEN, "token_type", "bearer")));
        }
    }

    record Begun(String url, String attempt) {}

    private record Grant(Map<String, String> request, Map<String, Object> claims) {}

    public SignInCluster() {
        provider.handle("/token", this::redeem);
        node.useNewestFormat();
        awaitEagerly()
                .until(() -> first.put("/v1/access/users/admin@corp.example", "{\"roles\":[\"root\"]}")
                                .status()
                        == 201);
        root = bearer(first.post("/v1/access/tokens", "{\"user\":\"admin@corp.example\"}"));
        asRoot("PUT", "/v1/access/roles/editor", "{\"permissions\":[\"write key orders/*\"]}");
        asRoot("PUT", "/v1/access", "{\"mode\":\"enforce\"}");
        putIssuer("corp", Map.of());
    }

    public void putIssuer(String name, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(
                Map.of("url", provider.url(), "audience", "parley", "groups", Map.of("/team", List.of("editor"))));
        all.putAll(settings);
        asRoot("PUT", "/v1/access/issuers/" + name, json(all));
        for (TestServer server : List.of(first, second)) {
            awaitEagerly().until(() -> server.get("/v1/access/sign-in").body().contains("corp"));
            awaitEagerly().until(() -> !server.get("/v1/access/issuers/" + name, root)
                    .body()
                    .contains("not responded yet"));
        }
    }

    /** Nodes cache the discovery document, so the first call must precede the first sign-in. */
    void offerUserInfo(Supplier<Response> endpoint) {
        provider.handle(
                TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 200, discoveryWithUserInfo()));
        provider.handle("/userinfo", exchange -> {
            boolean authorized = ("Bearer " + ACCESS_TOKEN)
                    .equals(exchange.getRequestHeaders().getFirst("Authorization"));
            Response response = authorized ? endpoint.get() : new Response(401, "");
            TestProvider.respond(exchange, response.status(), response.body());
        });
    }

    String discoveryWithUserInfo() {
        return provider.discovery().replace("{", "{\"userinfo_endpoint\":\"" + provider.url() + "/userinfo\",");
    }

    int logRequests() {
        return replica.logRequests().get();
    }

    public HttpReply asRoot(String method, String path, String body) {
        HttpReply reply = sendAsRoot(method, path, body);
        assertEquals(2, reply.status() / 100, reply::body);
        return reply;
    }

    HttpReply sendAsRoot(String method, String path, String body) {
        return first.send(method, path, body, root);
    }

    Begun begin() {
        HttpReply reply = begin("corp", "https://parley.example/behind/");
        assertEquals(200, reply.status(), reply::body);
        return new Begun(
                reply.json().path("url").asString(),
                reply.json().path("attempt").asString());
    }

    HttpReply begin(String issuer, String consoleUrl) {
        return first.post("/v1/access/sign-in/" + issuer, json(Map.of("console_url", consoleUrl)));
    }

    /** Acts as Ann's browser, and returns the response that the console would receive. */
    public String authorize(String url, Consumer<Map<String, Object>> changeClaims) {
        Map<String, String> request = parameters(URI.create(url).getRawQuery());
        Map<String, Object> claims = provider.claims("ann-1", millis.get());
        claims.putAll(Map.of("nonce", request.get("nonce"), "email", "ann@corp.example", "groups", List.of("/team")));
        changeClaims.accept(claims);
        String code = "code" + grants.size();
        grants.put(code, new Grant(request, claims));
        String callback = request.get("redirect_uri").replaceFirst(".*/v1/", "/v1/");
        HttpReply redirect = second.get(callback + "?session_state=x&code=" + code + "&state=" + request.get("state"));
        return URI.create(redirect.header("Location").orElseThrow()).getRawFragment();
    }

    /** Lets enough time pass that the rate limit does not apply. */
    HttpReply finish(String attempt, String response) {
        millis.addAndGet(200);
        return finishAtOnce(attempt, response);
    }

    HttpReply finishAtOnce(String attempt, String response) {
        return second.post("/v1/access/sessions", json(Map.of("attempt", attempt, "response", response)));
    }

    HttpReply signIn(Consumer<Map<String, Object>> changeClaims) {
        Begun begun = begin();
        return finish(begun.attempt(), authorize(begun.url(), changeClaims));
    }

    private void redeem(HttpExchange exchange) throws IOException {
        tokenRequests.incrementAndGet();
        clientAuthorization = exchange.getRequestHeaders().getFirst("Authorization");
        Map<String, String> form =
                parameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        byte[] hash = assertDoesNotThrow(() -> MessageDigest.getInstance("SHA-256"))
                .digest(form.get("code_verifier").getBytes(UTF_8));
        Grant grant = grants.get(form.get("code"));
        boolean valid = grant != null
                && (clientAuthorization != null || "parley".equals(form.get("client_id")))
                && grant.request().get("redirect_uri").equals(form.get("redirect_uri"))
                && grant.request()
                        .get("code_challenge")
                        .equals(Base64.getUrlEncoder().withoutPadding().encodeToString(hash));
        Response response =
                valid ? tokenEndpoint.apply(grant.claims()) : new Response(400, "{\"error\":\"invalid_grant\"}");
        TestProvider.respond(exchange, response.status(), response.body());
    }

    static String bearer(HttpReply created) {
        assertEquals(201, created.status(), created::body);
        return "Authorization: Bearer " + created.json().path("token").asString();
    }

    static void assertRefused(String reason, String mentioned, HttpReply reply) {
        assertEquals(
                "403 " + reason,
                reply.status() + " " + reply.json().path("reason").asString(),
                reply::body);
        assertTrue(reply.json().path("detail").asString().contains(mentioned), reply::body);
    }

    static Map<String, String> parameters(String query) {
        return Stream.of(query.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    static String json(Object value) {
        return JSON.valueToTree(value).toString();
    }

    @Override
    public void close() {
        second.close();
        first.close();
        node.close();
        provider.close();
    }
}
