package dev.parley.http.cli.kubernetes;

import dev.parley.http.cli.kubernetes.ReleaseNamespace.StoredSecret;
import dev.parley.http.cli.shared.client.Endpoint;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** Gives the backups and Prometheus a user with a single permission, and keeps its token in a Secret. */
final class ReleaseTokens {
    private static final String KEY = "token";

    private final ChartRelease release;
    private final ReleaseNamespace namespace;
    private final Function<String, JsonApi> parleyWithToken;
    private final Consumer<String> log;

    ReleaseTokens(
            ChartRelease release,
            ReleaseNamespace namespace,
            Function<String, JsonApi> parleyWithToken,
            Consumer<String> log) {
        this.release = release;
        this.namespace = namespace;
        this.parleyWithToken = parleyWithToken;
        this.log = log;
    }

    /** A Secret outlives the cluster's data, so a token that the cluster does not accept is replaced. */
    void provide(JsonApi asAdmin) {
        release.tokens().forEach((purpose, permission) -> {
            String secret = release.name() + "-" + purpose;
            Optional<StoredSecret> stored = namespace.secret(secret);
            if (stored.map(found -> found.text(KEY).strip())
                    .filter(this::isAccepted)
                    .isPresent()) {
                return;
            }
            String token = newToken(asAdmin, "chart-" + purpose, permission);
            Map<String, String> content =
                    Map.of(KEY, token, purpose + ".access", "Authorization: Bearer " + token + "\n");
            if (stored.isPresent()) {
                namespace.updateSecret(secret, content);
            } else {
                namespace.createSecret(secret, content);
            }
            log.accept("put a new token into the Secret " + secret);
        });
    }

    private boolean isAccepted(String token) {
        return token.matches("[!-~]+")
                && parleyWithToken.apply(token).send("GET", "/v1/members").status() != 401;
    }

    private static String newToken(JsonApi asAdmin, String user, String permission) {
        asAdmin.send("PUT", "/v1/access/roles/" + user, listOf("permissions", permission))
                .require("create the role " + user);
        asAdmin.send("PUT", "/v1/access/users/" + user, listOf("roles", user)).require("create the user " + user);
        return asAdmin.send(
                        "POST",
                        "/v1/access/tokens",
                        Endpoint.JSON.createObjectNode().put("user", user))
                .require("create a token for " + user)
                .path("token")
                .asString("");
    }

    private static ObjectNode listOf(String field, String item) {
        ObjectNode body = Endpoint.JSON.createObjectNode();
        body.putArray(field).add(item);
        return body;
    }
}
