package dev.parley.coordination.zookeeper.connection;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Tries the servers in turn as ZooKeeper's own does, but rests only shortly after each round. With one server every
 * attempt is a round, and a second's rest would be most of the time a node is away while the ensemble elects a leader.
 *
 * <p>The client itself waits up to a second at random before each attempt but the first, so that a server that comes back is not
 * flooded. A server in this process has one client, which connects as soon as that server serves. With other servers, the
 * first attempts after a lost connection skip that wait too, because the node's processes stop unless it reconnects within seconds.
 */
final class FastRetryHosts implements HostProvider {
    private static final long ROUND_REST_MILLIS_MAX = 50;
    private static final long LOOK_EVERY_NANOS = 5_000_000;

    /** Half a second, since the client cannot be closed meanwhile. */
    private static final int LOOKS_MAX = 100;

    /** With the rests between rounds, this many attempts outlast an election. */
    private static final int QUICK_ATTEMPTS = 60;

    /** A silent server may use up only one such part of the session timeout. */
    private static final int ATTEMPTS_PER_SESSION_MIN = 6;

    private final Supplier<Ensemble> target;
    private volatile Ensemble ensemble;
    private volatile StaticHostProvider hosts;
    private boolean wasConnected;
    private boolean hasAttempted;
    private int quickAttemptsLeft;

    FastRetryHosts(Ensemble ensemble) {
        this(ensemble, () -> ensemble);
    }

    /** @param target asked before each attempt to connect, when the previous connection has ended */
    FastRetryHosts(Ensemble initial, Supplier<Ensemble> target) {
        this.target = target;
        this.ensemble = initial;
        this.hosts = hostsOf(initial);
    }

    private static StaticHostProvider hostsOf(Ensemble ensemble) {
        // By default, every attempt goes to the first address of a name, even if that server is down.
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ZOOKEEPER_SHUFFLE_DNS_RESPONSE, "true");
        return new StaticHostProvider(new ConnectStringParser(ensemble.connectString()).getServerAddresses(), config);
    }

    /**
     * The client divides the session timeout by this number to get the timeout of one attempt. It asks before its first attempt, which may be
     * slow in a JVM that has just started, and again whenever it has connected.
     */
    @Override
    public int size() {
        int servers = hosts.size();
        return hasAttempted && servers > 1 ? Math.max(servers, ATTEMPTS_PER_SESSION_MIN) : servers;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        Ensemble wanted = target.get();
        if (!wanted.equals(ensemble)) {
            ensemble = wanted;
            hosts = hostsOf(wanted);
        }
        InetSocketAddress next = hosts.next(Math.min(spinDelay, ROUND_REST_MILLIS_MAX));
        awaitOwn();
        if (wasConnected && (ensemble instanceof Ensemble.Embedded || quickAttemptsLeft > 0)) {
            // Ends the wait of the client, which is the next that it does on this thread. Before its first
            // connection it has none.
            Thread.currentThread().interrupt();
        }
        hasAttempted = true;
        quickAttemptsLeft = Math.max(0, quickAttemptsLeft - 1);
        return next;
    }

    private void awaitOwn() {
        // The first wait outlasts an election, because a failing TLS handshake would delay the attempt that succeeds.
        int looks = quickAttemptsLeft == QUICK_ATTEMPTS ? 3 * LOOKS_MAX : LOOKS_MAX;
        for (int look = 0; look < looks && !ensemble.maybeServes(); look++) {
            LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
        }
    }

    @Override
    public void onConnected() {
        wasConnected = true;
        quickAttemptsLeft = QUICK_ATTEMPTS;
        hosts.onConnected();
    }

    /** Makes the client drop its connection. {@link #next} then learns the new servers from the target. */
    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
        return true;
    }
}
