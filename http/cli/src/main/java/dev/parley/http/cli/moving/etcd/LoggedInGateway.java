package dev.parley.http.cli.moving.etcd;

import dev.parley.http.cli.shared.client.Endpoint;
import java.util.List;
import java.util.Map;

/** An etcd that wants a password. Its tokens expire after minutes, so this logs in again when one is rejected. Any thread. */
final class LoggedInGateway implements Gateway {
    private static final List<String> STALE_TOKEN =
            List.of(HttpGateway.UNAUTHENTICATED, "invalid auth token", "revision of auth store is old");

    private final Gateway anonymous;
    private final Gateway withToken;
    private final String login;
    private volatile Map<String, String> token = Map.of();

    /** @throws MovingFailure when the password is wrong */
    LoggedInGateway(HttpGateway anonymous, String user, String password) {
        this.anonymous = anonymous;
        this.withToken = new HttpGateway(anonymous.program(), anonymous.urls(), anonymous.tls(), () -> token);
        this.login = Endpoint.JSON
                .createObjectNode()
                .put("name", user)
                .put("password", password)
                .toString();
        logIn();
    }

    private void logIn() {
        try {
            token = Map.of(
                    "Authorization",
                    anonymous.ask("/v3/auth/authenticate", login).path("token").asString(""));
        } catch (MovingFailure failure) {
            if (!String.valueOf(failure.getMessage()).contains("authentication is not enabled")) {
                throw failure;
            }
            token = Map.of();
        }
    }

    /** An import only reads from etcd, so a request may be repeated. */
    @Override
    public <T> T ask(String path, String body, Reader<T> reader) {
        try {
            return withToken.ask(path, body, reader);
        } catch (MovingFailure failure) {
            if (STALE_TOKEN.stream().noneMatch(String.valueOf(failure.getMessage())::contains)) {
                throw failure;
            }
            logIn();
            return withToken.ask(path, body, reader);
        }
    }
}
