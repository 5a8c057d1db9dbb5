package dev.parley.client;

import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeTransport;
import dev.parley.client.failover.RequestThreads;
import dev.parley.client.failover.RequestTimeouts;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.databind.JsonNode;

/** Sends the Java client's requests with {@link HttpClient}, which keeps connections open for later requests. */
final class HttpClientTransport implements NodeTransport {
    private static final int ACCESS_FILE_BYTES_MAX = 64 << 10;
    private static final Pattern JWT = Pattern.compile("e[wy][\\w-]*+\\.[\\w-]*+\\.[\\w-]*+");

    private final SettingsValues settings;
    private final CurrentHttpClient http;
    private final RequestThreads threads = new RequestThreads();
    private volatile boolean isClosed;

    HttpClientTransport(SettingsValues settings) {
        this.settings = settings;
        http = new CurrentHttpClient(settings.files().tls(), () -> HttpClient.newBuilder()
                .executor(threads)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(RequestTimeouts.within(settings.timeout()).attempt()));
    }

    @Override
    public Exchange prepare(URI node, ClientRequest request, Duration timeout) {
        if (isClosed) {
            throw ParleyException.closed();
        }
        SendGate gate = new SendGate(request.body());
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(URI.create(node + request.target())).method(request.method(), gate);
        request.headers().forEach(builder::setHeader);
        builder.setHeader("Parley-Client", identity(settings));
        settings.files().access().ifPresent(file -> builder.setHeader("Authorization", authorization(file)));
        return new PooledExchange(node, builder.build(), gate);
    }

    @Override
    public JsonNode parse(byte[] text) {
        return NodeReply.parsed(text);
    }

    @Override
    public String newIdempotencyKey() {
        return UUID.randomUUID().toString();
    }

    @Override
    public ExecutorService threads() {
        return threads;
    }

    @Override
    public void close() {
        isClosed = true;
        http.close();
        threads.retire();
    }

    private static boolean isCausedByCertificate(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && (cause instanceof CertificateException || isCausedByCertificate(cause));
    }

    private final class PooledExchange implements Exchange {
        private final URI node;
        private final HttpRequest request;
        private final SendGate gate;
        private volatile InputStream body = InputStream.nullInputStream();
        private volatile boolean neverConnected;
        private volatile boolean closed;

        PooledExchange(URI node, HttpRequest request, SendGate gate) {
            this.node = node;
            this.request = request;
            this.gate = gate;
        }

        @Override
        public Head send() throws IOException, InterruptedException {
            try {
                // sendAsync would depend on the common pool, which the application may keep busy.
                HttpResponse<InputStream> response = http.get().send(request, BodyHandlers.ofInputStream());
                body = response.body();
                if (closed) {
                    body.close();
                }
                return new Head(response.statusCode(), response.headers(), body);
            } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException failure) {
                neverConnected = true;
                throw failure;
            }
        }

        @Override
        public boolean cancelIfUnsent() {
            return gate.closeIfUnsent() || neverConnected;
        }

        @Override
        public String describe(IOException failure) {
            if (failure instanceof SSLHandshakeException && isCausedByCertificate(failure)) {
                return "could not verify the certificate of " + node + "; check the CA file and the host name ("
                        + failure.getMessage() + ")";
            }
            boolean isLate = failure instanceof SocketTimeoutException;
            if (cancelIfUnsent()) {
                return "could not connect to " + node + (isLate ? " in time" : " (" + failure + ")");
            }
            return isLate
                    ? node + " did not respond in time"
                    : "the connection to " + node + " was lost (" + failure + ")";
        }

        @Override
        public void close() throws IOException {
            closed = true;
            body.close();
        }
    }

    /** {@code web-17,version=3,zone=a} */
    static String identity(SettingsValues settings) {
        return settings.name()
                + settings.labels().entrySet().stream()
                        .map(label -> "," + label.getKey() + "=" + label.getValue())
                        .sorted()
                        .collect(Collectors.joining());
    }

    private static String authorization(Path file) {
        String beginning = "Authorization: ";
        try (InputStream in = Files.newInputStream(file)) {
            String line = CredentialText.decode(
                            file.toString(),
                            in.readNBytes(ACCESS_FILE_BYTES_MAX),
                            cause -> new ParleyException(Outcome.NOT_APPLIED, cause))
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
            if (line.startsWith(beginning + "Bearer ") && line.chars().allMatch(c -> c >= ' ' && c <= '~')) {
                return line.substring(beginning.length());
            }
            if (JWT.matcher(line).matches()) {
                return "Bearer " + line;
            }
        } catch (IOException unreadable) {
            throw new ParleyException(Outcome.NOT_APPLIED, "the access file cannot be read (" + unreadable + ")");
        }
        throw new ParleyException(
                Outcome.NOT_APPLIED, file + " must contain one line: " + beginning + "Bearer parley_…, or a JWT");
    }
}
