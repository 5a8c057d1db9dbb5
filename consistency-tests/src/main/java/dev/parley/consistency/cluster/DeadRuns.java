package dev.parley.consistency.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.testcontainers.DockerClientFactory;

/**
 * Removes the containers and networks of runs that were killed, and so could not clean up. A label on each network names the process that
 * owns it. Process ids mean something only on one machine and in one namespace, so the networks of all other places are left alone.
 */
final class DeadRuns {
    private static final String OWNER = "dev.parley.suite.owner";
    private static final String PLACE = place();

    private DeadRuns() {}

    /** Returns the labels for a network of a process on this machine. */
    static Map<String, String> labels(long pid) {
        return Map.of(OWNER, PLACE + pid);
    }

    static void remove() {
        DockerClient docker = DockerClientFactory.instance().client();
        for (Network network : docker.listNetworksCmd().exec()) {
            Map<String, String> labels = Objects.requireNonNullElse(network.getLabels(), Map.of());
            if (isDead(labels.getOrDefault(OWNER, ""))) {
                remove(docker, network);
            }
        }
    }

    private static boolean isDead(String owner) {
        return owner.matches(Pattern.quote(PLACE) + "[0-9]{1,18}")
                && ProcessHandle.of(Long.parseLong(owner.substring(PLACE.length())))
                        .isEmpty();
    }

    private static void remove(DockerClient docker, Network network) {
        try {
            docker.listContainersCmd()
                    .withShowAll(true)
                    .withNetworkFilter(List.of(network.getId()))
                    .exec()
                    .forEach(container -> docker.removeContainerCmd(container.getId())
                            .withForce(true)
                            .withRemoveVolumes(true)
                            .exec());
            docker.removeNetworkCmd(network.getId()).exec();
        } catch (DockerException raced) {
            // Another run is removing them too. Otherwise, the next run tries again.
        }
    }

    /** The user is part of the place, because a system may hide the processes of other users. */
    private static String place() {
        try {
            Path namespace = Path.of("/proc/self/ns/pid");
            String machine = Files.isSymbolicLink(namespace)
                    ? Files.readString(Path.of("/proc/sys/kernel/hostname")).strip() + " "
                            + Files.readSymbolicLink(namespace)
                    : InetAddress.getLocalHost().getHostName();
            return System.getProperty("user.name") + " " + machine + " ";
        } catch (IOException unknown) {
            return UUID.randomUUID() + " ";
        }
    }
}
