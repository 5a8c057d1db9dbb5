package dev.parley.client;

import dev.parley.client.memory.MemoryCluster;
import dev.parley.client.memory.MemoryTransport;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A stand-in for a cluster in unit tests. Its {@linkplain #client() clients} are real ones that use neither a network nor a disk.
 *
 * <p>It has no access control, schemas, secrets, protections, roll-outs or quotas. A list of keys has one page, and a supervised singleton
 * stays {@code pending}, with only its name and kind checked. Test those against a node.
 */
public final class InMemoryParley implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TTL = Duration.ofSeconds(4);
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofMillis(20);

    private final MemoryCluster cluster;
    private final ClientSettings settings =
            ClientSettings.of("in-memory.invalid").withTimeout(TIMEOUT).withLockTtl(TTL);
    private final List<ParleyClient> clients = new CopyOnWriteArrayList<>();
    private final ClusterConfig config;

    /** Creates an empty cluster with the system's clock. */
    public InMemoryParley() {
        this(Clock.systemUTC());
    }

    /** @param clock decides the periods of jobs. With a fixed clock, a period ends only through {@link #advance} */
    public InMemoryParley(Clock clock) {
        cluster = new MemoryCluster(clock);
        config = client().config();
    }

    /** Returns a new client, which stands for one instance of a program. The clients are named {@code client-1}, {@code client-2} and so on. */
    public synchronized ParleyClient client() {
        var nodes = new Nodes(
                settings.withName("client-" + clients.size()), new MemoryTransport(cluster, ParleyException::closed));
        var client = new ParleyClient(nodes, CLOCK_CHECK_INTERVAL);
        clients.add(client);
        return client;
    }

    /**
     * Sets values in an application's base layer, which every profile reads, and waits until the bindings of the application have them.
     *
     * @param values by names such as {@code db/max-size}. Other entries stay
     * @throws IllegalArgumentException with the reason, if a binding rejects the values. That binding keeps its previous value
     */
    public void configure(String application, Map<String, ?> values) {
        Map<String, Object> entries = new TreeMap<>();
        values.forEach((name, value) -> entries.put(application + "/_base/" + name, value));
        config.setClusterWide(entries);
        try {
            List<String> rejections = cluster.awaitRejections(application);
            if (!rejections.isEmpty()) {
                throw new IllegalArgumentException(String.join("; ", rejections));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ParleyException(ParleyException.Outcome.APPLIED, "the thread was interrupted");
        }
    }

    /** Moves the clock by which jobs count their periods. A job whose period begins then runs on its own thread. */
    public void advance(Duration time) {
        cluster.advance(time);
    }

    /**
     * Declares the kinds that plug-ins add to your nodes, which may be none. {@link ProcessClient#registerSingleton} then refuses unknown
     * kinds, as a node does. Until then, any kind may be a plug-in's, and is accepted.
     */
    public void declarePlugInKinds(String... kinds) {
        cluster.declarePlugInKinds(List.of(kinds));
    }

    /**
     * Refuses later changes of a path as doubtful, unless they {@linkplain ClusterConfig#allowing allow} this kind. The stand-in doubts no
     * other change.
     */
    public void declareDoubtful(String path, String kind) {
        cluster.declareDoubtful(path, kind);
    }

    /** Ends all locks, terms and registrations, as a long pause would. Their fences fail at once, and their holders notice within 2 s. */
    public void expireLeases() {
        cluster.expireLeases();
    }

    /** Begins or ends an outage. During an outage, a call fails after 5 s, and a lock or a term is lost after 4 s. */
    public void setAvailable(boolean available) {
        cluster.setAvailable(available);
    }

    /** Closes all clients. */
    @Override
    public void close() {
        setAvailable(true);
        clients.forEach(ParleyClient::close);
    }
}
