package dev.parley.consistency.cluster;

import com.github.dockerjava.api.exception.NotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;

/** The Docker engine of this machine. Each problem is one sentence, without a period, that names the remedy. */
public final class DockerEngine {
    private static final String UNIX = "unix://";

    private DockerEngine() {}

    /** Returns why this user cannot reach an engine, or nothing if an engine answers. */
    public static Optional<String> connectionProblem() {
        if (DockerClientFactory.instance().isDockerAvailable()) {
            return Optional.empty();
        }
        String configured = System.getenv().getOrDefault("DOCKER_HOST", "");
        String host = configured.isEmpty() ? UNIX + "/var/run/docker.sock" : configured;
        if (host.startsWith(UNIX)) {
            Path socket = Path.of(host.substring(UNIX.length()));
            if (Files.exists(socket) && !Files.isWritable(socket)) {
                return Optional.of("this user may not use Docker's socket " + socket
                        + "; add the user to the group docker, and log in again");
            }
        }
        return Optional.of("no Docker engine answers at " + host + "; start Docker, or set DOCKER_HOST to its address");
    }

    /** Returns why this user cannot start containers of the image, or nothing if that is possible. */
    public static Optional<String> problemWith(String image) {
        return connectionProblem().or(() -> missingImage(image));
    }

    /** @throws ClusterException if this user cannot start containers of the image */
    public static void require(String image) {
        problemWith(image).ifPresent(problem -> {
            throw new ClusterException(problem);
        });
    }

    /** When an image was built, and from which commit if its label says so. */
    public record Origin(Instant built, Optional<String> commit) {}

    /** Returns the origin of an image that the engine has. */
    public static Optional<Origin> origin(String image) {
        try {
            var details = DockerClientFactory.instance()
                    .client()
                    .inspectImageCmd(image)
                    .exec();
            Optional<String> commit = Optional.ofNullable(details.getConfig())
                    .map(config -> config.getLabels())
                    .map(labels -> labels.get("org.opencontainers.image.revision"));
            return Optional.ofNullable(details.getCreated())
                    .map(created -> new Origin(OffsetDateTime.parse(created).toInstant(), commit));
        } catch (NotFoundException absent) {
            return Optional.empty();
        }
    }

    private static Optional<String> missingImage(String image) {
        // Testcontainers pulls an image from a team's registry. It would look for any other name for two minutes.
        if (image.contains("/")) {
            return Optional.empty();
        }
        try {
            DockerClientFactory.instance().client().inspectImageCmd(image).exec();
            return Optional.empty();
        } catch (NotFoundException absent) {
            return Optional.of("Docker has no image " + image + "; run docker/build in Parley's source tree to build "
                    + NodeBuild.IMAGE);
        }
    }
}
