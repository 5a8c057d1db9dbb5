package dev.parley.http.cli;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.http.cli.client.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;

/** A client that retries nothing and hides nothing. */
final class KvClient implements AutoCloseable {
    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(5);

    private final HttpClient client;
    private final String scheme;

    KvClient() {
        client = HttpClient.newBuilder().connectTimeout(CONNECTS_WITHIN).build();
        scheme = "http";
    }

    /** Speaks TLS, and shows no certificate. */
    KvClient(Path authority) throws IOException, GeneralSecurityException {
        client = HttpClient.newBuilder()
                .sslContext(ClientTls.context(Optional.of(authority), Optional.empty(), Instant.now()))
                .build();
        scheme = "https";
    }

    /** What came back; status 0 when nothing did. */
    record Answer(int status, String body) {
        /** A text in a body of JSON. */
        String field(String name) {
            String text = Endpoint.readJson(body.getBytes(StandardCharsets.UTF_8))
                    .path(name)
                    .asText();
            Assertions.assertFalse(text.isEmpty(), () -> "no " + name + " in " + this);
            return text;
        }
    }

    Answer put(int port, String key, String value) {
        return send(request(port, "/v1/kv/" + key).PUT(BodyPublishers.ofString(value)));
    }

    /** @param headers each as {@code Name: value} */
    Answer send(int port, String method, String path, String body, String... headers) {
        HttpRequest.Builder request = request(port, path).method(method, BodyPublishers.ofString(body));
        for (String header : headers) {
            String[] parts = header.split(": ", 2);
            request.header(parts[0], parts[1]);
        }
        return send(request);
    }

    Answer get(int port, String path) {
        return send(request(port, path));
    }

    /** Waits for a key that is not there. */
    Answer longPoll(int port, String key, Duration wait) {
        return send(request(port, "/v1/kv/" + key)
                .timeout(wait.plusSeconds(10))
                .header("If-None-Match", "\"0\"")
                .header("Prefer", "wait=" + wait.toSeconds()));
    }

    String value(int port, String key) {
        return get(port, "/v1/kv/" + key).body();
    }

    private HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(20));
    }

    private Answer send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
            return new Answer(answer.statusCode(), answer.body());
        } catch (IOException nobody) {
            return new Answer(0, String.valueOf(nobody.getMessage()));
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
