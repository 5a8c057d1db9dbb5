package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.HeldLock.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A client of a cluster. A program needs one.
 *
 * <p>It asks any of the nodes that it was given, and another one when that does not serve. A write is repeated in such a way that the cluster
 * does it once. The client itself has nothing to close.
 */
public final class ParleyClient {
    /** The longest that a node lets a request queue for a lock. */
    private static final Duration QUEUES_MAX = Duration.ofMinutes(5);

    /** Others hold the lock, or the lease of the grant has ended before it could be renewed. */
    private static final Set<String> NOT_HELD = Set.of("lock-held", "no-such-lease", "lease-not-found");

    private final Nodes nodes;
    private final KeyClient keys;
    private final ConfigReports reports;

    private ParleyClient(Nodes nodes) {
        this.nodes = nodes;
        this.keys = new KeyClient(nodes, "");
        this.reports = new ConfigReports(nodes);
    }

    /**
     * A client with these settings.
     *
     * @throws IllegalArgumentException when a certificate cannot be used
     */
    public static ParleyClient of(ClientSettings settings) {
        return new ParleyClient(new Nodes(settings));
    }

    /** A client of these nodes, such as {@code http://10.0.0.1:7070}. */
    public static ParleyClient of(String... endpoints) {
        return of(ClientSettings.of(endpoints));
    }

    /** A client with the settings of the command line, see {@link ClientSettings#fromEnvironment()}. */
    public static ParleyClient fromEnvironment() {
        return of(ClientSettings.fromEnvironment());
    }

    /** Keys and their values. */
    public KeyClient keys() {
        return keys;
    }

    /**
     * A new lease for keys that shall vanish with this program.
     *
     * @param ttl how long the keys outlive it, 1 s to 24 h
     */
    public HeldLease lease(Duration ttl) {
        return HeldLease.grant(nodes, ttl);
    }

    /**
     * Acquires a lock that only one program can hold.
     *
     * @param wait how long to queue for it
     * @return empty when others held it all the time
     */
    public Optional<HeldLock> lock(String name, Duration wait) {
        return acquire(Kind.LOCK, name, NodeReply.JSON.createObjectNode(), wait);
    }

    /**
     * Stands for election.
     *
     * @param value what others see of the leader, such as its address; up to 4,096 bytes
     * @param wait how long to stand
     * @return the leadership, or empty when others led all the time
     */
    public Optional<HeldLock> lead(String election, String value, Duration wait) {
        return acquire(
                Kind.ELECTION, election, NodeReply.JSON.createObjectNode().put("value", value), wait);
    }

    /** The value of who leads an election; empty when nobody does. */
    public Optional<String> leader(String election) {
        JsonNode leader = nodes.send(ClientRequest.get(Kind.ELECTION.path + ClientRequest.encode(election)))
                .json()
                .path("leader");
        return leader.isObject() ? Optional.of(leader.path("value").asText()) : Optional.empty();
    }

    private Optional<HeldLock> acquire(Kind kind, String name, ObjectNode body, Duration wait) {
        Duration ttl = nodes.settings().lockTtl();
        body.put(kind.owner, nodes.settings().name()).put("ttl", ttl.toMillis() + "ms");
        long deadline = System.nanoTime() + wait.toNanos();
        while (true) {
            Duration left = Duration.ofNanos(Math.max(deadline - System.nanoTime(), 0));
            Duration queues = left.compareTo(QUEUES_MAX) < 0 ? left : QUEUES_MAX;
            body.put("wait", queues.toMillis() + "ms");
            ClientRequest request = ClientRequest.post(kind.path + ClientRequest.encode(name), body);
            try {
                JsonNode grant = nodes.send(
                                request, queues, queues.plus(nodes.settings().timeout()))
                        .json();
                HeldLease lease = HeldLease.renew(nodes, grant.path("lease").asText(), ttl);
                return Optional.of(
                        new HeldLock(nodes, kind, name, grant.path("token").asLong(), lease));
            } catch (ParleyException refused) {
                if (!NOT_HELD.contains(refused.type())) {
                    throw refused;
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                return Optional.empty();
            }
        }
    }

    /**
     * The configuration of an application, merged from its layers.
     *
     * @param profiles up to eight, of which later ones win; {@code default} if there is none
     */
    public AppClient app(String application, String... profiles) {
        return new AppClient(nodes, reports, application, List.of(profiles));
    }

    /**
     * Binds a part of the configuration to a record, and follows its changes.
     *
     * <p>Each value is made into a {@code type} and given to {@code apply}. If one of them throws, the value that was there before stays. The
     * cluster is told in both cases, with the reason, so that a gradual roll-out of a bad value stops.
     *
     * @param path of one value; or, with a slash at its end, of all values below it, which become the fields of one object. Without any value
     *     the object is empty
     * @param type a record, whose constructor may refuse values; fields that it does not have are ignored. A component
     *     without a value is null or an empty {@code Optional}; a primitive one is refused
     * @param apply takes a value over, for example by resizing a pool; the first one before this method returns, later ones on a thread of
     *     the binding
     * @throws RuntimeException what {@code type} or {@code apply} threw at the first value, unless a {@linkplain
     *     ClientSettings#withCache cached} value could take its place
     */
    public <T> ConfigBinding<T> bind(String path, Class<T> type, Consumer<? super T> apply) {
        return ConfigBinding.open(new PathSource(nodes, path), nodes.settings(), reports, type, apply);
    }

    /** As {@link #bind(String, Class, Consumer)}, for a program that looks at {@link ConfigBinding#get()} whenever it needs the value. */
    public <T> ConfigBinding<T> bind(String path, Class<T> type) {
        return bind(path, type, value -> {});
    }
}
