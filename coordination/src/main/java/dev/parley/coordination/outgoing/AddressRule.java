package dev.parley.coordination.outgoing;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether this node may connect to an address that a user chose. A node reaches more than its users do. Looks nothing up and connects to
 * nothing.
 *
 * @param members where the nodes of the cluster listen
 * @param machine addresses of this machine, beside those that always are
 * @param networks that may be reached while {@code strict}
 * @param strict whether loopback and private addresses are refused unless they are in one of the networks
 */
public record AddressRule(
        Set<InetSocketAddress> members, Set<InetAddress> machine, List<Network> networks, boolean strict) {
    /** Outside of link-local networks: where Amazon by IPv6, Alibaba, Azure and Oracle tell machines their credentials. */
    private static final List<Network> OF_CLOUDS = List.of(
            Network.parse("fd00:ec2::/32").orElseThrow(),
            Network.parse("100.100.100.200").orElseThrow(),
            Network.parse("168.63.129.16").orElseThrow(),
            Network.parse("192.0.0.192").orElseThrow());

    private static final Network SHARED = Network.parse("100.64.0.0/10").orElseThrow();
    private static final Network UNIQUE_LOCAL = Network.parse("fc00::/7").orElseThrow();
    private static final Network TRANSLATED = Network.parse("64:ff9b::/96").orElseThrow();
    private static final Network SIX_TO_FOUR = Network.parse("2002::/16").orElseThrow();

    public AddressRule {
        members = Set.copyOf(members);
        machine = Set.copyOf(machine);
        networks = List.copyOf(networks);
    }

    /** Whether no node ever connects to a host that is written as an address. Names are judged when they are looked up. */
    public static boolean isNeverCalled(String host) {
        return Network.parse(host.replaceAll("[\\[\\]]", ""))
                .map(network -> isOfCloud(inner(network.first())))
                .orElse(false);
    }

    private static boolean isOfCloud(InetAddress address) {
        return address.isLinkLocalAddress() || OF_CLOUDS.stream().anyMatch(network -> network.contains(address));
    }

    /** Why the node may not connect there, worded to follow the address; empty when it may. */
    public Optional<String> refusal(InetAddress address, int port) {
        InetAddress meant = inner(address);
        if (isOfCloud(meant)) {
            return Optional.of("is a link-local or cloud metadata address, which nodes never call");
        }
        if (members.stream().anyMatch(member -> member.getPort() == port && isSame(member.getAddress(), meant))) {
            return Optional.of("is the address of a node in this cluster, which hooks and processes may not call");
        }
        if (strict && isInternal(meant) && networks.stream().noneMatch(network -> network.contains(meant))) {
            return Optional.of("is in a private network that hooks.networks does not list");
        }
        return Optional.empty();
    }

    /** An IPv6 address that routers or gateways translate stands for the IPv4 address in it. */
    private static InetAddress inner(InetAddress address) {
        if (!(address instanceof Inet6Address six)) {
            return address;
        }
        byte[] bytes = six.getAddress();
        boolean isCompatible = six.isIPv4CompatibleAddress() && !six.isLoopbackAddress() && !six.isAnyLocalAddress();
        if (isCompatible || TRANSLATED.contains(six)) {
            return Network.address(Arrays.copyOfRange(bytes, 12, 16));
        }
        return SIX_TO_FOUR.contains(six) ? Network.address(Arrays.copyOfRange(bytes, 2, 6)) : six;
    }

    private boolean isSame(InetAddress member, InetAddress address) {
        return member.equals(address) || isHere(member) && isHere(address);
    }

    private boolean isHere(InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress() || machine.contains(address);
    }

    private static boolean isInternal(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()
                || (address instanceof Inet4Address ? SHARED : UNIQUE_LOCAL).contains(address);
    }
}
