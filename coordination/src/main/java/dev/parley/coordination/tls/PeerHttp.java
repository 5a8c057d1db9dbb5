package dev.parley.coordination.tls;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLParameters;

/**
 * How this node speaks with the others over HTTP.
 *
 * @param tls empty: in plain text
 */
public record PeerHttp(Optional<NodeTls> tls) {
    public static final PeerHttp PLAIN = new PeerHttp(Optional.empty());

    /** For HTTP/1.1; follows no redirect, and uses no proxy whatever Java's properties say. */
    public HttpClient client(Duration connectWithin) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(connectWithin);
        if (tls.isPresent()) {
            client.sslContext(tls.get().peerContext());
        } else {
            // Empty parameters leave the defaults in force. Without any, the builder would load the context to ask for
            // them.
            client.sslContext(LazyDefaultTls.CONTEXT).sslParameters(new SSLParameters());
        }
        return client.build();
    }

    /** The address at which to ask a node that names itself {@code url}. */
    public String url(String url) {
        return tls.map(ours -> ours.mode().url(url)).orElse(url);
    }
}
