package dev.parley.consistency.cluster;

import dev.parley.consistency.json.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.utility.DockerImageName;

/** Sets up TLS and access control for a cluster of containers. */
final class DockerSecurity {
    private static final String PARENT = "/tmp";
    private static final String PKI = PARENT + "/pki";
    private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final String image;
    private final Path directory;
    private volatile ClusterCredentials credentials = ClusterCredentials.NONE;

    /** The authority and all certificates so far, as a tar archive that keeps the files' owner and modes. */
    private volatile byte[] archive = new byte[0];

    /** @param directory an empty directory for the files that clients need */
    DockerSecurity(String image, Path directory) {
        this.image = image;
        this.directory = directory;
    }

    /** Issues the certificates of these nodes. They are also valid for 127.0.0.1, where Docker publishes the nodes' ports. */
    synchronized void certify(List<String> nodes) {
        List<String> command = new ArrayList<>(List.of("cert", "create", "--out", PKI));
        nodes.forEach(node -> command.add(node + "=" + node));
        try (GenericContainer<?> tool = container()) {
            tool.withNetworkMode("none")
                    .withCommand(command.toArray(String[]::new))
                    .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(AVAILABLE_WITHIN))
                    .start();
            // Clients may be reading this file when a further node joins.
            if (archive.length == 0) {
                tool.copyFileFromContainer(
                        PKI + "/ca.pem", directory.resolve("ca.pem").toString());
            }
            try (InputStream files = tool.getDockerClient()
                    .copyArchiveFromContainerCmd(tool.getContainerId(), PKI)
                    .exec()) {
                archive = files.readAllBytes();
            }
        } catch (IOException | ContainerLaunchException failed) {
            throw new ClusterException("could not issue the certificates of " + nodes + ": " + failed, failed);
        }
    }

    /** Returns a container of the image that receives all certificates that have been issued when it first starts. */
    GenericContainer<?> container() {
        return new ContainerWithCertificates(DockerImageName.parse(image));
    }

    private final class ContainerWithCertificates extends GenericContainer<ContainerWithCertificates> {
        ContainerWithCertificates(DockerImageName name) {
            super(name);
        }

        @Override
        protected void containerIsCreated(String id) {
            if (archive.length > 0) {
                copyCertificatesTo(id);
            }
        }
    }

    void copyCertificatesTo(String containerId) {
        DockerClientFactory.instance()
                .client()
                .copyArchiveToContainerCmd(containerId)
                .withRemotePath(PARENT)
                .withTarInputStream(new ByteArrayInputStream(archive))
                .exec();
    }

    Map<String, String> settings(String node) {
        return Map.of("PARLEY_TLS_MODE", "require", "PARLEY_TLS_DIRECTORY", PKI + "/" + node + "/tls");
    }

    /** Creates the user of the suite and enforces access control, as soon as the cluster accepts writes. */
    void enforceAccessControl(Machine node, String clusterSecret) {
        ClusterCredentials anonymous = ClusterCredentials.trusting(directory.resolve("ca.pem"));
        Function<String, HttpRequest.Builder> request =
                path -> HttpRequest.newBuilder(node.url().resolve(path))
                        .timeout(REQUEST_TIMEOUT)
                        .header("Content-Type", "application/json");
        Function<String, HttpRequest.Builder> withSecret =
                request.andThen(builder -> builder.header("Parley-Cluster-Secret", clusterSecret));
        try (HttpClient http =
                anonymous.httpClient().version(HttpClient.Version.HTTP_1_1).build()) {
            send(http, request.apply("/readyz"));
            send(
                    http,
                    withSecret.apply("/v1/access/users/suite").PUT(BodyPublishers.ofString("{\"roles\":[\"root\"]}")));
            String created = send(
                    http, withSecret.apply("/v1/access/tokens").POST(BodyPublishers.ofString("{\"user\":\"suite\"}")));
            credentials = anonymous.withToken(
                    JsonParser.parse(created).get("token").asText(), directory.resolve("suite.access"));
            send(
                    http,
                    credentials
                            .authorize(request.apply("/v1/access"))
                            .PUT(BodyPublishers.ofString("{\"mode\":\"enforce\"}")));
        } catch (IOException failed) {
            throw new ClusterException("could not enforce access control: " + failed + "\n" + node.log(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while enforcing access control", interrupted);
        }
    }

    /** Repeats a request while the node is unavailable, and returns the body of the successful response. */
    private static String send(HttpClient http, HttpRequest.Builder request) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + AVAILABLE_WITHIN.toNanos();
        String failure;
        do {
            try {
                HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
                if (response.statusCode() < 300) {
                    return response.body();
                }
                failure = response.body();
                if (response.statusCode() < 500) {
                    break;
                }
            } catch (IOException unreachable) {
                failure = unreachable.toString();
            }
            Thread.sleep(RETRY_INTERVAL);
        } while (System.nanoTime() - deadline < 0);
        throw new IOException(failure);
    }

    ClusterCredentials credentials() {
        return credentials;
    }
}
