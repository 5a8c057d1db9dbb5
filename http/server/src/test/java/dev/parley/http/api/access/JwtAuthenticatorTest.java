package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** JWTs over HTTP, against a provider in this JVM. The server's clock moves only when a test moves it. */
@Tag("slow")
final class JwtAuthenticatorTest {
    private static final String KEY = "/v1/kv/orders/1";

    private final AtomicLong now = new AtomicLong(1_800_000_000_000L);
    private final TestProvider provider = new TestProvider();
    private final SingleNode node = SingleNode.start();
    private final HttpClient http = HttpClient.newHttpClient();
    private volatile AddressRule destinations = TestServer.destinations();
    private EnforcedServer enforced;

    @BeforeEach
    void start() {
        node.useNewestFormat();
        enforced = new EnforcedServer(TestServer.start(node.replica(), now, () -> destinations));
        enforced.role("orders", "read key orders/*", "read config *", "read secret *");
        enforced.done("PUT " + KEY + " paid");
        enforced.done(putIssuer("k8s", ""));
        await().until(() -> !enforced.done("GET /v1/access/issuers/k8s").has("fetch_error"));
        enforced.done(putUser("orders", "k8s", "'sub':'shop:orders'"));
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        enforced.close();
        node.close();
        provider.close();
    }

    private String putIssuer(String name, String moreFields) {
        return "PUT /v1/access/issuers/%s {'url':'%s','audience':'parley'%s}"
                .formatted(name, provider.url(), moreFields)
                .replace('\'', '"');
    }

    private static String putUser(String name, String issuer, String claims) {
        return "PUT /v1/access/users/%s {'roles':['orders'],'issuer':'%s','claims':{%s}}"
                .formatted(name, issuer, claims)
                .replace('\'', '"');
    }

    private Map<String, Object> claims() {
        return provider.claims("shop:orders", now.get());
    }

    private String jwt() {
        return provider.sign(claims());
    }

    private String jwtWith(String claim, Object value) {
        Map<String, Object> claims = claims();
        claims.put(claim, value);
        return provider.sign(claims);
    }

    private static String bearer(String token) {
        return "Authorization: Bearer " + token;
    }

    private HttpReply read(String token) {
        return enforced.send("GET " + KEY, bearer(token));
    }

    private void assertRefused(String reason, String token) {
        HttpReply reply = await().until(() -> read(token), decided -> decided.status() != 503);
        assertEquals(401, reply.status(), reply::body);
        assertTrue(reply.body().contains(reason), reply::body);
    }

    @Test
    void aJwtActsAsItsUserOnEveryProtocolAndStoresNothing() {
        JsonNode tokens = enforced.done("GET /v1/access/tokens");
        String basic = Base64.getEncoder().encodeToString(("any:" + jwt()).getBytes(UTF_8));
        assertEquals("paid", read(jwt()).body());
        assertEquals(
                "paid",
                enforced.send("GET " + KEY, "Authorization: Basic " + basic).body());
        assertEquals(403, enforced.send("PUT " + KEY + " x", bearer(jwt())).status());
        assertEquals(
                200,
                enforced.send("GET /spring/orders/prod", "X-Config-Token: " + jwt())
                        .status());
        String range = "POST /v3/kv/range {\"key\":\"b3JkZXJzLzE=\"}";
        assertEquals(200, enforced.send(range, "Authorization: " + jwt()).status());
        assertEquals(
                401,
                enforced.send(range, "Authorization: " + jwtWith("sub", "other"))
                        .status());
        assertEquals(tokens, enforced.done("GET /v1/access/tokens"));
    }

    @Test
    void grpcTellsAnInvalidJwtFromAnUnavailableIssuer() throws Exception {
        assertEquals("0", grpcStatus(jwt()));
        assertEquals("16", grpcStatus(jwtWith("aud", "other")));
        provider.handle("/keys", exchange -> TestProvider.respond(exchange, 500, ""));
        provider.rotate();
        assertEquals("14", grpcStatus(jwt()));
    }

    private String grpcStatus(String token) throws Exception {
        var range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("orders/1"))
                .build();
        try (var grpc = new GrpcClient(enforced.server().port())) {
            return grpc.callAs("etcdserverpb.KV/Range", token)
                    .send(range)
                    .finish()
                    .end()
                    .get("grpc-status");
        }
    }

    @Test
    void aLongPollThatOutlastsItsJwtGetsNoDataAndMayBeRepeated() {
        String path = "/v1/config-apps/orders?profiles=prod";
        enforced.done("PUT /v1/config/orders/prod/pool 1");
        String known = "If-None-Match: "
                + enforced.send("GET " + path, enforced.root()).header("ETag").orElseThrow();
        String token = bearer(jwtWith("exp", now.get() / 1_000 + 1));
        var poll = CompletableFuture.supplyAsync(
                () -> enforced.server().get(path, token, known, "Prefer: wait=60", "Parley-Client: pod-1"),
                Thread::startVirtualThread);
        await().until(() ->
                enforced.done("GET /v1/config-instances/orders").toString().contains("pod-1"));
        now.addAndGet(1_000);
        enforced.done("PUT /v1/config/orders/prod/pool 2");
        assertEquals(503, poll.join().status(), poll.join()::body);
        assertTrue(poll.join().body().contains("JWT expired"), poll.join()::body);
    }

    @Test
    void invalidTokensAreRefusedWithTheirReason() throws JOSEException {
        var symmetric = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), new Payload(claims()));
        symmetric.sign(new MACSigner(provider.keySet()));
        String[] other = jwtWith("sub", "other").split("\\.");
        int requests = provider.requests();

        assertRefused("expired", jwtWith("exp", now.get() / 1_000));
        assertRefused("no expiry", jwtWith("exp", null));
        assertRefused("not valid before", jwtWith("nbf", now.get() / 1_000 + 120));
        assertRefused("unsigned", new PlainObject(new Payload(claims())).serialize());
        assertRefused("algorithm", symmetric.serialize());
        assertRefused("audience", jwtWith("aud", List.of("vault")));
        assertRefused("audience", jwtWith("aud", null));
        assertRefused("issuer", jwtWith("iss", provider.url() + "/"));
        assertRefused("match no user", jwtWith("sub", "bank:orders"));
        assertRefused("signature", other[0] + "." + jwt().split("\\.")[1] + "." + other[2]);
        assertEquals(requests, provider.requests());

        enforced.done(putUser("shop", "k8s", "'/kubernetes.io/namespace':'shop'"));
        assertRefused("ambiguous", jwtWith("kubernetes.io", Map.of("namespace", "shop")));
    }

    @Test
    void aCachedJwtEndsWithItsClaimsAndItsLifetime() {
        String token = jwt();
        assertEquals(200, read(token).status());
        enforced.done(putUser("orders", "k8s", "'sub':'shop:orders','ref':'main'"));
        assertRefused("match no user", token);
        enforced.done(putUser("orders", "k8s", "'sub':'shop:orders'"));
        assertEquals(200, read(token).status());
        now.addAndGet(3_600_000);
        assertRefused("expired", token);
    }

    @Test
    void aNewKeyIsLookedUpAndAWithdrawnKeyStopsWorking() {
        String old = jwt();
        assertEquals(200, read(old).status());
        provider.rotate();
        assertEquals(200, await().until(() -> read(jwt()).status(), status -> status != 503));
        assertRefused("signature", old);
    }

    private JsonNode publish(int status, String keySet) {
        provider.handle("/keys", exchange -> TestProvider.respond(exchange, status, keySet));
        enforced.done(putIssuer("k8s", ""));
        return await().until(() -> enforced.done("GET /v1/access/issuers/k8s"), issuer -> !issuer.toString()
                .contains("not responded yet"));
    }

    @Test
    void aSetWithoutUsableKeysWithdrawsTheLastKey() {
        String own = provider.keySet();
        String token = jwt();
        for (String keySet : List.of(
                "{\"keys\":[]}",
                "{\"keys\":[{\"kty\":\"oct\",\"k\":\"AAAA\"}]}",
                own.replace("\"kty\"", "\"d\":\"AAAA\",\"kty\""))) {
            assertEquals(200, read(token).status());
            assertTrue(publish(200, keySet).path("fetch_error").asString("").contains("no public signing key"), keySet);
            now.addAndGet(10_000); // refills the limit on lookups
            assertRefused("signature", token);
            assertFalse(publish(200, own).has("fetch_error"));
        }
    }

    @Test
    void aResponseThatIsNoKeySetWithdrawsNothing() {
        for (String body : List.of("", "{}", "{\"keys\":null}", "{\"keys\":[", "<html>")) {
            assertTrue(publish(200, body).has("fetch_error"), body);
            assertEquals(200, read(jwt()).status(), body);
        }
        assertTrue(publish(503, "{\"keys\":[]}").has("fetch_error"));
        assertEquals(200, read(jwt()).status());
    }

    @Test
    void aSetThatIsTooLargeToStoreStillWithdrawsKeys() {
        String others = (",{\"kty\":\"RSA\",\"e\":\"AQAB\",\"n\":\"" + "_".repeat(1_000) + "\"}").repeat(40) + "]}";
        String token = jwt();
        assertTrue(
                publish(200, provider.keySet().replace("]}", others)).toString().contains("larger than"));
        assertEquals(200, read(token).status());

        assertEquals(
                0, publish(200, "{\"keys\":[null" + others).required("key_ids").size());
        assertNotEquals(200, read(token).status());
    }

    @Test
    void theRegularFetchNoticesAWithdrawnKey() {
        String old = jwt();
        provider.rotate();
        now.addAndGet(300_000);
        enforced.role("wakes-the-schedule", "read cluster");
        await().until(() -> read(old).status() == 401);
    }

    @Test
    void aNewServerUsesTheStoredKeysDuringAnOutageAndAnswersUnknownKeysWith503() {
        String issuer = "/v1/access/issuers/k8s";
        String tag =
                enforced.server().get(issuer, enforced.root()).header("ETag").orElseThrow();
        provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 502, ""));
        try (TestServer restarted = TestServer.start(node.replica(), now, () -> destinations)) {
            await().until(() ->
                    restarted.get("/v1/access/issuers", enforced.root()).body().contains("HTTP 502"));
            HttpReply shown = restarted.get(issuer, enforced.root(), "If-None-Match: " + tag);
            assertTrue(shown.body().contains("fetch_error"), shown::toString);
            assertEquals(200, restarted.get(KEY, bearer(jwt())).status());
            provider.rotate();
            HttpReply unknown = restarted.get(KEY, bearer(jwt()));
            assertEquals(503, unknown.status());
            assertTrue(unknown.body().contains("issuer-unavailable"), unknown::body);
        }
    }

    @Test
    void forgedTokensCauseABoundedNumberOfRequestsToTheIssuer() {
        int before = provider.requests();
        for (int i = 0; i < 40; i++) {
            int status =
                    read(TestProvider.sign(TestProvider.newKey(), claims())).status();
            assertTrue(status == 401 || status == 503, () -> "HTTP " + status);
        }
        await().until(() -> !enforced.done("GET /v1/access/issuers/k8s").has("fetch_error"));
        assertEquals(6, provider.requests() - before, "three fetches of the discovery document and the keys");
        assertEquals(200, read(jwt()).status());

        provider.rotate();
        assertEquals(503, read(jwt()).status(), "forged tokens must not turn a genuine one into a 401");
        now.addAndGet(10_000);
        await().until(() -> read(jwt()).status() == 200);
    }

    @Test
    void issuersWithOneUrlAreToldApartByTheirKeys() {
        ECKey key = TestProvider.newKey();
        enforced.done(putIssuer("staging", ",'keys':" + new JWKSet(key)));
        assertRefused("match no user", TestProvider.sign(key, claims()));
        enforced.done(putUser("orders-staging", "staging", "'sub':'shop:orders'"));
        HttpReply caller = enforced.send("GET /v1/access", bearer(TestProvider.sign(key, claims())));
        assertEquals("orders-staging", caller.json().path("user").asString());
    }

    @Test
    void requestsToAnIssuerObeyTheRulesForHooks() {
        HttpReply unlisted = enforced.send(putIssuer("other", "").replace("127.0.0.1", "localhost"), enforced.root());
        assertTrue(unlisted.body().contains("host-not-allowed"), unlisted::body);

        int before = provider.requests();
        destinations = new AddressRule(Set.of(), Set.of(), List.of(), true);
        enforced.done(putIssuer("k8s", ""));
        await().until(() ->
                enforced.done("GET /v1/access/issuers/k8s").toString().contains("hooks.networks"));
        assertEquals(before, provider.requests());
    }

    @Test
    void changesAreAuditedWithoutTheClientSecret() {
        enforced.done(putIssuer("k8s", ",'client_secret':'hunter2','groups':{'/é':['orders']}"));
        String issuers = enforced.done("GET /v1/access/issuers").toString();
        String ledger = enforced.done("GET /v1/ledgers/parley.audit/entries").toString();
        for (String recorded : List.of("issuer/k8s", "/é=orders", "fetched keys", "sub=shop:orders")) {
            assertTrue(ledger.contains(recorded), ledger);
        }
        assertTrue(issuers.contains("\"has_client_secret\":true"), issuers);
        assertFalse((issuers + ledger).contains("hunter2"));
    }

    @Test
    void unusableSettingsAreRefusedWithTheirField() {
        Map.of(
                        putIssuer("a", "").replace("parley", ""),
                        "/audience",
                        putIssuer("a", "").replace("http:", "ftp:"),
                        "/url",
                        putIssuer("a", ",'keys':{'keys':[]}"),
                        "/keys",
                        putIssuer("a", ",'keys':" + new JWKSet(TestProvider.newKey()).toString(false)),
                        "/keys",
                        putIssuer("a", ",'ca':'none'"),
                        "/ca",
                        putIssuer("a", ",'scopes':['a b']"),
                        "/scopes",
                        putUser("a", "k8s", ""),
                        "/claims",
                        putUser("a", "k8s", "'aud':'parley'"),
                        "/claims",
                        putUser("a", "k8s", "'sub':''"),
                        "/claims/sub")
                .forEach((request, field) -> assertEquals(
                        field,
                        enforced.send(request, enforced.root())
                                .json()
                                .path("field")
                                .asString(),
                        request));
        assertEquals(
                404,
                enforced.send(putUser("a", "k9s", "'sub':'a'"), enforced.root()).status());
        assertEquals(
                404,
                enforced.send(putIssuer("a", ",'groups':{'g':['none']}"), enforced.root())
                        .status());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(120)
    void aStreamOutlastsOtherChangesButNotItsJwtOrItsKey(boolean expires) throws Exception {
        String ticket = enforced.send("POST /v1/access/tickets", bearer(jwt()))
                .json()
                .path("ticket")
                .asString();
        URI watch = URI.create(
                "http://127.0.0.1:" + enforced.server().port() + "/v1/watch?prefix=orders/&ticket=" + ticket);
        Iterator<String> lines = http.send(HttpRequest.newBuilder(watch).build(), HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.contains("shipped"))
                .iterator();
        enforced.done(putUser("orders", "k8s", "'sub':'shop:orders'"));
        enforced.done("PUT " + KEY + " shipped");
        assertTrue(lines.next().contains("orders/1"));

        if (expires) {
            now.addAndGet(3_600_000);
        } else {
            provider.rotate();
        }
        enforced.done(putIssuer("k8s", ""));
        assertThrows(UncheckedIOException.class, lines::hasNext);
    }
}
