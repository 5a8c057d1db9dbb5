package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.voters.EnsembleRegistry;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's view of the ensemble current, and the record of its own server. Each round starts from what ZooKeeper holds. */
public final class EnsembleAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleAgent.class);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);

    private final String node;
    private final Optional<ServerRecord> ownServer;
    private final EnsembleRegistry registry;
    private final AtomicBoolean stale = new AtomicBoolean(true);
    private final Semaphore wakeups = new Semaphore(0);
    private final Thread thread = Thread.ofVirtual().name("ensemble").unstarted(this::run);
    private volatile Optional<EnsembleView> view = Optional.empty();

    private EnsembleAgent(String node, Optional<ServerRecord> ownServer, EnsembleConnection connection) {
        this.node = node;
        this.ownServer = ownServer;
        this.registry = new EnsembleRegistry(connection, () -> {
            stale.set(true);
            wakeups.release();
        });
    }

    public static EnsembleAgent start(String node, Optional<ServerRecord> ownServer, EnsembleConnection connection) {
        var agent = new EnsembleAgent(node, ownServer, connection);
        agent.thread.start();
        return agent;
    }

    Optional<EnsembleView> view() {
        return view;
    }

    private void run() {
        try {
            while (true) {
                try {
                    round();
                } catch (IOException unavailable) {
                    stale.set(true);
                    LOG.atDebug().setCause(unavailable).log("the ensemble could not be read or updated");
                }
                if (wakeups.tryAcquire(ROUND_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeups.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void round() throws IOException {
        if (stale.getAndSet(false)) {
            Optional<EnsembleView> read = registry.read();
            view = updateRecords(read) ? registry.read() : read;
        }
    }

    /** Makes the records name this node for its own server and for no other. Returns whether any was written. */
    private boolean updateRecords(Optional<EnsembleView> read) throws IOException {
        List<ServerRecord> records = read.map(EnsembleView::servers).orElse(List.of());
        boolean written = false;
        for (ServerRecord server : records) {
            if (server.node().equals(node)
                    && ownServer.filter(own -> own.id() == server.id()).isEmpty()
                    && !server.equals(server.orphaned())) {
                registry.publish(server.orphaned());
                written = true;
            }
        }
        // Only once: two nodes that were given the same server id would otherwise overwrite each other without end.
        if (ownServer.isPresent() && view.isEmpty() && !records.contains(ownServer.get())) {
            registry.publish(ownServer.get());
            written = true;
        }
        return written;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
