package dev.parley.http.api.signin;

import static dev.parley.http.api.signin.SignInCluster.assertRefused;
import static dev.parley.http.api.signin.SignInCluster.bearer;
import static dev.parley.http.api.signin.SignInCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.signin.SignInCluster.Response;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class UserInfoTest {
    private static final Map<String, Object> ANN =
            Map.of("sub", "ann-1", "email", "ann@corp.example", "groups", List.of("/team"));
    private static final Consumer<Map<String, Object>> THIN_TOKEN =
            claims -> claims.keySet().removeAll(List.of("email", "groups"));

    @AutoClose
    private final SignInCluster cluster = new SignInCluster();

    @Test
    void userInfoSuppliesOnlyWhatTheIdTokenLacks() {
        respondWith(200, json(ann("email", "other@corp.example")));
        HttpReply session = cluster.signIn(claims -> claims.remove("groups"));
        assertEquals("ann@corp.example", session.json().path("user").asString(), session::body);
        assertEquals("[\"editor\"]", session.json().path("roles").toString());

        HttpReply withoutGroups = cluster.signIn(claims -> claims.putAll(Map.of("email", "", "groups", List.of())));
        assertEquals("[]", withoutGroups.json().path("roles").toString(), withoutGroups::body);

        respondWith(200, json(ann("nonce", "anything")));
        assertRefused(
                "invalid-id-token", "nonce", cluster.signIn(THIN_TOKEN.andThen(claims -> claims.remove("nonce"))));
    }

    @Test
    void aCompleteIdTokenAndAGroupOverageDoNotDependOnUserInfo() {
        respondWith(500, "");
        bearer(cluster.signIn(claims -> {}));
        assertRefused(
                "too-many-groups",
                "ID token",
                cluster.signIn(THIN_TOKEN.andThen(claims -> claims.put("_claim_names", Map.of("groups", "src1")))));
    }

    @Test
    void aBadResponseIsExplainedAndChangesNothing() {
        respondWith(200, json(ANN));
        String earlier = bearer(cluster.signIn(THIN_TOKEN));
        int before = cluster.logRequests();

        respondWith(200, json(ann("sub", "ANN-1")));
        assertRefused("invalid-userinfo", "sub differs", cluster.signIn(THIN_TOKEN));
        respondWith(200, "{\"email\":\"ann@corp.example\",\"groups\":[\"/team\"]}");
        assertRefused("invalid-userinfo", "sub is missing", cluster.signIn(THIN_TOKEN));
        respondWith(200, json(ann("_claim_names", Map.of("groups", "src1"))));
        assertRefused("too-many-groups", "UserInfo", cluster.signIn(THIN_TOKEN));
        assertUnavailable("HTTP 401 (invalid_token)", 401, "{\"error\":\"invalid_token\"}");
        assertUnavailable("HTTP 302", 302, json(ANN));
        assertUnavailable("HTTP 403", 403, json(Map.of("error", SignInCluster.ACCESS_TOKEN)));
        assertUnavailable("neither a JSON object nor a signed JWT", 200, "<html>Please sign in</html>");
        assertUnavailable("encrypted", 200, "eyJhbGciOiJkaXIifQ..aXY.dGV4dA.dGFn");

        assertEquals(before, cluster.logRequests());
        assertEquals(201, cluster.second.put("/v1/kv/orders/a", "1", earlier).status());
    }

    @Test
    void aSignedResponseNeedsTheIssuersKeyAndParleysAudience() {
        Map<String, Object> claims = ann("iss", cluster.provider.url());
        claims.put("aud", "other");
        respondWith(200, cluster.provider.sign(claims));
        assertRefused("invalid-userinfo", "audience", cluster.signIn(THIN_TOKEN));
        claims.put("aud", "parley");
        respondWith(200, cluster.provider.sign(claims).replaceFirst(".{8}$", "AAAAAAAA"));
        assertRefused("invalid-userinfo", "signature", cluster.signIn(THIN_TOKEN));
        respondWith(200, cluster.provider.sign(claims).replaceFirst("^[^.]*(.*\\.).*", "eyJhbGciOiJub25lIn0$1"));
        assertRefused("invalid-userinfo", "unsigned", cluster.signIn(THIN_TOKEN));
        respondWith(200, cluster.provider.sign(claims) + "\r\n");
        bearer(cluster.signIn(THIN_TOKEN));
    }

    @Test
    void neitherDocumentCanVouchForAnAddressThatTheOtherCallsUnverified() {
        respondWith(200, json(ann("email_verified", false)));
        assertRefused(
                "unverified-email",
                "UserInfo",
                cluster.signIn(THIN_TOKEN.andThen(claims -> claims.put("email_verified", true))));
        assertRefused("unverified-email", "UserInfo", cluster.signIn(claims -> claims.remove("groups")));
        bearer(cluster.signIn(THIN_TOKEN.andThen(claims -> claims.putAll(Map.of("email", "work@corp.example")))));

        respondWith(200, json(ann("email_verified", true)));
        assertRefused(
                "unverified-email",
                "ID token",
                cluster.signIn(THIN_TOKEN.andThen(claims -> claims.put("email_verified", false))));

        cluster.putIssuer("corp", Map.of("name_claim", "sub", "groups_claim", "email"));
        assertRefused("unverified-email", "ID token", cluster.signIn(claims -> claims.put("email_verified", false)));
    }

    @Test
    void withoutAUsableEndpointTheIdTokenDecidesAndTheRefusalSaysWhy() {
        String earlier = bearer(cluster.signIn(claims -> {}));
        assertRefused("groups-missing", "userinfo_endpoint", cluster.signIn(claims -> claims.remove("groups")));
        assertEquals(403, cluster.second.put("/v1/kv/orders/a", "1", earlier).status());

        String discovery = cluster.provider
                .discovery()
                .replace(
                        "{",
                        "{\"userinfo_endpoint\":\"" + cluster.provider.url().replace("127.0.0.1", "localhost") + "\",");
        cluster.provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 200, discovery));
        cluster.putIssuer("corp", Map.of("scopes", List.of("groups"))); // new settings bypass the cached document
        assertRefused("groups-missing", "hooks.hosts", cluster.signIn(claims -> claims.remove("groups")));

        cluster.tokenEndpoint = claims -> new Response(200, json(Map.of("id_token", cluster.provider.sign(claims))));
        assertRefused("unusable-name", "no access_token", cluster.signIn(THIN_TOKEN));
    }

    private void respondWith(int status, String body) {
        cluster.offerUserInfo(() -> new Response(status, body));
    }

    private void assertUnavailable(String cause, int status, String body) {
        respondWith(status, body);
        HttpReply reply = cluster.signIn(THIN_TOKEN);
        assertEquals("issuer-unavailable", reply.problem(), reply::body);
        assertTrue(reply.body().contains(cause), reply::body);
        assertFalse(reply.body().contains(SignInCluster.ACCESS_TOKEN), reply::body);
    }

    private static Map<String, Object> ann(String claim, Object value) {
        Map<String, Object> claims = new HashMap<>(ANN);
        claims.put(claim, value);
        return claims;
    }
}
