import dev.parley.client.Check;
import dev.parley.client.KeyOperation;
import dev.parley.client.KeyTransaction;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.Value;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The adapter's operation {@code time}, which compares a call with the same requests through the JDK's HTTP client. */
final class CallTimer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TTL = Duration.ofMinutes(1);

    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    /** @param preparation runs before each call, and is not timed */
    private record Pair(Action preparation, Action library, Action plain) {
        Pair(Action library, Action plain) {
            this(() -> {}, library, plain);
        }
    }

    private final ParleyClient parley;
    private final HttpClient http;
    private final String endpoint = System.getenv("PARLEY_ENDPOINT").split(",")[0];
    private final String authorization =
            Files.readString(Path.of(System.getenv("PARLEY_ACCESS_FILE"))).strip().replace("Authorization: ", "");

    private CallTimer(ParleyClient parley, HttpClient http) throws IOException {
        this.parley = parley;
        this.http = http;
    }

    static void time(ParleyClient parley, JsonNode request, ObjectNode reply) throws IOException, InterruptedException, GeneralSecurityException {
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trustingTheCa()).build()) {
            String text = "x".repeat(request.path("bytes").asInt(0));
            Pair pair = new CallTimer(parley, http).pair(request.path("call").asString(""), request.path("name").asString(""), text);
            int count = request.path("count").asInt(1);
            long[] library = new long[count];
            long[] plain = new long[count];
            // The rounds with a negative number warm up.
            for (int round = -count / 2; round < count; round++) {
                library[Math.max(round, 0)] = nanos(pair.preparation(), pair.library());
                plain[Math.max(round, 0)] = nanos(pair.preparation(), pair.plain());
            }
            reply.put("library", medianSeconds(library)).put("plain", medianSeconds(plain));
        }
    }

    private static SSLContext trustingTheCa() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream file = Files.newInputStream(Path.of(System.getenv("PARLEY_CA_FILE")))) {
            store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static long nanos(Action preparation, Action action) throws IOException, InterruptedException {
        preparation.run();
        long began = System.nanoTime();
        action.run();
        return System.nanoTime() - began;
    }

    private static double medianSeconds(long[] nanos) {
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1e9;
    }

    private Pair pair(String call, String name, String text) {
        String key = name + "k";
        return switch (call) {
            case "put-ttl" -> new Pair(() -> parley.keys().put(key, text, TTL), () -> send("PUT", "kv/" + key + "?ttl=1m", text));
            case "delete-prefix" -> new Pair(
                    () -> parley.keys().put(key, text),
                    () -> parley.keys().deleteAll(Keys.withPrefix(name)),
                    () -> JSON.readTree(send("DELETE", "kv?prefix=" + name, "").body()));
            case "transaction" -> new Pair(
                    () -> parley.keys().commit(KeyTransaction.when(Check.absent(name)).then(KeyOperation.put(key, text))),
                    () -> commit(name, key, text));
            case "update" -> {
                parley.keys().put(key, text);
                yield new Pair(() -> parley.keys().update(key, old -> Value.of(old.orElseThrow().text())), () -> update(key));
            }
            case "shared-lock" -> new Pair(
                    () -> parley.locks().shared(name, Duration.ZERO).close(),
                    () -> acquireAndRelease("locks/" + name, JSON.createObjectNode().put("mode", "shared")));
            case "semaphore" -> new Pair(
                    () -> parley.locks().semaphore(name, 2, Duration.ZERO).close(),
                    () -> acquireAndRelease("semaphores/" + name, JSON.createObjectNode().put("limit", 2)));
            default -> throw new IllegalArgumentException("unknown call " + call);
        };
    }

    private void commit(String absent, String key, String text) throws IOException, InterruptedException {
        ObjectNode body = JSON.createObjectNode();
        body.putArray("compare").addObject().put("key", absent).put("target", "mod_revision").put("op", "=").put("mod_revision", 0);
        body.putArray("success").addObject().putObject("put").put("key", key).put("value", text);
        JSON.readTree(send("POST", "txn", body.toString()).body());
    }

    private void update(String key) throws IOException, InterruptedException {
        HttpResponse<String> old = send("GET", "kv/" + key, "");
        send("PUT", "kv/" + key, old.body(), "If-Match", old.headers().firstValue("ETag").orElseThrow());
    }

    private void acquireAndRelease(String path, ObjectNode body) throws IOException, InterruptedException {
        JsonNode grant = JSON.readTree(send("POST", path, body.put("owner", "plain").put("ttl", "15s").toString()).body());
        send("DELETE", path + "/holders/" + grant.path("token").asLong(0), "");
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(endpoint + "/v1/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(Duration.ofSeconds(30))
                .header("Authorization", authorization);
        if (!method.equals("GET")) {
            request.header("Idempotency-Key", UUID.randomUUID().toString());
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(method + " " + path + " got " + response.body());
        }
        return response;
    }
}
