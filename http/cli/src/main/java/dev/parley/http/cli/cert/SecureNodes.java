package dev.parley.http.cli.cert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.directory.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * TLS and enforced rights for nodes on this machine, by the flag {@code --secure}. The certificates and the token of an administrator are
 * in the data directory. The nodes share a certificate, which is made anew at each start.
 */
public final class SecureNodes {
    private static final String CLUSTER = "parley";
    private static final String ADMINISTRATOR = "admin";

    /** A cluster that has just begun takes no rights before its nodes have agreed on the format of the log, and may answer late. */
    private static final Duration REPEATED_FOR = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(20);

    private final Path certificates;
    private final Path authority;
    private final Path access;

    private SecureNodes(Path certificates, Path authority, Path access) {
        this.certificates = certificates;
        this.authority = authority;
        this.access = access;
    }

    /** @throws CertFailure when the data directory cannot be written */
    public static SecureNodes in(Path data) {
        Path folder = data.resolve("pki");
        Path certificates = new ClusterFolder(folder, new CertificateMaker(CLUSTER, Instant.now())).writeShared();
        return new SecureNodes(certificates, folder.resolve("ca.pem"), data.resolve("admin.access"));
    }

    /** What each node is told. */
    public Map<Setting, String> settings() {
        return Map.of(
                Setting.TLS_DIRECTORY,
                certificates.toString(),
                Setting.TLS_MODE,
                TlsMode.REQUIRE.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Makes the administrator, unless an earlier start has, and enforces rights.
     *
     * @param url of a node that is ready
     * @param secret of the cluster
     * @throws CertFailure when the node refuses
     */
    public void enforce(String url, String secret) {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.context(
                        Optional.of(authority),
                        Optional.of(certificates.resolve(NodeCertificates.SELF_FILE)),
                        Instant.now()))
                .build()) {
            String proof = InternalAnswers.headerOf(secret);
            if (!Files.exists(access)) {
                send(client, proof, "PUT", url + "/v1/access/users/" + ADMINISTRATOR, "{\"roles\":[\"root\"]}");
                String made =
                        send(client, proof, "POST", url + "/v1/access/tokens", "{\"user\":\"" + ADMINISTRATOR + "\"}");
                String token = JsonMapper.shared().readTree(made).path("token").asString("");
                NodeIdentity.replace(access, AccessFile.content(token));
            }
            send(client, proof, "PUT", url + "/v1/access", "{\"mode\":\"enforce\"}");
        } catch (IOException | UncheckedIOException | JacksonException | GeneralSecurityException failure) {
            throw new CertFailure("cannot enforce access control: " + failure);
        }
    }

    /**
     * Repeats a request that was refused for now (503) or has an unknown outcome (504). User and mode are the same after a second request,
     * and nobody can use a token whose answer did not come.
     */
    private static String send(HttpClient client, String proof, String method, String url, String body)
            throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(ANSWERS_WITHIN)
                .header(InternalAnswers.SECRET_HEADER, proof)
                .method(method, BodyPublishers.ofString(body))
                .build();
        long deadline = System.nanoTime() + REPEATED_FOR.toNanos();
        try {
            while (true) {
                HttpResponse<String> answer = client.send(request, BodyHandlers.ofString(UTF_8));
                if (answer.statusCode() < 300) {
                    return answer.body();
                }
                boolean mayPass = answer.statusCode() == 503 || answer.statusCode() == 504;
                if (!mayPass || System.nanoTime() - deadline >= 0) {
                    throw new CertFailure("cannot enforce access control: " + answer.body());
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException(stopped);
        }
    }

    /** The certificate of whoever signed those of the nodes. */
    public Path authority() {
        return authority;
    }

    /** The file with the administrator's token, once rights are enforced. */
    public Path access() {
        return access;
    }

    /** How to use a node, for people. */
    public List<String> hints(NodeConfig node) {
        String url = node.http().advertiseUrl();
        String curl = "try    curl --cacert " + authority + " -H @" + access;
        String export = "or     export PARLEY_ENDPOINT=" + url + " PARLEY_CA_FILE=" + authority + " PARLEY_ACCESS_FILE="
                + access;
        if (node.requiresClientCertificates()) {
            Path client = authority.resolveSibling("client.pem");
            curl += " --cert " + client;
            export += " PARLEY_CERTIFICATE_FILE=" + client;
        }
        return List.of(curl + " -X PUT " + url + "/v1/kv/greeting -d hello", export);
    }
}
