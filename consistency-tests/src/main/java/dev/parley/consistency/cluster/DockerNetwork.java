package dev.parley.consistency.cluster;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.testcontainers.containers.Network;

/**
 * The network of one cluster.
 *
 * @param prefix the first three numbers of its addresses, with the last point
 */
record DockerNetwork(Network network, String prefix) {
    private static final int SUBNETS = 250;

    /** Tries one subnet after the other, because only the engine knows which ones are free while other clusters start. */
    static DockerNetwork make() {
        DeadRuns.remove();
        long pid = ProcessHandle.current().pid();
        int first = (int) (pid % SUBNETS);
        for (int tries = 0; tries < SUBNETS; tries++) {
            String prefix = "10.217." + (first + tries) % SUBNETS + ".";
            Network network = Network.builder()
                    .createNetworkCmdModifier(command -> command.withLabels(DeadRuns.labels(pid))
                            .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(prefix + "0/24"))))
                    .build();
            try {
                network.getId(); // Creates the network.
                return new DockerNetwork(network, prefix);
            } catch (DockerException refused) {
                if (!String.valueOf(refused.getMessage()).contains("overlaps")) {
                    throw refused;
                }
            }
        }
        throw new ClusterException("all " + SUBNETS + " Docker subnets for test clusters are in use");
    }

    /** Whether the engine creates its networks on this machine. Docker Desktop creates them in a virtual machine. */
    static boolean hasGatewayOnThisMachine() {
        DockerNetwork probe = make();
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(probe.prefix() + "1"))) {
            return socket.isBound();
        } catch (IOException notLocal) {
            return false;
        } finally {
            probe.network().close();
        }
    }
}
