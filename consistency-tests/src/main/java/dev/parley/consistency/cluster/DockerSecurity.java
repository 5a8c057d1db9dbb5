package dev.parley.consistency.cluster;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    private final String image;
    private final PublishedAddress published;
    private final Path directory;
    private volatile ClusterCredentials credentials = ClusterCredentials.NONE;

    /** The authority and all certificates so far, as a tar archive that keeps the files' owner and modes. */
    private volatile byte[] archive = new byte[0];

    /** @param directory an empty directory for the files that clients need */
    DockerSecurity(String image, PublishedAddress published, Path directory) {
        this.image = image;
        this.published = published;
        this.directory = directory;
    }

    /** Issues the certificates of these nodes. They are also valid for the host at which Docker publishes the nodes' ports. */
    synchronized void certify(List<String> nodes) {
        List<String> command = new ArrayList<>(List.of("cert", "create", "--out", PKI));
        // Every certificate is valid for the loopback address.
        if (!published.isLocal()) {
            command.add("--host=" + published.host());
        }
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

    void enforceAccessControl(Machine node, String clusterSecret) {
        ClusterCredentials anonymous = ClusterCredentials.trusting(directory.resolve("ca.pem"));
        credentials = SuiteAccess.enforce(node, anonymous, clusterSecret, directory);
    }

    ClusterCredentials credentials() {
        return credentials;
    }
}
