package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.Failover;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Asks the token service of GitHub Actions for a JWT. */
final class GitHubTokenRequest {
    /** The variable in which a runner names further authorities for its actions. */
    private static final String EXTRA_AUTHORITIES = "NODE_EXTRA_CA_CERTS";

    private static final int ATTEMPTS = 3;
    private static final int TIMEOUT_SECONDS = 10;
    private static final int BODY_BYTES_MAX = 64 << 10;

    private record Reply(int status, byte[] body) {}

    private GitHubTokenRequest() {}

    /** @throws CommandFailure with {@link ExitCode#UNAVAILABLE} if a later attempt may succeed */
    static JobToken send(Map<String, String> environment, String audience) {
        // By default, Java withholds Basic credentials from a proxy when it opens a tunnel. It reads this only once.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
        HttpRequest.Builder request = request(environment, audience);
        URI url = request.build().uri();
        Optional<URI> proxy = RunnerProxy.of(environment, url);
        proxy.map(URI::getUserInfo)
                .map(user -> Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)))
                .ifPresent(user -> request.header("Proxy-Authorization", "Basic " + user));
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls(environment))
                .proxy(ProxySelector.of(
                        proxy.map(via -> InetSocketAddress.createUnresolved(via.getHost(), via.getPort()))
                                .orElse(null)))
                .build();
        String place = url.getHost()
                + proxy.map(via -> " through the proxy " + via.getHost() + ":" + via.getPort())
                        .orElse("");
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    return token(exchange(client, request.build(), place), place);
                } catch (CommandFailure failure) {
                    if (attempt == ATTEMPTS || failure.exitCode() != ExitCode.UNAVAILABLE) {
                        throw failure;
                    }
                    Failover.pause(250L * attempt, false);
                }
            }
        } finally {
            client.shutdownNow();
        }
    }

    private static HttpRequest.Builder request(Map<String, String> environment, String audience) {
        String url = environment.getOrDefault(TokenLookup.GITHUB_URL, "").strip();
        String bearer = environment.getOrDefault(TokenLookup.GITHUB_BEARER, "").strip();
        try {
            return HttpRequest.newBuilder(URI.create(
                            url + (url.contains("?") ? "&" : "?") + "audience=" + Percent.encodeName(audience)))
                    .header("Accept", "application/json")
                    .header("Authorization", "Bearer " + bearer);
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailure(
                    ExitCode.USAGE, TokenLookup.GITHUB_URL + " or " + TokenLookup.GITHUB_BEARER + " is malformed");
        }
    }

    /** Runs on its own thread, because the timeout of an {@link HttpRequest} does not cover the body. */
    private static Reply exchange(HttpClient client, HttpRequest request, String place) {
        var exchange = new FutureTask<>(() -> {
            HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                return new Reply(
                        response.statusCode(),
                        response.statusCode() == 200 ? body.readNBytes(BODY_BYTES_MAX) : new byte[0]);
            }
        });
        Thread.ofPlatform().daemon().name("github-token-request").start(exchange);
        try {
            return exchange.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException silent) {
            throw failure(ExitCode.UNAVAILABLE, place, "no response within " + TIMEOUT_SECONDS + " s");
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            String why = cause == null || cause.getMessage() == null ? "cannot connect" : cause.getMessage();
            throw failure(
                    ExitCode.UNAVAILABLE,
                    place,
                    cause instanceof SSLException ? why + "; name a private authority in " + EXTRA_AUTHORITIES : why);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw failure(ExitCode.FAILED, place, "interrupted");
        } finally {
            exchange.cancel(true);
        }
    }

    private static JobToken token(Reply reply, String place) {
        if (reply.status() != 200) {
            boolean isTemporary = reply.status() == 429 || reply.status() >= 500;
            throw failure(isTemporary ? ExitCode.UNAVAILABLE : ExitCode.FAILED, place, "HTTP " + reply.status());
        }
        return JobToken.parse(SharedJson.read(reply.body()).path("value").asString(""))
                .orElseThrow(() -> failure(ExitCode.FAILED, place, "the response contains no JWT"));
    }

    private static CommandFailure failure(int exitCode, String place, String cause) {
        return new CommandFailure(exitCode, "cannot get a token of GitHub Actions from " + place + ": " + cause)
                .asInconclusive();
    }

    /** The default context of this process is for the nodes: it may trust only their authority, and show a client certificate. */
    private static SSLContext tls(Map<String, String> environment) {
        String extra = environment.getOrDefault(EXTRA_AUTHORITIES, "");
        try {
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            if (!extra.isEmpty()) {
                trust.init(withAuthorities((X509TrustManager) trust.getTrustManagers()[0], Path.of(extra)));
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException unusable) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read the certificates in " + extra)
                    .fromVariable(EXTRA_AUTHORITIES);
        }
    }

    private static KeyStore withAuthorities(X509TrustManager usual, Path file)
            throws IOException, GeneralSecurityException {
        List<Certificate> authorities = new ArrayList<>(List.of(usual.getAcceptedIssuers()));
        try (InputStream in = Files.newInputStream(file)) {
            authorities.addAll(CertificateFactory.getInstance("X.509").generateCertificates(in));
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
        }
        return store;
    }
}
