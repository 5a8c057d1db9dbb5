package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

@Tag("extended")
@Tag("containers")
final class DeadRunsTest {
    private final DockerClient docker = DockerClientFactory.instance().client();

    @Test
    void aRunsContainersAreRemovedOnlyWhenItsProcessHasEnded() throws Exception {
        Process owner = new ProcessBuilder("sleep", "600").start();
        try {
            String network = docker.createNetworkCmd()
                    .withName("parley-" + UUID.randomUUID())
                    .withLabels(DeadRuns.labels(owner.pid()))
                    .exec()
                    .getId();
            String container = docker.createContainerCmd(NodeBuild.IMAGE)
                    .withEntrypoint("sleep", "600")
                    .withHostConfig(HostConfig.newHostConfig().withNetworkMode(network))
                    .exec()
                    .getId();
            docker.startContainerCmd(container).exec();

            DeadRuns.remove();
            assertTrue(docker.inspectContainerCmd(container).exec().getState().getRunning());

            owner.destroyForcibly().waitFor();
            DeadRuns.remove();

            assertThrows(NotFoundException.class, docker.inspectContainerCmd(container)::exec);
            assertThrows(NotFoundException.class, docker.inspectNetworkCmd().withNetworkId(network)::exec);
        } finally {
            owner.destroyForcibly();
        }
    }
}
