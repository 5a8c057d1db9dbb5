package dev.parley.http.cli.run;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.http.cli.run.StepResult.StepFailed;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * A URL that {@code --ready} or {@code --reload} names instead of a command. Its requests carry neither the token nor the certificate of
 * {@code run}, and follow no redirect. A failure is reported to the cluster, so its reason quotes neither the URL nor the response.
 */
final class ProgramUrl {
    private static final Pattern SCHEME = Pattern.compile("(?i)https?://");
    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final int PORT_MAX = 65_535;

    private final URI uri;

    private ProgramUrl(URI uri) {
        this.uri = uri;
    }

    /** Whether an option's value is meant as a URL, which may still be invalid. */
    static boolean isUrl(String value) {
        return SCHEME.matcher(value).lookingAt();
    }

    /** Returns empty for a command, and for a URL that is malformed or contains a user. */
    static Optional<ProgramUrl> parse(String value) {
        try {
            var uri = new URI(new URI(value).toASCIIString());
            boolean isValid = isUrl(value)
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getPort() != 0
                    && uri.getPort() <= PORT_MAX;
            return isValid ? Optional.of(new ProgramUrl(uri)) : Optional.empty();
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Sends a request without a body, on a thread of its own. Only a status of 2xx is a success.
     *
     * @param authorities the file with the certificates to trust; empty for those that Java trusts
     * @param timeout for each read. The caller limits the total time by cancelling the result, which closes the connection.
     */
    CompletableFuture<StepResult> send(String method, Optional<Path> authorities, Duration timeout) {
        var result = new CompletableFuture<StepResult>();
        Thread.ofPlatform().daemon().name("program-url").start(() -> {
            try {
                result.complete(exchange(open(method, authorities, timeout), result));
            } catch (HttpRetryException notFollowed) {
                result.complete(resultOf(notFollowed.responseCode()));
            } catch (IOException | GeneralSecurityException | RuntimeException failure) {
                result.complete(new StepFailed(describe(failure)));
            }
        });
        return result;
    }

    private HttpURLConnection open(String method, Optional<Path> authorities, Duration timeout)
            throws IOException, GeneralSecurityException {
        var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            // The default context would present the certificate with which run signs in to Parley.
            secure.setSSLSocketFactory(ClientTls.context(authorities, Optional.empty(), Instant.now())
                    .getSocketFactory());
        }
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        if (method.equals("POST")) {
            // Spring's actuator refuses the default type, which is that of a form.
            connection.setRequestProperty("Content-Type", "application/json");
            // This also keeps Java from silently repeating the request.
            connection.setFixedLengthStreamingMode(0);
            connection.setDoOutput(true);
        }
        return connection;
    }

    private static StepResult exchange(HttpURLConnection connection, CompletableFuture<StepResult> result)
            throws IOException {
        connection.connect();
        // Disconnecting can block during a read, so it must not happen on the thread that cancels.
        CompletableFuture<Void> unused = result.handle((any, cancelled) -> any)
                .thenRunAsync(
                        connection::disconnect, Thread.ofPlatform().daemon().name("disconnect")::start);
        if (result.isCancelled()) {
            throw new CancellationException();
        }
        if (connection.getDoOutput()) {
            connection.getOutputStream().close();
        }
        StepResult outcome = resultOf(connection.getResponseCode());
        if (outcome.equals(StepResult.SUCCEEDED)) {
            // A reload may not be over before its response is. The body itself does not matter.
            InputStream body = connection.getInputStream();
            int skipped = 0;
            while (skipped < BODY_BYTES_MAX && !result.isCancelled() && body.read() >= 0) {
                skipped++;
            }
        }
        return outcome;
    }

    private static StepResult resultOf(int status) {
        return switch (status / 100) {
            case 0 -> new StepFailed("the response is not HTTP");
            case 2 -> StepResult.SUCCEEDED;
            case 3 -> new StepFailed("HTTP " + status + " (redirects are not followed)");
            default -> new StepFailed("HTTP " + status);
        };
    }

    private static String describe(Exception failure) {
        return switch (failure) {
            case UnknownHostException unknown -> "unknown host";
            case NoRouteToHostException unreachable -> "no route to the host";
            case ConnectException refused -> "connection refused";
            case SocketTimeoutException silent -> "no response";
            case GeneralSecurityException unusable -> "the CA file cannot be used";
            case SSLException tls
            when tls.getCause() instanceof CertificateException ->
                "the server's certificate is not trusted, or is for another host";
            case SSLException tls -> "the TLS handshake failed";
            default -> "no valid response";
        };
    }
}
