package dev.parley.client;

import java.lang.System.Logger.Level;
import java.net.http.HttpClient;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Provides an HTTP client with the current TLS files. When they change it builds a new client, because the old one would go on using its
 * open connections and resuming its TLS sessions. Requests and streams that are under way finish on the old one. Any thread.
 */
final class CurrentHttpClient {
    private static final System.Logger LOG = System.getLogger(CurrentHttpClient.class.getName());

    private record Built(List<String> version, HttpClient client) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final ClientCertificates files;
    private final Supplier<HttpClient.Builder> builders;

    /** Includes the replaced clients until they are garbage, which also ends their threads. */
    private final Set<HttpClient> built = Collections.newSetFromMap(new WeakHashMap<>());

    private volatile Built current;

    /** @throws IllegalArgumentException when a file cannot be used */
    CurrentHttpClient(ClientCertificates files, Supplier<HttpClient.Builder> builders) {
        this.files = files;
        this.builders = builders;
        this.current = new Built(files.version(), build());
    }

    private HttpClient build() {
        lock.lock();
        try {
            HttpClient.Builder builder = builders.get();
            files.context().ifPresent(builder::sslContext);
            HttpClient client = builder.build();
            built.add(client);
            return client;
        } finally {
            lock.unlock();
        }
    }

    HttpClient get() {
        Built known = current;
        return known.version().equals(files.version()) ? known.client() : rebuild();
    }

    /** Unusable files, such as a new certificate whose key has not arrived yet, are reported once and change nothing. */
    private HttpClient rebuild() {
        lock.lock();
        try {
            List<String> version = files.version();
            if (!current.version().equals(version)) {
                HttpClient client = current.client();
                try {
                    client = build();
                } catch (IllegalArgumentException unusable) {
                    LOG.log(
                            Level.WARNING,
                            "cannot load the new certificates, so the previous ones remain in use: {0}",
                            unusable.getMessage());
                }
                current = new Built(version, client);
            }
            return current.client();
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            built.forEach(HttpClient::shutdownNow);
        } finally {
            lock.unlock();
        }
    }
}
