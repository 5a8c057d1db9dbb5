package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** An OpenID Connect provider in this JVM, which publishes its discovery document and its current key. */
public final class TestProvider implements AutoCloseable {
    public static final String DISCOVERY = "/.well-known/openid-configuration";

    private final HttpServer server;
    private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile ECKey key = newKey();

    public TestProvider() {
        this(Optional.empty());
    }

    public TestProvider(Optional<SSLContext> tls) {
        try {
            var address = new InetSocketAddress("127.0.0.1", 0);
            server = tls.isPresent() ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        tls.ifPresent(context -> ((HttpsServer) server).setHttpsConfigurator(new HttpsConfigurator(context)));
        handle(DISCOVERY, exchange -> respond(exchange, 200, discovery()));
        handle("/keys", exchange -> respond(exchange, 200, keySet()));
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            handlers.getOrDefault(exchange.getRequestURI().getPath(), unknown -> respond(unknown, 404, "{}"))
                    .handle(exchange);
        });
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    public static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
        } catch (JOSEException failure) {
            throw new AssertionError(failure);
        }
    }

    public String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    public String discovery() {
        return """
                {"issuer":"%1$s","jwks_uri":"%1$s/keys","authorization_endpoint":"%1$s/authorize","token_endpoint":"%1$s/token"}""".formatted(url());
    }

    public String keySet() {
        return new JWKSet(key).toString();
    }

    /** Replaces the key, and withdraws the former one. */
    public void rotate() {
        key = newKey();
    }

    public int requests() {
        return requests.get();
    }

    /** Mutable claims for the audience {@code parley} that are valid for an hour. */
    public Map<String, Object> claims(String subject, long nowMillis) {
        long now = nowMillis / 1_000;
        return new TreeMap<>(Map.of("iss", url(), "aud", "parley", "sub", subject, "iat", now, "exp", now + 3_600));
    }

    public String sign(Map<String, Object> claims) {
        return sign(key, claims);
    }

    public static String sign(ECKey key, Map<String, Object> claims) {
        try {
            var token = new JWSObject(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .keyID(key.getKeyID())
                            .build(),
                    new Payload(claims));
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException failure) {
            throw new AssertionError(failure);
        }
    }

    /** Adds or replaces the handler of a path. */
    public void handle(String path, HttpHandler handler) {
        handlers.put(path, handler);
    }

    public static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
