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
    private static final Duration ADVANCE_MAX = Duration.ofDays(36_525);

    private final MemoryCluster cluster;
    private final SettingsValues settings =
            SettingsValues.of("in-memory.invalid").withTimeout(TIMEOUT).withLockTtl(TTL);
    private final List<ParleyClient> clients = new CopyOnWriteArrayList<>();
    private final ManualCalendar calendar;
    private final Nodes ownNodes;
    private final ClusterConfig config;

    /** Creates an empty cluster with the system's clock. */
    public InMemoryParley() {
        this(Clock.systemUTC());
    }

    /** @param clock decides the periods of jobs. With a fixed clock, a period ends only through {@link #advance} */
    public InMemoryParley(Clock clock) {
        cluster = new MemoryCluster(clock);
        calendar = new ManualCalendar(cluster);
        ownNodes = connect();
        config = open(ownNodes).config();
    }

    /** Returns a new client, which stands for one instance of a program. The clients are named {@code client-1}, {@code client-2} and so on. */
    public synchronized ParleyClient client() {
        return open(connect());
    }

    private Nodes connect() {
        var transport = new MemoryTransport(cluster, ParleyException::closed);
        return new Nodes(settings.withName("client-" + clients.size()), transport, Map.of());
    }

    private ParleyClient open(Nodes nodes) {
        var client = new ParleyClient(nodes, calendar, CLOCK_CHECK_INTERVAL);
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

    /**
     * Moves the clock by which jobs count their periods. A job whose period begins then runs on its own thread.
     *
     * @param time up to a hundred years in either direction
     */
    public void advance(Duration time) {
        if (time.compareTo(ADVANCE_MAX) > 0 || time.compareTo(ADVANCE_MAX.negated()) < 0) {
            throw new IllegalArgumentException(
                    "the clock can move by a hundred years at most, but the time was " + time);
        }
        cluster.advance(time);
    }

    /**
     * Makes a job of {@link ParleyClient#onSchedule} due now, and waits until an instance has run it. The stand-in does not read schedules, so
     * such a job runs at no other time. The clock moves by a second if the job has already been due in the current one.
     *
     * @return false if the job has thrown an exception, which the client logs
     * @throws IllegalArgumentException if no client has scheduled a job of this name
     */
    public boolean makeDue(String job) {
        try {
            return calendar.runNow(ownNodes, job);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ParleyException(ParleyException.Outcome.UNKNOWN, "the thread was interrupted");
        }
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

    /** Ends all locks, terms, registrations and keys with a TTL, as a long pause would. Their fences fail at once, and their holders notice within 2 s. */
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
