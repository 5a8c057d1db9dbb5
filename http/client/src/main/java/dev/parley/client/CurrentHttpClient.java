package dev.parley.client;

import java.lang.System.Logger.Level;
import java.net.http.HttpClient;
import java.util.List;
import java.util.function.Supplier;

/**
 * Provides an HTTP client with the current TLS files. When they change it builds a new client, because the old one would go on using its
 * open connections and resuming its TLS sessions. Requests and streams that are under way finish on the old one. Any thread.
 */
final class CurrentHttpClient {
    private static final System.Logger LOG = System.getLogger(CurrentHttpClient.class.getName());

    private record Built(List<String> version, HttpClient client) {}

    private final ClientCertificates files;
    private final Supplier<HttpClient.Builder> builders;
    private volatile Built current;

    /** @throws IllegalArgumentException when a file cannot be used */
    CurrentHttpClient(ClientCertificates files, Supplier<HttpClient.Builder> builders) {
        this.files = files;
        this.builders = builders;
        this.current = new Built(files.version(), build(files, builders.get()));
    }

    private static HttpClient build(ClientCertificates files, HttpClient.Builder builder) {
        files.context().ifPresent(builder::sslContext);
        return builder.build();
    }

    HttpClient get() {
        Built known = current;
        return known.version().equals(files.version()) ? known.client() : rebuild();
    }

    /** Unusable files, such as a new certificate whose key has not arrived yet, are reported once and change nothing. */
    private synchronized HttpClient rebuild() {
        List<String> version = files.version();
        if (!current.version().equals(version)) {
            HttpClient client = current.client();
            try {
                client = build(files, builders.get());
            } catch (IllegalArgumentException unusable) {
                LOG.log(
                        Level.WARNING,
                        "cannot load the new certificates, so the previous ones remain in use: {0}",
                        unusable.getMessage());
            }
            current = new Built(version, client);
        }
        return current.client();
    }
}
