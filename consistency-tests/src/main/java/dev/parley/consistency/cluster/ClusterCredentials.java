package dev.parley.consistency.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** What a client needs for a cluster with TLS and access control: the CA of the nodes, and a token. */
public final class ClusterCredentials {
    /** The credentials for a cluster that has neither TLS nor access control. */
    public static final ClusterCredentials NONE = new ClusterCredentials(Optional.empty(), Map.of(), Map.of());

    private static final Set<String> VARIABLES = Set.of(
            "PARLEY_CA_FILE",
            "PARLEY_ACCESS_FILE",
            "PARLEY_CERTIFICATE_FILE",
            "PARLEY_CERTIFICATE_KEY_FILE",
            "PARLEY_CERTIFICATE_PASSWORD_FILE");
    private static final Pattern TOKEN = Pattern.compile("(?:Authorization: Bearer |(?=eyJ))([!-~]+)");
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 5_000;

    private final Optional<SSLContext> tls;
    private final Map<String, String> headers;
    private final Map<String, String> environment;

    private ClusterCredentials(Optional<SSLContext> tls, Map<String, String> headers, Map<String, String> environment) {
        this.tls = tls;
        this.headers = headers;
        this.environment = environment;
    }

    /** Returns the credentials of an anonymous client. */
    static ClusterCredentials trusting(Path caFile) {
        return new ClusterCredentials(
                Optional.of(context(caFile, Optional.empty())), Map.of(), Map.of("PARLEY_CA_FILE", caFile.toString()));
    }

    /** Returns the same credentials for a client whose clock shows this time when it checks a certificate. */
    ClusterCredentials at(Instant time) {
        Optional<Path> caFile =
                Optional.ofNullable(environment.get("PARLEY_CA_FILE")).map(Path::of);
        return new ClusterCredentials(caFile.map(file -> context(file, Optional.of(time))), headers, environment);
    }

    private static SSLContext context(Path caFile, Optional<Instant> time) {
        return TlsFiles.context(Optional.of(caFile), time, Optional.empty());
    }

    /**
     * Returns the credentials that Parley's commands would take from these variables.
     *
     * @throws ClusterException if a file cannot be used
     */
    public static ClusterCredentials fromEnvironment(Map<String, String> variables) {
        Map<String, String> given = new HashMap<>(variables);
        given.entrySet()
                .removeIf(variable -> !VARIABLES.contains(variable.getKey())
                        || variable.getValue().isEmpty());
        Function<String, Optional<Path>> file =
                name -> Optional.ofNullable(given.get(name)).map(Path::of);
        Optional<Path> caFile = file.apply("PARLEY_CA_FILE");
        Optional<ClientKeyFiles> identity = file.apply("PARLEY_CERTIFICATE_FILE")
                .map(certificate -> new ClientKeyFiles(
                        certificate,
                        file.apply("PARLEY_CERTIFICATE_KEY_FILE").orElse(certificate),
                        file.apply("PARLEY_CERTIFICATE_PASSWORD_FILE")));
        Optional<SSLContext> tls = caFile.isPresent() || identity.isPresent()
                ? Optional.of(TlsFiles.context(caFile, Optional.empty(), identity))
                : Optional.empty();
        Map<String, String> headers = file.apply("PARLEY_ACCESS_FILE")
                .map(accessFile -> Map.of("Authorization", "Bearer " + token(accessFile)))
                .orElse(Map.of());
        return new ClusterCredentials(tls, headers, Map.copyOf(given));
    }

    /** An access file has the whole header, or a bare JWT. */
    private static String token(Path accessFile) {
        String line = TlsFiles.text(accessFile).strip().lines().findFirst().orElse("");
        Matcher token = TOKEN.matcher(line.strip());
        if (!token.matches()) {
            throw new ClusterException("PARLEY_ACCESS_FILE names " + accessFile
                    + ", which must contain one line with either \"Authorization: Bearer parley_…\" or a JWT");
        }
        return token.group(1);
    }

    /** Adds a token, and writes it to the file from which Parley's own clients will read it. */
    ClusterCredentials withToken(String token, Path accessFile) throws IOException {
        Files.createFile(
                accessFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(accessFile, "Authorization: Bearer " + token + "\n");
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("PARLEY_ACCESS_FILE", accessFile.toString());
        return new ClusterCredentials(tls, Map.of("Authorization", "Bearer " + token), Map.copyOf(variables));
    }

    /** Returns the credentials of another user, for clients in this process. */
    public ClusterCredentials withToken(String token) {
        return new ClusterCredentials(tls, Map.of("Authorization", "Bearer " + token), Map.of());
    }

    /** Returns a context that trusts the nodes, if they use TLS. */
    public Optional<SSLContext> tls() {
        return tls;
    }

    /** Whether a new connection to a node is trusted, and gets the first certificate in this file. */
    public boolean isPresented(URI node, Path certificateFile) {
        // A shared context would resume a session, and report that session's certificate.
        SSLContext fresh = fromEnvironment(environment).tls().orElseThrow();
        try (var socket = (SSLSocket) fresh.getSocketFactory().createSocket(node.getHost(), node.getPort())) {
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
            return socket.getSession()
                    .getPeerCertificates()[0]
                    .equals(TlsFiles.certificates(certificateFile).getFirst());
        } catch (IOException notConnected) {
            return false;
        } catch (GeneralSecurityException damaged) {
            throw new ClusterException(certificateFile + " cannot be used", damaged);
        }
    }

    /** Returns a builder for an HTTP client that trusts the nodes. */
    public HttpClient.Builder httpClient() {
        HttpClient.Builder client = HttpClient.newBuilder();
        tls.ifPresent(client::sslContext);
        return client;
    }

    /** Adds the token to the handshake of a WebSocket. */
    public WebSocket.Builder authorize(WebSocket.Builder handshake) {
        headers.forEach(handshake::header);
        return handshake;
    }

    /** Adds the token to a request. */
    public HttpRequest.Builder authorize(HttpRequest.Builder request) {
        headers.forEach(request::header);
        return request;
    }

    /** Returns the environment variables that give these credentials to Parley's command line and Java client. */
    public Map<String, String> environment() {
        return environment;
    }
}
