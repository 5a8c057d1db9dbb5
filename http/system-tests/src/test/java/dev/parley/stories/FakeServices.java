package dev.parley.stories;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stands in for the services that a node calls, all on one port of the loopback address. It uses only the JDK, so that make-fixture can run
 * this source file.
 *
 * <ul>
 *   <li>An OpenID Connect provider. Its authorization codes have the form {@code <person>.<group>.<nonce>}, so a sign-in needs no browser.
 *   <li>Prometheus. The query {@code up} passes, one that begins with {@code flaky} passes only the first time, and all others fail.
 *   <li>The receivers of hooks: {@code /accept} responds with 200, and an unknown path with 404.
 *   <li>The service of a {@code callback} process: {@code /worker?lease=7} names that lease in every response.
 *   <li>A job that hangs: {@code /silent} never responds.
 * </ul>
 */
final class FakeServices implements AutoCloseable {
    /** The URL of an issuer whose keys are given to the node, which therefore never calls it. */
    static final String KUBERNETES = "https://kubernetes.example";

    /** Later than the clock of make-fixture, which is a century ahead. */
    private static final Instant EXPIRY = Instant.parse("2250-01-01T00:00:00Z");

    private final KeyPair key = newKey();
    private final Set<String> evaluated = ConcurrentHashMap.newKeySet();
    private final HttpServer server;

    /** @param port 0 for any free port */
    FakeServices(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        serve("/.well-known/openid-configuration", parameters -> discovery());
        serve("/keys", parameters -> keys());
        serve("/token", parameters -> tokens(parameters.getOrDefault("code", "")));
        serve("/jwt", parameters -> jwt(parameters.getOrDefault("iss", url()), parameters.get("sub")));
        serve("/api/v1/query", parameters -> evaluate(parameters.get("query")));
        serve("/accept", parameters -> "{}");
        serve("/worker", parameters -> "{\"lease\":\"" + parameters.get("lease") + "\"}");
        server.createContext("/silent", exchange -> {});
        server.start();
    }

    /** Serves on the given port until the process is killed. */
    public static void main(String[] arguments) throws IOException {
        System.out.println(new FakeServices(Integer.parseInt(arguments[0])).url());
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    String url() {
        return "http://" + host();
    }

    /** The JSON Web Key Set that verifies all tokens. */
    String keys() {
        var point = ((ECPublicKey) key.getPublic()).getW();
        return """
                {"keys":[{"kty":"EC","crv":"P-256","kid":"k1","x":"%s","y":"%s"}]}""".formatted(coordinate(point.getAffineX()), coordinate(point.getAffineY()));
    }

    /** The token of a workload in the namespace {@code shop}. */
    String jwt(String issuer, String subject) {
        return sign(issuer, subject, "\"kubernetes.io\":{\"namespace\":\"shop\"}");
    }

    private String discovery() {
        return """
                {"issuer":"URL","jwks_uri":"URL/keys","authorization_endpoint":"URL/authorize","token_endpoint":"URL/token"}""".replace("URL", url());
    }

    private String tokens(String code) {
        String[] parts = code.split("\\.", 3);
        if (parts.length < 3) {
            return "{\"error\":\"invalid_grant\"}";
        }
        String claims = """
                "email":"%s@corp.example","groups":["%s"],"nonce":"%s\"""".formatted(parts[0], parts[1], parts[2]);
        return "{\"id_token\":\"" + sign(url(), "id-of-" + parts[0], claims) + "\"}";
    }

    private String evaluate(String query) {
        boolean passes = query.equals("up") || (query.startsWith("flaky") && evaluated.add(query));
        return """
                {"status":"success","data":{"resultType":"vector","result":[{"metric":{"zone":"a"},"value":[0,"%d"]}]}}""".formatted(passes ? 1 : 0);
    }

    private String sign(String issuer, String subject, String moreClaims) {
        String claims = """
                {"iss":"%s","sub":"%s","aud":"parley","iat":0,"exp":%d,%s}""".formatted(issuer, subject, EXPIRY.getEpochSecond(), moreClaims);
        String signed =
                base64("{\"alg\":\"ES256\",\"kid\":\"k1\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(key.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + base64(signature.sign());
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    private void serve(String path, Function<Map<String, String>, String> response) {
        server.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = response.apply(parameters(exchange)).getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    /** The parameters of the query and of a form in the body. */
    private static Map<String, String> parameters(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        return Stream.of((exchange.getRequestURI().getRawQuery() + "&" + body).split("&"))
                .filter(pair -> pair.matches("\\w+=.*"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    private static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    private static String coordinate(BigInteger value) {
        return base64(HexFormat.of().parseHex("%064x".formatted(value)));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
