package dev.parley.consistency.cluster;

import com.github.dockerjava.api.exception.NotFoundException;
import org.testcontainers.DockerClientFactory;

/** The Docker engine of this machine. */
public final class DockerEngine {
    private DockerEngine() {}

    public static boolean answers() {
        return DockerClientFactory.instance().isDockerAvailable();
    }

    public static boolean hasImage(String image) {
        try {
            DockerClientFactory.instance().client().inspectImageCmd(image).exec();
            return true;
        } catch (NotFoundException absent) {
            return false;
        }
    }
}
