package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeTransport;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/**
 * Sends the command line's requests with {@link HttpURLConnection}, each on a connection of its own. That class starts faster than Java's
 * newer client, and writes headers in UTF-8, which an author's name needs.
 *
 * @param tls empty for the default of this process
 * @param credentials read for each request, so that a command that keeps running picks up a new token
 * @param notices tells the user what a slow request is waiting for
 */
record UrlConnectionTransport(
        Optional<SSLContext> tls, Supplier<Map<String, String>> credentials, Function<String, WaitNotice> notices)
        implements NodeTransport {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    @Override
    public Exchange prepare(URI node, ClientRequest request, Duration timeout) {
        var url = new NodeUrl(node);
        boolean isProbe = request.target().equals("/readyz");
        try {
            var connection =
                    (HttpURLConnection) url.at(request.target()).toURL().openConnection();
            if (tls.isPresent() && connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tls.get().getSocketFactory());
            }
            int timeoutMillis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(isProbe ? timeoutMillis : CONNECT_TIMEOUT_MILLIS);
            connection.setReadTimeout(timeoutMillis);
            connection.setRequestMethod(request.method());
            connection.setRequestProperty("Accept", "*/*");
            connection.setRequestProperty("Connection", "close");
            credentials.get().forEach(connection::setRequestProperty);
            request.headers().forEach(connection::setRequestProperty);
            if (!request.method().equals("GET")) {
                connection.setDoOutput(true);
                // Without an announced length Java may send the request a second time when the connection breaks.
                connection.setFixedLengthStreamingMode(request.body().length);
            }
            return new UrlExchange(url, request, connection, isProbe ? subject -> WaitNotice.none() : notices);
        } catch (IllegalArgumentException lineEnd) {
            throw new CommandFailure(ExitCode.USAGE, "the author and the content type must not contain line breaks");
        } catch (IOException unusable) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, UrlExchange.describeUnreachable(url, unusable));
        }
    }

    @Override
    public JsonNode parse(byte[] text) {
        return SharedJson.read(text);
    }

    @Override
    public String newIdempotencyKey() {
        return RetryRules.newIdempotencyKey();
    }
}
