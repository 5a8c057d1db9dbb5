package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** What a client needs for a cluster with TLS and access control: the CA of the nodes, and a token. */
public final class ClusterCredentials {
    /** The credentials for a cluster that has neither TLS nor access control. */
    public static final ClusterCredentials NONE = new ClusterCredentials(Optional.empty(), Map.of(), Map.of());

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
        try (InputStream ca = Files.newInputStream(caFile)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(ca));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            var checks = new PKIXBuilderParameters(trusted, null);
            checks.setRevocationEnabled(false);
            time.map(Date::from).ifPresent(checks::setDate);
            trust.init(new CertPathTrustManagerParameters(checks));
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls;
        } catch (IOException | GeneralSecurityException unreadable) {
            throw new ClusterException("could not read " + caFile, unreadable);
        }
    }

    /** Returns the credentials that a child process has received as their {@link #environment}. */
    public static ClusterCredentials fromEnvironment(Map<String, String> variables) throws IOException {
        String caFile = variables.get("PARLEY_CA_FILE");
        String accessFile = variables.get("PARLEY_ACCESS_FILE");
        if (caFile == null || accessFile == null) {
            return NONE;
        }
        String[] header = Files.readString(Path.of(accessFile)).strip().split(": ", 2);
        return new ClusterCredentials(
                trusting(Path.of(caFile)).tls,
                Map.of(header[0], header[1]),
                Map.of("PARLEY_CA_FILE", caFile, "PARLEY_ACCESS_FILE", accessFile));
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

    /** Returns a builder for an HTTP client that trusts the nodes. */
    public HttpClient.Builder httpClient() {
        HttpClient.Builder client = HttpClient.newBuilder();
        tls.ifPresent(client::sslContext);
        return client;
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
