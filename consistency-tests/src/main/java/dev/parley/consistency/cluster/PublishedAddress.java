package dev.parley.consistency.cluster;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.DockerClientFactory;

/**
 * Where the Docker engine publishes the nodes' ports. Most nodes of the suite have no access control, so the engine listens on as few
 * addresses as possible.
 *
 * @param host the name or address at which the suite reaches the ports
 * @param bindAddress the address on which the engine listens, on its own machine
 */
record PublishedAddress(String host, String bindAddress) {
    static final PublishedAddress LOOPBACK = new PublishedAddress("127.0.0.1", "127.0.0.1");

    private static final Pattern IPV4_SUBNET = Pattern.compile("((?:\\d+\\.){3})(\\d+)/\\d+");

    /** Asks Testcontainers, which knows about remote engines, containers and {@code TESTCONTAINERS_HOST_OVERRIDE}. */
    static PublishedAddress ofEngine() {
        String host = DockerClientFactory.instance().dockerHostIpAddress();
        try {
            return choose(host, InetAddress.getByName(host), PublishedAddress::isOwn, bridgeGateways());
        } catch (UnknownHostException unknown) {
            throw new ClusterException(
                    "the name of Docker's host, " + host
                            + ", cannot be resolved; set TESTCONTAINERS_HOST_OVERRIDE to the address of that host",
                    unknown);
        }
    }

    /**
     * @param address what the engine's host resolves to
     * @param isOwn tells whether an address belongs to a network interface of the suite's machine or container
     * @param bridgeGateways the addresses that the engine's machine has in its default network for containers
     */
    static PublishedAddress choose(
            String host, InetAddress address, Predicate<InetAddress> isOwn, List<String> bridgeGateways) {
        // If the suite and the engine share a container, Testcontainers names the gateway, which is then a local
        // address.
        if (address.isLoopbackAddress() || isOwn.test(address)) {
            return LOOPBACK;
        }
        // A container that uses its host's engine cannot reach the host's loopback address, but it can reach the
        // gateway.
        if (bridgeGateways.contains(address.getHostAddress())) {
            return new PublishedAddress(host, address.getHostAddress());
        }
        // A remote engine may be behind address translation, so it may not own the address that the suite connects to.
        return new PublishedAddress(host, "0.0.0.0");
    }

    /** Returns whether the engine publishes its ports on the suite's own machine or container. */
    boolean isLocal() {
        return equals(LOOPBACK);
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unlisted) {
            throw new ClusterException("the network interfaces of this machine cannot be listed", unlisted);
        }
    }

    private static List<String> bridgeGateways() {
        try {
            var bridge = DockerClientFactory.instance()
                    .client()
                    .inspectNetworkCmd()
                    .withNetworkId("bridge")
                    .exec();
            return Optional.ofNullable(bridge.getIpam()).map(Ipam::getConfig).orElse(List.of()).stream()
                    .flatMap(config -> gateway(config).stream())
                    .toList();
        } catch (NotFoundException withoutDefaultNetwork) {
            return List.of();
        }
    }

    /** Until its first restart, an engine may report only the subnet. The gateway is then the subnet's first address. */
    static Optional<String> gateway(Ipam.Config config) {
        return Optional.ofNullable(config.getGateway()).or(() -> Optional.ofNullable(config.getSubnet())
                .map(IPV4_SUBNET::matcher)
                .filter(Matcher::matches)
                .map(subnet -> subnet.group(1) + (Integer.parseInt(subnet.group(2)) + 1)));
    }
}
