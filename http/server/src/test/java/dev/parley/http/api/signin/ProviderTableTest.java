package dev.parley.http.api.signin;

import static dev.parley.http.api.signin.SignInCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.signin.SignInCluster.Response;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/** A stand-in for each row of the table of providers in docs/reference/sign-in.md, with the claims that the provider documents. */
final class ProviderTableTest {
    /** @param path of the issuer's URL */
    private record Row(
            String provider,
            String path,
            String group,
            Map<String, Object> settings,
            Map<String, Object> idToken,
            Map<String, Object> userInfo) {}

    private static final String ROWS = """
            [{"provider": "Keycloak", "path": "/realms/corp", "group": "/team", "settings": {},
              "idToken": {"azp": "parley", "email": "ann@corp.example", "email_verified": true, "groups": ["/team"]},
              "userInfo": {}},
             {"provider": "Okta's org server", "path": "", "group": "team", "settings": {"scopes": ["groups"]},
              "idToken": {"ver": 1, "email": "ann@corp.example", "preferred_username": "ann@corp.example"},
              "userInfo": {"email": "ann@corp.example", "email_verified": true, "groups": ["Everyone", "team"]}},
             {"provider": "Okta's custom server", "path": "/oauth2/default", "group": "team", "settings": {},
              "idToken": {"ver": 1, "email": "ann@corp.example", "groups": ["Everyone", "team"]},
              "userInfo": {}},
             {"provider": "Entra ID", "path": "/0b1c/v2.0", "group": "Parley.Edit",
              "settings": {"groups_claim": "roles", "name_claim": "preferred_username"},
              "idToken": {"tid": "0b1c", "preferred_username": "ann@corp.example", "roles": ["Parley.Edit"],
                          "_claim_names": {"groups": "src1"}},
              "userInfo": {}},
             {"provider": "GitLab, direct memberships", "path": "", "group": "corp/team",
              "settings": {"groups_claim": "groups_direct"},
              "idToken": {"email": "ann@corp.example", "email_verified": true, "groups_direct": ["corp/team"]},
              "userInfo": {}},
             {"provider": "GitLab, all memberships", "path": "", "group": "corp/team", "settings": {},
              "idToken": {"email": "ann@corp.example", "email_verified": true, "groups_direct": ["corp"]},
              "userInfo": {"email": "ann@corp.example", "email_verified": true, "groups": ["corp", "corp/team"]}},
             {"provider": "Google, by domain", "path": "", "group": "corp.example", "settings": {"groups_claim": "hd"},
              "idToken": {"azp": "parley", "email": "ann@corp.example", "email_verified": true, "hd": "corp.example"},
              "userInfo": {}},
             {"provider": "Google, by address", "path": "", "group": "ann@corp.example", "settings": {"groups_claim": "email"},
              "idToken": {"azp": "parley", "email": "ann@corp.example", "email_verified": "true"},
              "userInfo": {}},
             {"provider": "Auth0", "path": "/", "group": "team", "settings": {"groups_claim": "https://corp.example/roles"},
              "idToken": {"sub": "auth0|5cb8", "email": "ann@corp.example", "email_verified": true,
                          "https://corp.example/roles": ["team"]},
              "userInfo": {}},
             {"provider": "oidc-provider", "path": "", "group": "team", "settings": {"scopes": ["groups"]},
              "idToken": {},
              "userInfo": {"email": "ann@corp.example", "email_verified": true, "groups": ["team"]}}]""";

    @AutoClose
    private final SignInCluster cluster = new SignInCluster();

    @Test
    void everyProviderSignsAPersonIn() throws JacksonException {
        for (Row row : new ObjectMapper().readValue(ROWS, new TypeReference<List<Row>>() {})) {
            String url = cluster.provider.url() + row.path();
            row.userInfo().put("sub", "ann-1");
            cluster.offerUserInfo(() -> new Response(200, json(row.userInfo())));
            publish(row.path(), url);
            row.settings().putAll(Map.of("url", url, "groups", Map.of(row.group(), List.of("editor"))));
            cluster.putIssuer("corp", row.settings());

            HttpReply session = cluster.signIn(claims -> {
                claims.keySet().removeAll(List.of("email", "groups"));
                claims.put("iss", url);
                claims.putAll(row.idToken());
            });

            assertEquals(
                    "ann@corp.example [\"editor\"]",
                    session.json().path("user").asString() + " "
                            + session.json().path("roles"),
                    () -> row.provider() + ": " + session.body());
            cluster.asRoot("DELETE", "/v1/access/users/ann@corp.example", "");
        }
    }

    @Test
    void theUsualMistakesInAnIssuersUrlAreExplained() {
        publish("/common/v2.0", cluster.provider.url() + "/{tenantid}/v2.0");
        assertExplained("/common/v2.0", "Use your tenant's URL");
        publish("/auth0", cluster.provider.url() + "/auth0/");
        assertExplained("/auth0", "final slash");
    }

    private void publish(String path, String issuer) {
        String discovery =
                cluster.discoveryWithUserInfo().replace('"' + cluster.provider.url() + '"', '"' + issuer + '"');
        cluster.provider.handle(
                path.replaceFirst("/$", "") + TestProvider.DISCOVERY,
                exchange -> TestProvider.respond(exchange, 200, discovery));
    }

    private void assertExplained(String path, String advice) {
        cluster.putIssuer("corp", Map.of("url", cluster.provider.url() + path));
        for (HttpReply reply : List.of(
                cluster.asRoot("GET", "/v1/access/issuers/corp", ""),
                cluster.begin("corp", "https://parley.example"))) {
            assertTrue(reply.body().contains(advice), reply::body);
        }
    }
}
