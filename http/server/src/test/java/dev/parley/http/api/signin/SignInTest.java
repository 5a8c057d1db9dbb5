package dev.parley.http.api.signin;

import static dev.parley.http.api.signin.SignInCluster.assertRefused;
import static dev.parley.http.api.signin.SignInCluster.bearer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.signin.SignInCluster.Begun;
import dev.parley.http.api.signin.SignInCluster.Response;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.ClientCertificate;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SignInTest {
    private static final Consumer<Map<String, Object>> ANN = claims -> {};

    @AutoClose
    private final SignInCluster cluster = new SignInCluster();

    @Test
    void anotherNodeFinishesTheSignInWithARevocableTokenForEightHours() {
        HttpReply session = cluster.signIn(ANN);
        String token = bearer(session);

        assertEquals(
                Instant.ofEpochMilli(cluster.millis.get()).plus(Duration.ofHours(8)),
                Instant.parse(session.json().path("expires_at").asString()));
        assertEquals(
                "ann@corp.example",
                cluster.second.get("/v1/access", token).json().path("user").asString());
        assertEquals(201, cluster.second.put("/v1/kv/orders/a", "1", token).status());
        assertEquals(403, cluster.second.put("/v1/kv/other", "1", token).status());
        assertEquals(
                204,
                cluster.second
                        .delete("/v1/access/tokens/" + session.json().path("id").asString(), token)
                        .status());
        assertEquals(401, cluster.second.get("/v1/access", token).status());
    }

    @Test
    void eachSignInReplacesTheRolesOfAllSessionsAndKeepsTheName() {
        String earlier = bearer(cluster.signIn(ANN));
        HttpReply later =
                cluster.signIn(claims -> claims.putAll(Map.of("groups", List.of(), "email", "new@corp.example")));

        assertEquals("ann@corp.example", later.json().path("user").asString(), later::body);
        assertEquals(
                403, cluster.second.put("/v1/kv/orders/a", "1", bearer(later)).status());
        assertEquals(403, cluster.second.put("/v1/kv/orders/a", "1", earlier).status());
    }

    @Test
    void aSignInWithoutTheGroupsClaimRemovesTheRolesOfEarlierSessions() {
        String earlier = bearer(cluster.signIn(ANN));
        assertRefused("groups-missing", "groups", cluster.signIn(claims -> claims.remove("groups")));
        assertEquals(403, cluster.second.put("/v1/kv/orders/a", "1", earlier).status());

        int before = cluster.logRequests();
        assertRefused("groups-missing", "groups", cluster.signIn(claims -> claims.remove("groups")));
        assertEquals(before, cluster.logRequests());

        assertEquals(
                201,
                cluster.second
                        .put("/v1/kv/orders/a", "1", bearer(cluster.signIn(ANN)))
                        .status());
    }

    @Test
    void aTokenFromASignInIsNotAWorkloadsCredential() {
        cluster.asRoot(
                "PUT",
                "/v1/access/users/deploy",
                SignInCluster.json(
                        Map.of("roles", List.of("editor"), "issuer", "corp", "claims", Map.of("team", "orders"))));
        assertEquals(200, statusWithJwt("azp", "pipeline"));
        assertEquals(401, statusWithJwt("azp", "parley"));
        assertEquals(401, statusWithJwt("nonce", "1"));

        cluster.asRoot(
                "PUT",
                "/v1/access/issuers/corp",
                SignInCluster.json(Map.of("url", cluster.provider.url(), "audience", "parley")));
        assertEquals(200, statusWithJwt("azp", "parley"));
    }

    private int statusWithJwt(String claim, String value) {
        Map<String, Object> claims = cluster.provider.claims("1", cluster.millis.get());
        claims.putAll(Map.of("team", "orders", claim, value));
        return cluster.first
                .get("/v1/access", "Authorization: Bearer " + cluster.provider.sign(claims))
                .status();
    }

    @Test
    void aClientCertificateDoesNotReplaceASignIn() {
        bearer(cluster.signIn(ANN));
        try (AccessControl access = TestServer.access(cluster.node.replica())) {
            assertEquals("admin@corp.example", userOfCertificate(access, "admin@corp.example"));
            assertEquals("", userOfCertificate(access, "ann@corp.example"));
        }
    }

    private static String userOfCertificate(AccessControl access, String commonName) {
        var certificate = new ClientCertificate(commonName, Long.MAX_VALUE);
        return access.identify(Optional.empty(), Optional.of(certificate), "127.0.0.1", Trail.NONE)
                .user();
    }

    @Test
    void aProviderWithoutS256RequiresAClientSecret() {
        String discovery =
                cluster.provider.discovery().replace("{", "{\"code_challenge_methods_supported\":[\"plain\"],");
        cluster.provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 200, discovery));
        HttpReply refused = cluster.begin("corp", "https://parley.example");
        assertEquals(503, refused.status());
        assertTrue(refused.body().contains("PKCE"), refused::body);

        cluster.putIssuer("corp", Map.of("client_secret", "secret"));
        assertEquals(200, cluster.begin("corp", "https://parley.example").status());
    }

    @Test
    void nobodyTakesOverAnotherUser() {
        bearer(cluster.signIn(ANN));
        assertRefused("user-conflict", "ann@corp.example", cluster.signIn(claims -> claims.put("sub", "other")));
        assertRefused(
                "user-conflict",
                "admin@corp.example",
                cluster.signIn(claims -> claims.putAll(Map.of("sub", "other", "email", "admin@corp.example"))));
    }

    @Test
    void addressesThatLookAlikeGetUsersOfTheirOwn() {
        List<String> users = Stream.of("o'neill", "o’neill", "o_neill", "O'Neill")
                .map(name -> Map.of("sub", "sub" + name.hashCode(), "email", name + "@corp.example"))
                .map(person -> bearer(cluster.signIn(claims -> claims.putAll(person))))
                .map(token -> cluster.second
                        .get("/v1/access", token)
                        .json()
                        .path("user")
                        .asString())
                .distinct()
                .toList();
        assertEquals(4, users.size(), users::toString);

        HttpReply byAddress = cluster.sendAsRoot("DELETE", "/v1/access/users/o%27neill@corp.example", "");
        assertEquals(400, byAddress.status());
        assertTrue(byAddress.body().contains(users.getFirst()), byAddress::body);
        cluster.asRoot("DELETE", "/v1/access/users/" + users.getFirst(), "");
    }

    @Test
    void aChangeOfRolesThatTheNextSignInUndoesMustBeAllowed() {
        bearer(cluster.signIn(ANN));
        for (String roles : List.of("{\"roles\":[]}", "{\"roles\":[\"editor\",\"root\"]}")) {
            HttpReply person = cluster.sendAsRoot("PUT", "/v1/access/users/ann@corp.example", roles);
            assertEquals(409, person.status(), person::body);
            assertEquals("temporary-roles", person.json().path("allow").asString(""));
            cluster.asRoot("PUT", "/v1/access/users/ann@corp.example?allow=temporary-roles", roles);
            assertFalse(cluster.asRoot("PUT", "/v1/access/users/local", roles)
                    .json()
                    .has("warnings"));
        }
        assertFalse(cluster.asRoot("PUT", "/v1/access/users/ann@corp.example", "{}")
                .json()
                .has("warnings"));
        assertEquals("[\"editor\"]", cluster.signIn(ANN).json().path("roles").toString());
    }

    @Test
    void unusableClaimsAreRefusedByNameAndNeverReachTheLog() {
        int before = cluster.logRequests();
        assertRefused("invalid-id-token", "nonce", cluster.signIn(claims -> claims.put("nonce", "other")));
        for (String required : List.of("nonce", "sub", "iat", "exp", "aud", "iss")) {
            assertRefused("invalid-id-token", required, cluster.signIn(claims -> claims.remove(required)));
        }
        assertRefused("invalid-id-token", "azp", cluster.signIn(claims -> claims.put("azp", "other")));
        assertRefused(
                "invalid-id-token", "azp", cluster.signIn(claims -> claims.put("aud", List.of("parley", "other"))));
        assertRefused("invalid-id-token", "expired", cluster.signIn(claims -> claims.put("exp", 1)));
        assertRefused("unusable-name", "email is missing", cluster.signIn(claims -> claims.remove("email")));
        assertRefused("unusable-name", "\"?[2J\"", cluster.signIn(claims -> claims.put("email", "\033[2J")));
        assertRefused(
                "unverified-email", "email_verified", cluster.signIn(claims -> claims.put("email_verified", false)));
        assertRefused("groups-missing", "groups", cluster.signIn(claims -> claims.remove("groups")));
        assertRefused(
                "too-many-groups",
                "_claim_names",
                cluster.signIn(claims -> claims.put("_claim_names", Map.of("groups", "src1"))));
        assertRefused("no-role", "/guests", cluster.signIn(claims -> claims.put("groups", List.of("/guests"))));

        cluster.tokenEndpoint =
                claims -> Response.of(cluster.provider.sign(claims).replaceFirst(".{8}$", "AAAAAAAA"));
        assertRefused("invalid-id-token", "signature", cluster.signIn(ANN));
        assertEquals(before, cluster.logRequests());

        cluster.tokenEndpoint = claims -> Response.of(cluster.provider.sign(claims));
        bearer(cluster.signIn(ANN));
        assertTrue(cluster.logRequests() > before);
    }

    @Test
    void aCodeWorksOnceAndOnlyForTheClientThatBeganTheSignIn() {
        Begun own = cluster.begin();
        Begun other = cluster.begin();
        String response = cluster.authorize(own.url(), ANN);

        assertRefused("wrong-state", "another sign-in", cluster.finish(other.attempt(), response));
        assertRefused("wrong-issuer", "corp", cluster.finish(own.attempt(), response + "&iss=other"));
        assertRefused(
                "wrong-issuer",
                "corp",
                cluster.finish(own.attempt(), response.replace("callback=corp", "callback=other")));
        assertRefused(
                "denied-by-issuer", "access_denied", cluster.finish(own.attempt(), response + "&error=access_denied"));
        assertEquals(0, cluster.tokenRequests.get());

        String injected = response.replace(parameter(own, "state"), parameter(other, "state"));
        assertRefused("denied-by-issuer", "invalid_grant", cluster.finish(other.attempt(), injected));
        bearer(cluster.finish(own.attempt(), response));
        assertRefused("invalid-attempt", "already", cluster.finish(own.attempt(), response));
    }

    @Test
    void anAttemptEndsWithItsTimeOrItsIssuer() {
        Begun old = cluster.begin();
        cluster.millis.addAndGet(SignInAttempt.VALID_FOR.toMillis());
        assertRefused(
                "invalid-attempt", "10 minutes", cluster.finish(old.attempt(), cluster.authorize(old.url(), ANN)));

        Begun begun = cluster.begin();
        cluster.asRoot("DELETE", "/v1/access/issuers/corp", "");
        assertRefused(
                "invalid-attempt", "removed", cluster.finish(begun.attempt(), cluster.authorize(begun.url(), ANN)));
    }

    @Test
    void madeUpCodesCauseALimitedNumberOfRequestsToTheIssuer() {
        int before = cluster.logRequests();
        for (int sent = 0; sent < 30; sent++) {
            Begun begun = cluster.begin();
            HttpReply reply =
                    cluster.finishAtOnce(begun.attempt(), "callback=corp&code=x&state=" + parameter(begun, "state"));
            assertEquals(sent < 10 ? 403 : 429, reply.status(), reply::body);
        }
        assertEquals(10, cluster.tokenRequests.get());
        assertEquals(before, cluster.logRequests());
    }

    @Test
    void theIssuersSettingsShapeTheRequests() {
        assertEquals(
                "malformed-field",
                cluster.begin("corp", "http://parley.example").problem());
        cluster.putIssuer("machines", Map.of("groups", Map.of(), "audience", "machines"));
        cluster.putIssuer(
                "corp",
                Map.of(
                        "client_secret",
                        "a:b",
                        "scopes",
                        List.of("groups"),
                        "name_claim",
                        "login",
                        "groups_claim",
                        "teams",
                        "console_url",
                        "https://parley.example/behind/console/"));

        assertEquals(
                List.of("corp"), cluster.first.get("/v1/access/sign-in").json().findValuesAsString("name"));
        assertEquals(
                "no-such-issuer",
                cluster.begin("machines", "https://parley.example").problem());
        assertEquals(
                "malformed-field",
                cluster.begin("corp", "https://other.example").problem());
        Begun begun = cluster.begin();
        assertEquals("openid email profile groups", parameter(begun, "scope"));
        assertEquals("https://parley.example/behind/v1/access/sign-in/corp/callback", parameter(begun, "redirect_uri"));

        HttpReply session =
                cluster.signIn(claims -> claims.putAll(Map.of("login", "ann", "teams", "/team", "groups", List.of())));
        assertEquals("ann", session.json().path("user").asString(), session::body);
        assertEquals(
                "Basic " + Base64.getEncoder().encodeToString("parley:a%3Ab".getBytes(UTF_8)),
                cluster.clientAuthorization);
    }

    @Test
    void anOutageOfTheIssuerStopsOnlyNewSignIns() {
        String token = bearer(cluster.signIn(ANN));
        cluster.tokenEndpoint = claims -> new Response(502, "<html>Bad Gateway</html>");
        assertEquals("issuer-unavailable", cluster.signIn(ANN).problem());
        assertEquals(200, cluster.second.get("/v1/access", token).status());
    }

    private static String parameter(Begun begun, String name) {
        return SignInCluster.parameters(URI.create(begun.url()).getRawQuery()).get(name);
    }
}
