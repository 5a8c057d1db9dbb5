package dev.parley.http.server.origin;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides under which names clients may address this node. Anybody can let a name of theirs point to any address (DNS rebinding), and a
 * browser then takes the node for a part of that site, whose pages may read all answers. The header {@code Host} still tells the name.
 */
public final class HostNames {
    private static final Logger LOG = LoggerFactory.getLogger(HostNames.class);

    /** So many unknown names are logged, each once. */
    private static final int WARNINGS_MAX = 100;

    /** What {@code parley bench} of the first release calls every node. No public name has a single label. */
    private static final String OF_OLD_BENCHES = "bench";

    private final Set<String> configured;
    private final Replica replica;
    private final HostsFile machine;
    private final BooleanSupplier refusesOthers;

    /** Those of members and of this machine, once they were used. */
    private final Set<String> found = ConcurrentHashMap.newKeySet();

    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /**
     * @param configured each a name, perhaps with a port, or a URL
     * @param refusesOthers whether requests under unknown names are refused, and not only logged
     */
    public HostNames(Collection<String> configured, Replica replica, HostsFile machine, BooleanSupplier refusesOthers) {
        this.configured = configured.stream().map(HostNames::nameIn).collect(Collectors.toUnmodifiableSet());
        this.replica = replica;
        this.machine = machine;
        this.refusesOthers = refusesOthers;
    }

    /** @throws Problem when the request must not be served */
    void check(Request request) {
        check(request.header("Host").orElse(""));
    }

    /**
     * @param host a name or an address, perhaps with a port; empty when the client sent none, which no browser does
     * @throws Problem when the request must not be served
     */
    void check(String host) {
        String name = nameIn(host);
        if (isKnownAtOnce(name)) {
            return;
        }
        boolean refuses = refusesOthers.getAsBoolean();
        if (!refuses && (warned.contains(name) || warned.size() >= WARNINGS_MAX)) {
            return;
        }
        if (isFound(name)) {
            return;
        }
        if (refuses) {
            throw Problem.of(
                    ProblemType.MISDIRECTED_REQUEST,
                    "Host",
                    "This node does not accept requests for the host name " + name
                            + ". Use an IP address, or add the name to the setting http.hosts.");
        }
        if (warned.add(name)) {
            LOG.atWarn()
                    .addKeyValue("host", name)
                    .log("A client used a host name that is not listed in http.hosts and does not belong to"
                            + " a member.");
        }
    }

    /** Whether a name or an address, perhaps with a port, belongs to this node as far as anybody can tell. */
    boolean knows(String host) {
        String name = nameIn(host);
        return isKnownAtOnce(name) || isFound(name);
    }

    private boolean isKnownAtOnce(String name) {
        return name.isEmpty()
                || isAddress(name)
                || isOfThisMachine(name)
                || name.equals(OF_OLD_BENCHES)
                || configured.contains(name)
                || found.contains(name);
    }

    private boolean isFound(String name) {
        boolean isFound = isMember(name) || machine.names(name);
        if (isFound) {
            found.add(name);
        }
        return isFound;
    }

    /** In lower case, without a scheme, a port and the dot that may end a full name. */
    private static String nameIn(String hostOrUrl) {
        String host = hostOrUrl.substring(hostOrUrl.indexOf("://") < 0 ? 0 : hostOrUrl.indexOf("://") + 3);
        int colon = host.lastIndexOf(':');
        String name = colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
        return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
    }

    /** Whether it is never looked up: no top-level domain is a number. {@code 127.1} and {@code 0x7f.1} are addresses, too. */
    private static boolean isAddress(String name) {
        int last = name.lastIndexOf('.') + 1;
        if (name.startsWith("[") || name.startsWith("0x", last)) {
            return true;
        }
        for (int at = last; at < name.length(); at++) {
            if (name.charAt(at) < '0' || name.charAt(at) > '9') {
                return false;
            }
        }
        return last < name.length();
    }

    /**
     * Whether a name is reserved for the machine itself, or by container engines for the one below them ({@code host.docker.internal},
     * {@code host.containers.internal}). No public name ends like these.
     */
    private static boolean isOfThisMachine(String name) {
        return name.equals("localhost")
                || name.endsWith(".localhost")
                || name.startsWith("host.") && name.endsWith(".internal");
    }

    private boolean isMember(String name) {
        return switch (replica.readStale(0, Duration.ZERO)) {
            case Reading.Ready(var view, long age) -> {
                try (view) {
                    yield Members.all(view).stream().flatMap(HostNames::namesOf).anyMatch(name::equals);
                }
            }
            case Reading.Unavailable unavailable -> false;
        };
    }

    private static Stream<String> namesOf(Member member) {
        return Stream.of(nameIn(member.node()), nameIn(member.url()));
    }
}
