package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.HeldLock.Kind;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.LockWaiter;
import dev.parley.client.failover.RequestFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client of a cluster. A program needs one.
 *
 * <p>It asks any of the nodes that it was given, and another one when that does not serve. A write is repeated in such a way that the cluster
 * does it once. The client itself has nothing to close.
 */
public final class ParleyClient {
    private final Nodes nodes;
    private final KeyClient keys;
    private final BindingContext bindings;

    private ParleyClient(Nodes nodes) {
        this.nodes = nodes;
        this.keys = new KeyClient(nodes, "");
        this.bindings = new BindingContext(nodes);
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
        body.put(kind.owner, nodes.settings().name());
        var waiter = new LockWaiter(nodes.failover(), kind.noun, name, body, ttl, nodes.timeouts());
        try {
            LockWaiter.Grant grant = waiter.hold(wait);
            grant.lease().start(ttl.dividedBy(4), ttl.dividedBy(10));
            return Optional.of(new HeldLock(
                    nodes, kind, name, grant.json().path("token").asLong(), new HeldLease(nodes, grant.lease())));
        } catch (RequestFailure failure) {
            if (failure.is("lock-held") || LeaseRenewer.hasEnded(failure)) {
                return Optional.empty();
            }
            throw ParleyException.of(failure);
        }
    }

    /**
     * The configuration of an application, merged from its layers.
     *
     * @param profiles up to eight, of which later ones win; {@code default} if there is none
     */
    public AppClient app(String application, String... profiles) {
        return new AppClient(bindings, application, List.of(profiles));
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
        return ConfigBinding.open(new PathSource(nodes, path), bindings, type, apply);
    }

    /** As {@link #bind(String, Class, Consumer)}, for a program that looks at {@link ConfigBinding#get()} whenever it needs the value. */
    public <T> ConfigBinding<T> bind(String path, Class<T> type) {
        return bind(path, type, value -> {});
    }
}
