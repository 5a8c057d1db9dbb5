package dev.parley.http.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether this machine can listen at an address. Asked before a port is opened, whose failure would not say which of the two it is. */
public final class LocalAddress {
    private static final int ANY_FREE_PORT = 0;

    private LocalAddress() {}

    /** Why it cannot, in words without an end mark; empty when it can. */
    public static Optional<String> problem(String host) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), ANY_FREE_PORT));
            return Optional.empty();
        } catch (UnknownHostException unknown) {
            return Optional.of("the host name " + host + " cannot be resolved");
        } catch (IOException failure) {
            return Optional.of(
                    Boolean.getBoolean("java.net.preferIPv4Stack") && host.contains(":")
                            ? "the JVM is restricted to IPv4 (-Djava.net.preferIPv4Stack=true), but " + host
                                    + " is an IPv6 address"
                            : "this machine has no address " + host + " (its addresses are " + addresses() + ")");
        }
    }

    /** Whether a connection from this address comes from this machine. Looks at the interfaces anew, because their addresses can change. */
    public static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }

    /** Whether something else listens there, or an outgoing connection has the port. */
    public static boolean isTaken(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return false;
        } catch (IOException taken) {
            return true;
        }
    }

    private static String addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .map(text -> text.replaceFirst("%.*", ""))
                    .collect(Collectors.joining(", "));
        } catch (SocketException unknown) {
            return "others";
        }
    }
}
