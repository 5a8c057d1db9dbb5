package dev.parley.http.cli.kubernetes;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/** Sends each request once, with a bearer token. */
final class HttpsJsonApi implements JsonApi {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    private final String url;
    private final SSLContext tls;
    private final String token;

    HttpsJsonApi(String url, Path authorities, String token) {
        this.url = url;
        this.token = token;
        try {
            tls = ClientTls.context(Optional.of(authorities), Optional.empty(), Instant.now());
        } catch (IOException | GeneralSecurityException failure) {
            throw new JobFailure("cannot read the CA of " + url + ": " + failure.getMessage());
        }
    }

    @Override
    public Result send(String method, String path, JsonNode body) {
        String patchType = body.isArray() ? "application/json-patch+json" : "application/merge-patch+json";
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(RESPONSE_TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", method.equals("PATCH") ? patchType : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.isMissingNode() ? "" : body.toString()))
                .build();
        // A new connection each time, so that a Service does not keep routing to a pod that is stopping.
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .connectTimeout(CONNECT_TIMEOUT)
                .build()) {
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return new Result(response.statusCode(), SharedJson.read(response.body()));
        } catch (IOException failure) {
            return new Result(
                    0, Endpoint.JSON.createObjectNode().put("message", url + " does not respond (" + failure + ")"));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JobFailure("interrupted");
        }
    }
}
