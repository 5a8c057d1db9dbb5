package dev.parley.coordination.failure;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Why a connection to a peer or to ZooKeeper failed, and what an operator can do about it. */
public enum FailureCause {
    REFUSED(
            "the connection was refused",
            "start the server if it is down; otherwise check the address, and open the port in the firewall"),
    TIMEOUT(
            "there was no response",
            "check that the machine is running and not overloaded, and open the port in the firewall"),
    UNKNOWN_HOST("the host name cannot be resolved", "correct the name, or add it to DNS"),
    CLOSED(
            "the other side closed the connection",
            "see the other side's log; it may have no quorum, or different TLS settings"),
    CERTIFICATE_EXPIRED(
            "a certificate has expired or is not valid yet",
            "check the clocks of both machines, and renew the certificate; a running node loads the new files"),
    TLS(
            "the TLS handshake failed",
            "check that both sides use TLS, that they trust each other's CA, and that their certificates are valid and name their hosts"),
    WRONG_SECRET(
            "the peer rejected this node's cluster secret",
            "start all nodes with the same secret (--secret-file); if the peer belongs to another cluster, correct this node's peers"),
    OTHER_CLUSTER("the peer belongs to another cluster", "correct zookeeper.embedded.peers or cluster.id"),
    FOREIGN_RESPONSE(
            "the response did not come from a Parley node",
            "check the address, and that any proxy or service mesh between the nodes passes their requests and WebSockets"),
    LOGIN_FAILED(
            "the login failed",
            "check the zookeeper.sasl settings, and with Kerberos that its server is reachable; the node keeps trying"),
    OTHER("the attempt failed", "check the address, and see the logs of both sides");

    /** A chain of causes can be circular. */
    private static final int CAUSES_MAX = 16;

    private final String description;
    private final String remedy;

    FailureCause(String description, String remedy) {
        this.description = description;
        this.remedy = remedy;
    }

    public String description() {
        return description;
    }

    public String remedy() {
        return remedy;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether an ordinary restart of the other side can have this effect. */
    public boolean occursInRestarts() {
        return switch (this) {
            case REFUSED, TIMEOUT, UNKNOWN_HOST, CLOSED, FOREIGN_RESPONSE, OTHER -> true;
            case CERTIFICATE_EXPIRED, TLS, WRONG_SECRET, OTHER_CLUSTER, LOGIN_FAILED -> false;
        };
    }

    /** The innermost known exception decides, because libraries wrap specific exceptions in general ones. */
    public static FailureCause of(Throwable failure) {
        return chain(failure)
                .map(FailureCause::ofSingle)
                .reduce(OTHER, (outer, inner) -> inner == OTHER || outer == TIMEOUT ? outer : inner);
    }

    static Stream<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
    }

    private static FailureCause ofSingle(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        // Some exceptions of ZooKeeper and Netty are not public.
        String type = failure.getClass().getSimpleName();
        if (type.endsWith("TimeoutException")) {
            return TIMEOUT;
        }
        return switch (failure) {
            case CertificateExpiredException expired -> CERTIFICATE_EXPIRED;
            case CertificateNotYetValidException early -> CERTIFICATE_EXPIRED;
            case SSLException alert when message.contains("certificate_expired") -> CERTIFICATE_EXPIRED;
            case SSLException cut
            when message.contains("terminated the handshake") || message.contains("closed") -> CLOSED;
            case SSLException other -> TLS;
            case UnknownHostException unknown -> UNKNOWN_HOST;
            case UnresolvedAddressException unknown -> UNKNOWN_HOST;
            case NoRouteToHostException unreachable -> TIMEOUT;
            case ConnectException refused -> REFUSED;
            case BindException local -> OTHER;
            case SocketException reset -> CLOSED;
            case EOFException end -> CLOSED;
            // Channels and Netty's native transport report these two errors without a type of their own.
            case IOException reset
            when message.contains("Connection reset") || message.contains("Broken pipe") -> CLOSED;
            default -> type.equals("EndOfStreamException") ? CLOSED : OTHER;
        };
    }
}
